package network.wcn.app.base.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;

/**
 * Collects metrics and exports them as Prometheus text.
 *
 * <p>A series appears with its first use. Nothing runs in the background: gauges are asked when
 * {@link #text} is called. Safe for use by many threads.
 *
 * @see "docs/reference/metrics.md"
 */
public final class PrometheusMetrics implements Metrics {
  private static final double[] QUANTILES = {0, 0.5, 0.9, 0.95, 0.99, 0.999, 1};

  private final Ticker ticker;
  private final Map<SeriesName, Series> seriesByName = new ConcurrentHashMap<>();

  private volatile Supplier<String> machineLines = () -> "";

  public PrometheusMetrics(Ticker ticker) {
    this.ticker = ticker;
  }

  private sealed interface Series {
    record OfCounter(LongAdder total) implements Series, Counter {
      @Override
      public void add(long amount) {
        total.add(amount);
      }
    }

    record OfSummary(SlidingDistribution distribution) implements Series {}

    record OfGauge(DoubleSupplier value) implements Series {}

    default String type() {
      return switch (this) {
        case OfCounter _ -> "counter";
        case OfSummary _ -> "summary";
        case OfGauge _ -> "gauge";
      };
    }
  }

  @Override
  public Counter counter(String name, String... labels) {
    SeriesName key = new SeriesName(name, List.of(labels));
    Series series = seriesByName.computeIfAbsent(key, _ -> new Series.OfCounter(new LongAdder()));
    if (series instanceof Series.OfCounter counter) {
      return counter;
    }
    throw typeConflict(key, series, "counter");
  }

  @Override
  public Summary summary(String name, String... labels) {
    SeriesName key = new SeriesName(name, List.of(labels));
    Series series =
        seriesByName.computeIfAbsent(
            key, _ -> new Series.OfSummary(new SlidingDistribution(ticker)));
    if (series instanceof Series.OfSummary summary) {
      return summary.distribution();
    }
    throw typeConflict(key, series, "summary");
  }

  @Override
  public void gauge(String name, DoubleSupplier value, String... labels) {
    seriesByName.put(new SeriesName(name, List.of(labels)), new Series.OfGauge(value));
  }

  /** Replaces all gauges named {@code name} by {@code values}, which are keyed by their labels. */
  public void replaceGauges(String name, Map<List<String>, Long> values) {
    values.forEach((labels, value) ->
        seriesByName.put(new SeriesName(name, labels), new Series.OfGauge(value::doubleValue)));
    seriesByName
        .keySet()
        .removeIf(key -> key.name().equals(name) && !values.containsKey(key.labels()));
  }

  private static IllegalArgumentException typeConflict(
      SeriesName key, Series series, String wanted) {
    return new IllegalArgumentException(
        key.name() + " is a " + series.type() + " already, asked for a " + wanted);
  }

  /** Sets the lines that {@link #textForPeers} adds about the other services of this process. */
  public void setMachineLines(Supplier<String> lines) {
    machineLines = lines;
  }

  /** Returns the text for status pages, which can ask only nodes and databases. */
  public String textForPeers() {
    return text() + machineLines.get();
  }

  /** Returns every series as Prometheus text, sorted by name: TYPE lines, no HELP. */
  public String text() {
    Map<String, List<Map.Entry<SeriesName, Series>>> byName = new TreeMap<>();
    for (Map.Entry<SeriesName, Series> entry : seriesByName.entrySet()) {
      byName.computeIfAbsent(entry.getKey().name(), _ -> new ArrayList<>()).add(entry);
    }
    StringBuilder out = new StringBuilder(4096);
    byName.forEach((name, entries) -> {
      entries.sort(Map.Entry.comparingByKey());
      String type = entries.getFirst().getValue().type();
      out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
      entries.forEach(entry -> write(out, entry.getKey(), entry.getValue()));
      out.append('\n');
    });
    return out.toString();
  }

  private static void write(StringBuilder out, SeriesName name, Series series) {
    switch (series) {
      case Series.OfCounter counter -> name.writeLine(out, "", "", (double) counter.total().sum());
      case Series.OfGauge gauge -> name.writeLine(out, "", "", gauge.value().getAsDouble());
      case Series.OfSummary summary -> writeSummary(out, name, summary.distribution());
    }
  }

  private static void writeSummary(
      StringBuilder out, SeriesName name, SlidingDistribution distribution) {
    double[] values = distribution.quantiles(QUANTILES);
    for (int i = 0; i < QUANTILES.length; i++) {
      String quantile = "quantile=\"" + SeriesName.number(QUANTILES[i]) + "\"";
      name.writeLine(out, "", quantile, values[i]);
    }
    name.writeLine(out, "_sum", "", distribution.sum());
    name.writeLine(out, "_count", "", (double) distribution.count());
  }
}
