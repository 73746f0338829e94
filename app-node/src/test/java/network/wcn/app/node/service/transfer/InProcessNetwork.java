package network.wcn.app.node.service.transfer;

import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static network.wcn.harness.Waiting.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.app.node.rpc.FakeRpcNetwork;
import network.wcn.app.node.server.NodeServer;
import network.wcn.app.node.service.TestAdapters;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.cluster.FakeCluster;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.KeyspaceCalls;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;
import network.wcn.wire.storage.ClientRequest;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes and databases of five operators in this process, for tests of refills. */
@Timeout(120)
abstract class InProcessNetwork {
  static final int OPERATORS = 5;
  static final int CLIENT = 90;
  static final String KEY = random(99).toHex();
  static final ClusterKey CLUSTER_KEY = new ClusterKey(Bytes.fromHex(KEY));
  static final Bytes NAME = Bytes.utf8("name");
  static final Operation GET = new Operation.Get(new RecordKey.Single(NAMESPACE, NAME));

  @TempDir Path directory;
  final Ticker ticker = Ticker.system();

  /** How far the clocks of all servers are ahead. */
  final AtomicLong aheadMicros = new AtomicLong();

  final WallClock clock = () -> WallClock.system().unixMicros() + aheadMicros.get();
  final FakeRpcNetwork rpc = new FakeRpcNetwork();
  final FakeCluster cluster =
      new FakeCluster(
          new Genesis(
              TestNetwork.OWNER,
              new ContractSettings(
                  4096,
                  ReplicaSet.MIN_SIZE,
                  SettingsCodec.encode(NetworkSettings.DEFAULTS).extra()),
              IntStream.range(0, OPERATORS).mapToObj(InProcessNetwork::entry).toList()),
          clock);
  final Map<Integer, Lifecycle> databases = new HashMap<>();
  final Map<Integer, Lifecycle> nodes = new HashMap<>();
  final Map<Integer, Readiness> readiness = new HashMap<>();
  final Map<Integer, PrometheusMetrics> nodeMetrics = new HashMap<>();
  String engine = "rocksdb";

  static Bytes random(int seed) {
    byte[] key = new byte[SecretKey.SIZE_BYTES];
    new SplittableRandom(seed).nextBytes(key);
    return Bytes.wrap(key);
  }

  static SecretKey key(int number) {
    return new SecretKey(random(number));
  }

  static SecretKey databaseKey(int slot) {
    return key(50 + slot);
  }

  static int nodePort(int slot) {
    return 3000 + 10 * slot;
  }

  static int databasePort(int slot) {
    return 4000 + 10 * slot;
  }

  static NodeEndpoint node(SecretKey key, int port) {
    Ipv4Address address = Ipv4Address.parse("10.0.0.1");
    return new NodeEndpoint(key.peerId(), address, Optional.empty(), port, port + 1);
  }

  static OperatorEntry entry(int slot) {
    NodeEndpoint running = node(key(slot + 1), nodePort(slot));
    NodeEndpoint stopped = node(key(slot + 20), nodePort(slot) + 5);
    NodeOperator operator =
        new NodeOperator(
            TestNetwork.operator(slot),
            "operator " + slot,
            List.of(running, stopped),
            List.of(AuthorizedClient.of(key(CLIENT).peerId(), 0)));
    return new OperatorEntry(operator.id(), new OperatorDataCodec(CLUSTER_KEY).encode(operator));
  }

  static Map<String, String> variables(SecretKey key, int port) {
    Map<String, String> variables = new HashMap<>();
    variables.put("SECRET_KEY", key.secretText());
    variables.put("PRIMARY_RPC_SERVER_PORT", String.valueOf(port));
    variables.put("SECONDARY_RPC_SERVER_PORT", String.valueOf(port + 1));
    variables.put("METRICS_SERVER_PORT", "0");
    return variables;
  }

  Path directoryOf(int slot) {
    return directory.resolve("db" + slot);
  }

  void startDatabase(int slot) {
    startDatabase(slot, Map.of());
  }

  /** Starts a database with a reserve so large that it refuses new values. */
  void startFullDatabase(int slot) throws IOException {
    long reserveBytes = Files.getFileStore(directory).getUsableSpace() * 3 / 2;
    startDatabase(slot, Map.of("STORAGE_FREE_RESERVE_BYTES", String.valueOf(reserveBytes)));
  }

  private Map<String, String> databaseVariables(int slot) {
    Map<String, String> variables = variables(databaseKey(slot), databasePort(slot));
    variables.put("ADMIN_SERVER_PORT", "0");
    variables.put("STORAGE_BACKEND", engine);
    variables.put("ROCKSDB_DIR", directoryOf(slot).toString());
    return variables;
  }

  private void startDatabase(int slot, Map<String, String> extraVariables) {
    SecretKey key = databaseKey(slot);
    Map<String, String> variables = databaseVariables(slot);
    variables.putAll(extraVariables);
    DatabaseSettings settings = DatabaseSettings.from(variables);
    PrometheusMetrics metrics = new PrometheusMetrics(ticker);
    Lifecycle lifecycle = new Lifecycle(new Readiness(), ticker);
    EngineGcTime retention = new EngineGcTime(clock);
    new DatabaseServer(
            settings,
            settings.storage().engine().engine(false, retention, metrics),
            () -> rpc.transport(key.peerId()),
            metrics,
            clock,
            retention,
            ticker)
        .start(lifecycle, new Readiness());
    lifecycle.markServing();
    databases.put(slot, lifecycle);
  }

