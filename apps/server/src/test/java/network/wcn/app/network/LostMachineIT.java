package network.wcn.app.network;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A new network of three loses one machine at once, and then the database of another. */
@Timeout(240)
@Extended
class LostMachineIT {
  @TempDir private Path directory;

  private static String awaitOutput(Supplier<Commands.Result> command, String wanted) {
    return await()
        .pollInterval(Duration.ofMillis(200))
        .until(() -> command.get().out(), out -> out.contains(wanted));
  }

  @Test
  void theFirstWriteOutlastsBothOnceTheLossIsAccepted() throws IOException {
    try (LocalMachines machines =
        new LocalMachines(directory, TestPorts.reserve(TestPorts.MAX_COUNT))) {
      machines.start(1, 2, 3);
      await().until(() -> machines.client("client.json", "set first kept").status() == 0);
      machines.stop(3);
      assertEquals(
          "kept", machines.client("client.json", "get first --timeout 60s").done().strip());

      machines.stop(2);
      FileTree.remove(directory.resolve("127.0.0.2/data/db"));
      machines.start(2);

      String advice = "waits for 127.0.0.3, which may hold the only copy";
      String status = awaitOutput(() -> machines.network("status"), advice);
      assertTrue(status.contains("run this on the waiting machine: wcn-server db release"), status);
      assertTrue(machines.server(2, "doctor").out().contains(advice));
      assertEquals(1, machines.client("client.json", "get first --timeout 1s").status());

      String _ = machines.server(2, "db release").done();
      assertEquals(
          "kept", machines.client("client.json", "get first --timeout 60s").done().strip());
    }
  }
}
