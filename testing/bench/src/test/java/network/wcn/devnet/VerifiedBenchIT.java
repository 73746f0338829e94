package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints what a verified namespace costs beside a private one, on a devnet of 15 servers. The two
 * take turns. {@code -Dwcn.bench} replaces the options of {@code wcn bench}.
 */
class VerifiedBenchIT {
  private static final List<String> LOADS =
      List.of(
          "--callers 32 --duration 6 --operation get,set,get,set",
          "--callers 32 --duration 6 --fields 20 --scan-count 20");

  @TempDir private Path directory = Path.of("");

  @Test
  void bothKindsOfNamespaceGiveNoWrongAnswer() {
    try (TestDevnet network = new TestDevnet(directory, "--chain", "raft")) {
      network.allowVerifiedNamespaces();
      String given = System.getProperty("wcn.bench");
      for (String load : given == null ? LOADS : List.of(given)) {
        String command = "bench --namespace private,verified --verify " + load;
        CommandRun run = network.tried(command.split(" ", -1));

        System.out.println(command + "\n" + run.told());
        assertEquals(ExitStatus.DONE, run.status(), run::told);
      }
    }
  }
}
