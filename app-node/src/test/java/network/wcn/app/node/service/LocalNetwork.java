package network.wcn.app.node.service;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.node.server.NodeServer;
import network.wcn.app.node.service.transfer.OwnShards;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.cluster.FakeCluster;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * Real nodes and databases in this process, over QUIC: a network of five operators, of which the
 * first few run one node and one database each.
 */
public final class LocalNetwork implements AutoCloseable {
  public static final ClusterKey CLUSTER_KEY = new ClusterKey(randomBytes(5));

  /** The contract gives this client namespace 0 of every operator. */
  public static final SecretKey CLIENT = key(20);

  public static final LinkSettings PATIENT =
      new LinkSettings(
          Duration.ofSeconds(20),
          Duration.ofMillis(50),
          100,
          Duration.ofSeconds(20),
          Priority.HIGH);

  private static final int OPERATORS = 5;
  private static final int CLOSED_PORT = 9;
  private static final long DEFAULT_RESERVE_BYTES = 128 << 20;

  private final Path directory;
  private final String engine;
  private final WallClock clock;
  private final Ticker ticker = Ticker.system();
  private final Map<String, Server> servers = new LinkedHashMap<>();
  private final Map<Integer, UnaryOperator<RpcTransport>> modifications = new HashMap<>();
  private final Map<Integer, WallClock> nodeClocks = new HashMap<>();
  private final Map<Integer, WallClock> databaseClocks = new HashMap<>();
  private final FakeCluster cluster;
  private long reserveBytes = DEFAULT_RESERVE_BYTES;
  private final RpcTransport inspector = transport(key(19));
  private final List<Operator> operators = new ArrayList<>();

  /**
   * One operator that runs.
   *
   * @param cut the peers that its node cannot reach
   */
  private record Operator(
      int nodePort,
      int secondaryPort,
      int databasePort,
      int bulkPort,
      RpcLink database,
      PrometheusMetrics metrics,
      Set<PeerId> cut) {}

  private record Server(Lifecycle lifecycle, Readiness readiness) {}

  /** Starts {@code running} operators. A node lists the clients in its {@link #clientsFile}. */
  public LocalNetwork(Path directory, int running, WallClock clock) throws IOException {
    this(directory, running, clock, NetworkSettings.DEFAULTS);
  }

  public LocalNetwork(Path directory, int running, WallClock clock, NetworkSettings settings)
      throws IOException {
    this(directory, running, clock, SettingsCodec.encode(settings), "rocksdb");
  }

  /** {@code engine} is the databases' {@code STORAGE_BACKEND}. */
  public LocalNetwork(
      Path directory, int running, WallClock clock, ContractSettings settings, String engine)
      throws IOException {
    this.directory = directory;
    this.engine = engine;
    this.clock = clock;
    for (int slot = 0; slot < running; slot++) {
      operators.add(newOperator(slot));
      startDatabase(slot, directoryOf(slot));
      nothingIsMissing(database(slot));
    }
    cluster =
        new FakeCluster(
            new Genesis(
                TestNetwork.OWNER,
                settings,
                IntStream.range(0, OPERATORS).mapToObj(this::entry).toList()),
            clock);
    for (int slot = 0; slot < running; slot++) {
      startNode(slot);
    }
    for (int slot = 0; slot < running; slot++) {
      String node = "node" + slot;
      await().until(() -> !reasons(node).contains(Unready.DB_UNCONFIRMED));
    }
  }

  private void start(String name, BiConsumer<Lifecycle, Readiness> starting) {
    Readiness readiness = new Readiness();
    Lifecycle lifecycle = new Lifecycle(readiness, ticker);
    servers.put(name, new Server(lifecycle, readiness));
    starting.accept(lifecycle, readiness);
    lifecycle.markServing();
  }

  /** Stops servers, named like {@code db2}, {@code node2}, {@code twin-db} or {@code twin-node}. */
  public void stop(String... names) {
    for (String name : names) {
      Objects.requireNonNull(servers.remove(name)).lifecycle.shutDown();
    }
  }

  /** Returns why a server is not ready. */
  public List<Unready> reasons(String name) {
    return Objects.requireNonNull(servers.get(name)).readiness.reasons();
  }

  public Path directoryOf(int slot) {
    return directory.resolve("db" + slot);
  }

  public ClusterView view() {
    return new ClusterViewReader(new OnChainData(CLUSTER_KEY))
        .read(cluster.ledger().view())
        .orElseThrow();
  }

  /** Lets an operator list these nodes, by a call that no command has checked. */
  public void list(int slot, List<NodeEndpoint> nodes) {
    OperatorEntry entry = entry(slot, nodes);
    cluster.apply(entry.id(), new ContractCall.UpdateNodeOperatorData(entry.id(), entry.data()));
  }

