package network.wcn.bench.counts;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.wcn.bench.compare.Workspace;
import network.wcn.devnet.ProjectDirectory;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Guards the work of an operation on one machine. The server uses only C1, which removes no
 * allocations. So it needs no warm-up, and allocates more than in {@link CountsBenchIT}.
 */
@Extended
class CountsIT {
  private static final int OPERATIONS = 1_000;

  /** Allows for background work on a busy machine. */
  private static final double BYTES_MARGIN = 1.2;

  private static final double CALLS_MARGIN = 0.3;

  private record Expected(
      CountedCommand command, int allocatedBytes, int lookups, int seeks, int writes) {}

  private static final List<Expected> EXPECTED =
      List.of(
          new Expected(CountedCommand.GET, 12_300, 1, 0, 0),
          new Expected(CountedCommand.SET, 31_800, 5, 1, 1),
          new Expected(CountedCommand.SET_NX, 35_600, 4, 1, 1));

  @Test
  void commonCommandsDoNoMoreWorkThanRecorded(@TempDir Path directory) throws Exception {
    try (CountedNetwork network = new CountedNetwork(new Workspace(directory, CountsIT::wcn))) {
      network.start(1);
      for (Expected expected : EXPECTED) {
        // Class loading and scans only add work, so one sample within the limits is enough.
        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> check(network, expected));
      }
    }
  }

  private static void check(CountedNetwork network, Expected expected) throws IOException {
    CountedNetwork.Counts counts =
        network.count(expected.command, expected.command.usualValueBytes, OPERATIONS);
    String shown = expected.command + ": " + counts;
    System.out.println(shown);
    assertThat(counts.allocatedBytes())
        .as(shown)
        .isLessThan(BYTES_MARGIN * expected.allocatedBytes);
    assertThat(counts.lookups()).as(shown).isLessThan(expected.lookups + CALLS_MARGIN);
    assertThat(counts.seeks()).as(shown).isLessThan(expected.seeks + CALLS_MARGIN);
    assertThat(counts.writes()).as(shown).isLessThan(expected.writes + CALLS_MARGIN);
  }

  private static ProcessBuilder wcn(List<String> arguments) {
    boolean isServer = arguments.getFirst().equals("server");
    ProcessBuilder command =
        ChildProcess.java(
            isServer ? network.wcn.app.server.Main.class : network.wcn.cli.Main.class,
            arguments.stream().skip(isServer ? 1 : 0).toArray(String[]::new));
    command
        .command()
        .addAll(
            command.command().indexOf("-cp"),
            List.of(
                "@" + ProjectDirectory.root().resolve("packaging/server.options"),
                "-XX:TieredStopAtLevel=1"));
    return command;
  }
}
