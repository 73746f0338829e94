package network.wcn.bench.counts;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.wcn.bench.compare.Workspace;
import network.wcn.devnet.ProjectDirectory;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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
  private static final int OPERATIONS = Integer.getInteger("wcn.operations", 2_000);
  private static final boolean SKIPS_SLOW_COLUMNS = Boolean.getBoolean("wcn.brief");
  private static final List<CountedCommand> COMMANDS =
      Optional.ofNullable(System.getProperty("wcn.commands"))
          .map(names -> Stream.of(names.split(",")).map(CountedCommand::valueOf).toList())
          .orElse(List.of(CountedCommand.values()));

  /**
   * The growth of allocation with values that are this much larger shows how often they are copied.
   */
  private static final int EXTRA_VALUE_BYTES = 2_000;

  static Stream<Integer> machineCounts() {
    return Stream.of(System.getProperty("wcn.machines", "1,3").split(",")).map(Integer::valueOf);
  }

  @ParameterizedTest
  @MethodSource("machineCounts")
  void countWork(int machines, @TempDir Path directory) throws Exception {
    try (CountedNetwork network = new CountedNetwork(new Workspace(directory, CHECKOUT))) {
      System.out.printf("Starting and warming up %d machine(s)...%n", machines);
      network.start(machines);
      network.warmUp(COMMANDS, WARM_UP_PER_MACHINE.multipliedBy(machines));
      System.out.println(
          "command    bytes  copies  system calls  wake-ups  lookups  seeks  writes"
              + "  syncs  rounds  calls  committer us");
      for (CountedCommand command : COMMANDS) {
        printRow(network, command);
      }
    }
  }

  private static void printRow(CountedNetwork network, CountedCommand command)
      throws IOException, InterruptedException {
    CountedNetwork.Counts usual = network.count(command, command.usualValueBytes, OPERATIONS);
    double rounds = network.countRounds(command, command.usualValueBytes);
    double copies = Double.NaN;
    if (!SKIPS_SLOW_COLUMNS && command.usualValueBytes > 0) {
      CountedNetwork.Counts larger =
          network.count(command, command.usualValueBytes + EXTRA_VALUE_BYTES, OPERATIONS);
      copies = (larger.allocatedBytes() - usual.allocatedBytes()) / EXTRA_VALUE_BYTES;
    }
    System.out.printf(
        "%-7s %8.0f %7.1f %13.1f %9.1f %8.1f %6.1f %7.1f %6.1f %7.0f %6.1f %13.0f%n",
        command,
        usual.allocatedBytes(),
        copies,
        !SKIPS_SLOW_COLUMNS && ChildProcess.isOnPath("strace")
            ? network.countSystemCalls(command, OPERATIONS / 2)
            : Double.NaN,
        usual.wakeUps(),
        usual.lookups(),
        usual.seeks(),
        usual.writes(),
        usual.syncs(),
        rounds,
        usual.remoteCalls(),
        usual.committerMicros());
  }
}