  /** Makes a call of the contract. */
  public void call(OperatorId sender, ContractCall call) {
    cluster.apply(sender, call);
  }

  /** Starts a second node of an operator, with a second database on {@code data}. */
  public void startTwin(int slot, Path data) throws IOException {
    Operator twin = newOperator(slot);
    list(
        slot,
        List.of(
            view().nodes(slot).getFirst(),
            endpoint(key(slot + 100), twin.nodePort, twin.secondaryPort)));
    startDatabase("twin-db", slot, twin, data);
    startNode("twin-node", slot, key(slot + 100), twin);
  }

  public static SecretKey key(int number) {
    return new SecretKey(randomBytes(number));
  }

  public static SecretKey nodeKey(int slot) {
    return key(slot + 1);
  }

  /** A server refuses keys with a pattern. */
  private static Bytes randomBytes(int seed) {
    byte[] bytes = new byte[SecretKey.SIZE_BYTES];
    new SplittableRandom(seed).nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  public static RpcTransport transport(SecretKey key) {
    return QuicLibrary.chosen().open(QuicSettings.of(key));
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** Returns the file in which a node's own clients are listed. */
  public static Path clientsFile(Path directory, int slot) {
    return directory.resolve("clients" + slot);
  }

  public LinkTarget node(int slot, Api api) {
    return new LinkTarget(nodeKey(slot).peerId(), loopback(operators.get(slot).nodePort), api);
  }

  /** Returns an open link to an operator's database, past its node. */
  public RpcLink database(int slot) {
    RpcLink link = operators.get(slot).database;
    assertTrue(link.awaitOpen(TestNetwork.soon()));
    return link;
  }

  /** Returns the value of a node's metric, given with its labels. */
  public double metric(int slot, String series) {
    return operators
        .get(slot)
        .metrics
        .text()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
        .findFirst()
        .orElseThrow(() -> new AssertionError("there is no metric " + series));
  }

  /** Cuts the connections between two operators' nodes, in both directions. */
  public void cut(int slot, int other) {
    operators.get(slot).cut.add(nodeKey(other).peerId());
    operators.get(other).cut.add(nodeKey(slot).peerId());
  }

  public void heal() {
    operators.forEach(operator -> operator.cut.clear());
  }

  private OperatorEntry entry(int slot) {
    NodeEndpoint first =
        slot < operators.size()
            ? endpoint(
                nodeKey(slot), operators.get(slot).nodePort, operators.get(slot).secondaryPort)
            : endpoint(nodeKey(slot), CLOSED_PORT, CLOSED_PORT);
    return entry(slot, List.of(first, endpoint(key(slot + 100), CLOSED_PORT, CLOSED_PORT)));
  }

  private static OperatorEntry entry(int slot, List<NodeEndpoint> nodes) {
    List<AuthorizedClient> clients = List.of(AuthorizedClient.of(CLIENT.peerId(), 0));
    NodeOperator operator =
        new NodeOperator(TestNetwork.operator(slot), "operator " + slot, nodes, clients);
    return new OperatorEntry(operator.id(), new OperatorDataCodec(CLUSTER_KEY).encode(operator));
  }

  private static NodeEndpoint endpoint(SecretKey key, int port, int secondaryPort) {
    return new NodeEndpoint(
        key.peerId(), Ipv4Address.parse("127.0.0.1"), Optional.empty(), port, secondaryPort);
  }

  private static SecretKey databaseKey(int slot) {
    return key(slot + 10);
  }

  private Operator newOperator(int slot) {
    int port = TestPorts.reserve();
    return new Operator(
        TestPorts.reserve(),
        TestPorts.reserve(),
        port,
        TestPorts.reserve(),
        inspector.dial(
            new LinkTarget(databaseKey(slot).peerId(), loopback(port), Api.DATABASE), PATIENT),
        new PrometheusMetrics(ticker),
        ConcurrentHashMap.newKeySet());
  }

  /** Restarts a database with a reserve so large that it takes only deletes and TTL changes. */
  public void fillDisk(int slot) throws IOException {
    stop("db" + slot);
    reserveBytes = Files.getFileStore(directory).getUsableSpace() * 3 / 2;
    startDatabase(slot, directoryOf(slot));
    reserveBytes = DEFAULT_RESERVE_BYTES;
    await().until(() -> reasons("db" + slot).contains(Unready.DISK_FULL));
  }

  /** Starts an operator's database on {@code data}. */
  public void startDatabase(int slot, Path data) {
    startDatabase("db" + slot, slot, operators.get(slot), data);
  }

  private void startDatabase(String name, int slot, Operator operator, Path data) {
    SecretKey key = databaseKey(slot);
    PrometheusMetrics metrics = new PrometheusMetrics(ticker);
    DatabaseSettings settings =
        DatabaseSettings.from(
            Map.of(
                "SECRET_KEY",
                key.secretText(),
                "PRIMARY_RPC_SERVER_PORT",
                String.valueOf(operator.databasePort),
                "SECONDARY_RPC_SERVER_PORT",
                String.valueOf(operator.bulkPort),
                "METRICS_SERVER_PORT",
                "0",
                "ADMIN_SERVER_PORT",
                "0",
                "DB_MAX_IDLE_CONNECTION_TIMEOUT_MS",
                "20000",
                "STORAGE_FREE_RESERVE_BYTES",
                String.valueOf(reserveBytes),
                "STORAGE_BACKEND",
                engine,
                "ROCKSDB_DIR",
                data.toString()));
    WallClock own = databaseClocks.getOrDefault(slot, clock);
    EngineGcTime gcTime = new EngineGcTime(own);
    start(
        name,
        new DatabaseServer(
                settings,
                settings.storage().engine().engine(false, gcTime, metrics),
                () -> transport(key),
                metrics,
                own,
                gcTime,
                ticker)
            ::start);
  }

  /** A new database answers no reads until it is told that there is nothing to copy. */
  private void nothingIsMissing(RpcLink database) {
    assertTrue(database.awaitOpen(TestNetwork.soon()));
    OwnShards shards = new OwnShards(database, ticker);
    MissingShards nothing =
        shards.syncMissingShards(MissingShards.NONE).orElseThrow().without(ShardSet.ALL);
    assertEquals(Optional.of(nothing), shards.syncMissingShards(nothing));
  }

  /** Restarts a node with a wrapper around its transport. */
  public void modifyNode(int slot, UnaryOperator<RpcTransport> modification) throws IOException {
    stop("node" + slot);
    modifications.put(slot, modification);
    startNode(slot);
  }

  /** Restarts a node with a clock that is ahead by {@code skew}. */
  public void skewNode(int slot, Duration skew) throws IOException {
    stop("node" + slot);
    nodeClocks.put(slot, () -> clock.unixMicros() + TimeUnit.MICROSECONDS.convert(skew));
    startNode(slot);
  }

  /** Restarts a node and its database with a clock that is ahead by {@code skew}. */
  public void skewMachine(int slot, Duration skew) throws IOException {
    stop("db" + slot);
    databaseClocks.put(slot, () -> clock.unixMicros() + TimeUnit.MICROSECONDS.convert(skew));
    startDatabase(slot, directoryOf(slot));
    skewNode(slot, skew);
  }

  public void startNode(int slot) throws IOException {
    startNode("node" + slot, slot, nodeKey(slot), operators.get(slot));
  }

  private void startNode(String name, int slot, SecretKey key, Operator operator)
      throws IOException {
    Path clients = clientsFile(directory, slot);
    if (!Files.exists(clients)) {
      Files.createFile(clients);
    }
    NodeSettings settings =
        NodeSettings.from(
            Map.ofEntries(
                Map.entry("SECRET_KEY", key.secretText()),
                Map.entry("PRIMARY_RPC_SERVER_PORT", String.valueOf(operator.nodePort)),
                Map.entry("SECONDARY_RPC_SERVER_PORT", String.valueOf(operator.secondaryPort)),
                Map.entry("METRICS_SERVER_PORT", "0"),
                Map.entry("MAX_IDLE_CONNECTION_TIMEOUT_MS", "20000"),
                Map.entry("DATABASE_RPC_SERVER_ADDRESS", "127.0.0.1"),
                Map.entry("DATABASE_PEER_ID", databaseKey(slot).peerId().toString()),
                Map.entry(
                    "DATABASE_PRIMARY_RPC_SERVER_PORT", String.valueOf(operator.databasePort)),
                Map.entry("DATABASE_SECONDARY_RPC_SERVER_PORT", String.valueOf(operator.bulkPort)),
                Map.entry("SMART_CONTRACT_ADDRESS", "0x" + "ab".repeat(20)),
                Map.entry("SMART_CONTRACT_ENCRYPTION_KEY", CLUSTER_KEY.secretText()),
                Map.entry("RPC_PROVIDER_URL", "http://127.0.0.1:9"),
                Map.entry("AUTHORIZED_CLIENTS_FILE", clients.toString())));
    start(
        name,
        new NodeServer(
                new TestAdapters(
                    settings,
                    () ->
                        new CuttableTransport(
                            modifications
                                .getOrDefault(slot, UnaryOperator.identity())
                                .apply(transport(key)),
                            operator.cut,
                            Set.of()),
                    () -> cluster.connect(Optional.empty()),
                    new OnChainData(CLUSTER_KEY),
                    operator.metrics,
                    nodeClocks.getOrDefault(slot, clock),
                    ticker))
            ::start);
  }

  @Override
  public void close() {
    inspector.close();
    stop(new ArrayList<>(servers.keySet()).reversed().toArray(String[]::new));
  }
}