  static NodeSettings nodeSettings(int slot) {
    Map<String, String> variables = variables(key(slot + 1), nodePort(slot));
    variables.put("DATABASE_RPC_SERVER_ADDRESS", "10.0.0.1");
    variables.put("DATABASE_PEER_ID", databaseKey(slot).peerId().toString());
    variables.put("DATABASE_PRIMARY_RPC_SERVER_PORT", String.valueOf(databasePort(slot)));
    variables.put("DATABASE_SECONDARY_RPC_SERVER_PORT", String.valueOf(databasePort(slot) + 1));
    variables.put("SMART_CONTRACT_ADDRESS", TestNetwork.OWNER.toString());
    variables.put("SMART_CONTRACT_ENCRYPTION_KEY", KEY);
    variables.put("RPC_PROVIDER_URL", "http://127.0.0.1:1");
    return NodeSettings.from(variables);
  }

  void startNode(int slot) {
    startNode(slot, cluster.connect(Optional.of(TestNetwork.operator(slot))));
  }

  void startNode(int slot, ClusterContract contract) {
    Readiness ready = new Readiness();
    PrometheusMetrics metrics = new PrometheusMetrics(ticker);
    Lifecycle lifecycle = new Lifecycle(ready, ticker);
    new NodeServer(
            new TestAdapters(
                nodeSettings(slot),
                () -> rpc.transport(key(slot + 1).peerId()),
                () -> contract,
                new OnChainData(CLUSTER_KEY),
                metrics,
                clock,
                ticker))
        .start(lifecycle, ready);
    lifecycle.markServing();
    nodes.put(slot, lifecycle);
    readiness.put(slot, ready);
    nodeMetrics.put(slot, metrics);
  }

  /** Starts a migration that places every shard on these operators. */
  void startMigrationTo(int... slots) {
    List<Placement.Member> members =
        IntStream.of(slots).mapToObj(slot -> new Placement.Member(slot, Labels.NONE, 100)).toList();
    KeyspaceCalls.toPlace(cluster.ledger().view(), new Placement(slots.length, members))
        .forEach(call -> cluster.apply(TestNetwork.OWNER, call));
  }

  /** Reports for these operators that they have pulled their shards. */
  void completeMigration(int id, int... slots) {
    for (int slot : slots) {
      cluster.apply(TestNetwork.operator(slot), new ContractCall.CompleteMigration(id));
    }
  }

  /** Shrinks the network to its first three operators. Call it before any server runs. */
  void placeOnThree() {
    startMigrationTo(0, 1, 2);
    aheadMicros.addAndGet(TimeUnit.MINUTES.toMicros(1));
    completeMigration(1, 0, 1, 2);
    // After a migration, empty databases are not taken for those of a new network.
    for (int slot = 0; slot < 3; slot++) {
      withStoppedDatabase(slot, store -> store.missing().markComplete());
    }
  }

  /** Puts the network into native mode. */
  void finalizeRelease(Release release) {
    cluster.apply(
        TestNetwork.OWNER,
        new ContractCall.UpdateSettings(
            ReleaseSettings.appliedTo(
                cluster.ledger().view().settings(), NetworkReleases.NONE.finalizing(release))));
  }

  /** Opens or creates the directory of a database that is not running. */
  void withStoppedDatabase(int slot, Consumer<RestorableStore> work) {
    StoreEngine storage =
        DatabaseSettings.from(databaseVariables(slot))
            .storage()
            .engine()
            .engine(true, new EngineGcTime(clock), Metrics.none());
    try (RestorableStore store =
        new RestorableStore(storage, directoryOf(slot), clock, StoreListener.NONE)) {
      work.accept(store);
    }
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(Lifecycle::shutDown);
    databases.values().forEach(Lifecycle::shutDown);
  }

  void stopNode(int slot) {
    Objects.requireNonNull(nodes.remove(slot)).shutDown();
    readiness.remove(slot);
  }

  void stopDatabase(int slot) {
    Objects.requireNonNull(databases.remove(slot)).shutDown();
  }

  void awaitReady() {
    await().until(() -> readiness.values().stream().allMatch(node -> node.reasons().isEmpty()));
  }

  static LinkTarget target(SecretKey server, int port, Api api) {
    return new LinkTarget(server.peerId(), InetSocketAddress.createUnresolved("any", port), api);
  }

  StorageResponse ask(SecretKey server, int port, Api api, Operation operation)
      throws InterruptedException {
    return ask(server, port, api, new ClientRequest(operation, /* isNearest= */ false));
  }

  StorageResponse ask(SecretKey server, int port, Api api, ClientRequest request)
      throws InterruptedException {
    RpcMethod method = StorageCodec.method(request.operation());
    try (var transport = rpc.transport(key(CLIENT).peerId());
        RpcLink link = transport.dial(target(server, port, api), ClusterLinks.BULK)) {
      Deadline deadline = Deadline.after(ticker, Duration.ofSeconds(20));
      return StorageCodec.decodeResponse(
          method, link.callAndWait(method, request.encode(), deadline));
    }
  }
}
