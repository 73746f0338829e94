package network.wcn.bench.scale;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.input.TextFile;
import network.wcn.domain.keyspace.Keyspace;

/**
 * Calculates what networks carry from the output of {@code wcn bench scale}.
 *
 * <p>Between measured sizes it interpolates, and beyond them it takes the nearest. The cost of an
 * operation is the one at the highest measured rate. It falls further as more operations share a
 * packet or a sync, so a low rate gives a cautious result. It assumes that a machine's throughput
 * grows with its cores.
 *
 * @param cpuMicros of one operation on all machines together, by the size of the network
 */
public record MeasuredCosts(Workload workload, NavigableMap<Integer, Double> cpuMicros) {
  /** The rest is for peaks, failed machines and migrations. */
  private static final double UTILIZATION = 0.5;

  /** A row that has missed more shows an overload, and not a cost. */
  private static final double MAX_MISSED_PERCENT = 5;

  private static final double MICROS_PER_SECOND = 1e6;

  /**
   * Returns the costs of each workload that a file has.
   *
   * @throws CommandException if it has none
   */
  public static List<MeasuredCosts> read(Path file) {
    List<JsonNode> rows;
    try {
      rows =
          new ObjectMapper()
              .readTree(TextFile.read(file).text())
              .path("rows")
              .valueStream()
              .filter(row -> row.path("machines").asInt() > 0 && row.path("cpu_us").asDouble() > 0)
              .filter(row -> row.path("missed_percent").asDouble() <= MAX_MISSED_PERCENT)
              .sorted(Comparator.comparingInt(row -> row.path("operations_per_second").asInt()))
              .toList();
    } catch (JsonProcessingException e) {
      throw new CommandException(file + " is not valid JSON: " + e.getOriginalMessage(), e);
    }
    List<MeasuredCosts> costs =
        Stream.of(Workload.values())
            .map(workload -> of(workload, rows))
            .filter(each -> !each.cpuMicros.isEmpty())
            .toList();
    if (costs.isEmpty()) {
      throw new CommandException(
          file + " has no rows of wcn bench scale --json that kept up with their rate");
    }
    return costs;
  }

  private static MeasuredCosts of(Workload workload, List<JsonNode> byRisingRate) {
    NavigableMap<Integer, Double> micros = new TreeMap<>();
    byRisingRate.stream()
        .filter(row -> row.path("load").asText().equals(workload.toString()))
        .forEach(row -> micros.put(row.path("machines").asInt(), row.path("cpu_us").asDouble()));
    return new MeasuredCosts(workload, micros);
  }

  /** Returns what so many machines carry with half of their CPU time. */
  public double operationsPerSecond(int machines, int cores) {
    return UTILIZATION * MICROS_PER_SECOND * machines * cores / cpuMicrosAt(machines);
  }

  /** Returns the fewest machines that carry {@code load}; nothing if 256 do not. */
  public OptionalInt machinesFor(int load, int cores) {
    return IntStream.rangeClosed(Keyspace.MIN_OPERATORS, Keyspace.MAX_OPERATORS)
        .filter(machines -> operationsPerSecond(machines, cores) >= load)
        .findFirst();
  }

  /** Most of the rise comes early, so the line is straight over the logarithm of the size. */
  private double cpuMicrosAt(int machines) {
    Map.Entry<Integer, Double> below =
        Objects.requireNonNullElse(cpuMicros.floorEntry(machines), cpuMicros.firstEntry());
    Map.Entry<Integer, Double> above =
        Objects.requireNonNullElse(cpuMicros.ceilingEntry(machines), cpuMicros.lastEntry());
    if (below.equals(above)) {
      return below.getValue();
    }
    double part =
        Math.log((double) machines / below.getKey())
            / Math.log((double) above.getKey() / below.getKey());
    return below.getValue() + part * (above.getValue() - below.getValue());
  }
}
