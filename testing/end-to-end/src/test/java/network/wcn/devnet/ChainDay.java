package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.client.NodeProbe;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.metrics.Metrics;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.process.CommandRun;
import network.wcn.wire.identity.AddressChecksum;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * Changes a test network by the commands of its operators and its owner, and checks that no client
 * fails.
 */
final class ChainDay {
  private static final int SIXTH = 6;
  private static final List<ServerName> SERVERS_OF_THE_SIXTH =
      List.of(ServerName.database(SIXTH), ServerName.node(SIXTH, 1), ServerName.node(SIXTH, 2));
  private static final int KEYS = 200;

  private final TestDevnet network;
  private final Records records;
  private final ClientLoad load;
  private final DevnetFile.Operator sixth;

  /**
   * @param load of clients, which must not notice anything
   */
  ChainDay(TestDevnet network, Records records, ClientLoad load) {
    this.network = network;
    this.records = records;
    this.load = load;
    this.sixth =
        DevnetPlan.of(network.devnet().network().directory(), network.file()).operator(SIXTH);
  }

  void run() {
    List<Runnable> steps =
        List.of(
            this::changeSettings,
            this::addTheSixth,
            this::onlyWhoIsReadyTakesPartInAMigration,
            this::migrateTowardsTheSixthAndAbort,
            this::maintainTheSecond,
            this::replaceANodeOfTheThird,
            this::renameTheFourthAndChangeItsClients,
            this::spoilAndRepairTheFifth,
            this::transferOwnership,
            this::removeTheSixth);
    for (Runnable step : steps) {
      step.run();
      load.assertNoFailure();
    }
  }

  private void addTheSixth() {
    DevelopmentChain.fund(network.file().chain().port(), List.of(OperatorId.parse(sixth.id())));
    List<DevnetFile.Operator> operators = new ArrayList<>(network.file().operators());
    operators.add(sixth);
    network.keep(operators);
    List<String> add = new ArrayList<>(List.of("admin", "operator", "add", "--yes"));
    add.addAll(List.of("--id", sixth.id(), "--name", sixth.name()));
    add.addAll(nodeOptions(sixth));
    CommandRun _ = network.owner(add.toArray(String[]::new));
    network.devnet().start(SERVERS_OF_THE_SIXTH);
    grantClient(SIXTH);
    network.awaitEveryNode();
    assertEquals(6, network.view().get("operators").size());
  }

  private void onlyWhoIsReadyTakesPartInAMigration() {
    ServerName absent = ServerName.node(SIXTH, 2);
    network.devnet().kill(absent);
    CommandRun refused = network.tried("admin", "migration", "start", "--add", "5", "--yes");
    assertEquals(ExitStatus.FAILED, refused.status(), refused.out());
    String peer = network.file().find(absent).server().peerId();
    List<String> problems = refused.err().lines().filter(line -> line.startsWith("\t")).toList();
    assertEquals(1, problems.size(), refused.err());
    assertTrue(problems.getFirst().contains("node " + peer + " at 127.0.0.1"), refused.err());
    network.devnet().start(absent);
  }

  private void migrateTowardsTheSixthAndAbort() {
    write();
    int metricsPort = network.file().find(ServerName.node(1, 1)).server().metricsPort();
    String page = "http://127.0.0.1:" + metricsPort;
    JsonNode plan =
        network
            .owner("admin", "migration", "plan", "--add", "5", "--metrics-url", page, "--json")
            .json();
    assertTrue(plan.get("operators").get(5).get("bytes").asLong() > 0, plan.toString());
    try (ReplicaProbe replica = replicaOfTheFirst()) {
      assertVersions(replica, 0, 1);
      CommandRun _ =
          network.owner(
              "admin", "migration", "start", "--add", "5", "--metrics-url", page, "--yes");
      network.awaitEveryNode();
      // Without the node that pulls the sixth's data the migration cannot end before the abort.
      network.devnet().kill(ServerName.node(SIXTH, 1));
      // Not at once: nodes wait until all of them know of the migration.
      awaitVersions(replica, 1, 0);
      double before = callsOfTheSixth();
      await("writes do not reach the operator that data shall move to")
          .until(() -> {
            write();
            return callsOfTheSixth() >= before + KEYS;
          });
      assertVersions(replica, 1, 0);

      CommandRun _ = network.owner("admin", "migration", "abort", "--yes");
      network.devnet().start(ServerName.node(SIXTH, 1));
      network.awaitEveryNode();
      awaitVersions(replica, 0, 1);
    }
    String status = network.owner("operator", "migration", "status", "--json").out();
    assertTrue(status.contains("\"aborted\""), status);
    assertTrue(records.get(Bytes.utf8("key-7")).isPresent());
  }

