package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.tck.process.CommandRun;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no client fails while operators join, leave and are replaced. On the way, signing
 * nodes are killed, a migration is aborted, and all servers are upgraded.
 *
 * <p>Takes up to ten minutes on two cores, so it runs only with {@code -Dwcn.long=true}.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class ReplacedOperatorsIT {
  private static final int SIXTH = 6;
  private static final int KEYS = 200;

  @TempDir private Path directory = Path.of("");

  private TestDevnet network;
  private CompletableFuture<CommandRun> change = new CompletableFuture<>();

  @BeforeEach
  void start() {
    network = new TestDevnet(directory);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  @Tag("rebalancing")
  @Tag("rolling-upgrade")
  @Test
  void allButOneOperatorAreReplacedWhileClientsWork() {
    network.shortenWaits();
    try (WcnClient client = network.connect();
        ClientLoad load = new ClientLoad(network.records(client))) {
      TestDevnet.write(network.records(client), KEYS);
      changeAndKill(ServerName.node(SIXTH, 1), "join");
      CommandRun _ = network.owner("admin", "migration", "abort", "--yes");
      assertEquals(ExitStatus.FAILED, change.join().status(), "a join that was aborted");
      network.devnet().start(ServerName.node(SIXTH, 1));
      load.assertNoFailure();

      network.devnet("join", "6");
      assertEveryReplicaHoldsItsRecords();
      changeAndKill(ServerName.node(2, 1), "leave", "6");
      network.devnet().start(ServerName.node(2, 1));
      assertEquals(ExitStatus.DONE, change.join().status(), () -> change.join().told());
      load.assertNoFailure();

      for (String number : List.of("2", "3", "4", "5")) {
        network.devnet("replace", number);
        load.assertNoFailure();
      }
      assertEveryReplicaHoldsItsRecords();
      network.devnet("roll");
    }
    assertEveryReplicaHoldsItsRecords();
  }

  /** Begins a change, and kills a node as soon as its operator takes part in the migration. */
  private void changeAndKill(ServerName node, String... words) {
    change = CompletableFuture.supplyAsync(() -> network.triedDevnet(words));
    await(node + " does not pull")
        .atMost(Duration.ofMinutes(2))
        .until(() -> change.isDone() || isCopying(node.operator()));
    network.devnet().kill(node);
  }

  /** Asks the command that operators use, which hears it from the operator's signing node. */
  private boolean isCopying(int number) {
    JsonNode status = network.tried("operator", "migration", "status", "--json").json();
    for (JsonNode operator : status.path("operators")) {
      if (operator.get("name").asText().equals("operator-" + number)) {
        return operator.path("phase").asText().equals("pulling");
      }
    }
    return false;
  }

  /** Asks every operator's own replica for the content of each record that it has to hold. */
  private void assertEveryReplicaHoldsItsRecords() {
    network.awaitEveryNode();
    DevnetFile file = network.file();
    JsonNode view = network.view();
    Keyspace keyspace = Keyspace.of(slots(view.get("keyspace")));
    long version = view.get("keyspace_version").asLong();
    SecretKey identity = SecretKey.parse(file.find(ServerName.node(1, 1)).server().secretKey());
    for (JsonNode operator : view.get("operators")) {
      DevnetFile.Server node =
          file.operators().stream()
              .filter(known -> known.id().equals(operator.get("id").asText()))
              .findFirst()
              .orElseThrow()
              .nodes()
              .getLast();
      try (ReplicaProbe replica =
          new ReplicaProbe(identity, node, file.clientNamespaces().getFirst())) {
        for (int i = 0; i < KEYS; i++) {
          Bytes key = Bytes.utf8("key-" + i);
          if (keyspace.replicas(ShardId.of(key)).contains(operator.get("slot").asInt())) {
            assertEquals(
                Optional.of(Bytes.utf8("value-" + i)),
                replica.find(key, version),
                () -> key.toUtf8() + " of " + operator.get("name"));
          }
        }
      }
    }
  }

  private static List<Integer> slots(JsonNode array) {
    List<Integer> slots = new ArrayList<>();
    array.forEach(slot -> slots.add(slot.asInt()));
    return slots;
  }
}
