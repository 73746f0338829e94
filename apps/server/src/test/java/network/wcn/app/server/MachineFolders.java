package network.wcn.app.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.adapter.raft.VoterStatus;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.voter.wiring.RaftVoter;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.CommandRun;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.KeyspaceCalls;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * The folders of three machines on loopback, numbered from 0, which all vote and hold every record.
 * The operator of the last one lists a second node, for a test that splits it.
 */
final class MachineFolders {
  static final int COUNT = 3;
  static final Duration TTL = Duration.ofHours(1);

  private static final OperatorId NETWORK = OperatorId.parse("0x" + "5a".repeat(20));

  // The ports of a machine, from its first one. Most are followed by a second one and one for
  // metrics.
  private static final int DATABASE = 0;
  private static final int ADMIN = 3;
  private static final int NODE = 4;
  private static final int VOTER = 7;
  private static final int SECOND_NODE = 10;
  private static final int PORTS = 13;
  private static final int METRICS = 2;

  private final Path home;
  private final int firstPort = TestPorts.reserve(COUNT * PORTS);
  private final List<SecretKey> nodeKeys = Stream.generate(SecretKey::random).limit(COUNT).toList();
  private final List<SecretKey> voterKeys =
      Stream.generate(SecretKey::random).limit(COUNT).toList();
  private final SecretKey clientKey = SecretKey.random();
  private final String clusterKey = randomHex();

  MachineFolders(Path home) throws IOException {
    this.home = home;
    Bytes genesis = genesis().encode();
    for (int number = 0; number < COUNT; number++) {
      Files.createDirectories(folder(number));
      Files.write(folder(number).resolve("genesis"), genesis.toArray());
      writeSettings(number);
    }
  }

  private static String randomHex() {
    byte[] bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    return Bytes.wrap(bytes).toHex();
  }

  /** Gives a folder the setting that it had before the network was bootstrapped. */
  static void putGenesisBack(Path folder) throws IOException {
    Path file = folder.resolve("voter.env");
    String line = "RAFT_GENESIS=genesis\n";
    Files.writeString(file, Files.readString(file).replace(line, "") + line);
  }

  Path folder(int number) {
    return home.resolve("machine-" + number);
  }

  private int port(int number, int offset) {
    return firstPort + number * PORTS + offset;
  }

  VoterAddress voter(int number) {
    return new VoterAddress(voterKeys.get(number).peerId(), "127.0.0.1", port(number, VOTER));
  }

  List<VoterAddress> voters() {
    return IntStream.range(0, COUNT).mapToObj(this::voter).toList();
  }

  private static Map<String, String> portSettings(int first) {
    return Map.of(
        "PRIMARY_RPC_SERVER_PORT", String.valueOf(first),
        "SECONDARY_RPC_SERVER_PORT", String.valueOf(first + 1),
        "METRICS_SERVER_PORT", String.valueOf(first + METRICS));
  }

  /** Returns what the second node of the last machine has in place of the lines of node.env. */
  Map<String, String> secondNodeSettings() {
    return portSettings(port(COUNT - 1, SECOND_NODE));
  }

  private String serverLines(SecretKey key, int firstOfServer) {
    return portSettings(firstOfServer).entrySet().stream()
            .map(line -> line + "\n")
            .collect(Collectors.joining())
        + "SECRET_KEY="
        + key.secretText()
        + "\nRPC_SERVER_BIND_ADDRESS=127.0.0.1\n";
  }

  private void writeSettings(int number) throws IOException {
    SecretKey databaseKey = SecretKey.random();
    String voters = voters().stream().map(VoterAddress::toString).collect(Collectors.joining(","));
    Files.writeString(
        folder(number).resolve("db.env"),
        serverLines(databaseKey, port(number, DATABASE))
            + """
            ROCKSDB_DIR=data/db
            DUMP_DIR=data/backups
            ADMIN_SERVER_PORT=%d
            ADMIN_PASSWORD=%s
            """
                .formatted(port(number, ADMIN), randomHex()));
    Files.writeString(
        folder(number).resolve("node.env"),
        serverLines(nodeKeys.get(number), port(number, NODE))
            + """
            DATABASE_RPC_SERVER_ADDRESS=127.0.0.1
            DATABASE_PEER_ID=%s
            DATABASE_PRIMARY_RPC_SERVER_PORT=%d
            DATABASE_SECONDARY_RPC_SERVER_PORT=%d
            SMART_CONTRACT_ADDRESS=%s
            SMART_CONTRACT_ENCRYPTION_KEY=%s
            RPC_PROVIDER_URL=%s
            """
                .formatted(
                    databaseKey.peerId(),
                    port(number, DATABASE),
                    port(number, DATABASE) + 1,
                    NETWORK,
                    clusterKey,
                    voter(number)));
    Files.writeString(
        folder(number).resolve("voter.env"),
        """
        SECRET_KEY=%s
        RAFT_DIR=data/voter
        RAFT_GENESIS=genesis
        RAFT_VOTERS=%s
        RAFT_OWNER=%s
        RAFT_BIND_ADDRESS=127.0.0.1
        METRICS_SERVER_PORT=%d
        """
            .formatted(
                voterKeys.get(number).secretText(),
                voters,
                TestAccount.OWNER.id(),
                port(number, VOTER + METRICS)));
  }

