package network.wcn.bench.deprecated;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import network.wcn.app.base.command.TopLevelCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code wcn crash-test}: runs one of the crash tests. */
@Command(
    name = "crash-test",
    hidden = true,
    description = "Deprecated: runs KilledDatabaseIT, DiskFullIT or CorruptionIT with ./wcn test.")
public final class CrashTestCommand extends TestAlias implements TopLevelCommand {
  enum Fault {
    KILL("KilledDatabaseIT"),
    DISK_FULL("DiskFullIT"),
    CORRUPTION("CorruptionIT");

    private final String test;

    Fault(String test) {
      this.test = test;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  @Option(names = "--fault", description = "kill (default), disk-full or corruption.")
  private Fault fault = Fault.KILL;

  @Option(names = "--kills", description = "How often to kill (default 30).")
  private int kills = 30;

  @Option(names = "--flips", description = "How many bits to flip (default 30).")
  private int flips = 30;

  @Option(names = "--engine", description = "rocksdb (default) or lmdb.")
  private String engine = "rocksdb";

  @Option(names = "--clients", description = "Number of concurrent writers (default 64).")
  private int clients = 64;

  @Option(names = "--seed", description = "Random seed (default: a new one).")
  private long seed = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);

  @Option(names = "--disk", description = "Ignored: the test always mounts its own disk.")
  private Optional<String> disk = Optional.empty();

  @Override
  Map<String, Object> properties() {
    output.requireRange("--kills", kills, 1, Integer.MAX_VALUE);
    output.requireRange("--flips", flips, 1, Integer.MAX_VALUE);
    output.requireRange("--clients", clients, 1, Integer.MAX_VALUE);
    String engineName = engine.toLowerCase(Locale.ROOT);
    if (!engineName.matches("rocksdb|lmdb")) {
      throw output.wrongUsage("--engine must be rocksdb or lmdb, got " + engine);
    }
    if (disk.filter(kind -> !kind.matches("(?i)auto|mounted")).isPresent()) {
      output.warnUnused("--disk", "any more: the disk that is filled is always mounted");
    }
    return Map.of(
        "it.test", fault.test,
        "wcn.kills", kills,
        "wcn.flips", flips,
        "wcn.engine", engineName,
        "wcn.callers", clients,
        "wcn.seed", seed);
  }
}
