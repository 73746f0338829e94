package network.wcn.bench.deprecated;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code wcn bench backup}: runs the benchmark of backups under load. */
@Command(
    name = "backup",
    hidden = true,
    mixinStandardHelpOptions = true,
    description = "Deprecated: runs BackupBenchIT with ./wcn test.")
public final class BackupBenchCommand extends TestAlias {
  private static final long MEGABYTE = 1_000_000;
  private static final int RECORD_BYTES = 1_024;
  private static final int MAX_MEGABYTES = 1_000_000;
  private static final int MAX_SECONDS = 86_400;

  @Option(names = "--size", description = "Size of the database in MB (default 1000).")
  private int megabytes = 1_000;

  @Option(names = "--rate", description = "Limit of the backup in MB/s, 0 for none (default 50).")
  private int rate = 50;

  @Option(names = "--duration", description = "Seconds of load without a backup (default 10).")
  private int seconds = 10;

  @Override
  Map<String, Object> properties() {
    output.requireRange("--size", megabytes, 1, MAX_MEGABYTES);
    output.requireRange("--rate", rate, 0, MAX_MEGABYTES);
    output.requireRange("--duration", seconds, 1, MAX_SECONDS);
    return Map.of(
        "it.test",
        "BackupBenchIT",
        "wcn.records",
        megabytes * MEGABYTE / RECORD_BYTES,
        "wcn.bandwidth",
        rate * MEGABYTE,
        "wcn.seconds",
        seconds);
  }
}
