package network.wcn.bench.counts;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import network.wcn.bench.compare.Workspace;
import network.wcn.devnet.ProjectDirectory;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Prints the work that one and three warm machines do for an operation. See
 * testing/bench/README.md.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
class CountsBenchIT {
  private static final Path CHECKOUT =
      Path.of(System.getProperty("wcn.checkout", ProjectDirectory.root().toString()));
  private static final Duration WARM_UP_PER_MACHINE =
      Duration.ofSeconds(Long.getLong("wcn.warmup", 40));
  private static final int OPERATIONS = 2_000;

  /**
   * The growth of allocation with values that are this much larger shows how often they are copied.
   */
  private static final int EXTRA_VALUE_BYTES = 2_000;

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void countWork(int machines, @TempDir Path directory) throws Exception {
    try (CountedNetwork network = new CountedNetwork(new Workspace(directory, CHECKOUT))) {
      System.out.printf("Starting and warming up %d machine(s)...%n", machines);
      network.start(machines);
      network.warmUp(WARM_UP_PER_MACHINE.multipliedBy(machines));
      System.out.println(
          "command    bytes  copies  system calls  wake-ups  lookups  seeks  writes");
      for (CountedCommand command : CountedCommand.values()) {
        CountedNetwork.Counts usual = network.count(command, command.usualValueBytes, OPERATIONS);
        CountedNetwork.Counts larger =
            network.count(command, command.usualValueBytes + EXTRA_VALUE_BYTES, OPERATIONS);
        System.out.printf(
            "%-7s %8.0f %7.1f %13.1f %9.1f %8.1f %6.1f %7.1f%n",
            command,
            usual.allocatedBytes(),
            (larger.allocatedBytes() - usual.allocatedBytes()) / EXTRA_VALUE_BYTES,
            ChildProcess.isOnPath("strace")
                ? network.countSystemCalls(command, OPERATIONS / 2)
                : Double.NaN,
            usual.wakeUps(),
            usual.lookups(),
            usual.seeks(),
            usual.writes());
      }
    }
  }
}
