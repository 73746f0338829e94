package network.wcn.app.base.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Finds values in the metrics of a server, for example for a node's status page. */
public record PrometheusText(List<String> lines) {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

  public PrometheusText {
    lines = List.copyOf(lines);
  }

  public PrometheusText(String text) {
    this(text.lines().toList());
  }

  /**
   * Returns the finite values of all series that have this name and all of {@code labels}, given as
   * alternating names and values.
   */
  public DoubleStream values(String name, String... labels) {
    List<String> wanted = new ArrayList<>();
    for (int i = 0; i < labels.length; i += 2) {
      wanted.add(labels[i] + "=\"" + labels[i + 1] + "\"");
    }
    return lines.stream()
        .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
        .filter(line -> wanted.stream().allMatch(line::contains))
        .filter(line -> !line.endsWith("Inf"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .filter(Double::isFinite);
  }

  /**
   * Returns the values of a metric by the text of their labels, with its braces. Skips values that
   * are not finite numbers.
   */
  public Map<String, Double> series(String name) {
    Map<String, Double> series = new TreeMap<>();
    for (String line : lines) {
      int space = line.lastIndexOf(' ');
      boolean hasName =
          space >= name.length()
              && line.startsWith(name)
              && (space == name.length() || line.charAt(name.length()) == '{');
      if (hasName && NUMBER.matcher(line.substring(space + 1)).matches()) {
        series.put(line.substring(name.length(), space), Double.valueOf(line.substring(space + 1)));
      }
    }
    return series;
  }
}
