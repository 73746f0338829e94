package network.wcn.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.http.HttpPort;
import network.wcn.app.base.http.HttpReply;
import network.wcn.cli.ContractFixture;
import network.wcn.cli.WithContract;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MigrationCommandTest extends WithContract {
  private static final int OWNER = 0;

  @BeforeEach
  void addASixth() {
    network.submit(OWNER, new ContractCall.AddNodeOperator(network.entry(6)));
  }

  private void assertDone(String... arguments) {
    assertEquals(
        ExitStatus.DONE, network.as(OWNER, arguments), () -> network.err() + network.out());
  }

  private void assertFails(String message, String... arguments) {
    assertEquals(ExitStatus.FAILED, network.as(OWNER, arguments), network::out);
    assertTrue(network.err().contains(message), network.err());
    assertFalse(network.view().migration().isRunning());
  }

  @Test
  void aPlanTellsWhatMovesByOperator() {
    assertDone("admin", "migration", "plan", "--add", "5");
    assertTrue(
        network
            .out()
            .startsWith(
                "adding:\n  - slot: 5\n    id: "
                    + network.shown(6)
                    + "\n    name: operator-6\nremoving: []\n"),
        network.out());

    assertDone("admin", "migration", "plan", "--add", network.account(6).toString(), "--json");
    JsonNode plan = network.json();
    int moving = plan.get("moving_shards").asInt();
    // Each of the six holds five sixths of the shards, as far as hashes are even.
    assertEquals(54_613, moving, 546.0, network.out());
    JsonNode joiner = plan.get("operators").get(5);
    assertEquals(0, joiner.get("shards_before").asInt());
    assertEquals(moving, joiner.get("shards_after").asInt());
    int given = 0;
    for (JsonNode pull : joiner.get("pulls")) {
      JsonNode source = plan.get("operators").get(pull.get("slot").asInt());
      assertEquals(
          pull.get("shards").asInt(),
          source.get("shards_before").asInt() - source.get("shards_after").asInt());
      given += pull.get("shards").asInt();
    }
    assertEquals(moving, given);
    assertFalse(network.view().migration().isRunning());
  }

  @Test
  void aPlanTellsBytesWhereSizesAreKnown() throws IOException {
    String page =
        """
        {"operators": [{"id": "%s", "database": {"answers": true, "stored_bytes": 36000000001}}]}
        """
            .formatted(network.account(3));
    try (HttpPort node =
        HttpPort.open(0, Map.of("/status/cluster", () -> HttpReply.json(200, page)), Set.of())) {
      String url = "http://127.0.0.1:" + node.port();
      assertDone(
          "admin", "migration", "plan", "-a", "5", "-r", "2", "--metrics-url", url, "--json");
    }
    JsonNode newcomer = network.json().get("operators").get(5);
    assertEquals(36_000_000_001L, newcomer.get("pulls").get(0).get("bytes").asLong());
    assertEquals(36_000_000_001L, newcomer.get("bytes").asLong());
    // At 10,000,000 bytes per second.
    assertEquals("PT1H", newcomer.get("least_duration").asText());
  }

  @Test
  void withoutMetricsAPlanEstimatesFromTheSizeThatIsGiven() {
    assertDone("admin", "migration", "plan", "-a", "5", "--database-bytes", "65536", "--json");
    JsonNode newcomer = network.json().get("operators").get(5);
    // Each of the five holds all 65,536 shards now, so a shard has one byte.
    assertEquals(newcomer.get("shards_after").asInt(), newcomer.get("bytes").asInt());
  }

  @Test
  void metricsThatAreNotThereAreAnError() {
    assertFails(
        "no metrics at http://127.0.0.1:1/status/cluster",
        "admin",
        "migration",
        "plan",
        "-a",
        "5",
        "--metrics-url",
        "http://127.0.0.1:1");
  }

  @Test
  void anOperatorThatTakesAnothersPlaceTakesAllItsShards() {
    assertDone("admin", "migration", "plan", "-a", "5", "-r", "2", "--json");
    JsonNode plan = network.json();
    assertEquals(65_536, plan.get("moving_shards").asInt());
    assertEquals(2, plan.get("operators").get(5).get("pulls").get(0).get("slot").asInt());
    assertEquals("operator-3", plan.get("removing").get(0).get("name").asText());
  }

  @Test
  void aMigrationIsStartedAndAborted() {
    assertDone("admin", "migration", "start", "--add", "5", "--force", "--yes");
    assertTrue(network.out().contains("\nmoving_shards: "), network.out());
    assertTrue(network.out().contains("\nMigration 1 has been running for "), network.out());
    assertEquals(List.of(0, 1, 2, 3, 4, 5), network.view().migration().pulling().slots());
    assertEquals(
        ExitStatus.FAILED,
        network.as(OWNER, "admin", "migration", "start", "--remove", "5", "--json"));
    assertEquals("MigrationInProgress", network.json().get("kind").asText());

    assertDone("admin", "migration", "abort", "--yes");
    assertEquals("Aborting migration 1\n", network.out());
    assertTrue(network.view().migration().isAborted());
    assertFails("NoMigrationInProgress", "admin", "migration", "abort");
  }

  @Test
  void aStartedMigrationIsNotTakenForTheOneBeforeWhileTheProviderLags() {
    network.lagAt(network.view(), network.view());

    assertDone("admin", "migration", "start", "--add", "5", "--force", "--yes");

    assertTrue(network.out().contains("\nMigration 1 has been running for "), network.out());
  }

  @Test
  void whatChangesNothingOrTooMuchIsRefused() {
    assertEquals(ExitStatus.WRONG_USAGE, network.as(OWNER, "admin", "migration", "start"));
    assertFails("is in the keyspace already", "admin", "migration", "start", "--add", "0");
    assertFails("is not in the keyspace", "admin", "migration", "start", "--remove", "5");
    assertFails("at least 5 operators", "admin", "migration", "plan", "--remove", "0");
    assertFails("does not exist", "admin", "migration", "plan", "--add", "6");
  }

  @Test
  void nobodyMigratesWhileAnOperatorMaintains() {
    network.submit(3, new ContractCall.SetMaintenance(true));
    assertFails("MaintenanceInProgress", "admin", "migration", "start", "--add", "5", "--force");
  }

  @Test
  void operatorsThatAreNotReadyAreNamed() {
    int port = TestPorts.reserve();
    NodeEndpoint down =
        new NodeEndpoint(
            ContractFixture.peer(10), Ipv4Address.parse("127.0.0.1"), Optional.empty(), port, port);
    for (int number = 1; number <= 5; number++) {
      network.update(network.readable(number).withNodes(List.of(down, down)));
    }
    network.submit(6, new ContractCall.UpdateNodeOperatorData(network.account(6), Bytes.utf8("?")));
    assertFails("operator[5]: (corrupted)", "admin", "migration", "start", "--add", "5", "--yes");
    assertTrue(
        network
            .err()
            .contains(
                "operator[0]: operator-1 "
                    + network.account(1)
                    + ": node "
                    + ContractFixture.peer(10)
                    + " at 127.0.0.1:"
                    + port
                    + " is unreachable"),
        network.err());
    assertTrue(network.err().contains("--force"), network.err());
  }

  @Test
  void anOperatorCannotPreventItsRemovalByMaintenance() {
    network.submit(5, new ContractCall.SetMaintenance(true));
    assertFails(
        "--despite-maintenance", "admin migration start -a 5 -r 4 --force --yes".split(" ", -1));

    assertDone(
        "admin migration start -a 5 -r 4 --force --yes --despite-maintenance".split(" ", -1));

    assertFalse(network.view().newestKeyspace().operators().contains(4));
  }

  @Test
  void aNameStaysTextInEveryCommandThatShowsIt() {
    assertEquals(
        ExitStatus.DONE,
        network.as(5, "operator", "rename", "--name", "x\u001b[2J\u009b\nowner: me", "--yes"));

    for (String command :
        List.of(
            "admin view",
            "admin view --json",
            "admin migration plan -a 5 -r 4",
            "admin operator update --id 4 --name y --dry-run")) {
      assertDone(command.split(" ", -1));
      assertTrue(network.out().contains("[2J"), command);
      assertFalse(
          Pattern.compile("[\\e\\x9b]|\\n *owner: me").matcher(network.out()).find(),
          network.out());
    }
  }
}
