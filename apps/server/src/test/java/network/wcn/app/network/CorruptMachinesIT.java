package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Flips a bit in the table files of machines that no client reads from. */
@Timeout(600)
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class CorruptMachinesIT {
  private static final List<String> KEYS = List.of("first", "second", "third");

  @TempDir private Path directory;
  @TempDir private Path backups;

  /** Each value fills a block, and does not compress. */
  private static String valueOf(String key) {
    byte[] bytes = new byte[6_000];
    new SplittableRandom(key.hashCode()).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private Commands.Result client(String words) {
    return wcn("client %s --timeout 60s --config %s/client.json", words, directory);
  }

  private void awaitReady() {
    String _ = wcn("network status --wait --dir %s", directory).done();
  }

  private void writeAll() {
    awaitReady();
    for (String key : KEYS) {
      String _ = client("set " + key + " " + valueOf(key)).done();
    }
  }

  private static void damage(Path machine, String key) throws IOException {
    String _ = wcn("server --dir %s db compact", machine).done();
    Files.writeString(
        machine.resolve("db.env"), "\nSTORAGE_SCRUB_INTERVAL_SECS=10\n", StandardOpenOption.APPEND);
    for (Path file : FileTree.filesOf(machine.resolve("data/db/db"))) {
      byte[] content = Files.readAllBytes(file);
      int at =
          new String(content, StandardCharsets.ISO_8859_1)
              .indexOf(valueOf(key).substring(100, 120));
      if (at >= 0) {
        content[at] ^= 1;
        Files.write(file, content);
      }
    }
  }

  private ChildProcess single(int basePort) throws IOException {
    return ChildProcess.start(
        ChildProcess.java(
            network.wcn.app.server.Main.class,
            "--single",
            "--dir=" + directory,
            "--base-port=" + basePort));
  }

  @Test
  void aSingleMachineNamesTheCommandThatGetsItsRecordsOut() throws Exception {
    int basePort = TestPorts.reserve(50);
    try (ChildProcess server = single(basePort)) {
      var _ = server.awaitLine(Pattern.compile("holds the only replica"));
      writeAll();
    }
    damage(directory, "second");
    try (ChildProcess server = single(basePort)) {
      var _ = server.awaitLine(Pattern.compile("The scrub ended early"));
      await()
          .until(() -> wcn("network status --dir %s", directory).out().contains("wcn db salvage"));
      assertThat(client("keys").err()).contains("wcn db salvage");
      assertThat(wcn("server --dir %s doctor", directory).out()).contains("wcn db salvage");
    }

    assertThat(wcn("db salvage --dir %s", directory).done()).contains("lost", "wcn db release");
    String _ = wcn("db release --dir %s", directory).done();
    try (ChildProcess _ = single(basePort)) {
      awaitReady();
      assertThat(client("keys").done()).contains("first", "third").doesNotContain("second");
      String _ = wcn("network backup %s/all.wcn --dir %s", backups, directory).done();
    }
  }

  @Test
  void twoOfThreeReplicasThatAreDamagedAtOnceAreRepairedAfterOneRelease() throws IOException {
    try (LocalMachines machines =
        new LocalMachines(directory, TestPorts.reserve(TestPorts.MAX_COUNT))) {
      machines.start(1, 2, 3);
      writeAll();
      machines.stopAll();
      List<Path> damaged = List.of(directory.resolve("127.0.0.1"), directory.resolve("127.0.0.2"));
      for (Path machine : damaged) {
        damage(machine, "second");
      }

      machines.start(1, 2, 3);
      await()
          .atMost(Duration.ofMinutes(4))
          .until(
              () -> machines.network("status").out(),
              out -> out.contains("127.0.0.1 has lost data"));
      String _ = machines.server(1, "db release").done();
      for (Path machine : damaged) {
        await()
            .atMost(Duration.ofMinutes(4))
            .until(
                () -> FileTree.namesIn(machine.resolve("data/db")).toString(),
                names -> names.contains("salvage-") && !names.contains("-damaged"));
      }
      awaitReady();
      machines.stop(3);
      for (String key : KEYS) {
        assertThat(client("get " + key).done()).contains(valueOf(key));
      }
    }
  }
}
