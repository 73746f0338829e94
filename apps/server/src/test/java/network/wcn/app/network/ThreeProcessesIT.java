package network.wcn.app.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store's main job from end to end: real processes, QUIC, RocksDB and {@code kill -9}. */
class ThreeProcessesIT {
  @Test
  void anAcknowledgedWriteSurvivesKillingOneMachineAndThenAll(@TempDir Path directory)
      throws IOException {
    try (MachineProcesses machines = new MachineProcesses(directory, 3, "rocksdb")) {
      machines.start(machines.all());
      machines.awaitHealthy();
      assertThat(machines.client("set greeting hello")).isPresent();

      assertThat(Commands.wcn("network repair --dir %s", directory).done())
          .contains("The repair is complete.");

      machines.kill(List.of(1));
      assertThat(machines.client("get greeting")).contains("hello");
      assertThat(machines.client("set greeting again")).isPresent();

      machines.kill(machines.all());
      machines.start(List.of(1, 2)); // The first has missed the second write.
      assertThat(machines.client("get greeting")).contains("again");
    }
  }
}
