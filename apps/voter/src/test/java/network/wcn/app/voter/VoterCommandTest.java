package network.wcn.app.voter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.domain.Bytes;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.CommandRun;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoterCommandTest {
  private static final String RELEASED =
      "../../adapters-extra/raft/src/test/resources/directories/format-1/voter-0";

  private static final String ACCOUNT_KEY = Bytes.utf8("the key of an owner, of 32 bytes").toHex();
  private static final String SERVER_KEY =
      new SecretKey(Bytes.utf8("the key of a server, of 32 bytes")).secretText();

  @TempDir Path directory;

  private Map<String, String> settings() {
    SecretKey key = SecretKey.random();
    return new HashMap<>(
        Map.of(
            "SECRET_KEY", key.secretText(),
            "RAFT_DIR", directory.resolve("voter").toString(),
            "RAFT_VOTERS", "raft://" + key.peerId() + "@127.0.0.1:" + TestPorts.reserve(2),
            "RAFT_OWNER", TestAccount.OWNER.id().toString(),
            "METRICS_SERVER_PORT", "0"));
  }

  private static CommandRun run(Map<String, String> settings, String... words) {
    return CommandRun.of(_ -> CommandShell.of(new VoterCommand(settings)), "", words);
  }

  private static void assertHidden(String key, CommandRun run) {
    String middle = key.substring(10, 30).toLowerCase(Locale.ROOT);
    assertFalse(run.told().toLowerCase(Locale.ROOT).contains(middle), run::told);
  }

  @Test
  void aKeyInAnotherSettingIsRefusedAndNotPrinted() {
    List<String> names =
        List.of(
            "RAFT_OWNER",
            "RAFT_DIR",
            "RAFT_VOTERS",
            "RAFT_BIND_ADDRESS",
            "METRICS_SERVER_PORT",
            "SECRET_KEY_FILE",
            "WCN_SETTINGS");
    for (String name : names) {
      for (String key :
          List.of(ACCOUNT_KEY, "0x" + ACCOUNT_KEY, ACCOUNT_KEY.substring(1), SERVER_KEY)) {
        Map<String, String> settings = settings();
        settings.put(name, key);
        for (String command : List.of("config --json", "doctor", "init")) {
          CommandRun run = run(settings, command.split(" ", -1));

          assertNotEquals(ExitStatus.DONE, run.status(), name + " " + command);
          assertHidden(key, run);
        }
      }
    }
  }

  @Test
  void aKeyThatASettingAcceptsIsNotPrinted() {
    Map<String, String> settings = settings();
    settings.put("LOG_LEVEL", ACCOUNT_KEY);

    assertHidden(ACCOUNT_KEY, run(settings, "config"));
  }

  @Test
  void aKeyOnALineOfItsOwnOrAsAnArgumentIsNotPrinted() throws IOException {
    for (String key : List.of(ACCOUNT_KEY, SERVER_KEY)) {
      Map<String, String> settings = settings();
      settings.put("WCN_SETTINGS", Files.writeString(directory.resolve("env"), key).toString());

      assertHidden(key, run(settings, "config"));
      assertHidden(key, run(settings(), "init", key));
    }
  }

  @Test
  void aDirectoryWithALongHexNameIsNoKey() {
    Map<String, String> settings = settings();
    String volume = "/var/lib/docker/volumes/" + "0f".repeat(32) + "/_data";
    settings.put("RAFT_DIR", volume);

    CommandRun run = run(settings, "config");

    assertEquals(ExitStatus.DONE, run.status(), run::told);
    assertTrue(run.out().contains(volume), run::told);
  }

  @Test
  void aStoppedDirectoryIsExportedWithoutAKeyAndOverNoOtherFile() throws IOException {
    String file = directory.resolve("view").toString();

    CommandRun run = run(Map.of("RAFT_DIR", RELEASED), "export", file, "--json");

    assertEquals(5, run.json().get("version").asInt());
    assertEquals(
        5,
        ViewBackup.decode(Bytes.wrap(Files.readAllBytes(Path.of(file))))
            .view()
            .version()
            .intValue());
    assertTrue(run(Map.of(), "export", file, "--dir", RELEASED).err().contains("--force"));
    assertTrue(
        run(Map.of(), "export", file, "--force", "--dir", directory.toString())
            .err()
            .contains("holds no view"));
  }
}
