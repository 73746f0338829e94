package network.wcn.bench.compare;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.wcn.app.base.command.JsonObject;

/**
 * The measurements of one contender under one workload.
 *
 * @param cpuMicros CPU time per successful operation, summed over all servers
 * @param compilerPercent the JIT compilers' share of that time; near 0 once the servers are warm
 * @param residentBytes the sum of the servers' resident set sizes (RSS) after the workload
 * @param proportionalBytes the sum of their proportional set sizes (PSS), which count shared pages
 *     once
 */
record Row(
    Contender contender,
    Load load,
    List<Outcome> samples,
    double cpuMicros,
    double compilerPercent,
    long residentBytes,
    long proportionalBytes) {
  static final String HEADER =
      "%-10s %-20s %8s %8s %8s %7s %10s %12s %10s"
          .formatted(
              "store",
              "load",
              "ops/s",
              "p50 ms",
              "p99 ms",
              "failed",
              "CPU µs/op",
              "compiling %",
              "memory MB");

  Row {
    samples = samples.stream().sorted(Comparator.comparingDouble(Outcome::perSecond)).toList();
  }

  /** Returns the median sample (the slower of two middle ones), with the errors of all samples. */
  Outcome outcome() {
    Outcome median = samples.get((samples.size() - 1) / 2);
    Map<String, Long> errors = new TreeMap<>();
    samples.forEach(sample ->
        sample.errors().forEach((reason, count) -> errors.merge(reason, count, Long::sum)));
    return new Outcome(
        median.seconds(), median.answered(), errors, median.p50Millis(), median.p99Millis());
  }

  /** Returns the median rate, and the range if there are several samples. */
  String rateText() {
    String median = String.format(Locale.ROOT, "%,.0f", outcome().perSecond());
    return samples.size() == 1
        ? median
        : String.format(
            Locale.ROOT,
            "%s (%,.0f–%,.0f)",
            median,
            samples.getFirst().perSecond(),
            samples.getLast().perSecond());
  }

  /** Returns the row, and below it why operations failed. */
  String text() {
    Outcome outcome = outcome();
    return String.format(
            Locale.ROOT,
            "%-10s %-20s %8.0f %8.2f %8.1f %7d %10.0f %12.0f %10d",
            contender,
            load,
            outcome.perSecond(),
            outcome.p50Millis(),
            outcome.p99Millis(),
            outcome.failed(),
            cpuMicros,
            compilerPercent,
            residentBytes / 1_000_000)
        + outcome.errors().entrySet().stream()
            .map(error -> "\n  " + error.getValue() + " times " + error.getKey())
            .collect(Collectors.joining());
  }

  JsonObject json() {
    Outcome outcome = outcome();
    return new JsonObject()
        .put("store", contender)
        .put("load", load)
        .put("seconds", samples.stream().mapToDouble(Outcome::seconds).sum())
        .put("operations_per_second", outcome.perSecond())
        .put("min_operations_per_second", samples.getFirst().perSecond())
        .put("max_operations_per_second", samples.getLast().perSecond())
        .put("p50_ms", outcome.p50Millis())
        .put("p99_ms", outcome.p99Millis())
        .put("errors", outcome.errors())
        .put("cpu_us_per_operation", cpuMicros)
        .put("compiler_percent", compilerPercent)
        .put("resident_bytes", residentBytes)
        .put("proportional_bytes", proportionalBytes);
  }
}
