package network.wcn.bench.deprecated;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code wcn bench storage}: runs the benchmarks of engines, of a database and of transfers. */
@Command(
    name = "storage",
    hidden = true,
    mixinStandardHelpOptions = true,
    description =
        "Deprecated: runs EngineBenchIT, DatabaseBenchIT and TransferBenchIT with ./wcn test.")
public final class StorageBenchCommand extends TestAlias {
  enum Part {
    ENGINES("EngineBenchIT"),
    SERVER("DatabaseBenchIT"),
    TRANSFERS("TransferBenchIT");

    private final String test;

    Part(String test) {
      this.test = test;
    }
  }

  @Option(
      names = "--records",
      description = "Number of records in the engine and transfer benchmarks (default 200000).")
  private int records = 200_000;

  @Option(
      names = "--value-size",
      description = "Value size in bytes for the server benchmark (default 1024).")
  private int valueBytes = 1_024;

  @Option(names = "--duration", description = "Seconds for each row (default 4).")
  private double seconds = 4;

  @Option(names = "--part", split = ",", description = "engines, server, transfers (default: all).")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @Override
  Map<String, Object> properties() {
    output.requireRange("--records", records, 1, Integer.MAX_VALUE);
    if (!parts.equals(Set.of(Part.SERVER))) {
      output.warnUnused("--value-size", "on engines and transfers, whose values have 1 KiB");
    }
    return Map.of(
        "it.test",
        parts.stream().map(part -> part.test).collect(Collectors.joining(",")),
        "wcn.records",
        records,
        "wcn.jmh",
        "-p records=" + records + " -r " + Math.round(seconds * 1_000) + "ms",
        "wcn.bench",
        "--value-size " + valueBytes + " --duration " + seconds);
  }
}
