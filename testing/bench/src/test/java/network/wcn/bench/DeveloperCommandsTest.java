package network.wcn.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how developers' commands such as {@code wcn devnet} react to wrong arguments. */
class DeveloperCommandsTest {
  @TempDir private Path directory = Path.of("");

  private static void assertWrong(String message, String... arguments) {
    CommandRun run = CommandRun.of(Main::commandLine, "", arguments);
    assertEquals(ExitStatus.WRONG_USAGE, run.status(), run::told);
    assertTrue(run.err().contains(message), run::told);
  }

  @Test
  void aDevnetNeedsFiveOperators() {
    assertWrong(
        "--operators must be 5 to 64, got 4",
        "devnet",
        "--dir",
        directory.resolve("net").toString(),
        "--operators",
        "4");
  }

  @Test
  void raftHasNoRewards() {
    String net = directory.resolve("net").toString();
    assertWrong(
        "needs contracts on an EVM chain",
        "devnet",
        "--dir",
        net,
        "--chain",
        "raft",
        "--incentives");
    assertWrong("anvil or raft", "devnet", "--dir", net, "--chain", "other");
  }

  @Test
  void anOptionBeforeASubcommandIsNotIgnored() {
    assertWrong("options go after it", "devnet", "--dir", directory.toString(), "status");
  }

  @Test
  void serversAreNamed() {
    assertWrong(
        "eu, us, ap or sa", "devnet", "--dir", directory.toString(), "--regions", "eu,mars");
    assertWrong("twice", "devnet", "--dir", directory.toString(), "--regions", "eu,EU");
    assertWrong("3 or 5", "devnet", "--dir", directory.toString(), "--replicas", "4");
    assertWrong("1, 3 or 5", "devnet", "--dir", directory.toString(), "--voters", "2");
    assertWrong(
        "--chain raft",
        "devnet",
        "--dir",
        directory.toString(),
        "--voters",
        "3",
        "--chain",
        "anvil");
    assertWrong("3/db or 3/node-1", "devnet", "kill", "--dir", directory.toString(), "three/db");
  }

  @Test
  void refillingANodeOfADevnetIsWrongUsage() {
    assertWrong("3/db", "devnet", "refill", "--dir", directory.toString(), "3/node-1");
  }

  @Test
  void aNodesVerbReadsTheVariablesOfANode() {
    CommandRun run = CommandRun.of(Main::commandLine, "", "node", "refill", "--json");
    assertEquals(78, run.status());
    assertEquals("WrongSettings", run.json().get("kind").asText());
    assertTrue(run.json().get("error").asText().contains("DATABASE_PEER_ID"), run::out);
  }
}
