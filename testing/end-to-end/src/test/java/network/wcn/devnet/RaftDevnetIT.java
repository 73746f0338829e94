package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the three voters of a whole network in every way, under {@code wcn bench --verify}. No
 * operation of a client may fail, and every acknowledged change of the view counts exactly once.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class RaftDevnetIT {
  private static final Duration WITHOUT_MAJORITY = Duration.ofMinutes(1);
  private static final Duration MIGRATION_TIMEOUT = Duration.ofMinutes(3);
  private static final List<ServerName> VOTERS =
      List.of(ServerName.voter(1), ServerName.voter(2), ServerName.voter(3));
  private static final String[] LOAD = {"--callers", "1", "--duration", "10"};

  @TempDir private Path directory = Path.of("");

  private TestDevnet network;
  private long expectedVersion = 1;

  @BeforeEach
  void startTheDevnet() {
    network = new TestDevnet(directory.resolve("net"), "--voters", "3", "--operators", "6");
    expectedVersion += 6; // The data mark of each operator.
    await().until(() -> network.view().get("version").asLong() == expectedVersion);
  }

  @AfterEach
  void stopTheDevnet() {
    network.close();
  }

  @Test
  void clientsNoticeNothingWhenTheLeaderDiesInAMigrationAndThenAllVoters()
      throws InterruptedException {
    network.shortenWaits();
    expectedVersion++;
    try (VerifiedLoad _ = new VerifiedLoad(network, LOAD)) {
      theLeaderDiesInAMigration();
      allVotersDieAtOnce();
    }
  }

  @Test
  void clientsNoticeNothingWhenTheMajorityIsLostAndThenADirectory()
      throws IOException, InterruptedException {
    try (VerifiedLoad _ = new VerifiedLoad(network, LOAD)) {
      twoVotersAreDownForAMinute();
      aVoterLosesItsDirectory();
    }
  }

  private void theLeaderDiesInAMigration() {
    String leader = leader().toString();
    network.owner(
        "admin",
        "migration",
        "start",
        "--remove",
        network.file().operators().getLast().id(),
        "--yes");
    assertTrue(isMigrating());
    network.devnet("kill", leader);
    await("the migration does not end").atMost(MIGRATION_TIMEOUT).until(() -> !isMigrating());
    expectedVersion += 1 + 5; // Its start, and a report of each operator that stays.
    network.devnet("start", leader);
    changeTheViewAndCompare();
  }

  private void twoVotersAreDownForAMinute() {
    network.devnet("kill", "voter-1");
    network.devnet("kill", "voter-2");
    // Until a leader steps down it accepts commands, which are applied when the others return.
    int port = network.file().find(ServerName.voter(3)).server().metricsPort();
    await("the last voter does not notice")
        .until(() ->
            Devnet.page(port, "/health/ready")
                .filter(page -> page.body().toUtf8().contains("no_quorum"))
                .isPresent());
    Deadline end = Deadline.after(Ticker.system(), WITHOUT_MAJORITY);
    while (!end.hasPassed(Ticker.system())) {
      CommandRun refused =
          network.tried("operator", "rename", "--name", "lost", "--as", "1", "--yes");
      assertTrue(refused.err().contains("could not reach a majority of the voters"), refused::told);
    }
    network.devnet("start", "chain");
    changeTheViewAndCompare();
  }

  private void aVoterLosesItsDirectory() throws IOException {
    ServerName victim = leader();
    network.devnet("kill", victim.toString());
    FileTree.remove(Program.JAVA.dataOf(network.file().find(victim).server()));
    changeTheView();
    network.devnet("start", victim.toString());
    changeTheViewAndCompare();
  }

  private void allVotersDieAtOnce() {
    changeTheView();
    network.devnet("kill", "chain");
    network.devnet("start", "chain");
    changeTheViewAndCompare();
  }

  private boolean isMigrating() {
    try (ClusterContract owner = new DevnetChain(network.file()).asOwner()) {
      return owner.view().migration().isRunning();
    }
  }

  private ServerName leader() {
    String url =
        network.owner("admin", "voters", "list", "--json").json().get("voters").get(0).asText();
    return VOTERS.stream().filter(voter -> urlOf(voter).equals(url)).findFirst().orElseThrow();
  }

  private String urlOf(ServerName voter) {
    return DevnetChain.addressOf(network.file().find(voter).server()).toString();
  }

  private void changeTheView() {
    String told =
        network
            .operator(1, "operator", "rename", "--name", "version-" + ++expectedVersion, "--yes")
            .told();
    assertFalse(told.contains(" gas"), told);
  }

  private void changeTheViewAndCompare() {
    changeTheView();
    JsonNode view = network.view();
    assertEquals(expectedVersion, view.get("version").asLong());
    for (ServerName voter : VOTERS) {
      assertEquals(
          view,
          network.owner("admin", "view", "--json", "--rpc-provider-url", urlOf(voter)).json());
    }
    assertEquals(
        VOTERS.size(),
        network.owner("admin", "voters", "list", "--json").json().get("voters").size());
    network.awaitEveryNode();
    System.out.println("all views are equal at version " + expectedVersion);
  }
}
