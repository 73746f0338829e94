package network.wcn.app.network;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Real machines lose their databases, and start again before anybody notices. */
@Extended
class LostDatabasesIT {
  @TempDir private Path directory;

  private void assertStoppedByLoss(MachineProcesses machines, String host) {
    // A replica reports the loss only while it has nothing left to copy.
    Commands.Result status =
        await()
            .atMost(Duration.ofMinutes(5))
            .pollInterval(Duration.ofMillis(500))
            .until(
                () -> Commands.wcn("network status --dir %s", directory),
                result -> result.out().contains(host + " has lost data"));
    assertThat(status.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(status.out()).contains("wcn-server db release");
    assertThat(machines.tryClient("get old").status()).isEqualTo(ExitStatus.FAILED);
  }

  private Path backUp(MachineProcesses machines, int machine) throws IOException {
    String _ = machines.db(machine, "backup now");
    Path backups = machines.database(machine).resolveSibling("backups");
    return FileTree.filesOf(backups).stream()
        .filter(file -> file.toString().endsWith(".dump"))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void backupsThatAreRestoredOneByOneAfterAnEmptyStartKeepOldValues() throws IOException {
    try (MachineProcesses machines = new MachineProcesses(directory, 3, "rocksdb")) {
      machines.start(machines.all());
      machines.awaitHealthy();
      machines.awaitDataMarks();
      assertThat(machines.client("set old value --ttl 10d")).isPresent();
      machines.kill(machines.all());
      machines.pass(Duration.ofDays(2));
      List<Path> backups = new ArrayList<>();
      for (int machine : machines.all()) {
        backups.add(backUp(machines, machine));
        FileTree.remove(machines.database(machine));
      }

      machines.start(machines.all());
      for (int machine : machines.all()) {
        assertStoppedByLoss(machines, "127.0.0." + machine);
        machines.kill(List.of(machine));
        String _ = machines.db(machine, "backup restore --accept-old " + backups.get(machine - 1));
        machines.start(List.of(machine));
      }

      machines.awaitHealthy();
      assertThat(machines.client("get old")).contains("value");
    }
  }

  @Test
  void aSingleMachineThatHasLostAFileServesOnlyOnceItIsReleased() throws IOException {
    try (MachineProcesses machines = new MachineProcesses(directory, 1, "rocksdb")) {
      machines.start(machines.all());
      machines.awaitHealthy();
      assertThat(machines.client("set old value")).isPresent();
      machines.kill(machines.all());
      Files.delete(machines.database(1).resolve("MANIFEST"));

      machines.start(machines.all());
      assertStoppedByLoss(machines, "127.0.0.1");
      String _ = machines.db(1, "release");

      machines.awaitHealthy();
      assertThat(machines.client("get old")).contains("value");
    }
  }
}