  private OperatorEntry operator(int number) {
    List<NodeEndpoint> nodes =
        (number == COUNT - 1 ? Stream.of(NODE, SECOND_NODE) : Stream.of(NODE))
            .map(offset ->
                new NodeEndpoint(
                    nodeKeys.get(number).peerId(),
                    Ipv4Address.parse("127.0.0.1"),
                    Optional.empty(),
                    port(number, offset),
                    port(number, offset) + 1))
            .toList();
    OperatorId id = TestAccount.ALL.get(number + 1).id();
    NodeOperator operator =
        new NodeOperator(
            id, "machine-" + number, nodes, List.of(AuthorizedClient.of(clientKey.peerId())));
    return new OperatorEntry(
        id, new OperatorDataCodec(ClusterKey.parse(clusterKey)).encodeWithKeyCheck(operator, 4096));
  }

  private ViewBackup genesis() {
    ContractSettings settings =
        ReleaseSettings.appliedTo(
            new ContractSettings(
                4096, COUNT, SettingsCodec.encode(NetworkSettings.DEFAULTS).extra()),
            NetworkReleases.NONE.finalizing(ReleaseFence.OWN));
    Genesis genesis =
        new Genesis(
            TestAccount.OWNER.id(),
            settings,
            IntStream.range(0, COUNT).mapToObj(this::operator).toList());
    ContractView first = ((LedgerOutcome.Changed) Ledger.initialize(genesis)).next().view();
    List<ContractCall> calls =
        KeyspaceCalls.toPlace(
            first,
            new Placement(
                COUNT,
                IntStream.range(0, COUNT)
                    .mapToObj(
                        slot -> new Placement.Member(slot, Labels.NONE, Placement.DEFAULT_WEIGHT))
                    .toList()));
    return new ViewBackup(
        NETWORK,
        new ContractView(
            first.owner(),
            ((ContractCall.UpdateSettings) calls.getFirst()).settings(),
            first.operatorSlots(),
            List.of(
                ((ContractCall.StartMigration) calls.getLast()).newKeyspace(),
                first.keyspaces().getLast()),
            first.keyspaceVersion(),
            first.migration(),
            first.maintenance(),
            first.version()));
  }

  /** Returns a page of the port that node.env names; nothing while that is closed. */
  Optional<HttpReply> page(int number, String path) {
    return HttpPage.getLocal(port(number, NODE + METRICS), path, HttpPage.TIMEOUT);
  }

  String text(int number, String path) {
    return page(number, path).orElseThrow().body().toUtf8();
  }

  boolean isReady(int number) {
    return page(number, "/health/ready").filter(HttpReply::isOk).isPresent();
  }

  Optional<VoterStatus> voterStatus(int number) {
    return RaftVoter.health(List.of(voter(number))).getFirst().status();
  }

  /** Stores a value through the node of a machine. */
  void set(int number, String key, String value) {
    try (WcnClient client = client(number)) {
      client.namespace(clientKey).set(key, value, TTL);
    }
  }

  Optional<String> get(int number, String key) {
    try (WcnClient client = client(number)) {
      return client.namespace(clientKey).getString(key);
    }
  }

  private WcnClient client(int number) {
    return WcnClient.builder()
        .secretKey(clientKey)
        .bootstrap(nodeKeys.get(number).peerId() + "@127.0.0.1:" + port(number, NODE))
        .connect();
  }

  /** Runs {@code wcn server --dir FOLDER ARGUMENTS} in this JVM. */
  CommandRun command(int number, String... arguments) {
    return CommandRun.of(
        _ -> CommandShell.of(new ServerCommand(Map.of())),
        "",
        Stream.concat(Stream.of("--dir", folder(number).toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }
}
