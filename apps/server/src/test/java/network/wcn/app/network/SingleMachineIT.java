package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.wcn.app.backup.BackupName;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.server.machine.MachineFolder;
import network.wcn.app.server.machine.MachineSettings;
import network.wcn.app.server.wiring.MachineComponent;
import network.wcn.client.KeyWatch;
import network.wcn.client.WcnClient;
import network.wcn.domain.watch.WatchUpdate;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Ticker;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's first command as a process. */
@Extended
class SingleMachineIT {
  private final int basePort = TestPorts.reserve(50);

  @TempDir private Path folder;
  @TempDir private Path backups;

  private ChildProcess start(String single) throws IOException {
    return ChildProcess.start(
        ChildProcess.java(
            network.wcn.app.server.Main.class,
            single,
            "--relay",
            "--gateway",
            "--dir=" + folder,
            "--base-port=" + basePort));
  }

  /** Returns the first two lines of the answer. */
  private List<String> ask(int port, String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
          .lines()
          .limit(2)
          .toList();
    }
  }

  private void assertThatAWatchHearsOfAWrite() {
    try (WcnClient client = WcnClient.connect(folder.resolve("client.json"));
        KeyWatch watch = client.records().watch("watched")) {
      while (!(watch.next() instanceof WatchUpdate.State)) {
        // The first state can take a while on a busy machine.
      }
      client.records().set("watched", "new", Duration.ofHours(1));
      while (!(watch.next() instanceof WatchUpdate.State state && !state.isAbsent())) {
        // The test's timeout ends this if the write is never reported.
      }
    }
  }

  @Test
  @Timeout(300)
  void anEmptyFolderBecomesANetworkWithRelayGatewayAndBackups() throws Exception {
    try (ChildProcess server = start("--single")) {
      var _ = server.awaitLine(Pattern.compile("holds the only replica"));
      String _ = wcn("network status --wait --dir %s", folder).done();
      String _ = wcn("client set greeting hello --config %s/client.json", folder).done();
      assertEquals(
          "value\thello\n",
          wcn("client watch greeting --count 1 --config %s/client.json", folder).done());
      assertThrows(ConnectException.class, () -> new Socket("127.0.0.2", basePort + 12).close());
      assertEquals(
          ExitStatus.FAILED,
          wcn(
                  "admin settings set --verified-namespaces true --yes --config %s/owner/network.json",
                  folder)
              .status());
    }
    Files.writeString(folder.resolve("backup.env"), "NETWORK_BACKUP_TO=" + backups);
    try (ChildProcess server = start("--single=127.0.0.2")) {
      var _ = server.awaitLine(Pattern.compile("run wcn network move 127.0.0.1=127.0.0.2"));
      var _ = server.awaitLine(Pattern.compile("The network backup is complete"));
      assertThat(wcn("network status --wait --dir %s", folder).done())
          .contains("The newest verified backup is", "writable");
      assertThat(
              HttpPage.getLocal(basePort + 12, "/status/voter-health", HttpPage.TIMEOUT)
                  .orElseThrow()
                  .body()
                  .toUtf8())
          .contains("\"state\":\"leader\"");
      assertEquals(
          List.of("$5", "hello"), ask(basePort + 41, "*2\r\n$3\r\nGET\r\n$8\r\ngreeting\r\n"));
      assertThat(ask(basePort + 40, "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n").getFirst())
          .startsWith("HTTP/1.1");
      assertThat(
              HttpPage.getLocal(basePort + 12, "/metrics", HttpPage.TIMEOUT)
                  .orElseThrow()
                  .body()
                  .toUtf8())
          .contains(
              "wcn_relay_topics{server=\"relay\"}",
              "wcn_network_backup_verified_timestamp_seconds{server=\"backup\"}")
          .as("gateway and relay call the node in memory")
          .containsPattern("server=\"node\".*primary_memory.*Coordinator.*} [1-9]");
      assertThatTheClientTellsTheTruth();
      assertThatAWatchHearsOfAWrite();
    }
    assertEquals(
        1,
        wcn(
                "network restore %1$s --key-file %2$s/owner/owner.key --host 192.0.2.1 --out %1$s/again --json",
                backups, folder)
            .json()
            .get("records")
            .asInt());
    assertThatWrongDataIsRefused(backups.resolve("again/192.0.2.1"));
  }

  private void assertThatTheClientTellsTheTruth() {
    assertThat(client("get-exp greeting").done()).contains("never");
    assertEquals(ExitStatus.DONE, client("set-exp greeting --ttl 1h").status());
    assertEquals(ExitStatus.NOT_FOUND, client("set-exp none --ttl 1h").status());
    assertEquals(ExitStatus.NOT_FOUND, client("hset-exp none field --ttl 1h").status());

    String _ = client("hset map field value").done();
    assertEquals(ExitStatus.FAILED, client("del map").status());
    String _ = client("del-key map").done();
    assertEquals(ExitStatus.NOT_FOUND, client("hget map field").status());
  }

  private Commands.Result client(String arguments) {
    return wcn("client %s --config %s/client.json", arguments, folder);
  }

  private void assertThatWrongDataIsRefused(Path restored) throws Exception {
    Path records = Files.move(restored.resolve("records"), restored.resolve("elsewhere"));
    assertRefused(restored, "has not loaded its share of the backup");
    Files.move(records, restored.resolve("records"));
    FileTree.remove(restored.resolve("data"));
    Path data = Files.move(folder.resolve("data"), restored.resolve("data"));
    assertRefused(folder, "names no other voter");
    assertRefused(restored, "data of this network: move the directory away");
    FileTree.remove(data.resolve("db"));
    assertRefused(restored, "data of this network: move the directory away");
    Files.move(data, folder.resolve("data"));
    assertRefused(folder, "was the only replica");
  }

  @Test
  void aMachineWhoseLoadHasFailedDoesNotStartWithoutItsRecords() throws IOException {
    String _ =
        wcn(
                "network restore %1$s/format-1.wcn --key-file %1$s/owner.key --key-space none --grant client,gateway --rehearsal --host 127.0.0.1 --base-port %2$d --out %3$s",
                "src/test/resources/backup", basePort, folder)
            .done();
    Path machine = folder.resolve("127.0.0.1");
    Path records = machine.resolve("records");
    byte[] whole = Files.readAllBytes(records);
    Files.write(records, Arrays.copyOf(whole, whole.length - 1));
    assertStartFails(machine, StartException.class, "Failed to load");

    Files.delete(records);

    assertRefused(machine, "has not loaded its share of the backup");
  }

  private static void assertRefused(Path machine, String reason) {
    assertStartFails(machine, ConfigurationException.class, reason);
  }

  private static void assertStartFails(
      Path machine, Class<? extends RuntimeException> failure, String reason) {
    MachineSettings settings = MachineSettings.from(new MachineFolder(machine, Map.of()));
    Readiness readiness = new Readiness();
    Lifecycle lifecycle = new Lifecycle(readiness, Ticker.system());
    try {
      assertThat(
              assertThrows(
                  failure,
                  () -> MachineComponent.of(settings).machine().start(lifecycle, readiness)))
          .hasMessageContaining(reason);
    } finally {
      lifecycle.shutDown();
    }
  }

  @Test
  @Timeout(300)
  void networkBackupsFromBeforeTheRestoreOfADatabaseBackupStay() throws Exception {
    try (ChildProcess server = start("--single")) {
      var _ = server.awaitLine(Pattern.compile("holds the only replica"));
      String _ = wcn("network status --wait --dir %s", folder).done();
    }
    String dump =
        wcn("server --dir %s db backup now --json", folder).json().get("dumpPath").asText();
    FileTree.remove(folder.resolve("data/db"));
    String _ = wcn("server --dir %s db backup restore %s", folder, dump).done();
    BackupName earlier =
        new BackupName(
            new NetworkDirectory(folder).read().address(), Instant.now().minus(Duration.ofDays(2)));
    Files.createFile(backups.resolve(earlier.file()));
    Files.createFile(backups.resolve(earlier.file() + ".verified"));
    Files.writeString(
        folder.resolve("backup.env"), "NETWORK_BACKUP_KEEP=1\nNETWORK_BACKUP_TO=" + backups);

    try (ChildProcess server = start("--single")) {
      var _ = server.awaitLine(Pattern.compile("The network backup is complete"));
      await().until(this::hasFinishedPruning);
    }

    assertThat(backups.resolve(earlier.file())).exists();
  }

  private boolean hasFinishedPruning() {
    return HttpPage.getLocal(basePort + 12, "/status/backup", HttpPage.TIMEOUT)
        .map(page -> page.body().toUtf8())
        .filter(status -> status.contains("age_seconds") && !status.contains("progress"))
        .isPresent();
  }

  @Test
  void aFolderWithOtherFilesIsLeftAlone() throws IOException {
    Files.createDirectory(folder.resolve("data"));
    assertThat(wcn("server --single --dir %s", folder).err())
        .contains("neither empty nor a machine's directory");
    assertEquals(List.of("data"), FileTree.namesIn(folder));
  }
}