  private ReplicaProbe replicaOfTheFirst() {
    DevnetFile file = network.file();
    return new ReplicaProbe(
        SecretKey.parse(file.find(ServerName.node(2, 1)).server().secretKey()),
        file.find(ServerName.node(1, 1)).server(),
        file.clientNamespaces().getFirst());
  }

  /** Returns when the first operator's first node thinks that each keyspace version counts. */
  private KeyspaceSchedule schedule() {
    DevnetFile.Server node = network.file().find(ServerName.node(1, 1)).server();
    NodeEndpoint endpoint =
        new NodeEndpoint(
            PeerId.parse(node.peerId()),
            Ipv4Address.parse(node.address()),
            Optional.empty(),
            node.primaryPort(),
            node.secondaryPort());
    try (NodeProbe probe = NodeProbe.open()) {
      ContractView view = probe.view(endpoint, Duration.ofSeconds(20));
      return KeyspaceSchedule.of(view, SettingsCodec.decode(view.settings()));
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while a node was asked", e);
    }
  }

  private void assertVersions(ReplicaProbe replica, long served, long refused) {
    KeyspaceSchedule schedule = schedule();
    assertTrue(replica.check(schedule, served), "version " + served + " is served");
    assertFalse(replica.check(schedule, refused), "version " + refused + " is refused");
    assertFalse(replica.check(schedule, 2), "a version that never was is refused");
    assertFalse(replica.serves(OptionalLong.empty()), "no version is refused");
  }

  /** Every answer on the way is checked, too: which versions count when is known to the second. */
  private void awaitVersions(ReplicaProbe replica, long served, long refused) {
    KeyspaceSchedule schedule = schedule();
    await("keyspace version " + served + " is not served alone")
        .until(() -> {
          boolean isServed = replica.check(schedule, served);
          boolean isRefused = !replica.check(schedule, refused);
          return isServed && isRefused;
        });
    assertVersions(replica, served, refused);
  }

  private double callsOfTheSixth() {
    return ServedCalls.of(network.file().find(ServerName.database(SIXTH)))
        .map(ServedCalls::count)
        .orElse(0.0);
  }

  private void maintainTheSecond() {
    CommandRun _ = network.operator(2, "operator", "maintenance", "start", "--yes");
    network.awaitEveryNode();
    assertEquals(
        network.file().operators().get(1).id(), network.view().get("maintenance").asText());
    CommandRun refused = network.tried("admin", "migration", "start", "--add", "5", "--json");
    assertEquals("MaintenanceInProgress", refused.json().get("kind").asText());
    network.devnet().kill(ServerName.database(2));
    network.devnet().start(ServerName.database(2));
    CommandRun _ = network.operator(2, "status", "--wait");
    CommandRun _ = network.operator(2, "operator", "maintenance", "finish", "--yes", "--force");
    network.awaitEveryNode();
  }

  /** The third's second node comes back with another key and other ports. */
  private void replaceANodeOfTheThird() {
    ServerName name = ServerName.node(3, 2);
    network.devnet().kill(name);
    SecretKey key = SecretKey.random();
    int freed = network.file().chain().port() + 3;
    network.keep(replaced(network.file().operators(), key, freed));
    // The database reads ALLOWED_PEER_IDS when it starts.
    network.devnet().kill(ServerName.database(3));
    network.devnet().start(ServerName.database(3));
    CommandRun _ =
        network.operator(
            3,
            "operator",
            "node",
            "update",
            "--index",
            "1",
            "--peer-id",
            key.peerId().toString(),
            "--primary-port",
            Integer.toString(freed),
            "--secondary-port",
            Integer.toString(freed + 1),
            "--yes");
    network.devnet().start(name);
    network.awaitEveryNode();
  }

  private static List<DevnetFile.Operator> replaced(
      List<DevnetFile.Operator> operators, SecretKey key, int port) {
    List<DevnetFile.Operator> changed = new ArrayList<>(operators);
    DevnetFile.Operator third = operators.get(2);
    DevnetFile.Server old = third.nodes().get(1);
    DevnetFile.Server fresh =
        new DevnetFile.Server(
            key.peerId().toString(),
            key.secretText(),
            old.address(),
            port,
            port + 1,
            port + 2,
            old.dir());
    changed.set(
        2,
        new DevnetFile.Operator(
            third.id(),
            third.name(),
            third.privateKey(),
            third.database(),
            List.of(third.nodes().getFirst(), fresh),
            third.region()));
    return changed;
  }

