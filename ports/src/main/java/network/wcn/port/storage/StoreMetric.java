package network.wcn.port.storage;

import java.util.List;

/** A storage engine's metric, for operators; {@code labels} are alternating names and values. */
public record StoreMetric(String name, List<String> labels, double value) {
  public StoreMetric {
    labels = List.copyOf(labels);
  }

  public StoreMetric(String name, double value) {
    this(name, List.of(), value);
  }
}