  private void renameTheFourthAndChangeItsClients() {
    String another = SecretKey.random().peerId().toString();
    CommandRun _ = network.operator(4, "operator", "rename", "--name", "renamed", "--yes");
    CommandRun _ =
        network.operator(4, "operator", "client", "set", "-i", another, "-n", "0", "--yes");
    network.awaitEveryNode();
    JsonNode fourth = network.view().get("operators").get(3);
    assertEquals("renamed", fourth.get("name").asText());
    assertEquals(another, fourth.get("clients").get(1).get("peer_id").asText());
  }

  private void changeSettings() {
    network.shortenWaits();
    network.awaitEveryNode();
    JsonNode settings = network.owner("admin", "settings", "show", "--json").json();
    assertEquals(1_000, settings.get("event_propagation_latency_ms").asInt());
    assertEquals(10, settings.get("migration_concurrency").asInt(), "as before");
  }

  /** No command writes what nobody can read; whatever did, it harms that operator alone. */
  private void spoilAndRepairTheFifth() {
    DevnetFile.Operator fifth = network.file().operators().get(4);
    try (ClusterContract contract = contractOf(fifth)) {
      contract.submit(
          new ContractCall.UpdateNodeOperatorData(OperatorId.parse(fifth.id()), Bytes.utf8("?")));
    }
    network.awaitEveryNode();
    JsonNode seen = network.view().get("operators");
    assertTrue(seen.get(4).has("corrupted"), seen::toString);
    assertTrue(
        IntStream.of(0, 1, 2, 3, 5).noneMatch(slot -> seen.get(slot).has("corrupted")),
        seen::toString);
    List<String> set = new ArrayList<>(List.of("operator", "node", "set", "--yes"));
    set.addAll(List.of("--name", fifth.name()));
    set.addAll(nodeOptions(fifth));
    CommandRun _ = network.operator(5, set.toArray(String[]::new));
    grantClient(5);
    network.awaitEveryNode();
    assertEquals("operator-5", network.view().get("operators").get(4).get("name").asText());
  }

  private ClusterContract contractOf(DevnetFile.Operator operator) {
    DevnetFile.Chain chain = network.file().chain();
    return new EvmClusterContract(
        EvmSettings.of(
            List.of(URI.create(chain.rpcProviderUrl())), OptionalLong.empty(), Optional.empty()),
        OperatorId.parse(chain.contractAddress()),
        Optional.of(ChainSigner.of(operator.privateKey())),
        Metrics.none());
  }

  private void transferOwnership() {
    String heir = network.file().operators().getFirst().id();
    CommandRun _ = network.owner("admin", "ownership", "transfer", "--new-owner", heir, "--yes");
    CommandRun accepted = network.operator(1, "admin", "ownership", "accept", "--yes");
    assertTrue(
        accepted.out().endsWith("\nOK. " + AddressChecksum.addTo(heir) + " is the new owner\n"),
        accepted.out());
    assertEquals(heir, network.view().get("owner").asText());
  }

  private void removeTheSixth() {
    String[] removal = {"admin", "operator", "remove", "--id", sixth.id(), "--yes"};
    CommandRun refused = network.tried(removal);
    assertTrue(refused.err().contains("OwnableUnauthorizedAccount"), refused.err());
    CommandRun _ = network.operator(1, removal);
    network.awaitEveryNode();
    SERVERS_OF_THE_SIXTH.forEach(network.devnet()::kill);
    network.keep(network.file().operators().subList(0, SIXTH - 1));
  }

  private void write() {
    TestDevnet.write(records, KEYS);
  }

  private static List<String> nodeOptions(DevnetFile.Operator operator) {
    return operator.nodes().stream()
        .flatMap(node ->
            Stream.of(
                "--node",
                "%s %s None %d %d"
                    .formatted(
                        node.peerId(), node.address(), node.primaryPort(), node.secondaryPort())))
        .toList();
  }

  /** Lets the devnet's client use an operator's first namespace. */
  private void grantClient(int number) {
    String client = network.file().client().peerId();
    CommandRun _ =
        network.operator(
            number, "operator", "client", "set", "--peer-id", client, "--namespace", "0", "--yes");
  }
}
