package network.wcn.app.node.service.transfer;

import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.service.ConfirmedClock;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.db.settings.DatabaseSettings;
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
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.cluster.FakeCluster;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.KeyspaceCalls;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a new network gets ready, and that a database that lost its records gets them back.
 * All nodes and databases are real and run in this process.
 */
@Timeout(120)
class RefilledNetworkIT {
  private static final int OPERATORS = 5;
  private static final int CLIENT = 90;
  private static final String KEY = random(99).toHex();
  private static final ClusterKey CLUSTER_KEY = new ClusterKey(Bytes.fromHex(KEY));
  private static final Bytes NAME = Bytes.utf8("name");
  private static final Operation GET = new Operation.Get(new RecordKey.Single(NAMESPACE, NAME));

  @TempDir private Path directory;
  private final Ticker ticker = Ticker.system();
  private final WallClock clock = WallClock.system();
  private final FakeRpcNetwork rpc = new FakeRpcNetwork();
  private final FakeCluster cluster =
      new FakeCluster(
          new Genesis(
              TestNetwork.OWNER,
              SettingsCodec.encode(NetworkSettings.DEFAULTS),
              IntStream.range(0, OPERATORS).mapToObj(RefilledNetworkIT::entry).toList()),
          clock);
  private final List<Lifecycle> databases = new ArrayList<>();
  private final List<Lifecycle> nodes = new ArrayList<>();
  private final List<Readiness> readiness = new ArrayList<>();

  private static Bytes random(int seed) {
    byte[] key = new byte[SecretKey.SIZE_BYTES];
    new SplittableRandom(seed).nextBytes(key);
    return Bytes.wrap(key);
  }

  private static SecretKey key(int number) {
    return new SecretKey(random(number));
  }

  private static SecretKey databaseKey(int slot) {
    return key(50 + slot);
  }

  private static int nodePort(int slot) {
    return 3000 + 10 * slot;
  }

  private static int databasePort(int slot) {
    return 4000 + 10 * slot;
  }

  private static NodeEndpoint node(SecretKey key, int port) {
    Ipv4Address address = Ipv4Address.parse("10.0.0.1");
    return new NodeEndpoint(key.peerId(), address, Optional.empty(), port, port + 1);
  }

  private static OperatorEntry entry(int slot) {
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

  private static Map<String, String> variables(SecretKey key, int port) {
    Map<String, String> variables = new HashMap<>();
    variables.put("SECRET_KEY", key.secretText());
    variables.put("PRIMARY_RPC_SERVER_PORT", String.valueOf(port));
    variables.put("SECONDARY_RPC_SERVER_PORT", String.valueOf(port + 1));
    variables.put("METRICS_SERVER_PORT", "0");
    return variables;
  }

  private Path directoryOf(int slot) {
    return directory.resolve("db" + slot);
  }

  private Lifecycle startDatabase(int slot) {
    SecretKey key = databaseKey(slot);
    Map<String, String> variables = variables(key, databasePort(slot));
    variables.put("ADMIN_SERVER_PORT", "0");
    variables.put("ROCKSDB_DIR", directoryOf(slot).toString());
    DatabaseSettings settings = DatabaseSettings.from(variables);
    PrometheusMetrics metrics = new PrometheusMetrics(ticker);
    Lifecycle lifecycle = new Lifecycle(new Readiness(), ticker);
    new DatabaseServer(
            settings,
            settings.storage().engine().engine(false, clock, metrics),
            () -> rpc.transport(key.peerId()),
            metrics,
            clock,
            new ConfirmedClock(clock),
            ticker)
        .start(lifecycle, new Readiness());
    lifecycle.serving();
    return lifecycle;
  }

  private static NodeSettings nodeSettings(int slot) {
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

  private void startNode(int slot) {
    Readiness ready = new Readiness();
    Lifecycle lifecycle = new Lifecycle(ready, ticker);
    new NodeServer(
            new TestAdapters(
                nodeSettings(slot),
                () -> rpc.transport(key(slot + 1).peerId()),
                () -> cluster.connect(Optional.of(TestNetwork.operator(slot))),
                new OnChainData(CLUSTER_KEY),
                new PrometheusMetrics(ticker),
                clock,
                ticker))
        .start(lifecycle, ready);
    lifecycle.serving();
    nodes.add(lifecycle);
    readiness.add(ready);
  }

  @AfterEach
  void stop() {
    nodes.forEach(Lifecycle::shutDown);
    databases.forEach(Lifecycle::shutDown);
  }

  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  private static LinkTarget target(SecretKey server, int port, Api api) {
    return new LinkTarget(server.peerId(), InetSocketAddress.createUnresolved("any", port), api);
  }

  private StorageResponse ask(SecretKey server, int port, Api api, Operation operation)
      throws InterruptedException {
    RpcMethod method = StorageCodec.method(operation);
    try (var transport = rpc.transport(key(CLIENT).peerId());
        RpcLink link = transport.dial(target(server, port, api), ClusterLinks.BULK)) {
      Bytes request = StorageCodec.encodeRequest(StorageRequest.ofClient(operation));
      Deadline deadline = Deadline.after(ticker, Duration.ofSeconds(20));
      return StorageCodec.decodeResponse(method, link.callAndWait(method, request, deadline));
    }
  }

  @Test
  void aNewNetworkEndsTheMigrationToItsFirstPlacement() throws InterruptedException {
    List<Placement.Member> members =
        IntStream.range(0, OPERATORS)
            .mapToObj(slot -> new Placement.Member(slot, new Labels("region-" + slot % 3, ""), 100))
            .toList();
    KeyspaceCalls.toPlace(cluster.ledger().view(), new Placement(3, members))
        .forEach(call -> cluster.apply(TestNetwork.OWNER, call));

    startNetwork();

    await(() -> !cluster.ledger().view().migration().isRunning());
    StorageResponse found = StorageResponse.of(new Answer.Found(Optional.of(store())));
    assertEquals(found, ask(key(2), nodePort(1), Api.COORDINATOR, GET));
  }

  private void startNetwork() {
    IntStream.range(0, OPERATORS).forEach(slot -> databases.add(startDatabase(slot)));
    IntStream.range(0, OPERATORS).forEach(this::startNode);
    await(() -> readiness.stream().allMatch(node -> node.reasons().isEmpty()));
  }

  /** Stores a record in the network, and returns it. */
  private LiveRecord store() throws InterruptedException {
    RecordVersion now = new RecordVersion(clock.unixMicros());
    LiveRecord record =
        new LiveRecord(Bytes.utf8("value"), new Expiration(clock.unixSeconds() + 3_600), now);
    Operation set =
        new Operation.Set(
            new RecordKey.Single(NAMESPACE, NAME), record.value(), record.expiration(), now);
    assertEquals(
        StorageResponse.of(Answer.Done.INSTANCE), ask(key(1), nodePort(0), Api.COORDINATOR, set));
    return record;
  }

  private void loseDatabase(int slot) throws IOException {
    databases.get(slot).shutDown();
    FileTree.remove(directoryOf(slot));
    databases.set(slot, startDatabase(slot));
  }

  private StorageResponse get(int slot) throws InterruptedException {
    return ask(databaseKey(slot), databasePort(slot), Api.DATABASE, GET);
  }

  private Refill resync(int slot, WallClock time, Ticker speed) {
    return new Refill(
        new TestAdapters(
            nodeSettings(slot),
            () -> rpc.transport(key(slot + 1).peerId()),
            () -> cluster.connect(Optional.empty()),
            new OnChainData(CLUSTER_KEY),
            new PrometheusMetrics(speed),
            time,
            speed));
  }

  @Test
  void aNewNetworkIsReadyAndALostDatabaseGetsItsRecordsBack()
      throws InterruptedException, IOException {
    startNetwork();
    StorageResponse found = StorageResponse.of(new Answer.Found(Optional.of(store())));

    loseDatabase(3);

    assertEquals(found, ask(key(1), nodePort(0), Api.COORDINATOR, GET));
    StorageResponse own = get(3);
    while (own instanceof StorageResponse.Refused) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
      own = get(3);
    }
    assertEquals(found, own);
  }

  @Test
  void aRefillRefillsADatabaseWithoutANodeAndShowsWhoSentWhat()
      throws InterruptedException, IOException {
    startNetwork();
    StorageResponse found = StorageResponse.of(new Answer.Found(Optional.of(store())));
    nodes.get(3).shutDown();
    loseDatabase(3);

    RefillReport report = resync(3, clock, ticker).run(Duration.ofMinutes(1), _ -> {});

    assertTrue(report.isComplete());
    assertEquals(found, get(3));
    assertEquals(ShardId.COUNT, report.shards());
    assertEquals(4, report.records(), "the record comes from all other operators");
    assertEquals(
        List.of("operator 0", "operator 1", "operator 2", "operator 4"),
        report.sources().stream().map(RefillReport.Source::name).toList());
    int sent = report.sources().stream().mapToInt(RefillReport.Source::shards).sum();
    assertEquals(4 * ShardId.COUNT, sent);

    WallClock behind = () -> clock.unixMicros() - Duration.ofHours(1).toMillis() * 1_000;
    RefillReport again = resync(3, behind, ticker).run(Duration.ofMinutes(1), _ -> {});

    assertEquals(4, again.records(), "a clock that is behind changes nothing");
  }

  @Test
  void aRefillKeepsAnOldValueOfTheMajorityAndRemovesOneWhoseDeletionItMissed()
      throws InterruptedException {
    startNetwork();
    nodes.get(3).shutDown();
    RecordKey kept = new RecordKey.Single(NAMESPACE, Bytes.utf8("kept"));
    RecordKey missed = new RecordKey.Single(NAMESPACE, Bytes.utf8("deleted without us"));
    RecordKey seen = new RecordKey.Single(NAMESPACE, Bytes.utf8("deleted here, too"));
    List.of(0, 1, 2).forEach(slot -> storeOldValue(slot, kept));
    List.of(0, 3).forEach(slot -> storeOldValue(slot, missed));
    storeOldValue(0, seen);

    assertTrue(resync(3, clock, ticker).run(Duration.ofMinutes(1), _ -> {}).isComplete());

    assertTrue(holds(3, kept));
    assertFalse(holds(3, missed));
    assertFalse(holds(3, seen));
  }

  /** Stores a value of two days ago in one database. */
  private void storeOldValue(int slot, RecordKey key) {
    RecordVersion old = new RecordVersion(clock.unixMicros() - TimeUnit.DAYS.toMicros(2));
    StoredRecord value =
        StoredRecord.value(Bytes.utf8("value"), new Expiration(clock.unixSeconds() + 3_600), old);
    try (var transport = rpc.transport(key(CLIENT).peerId());
        RpcLink link =
            transport.dial(
                target(databaseKey(slot), databasePort(slot) + 1, Api.DATABASE),
                ClusterLinks.BULK);
        DatabaseWriter writer =
            new DatabaseWriter(link, new TransferTimeouts(Duration.ofMinutes(1), ticker), ticker)) {
      assertTrue(link.awaitOpen(Deadline.after(ticker, Duration.ofSeconds(20))));
      writer.take(DataItem.Frame.of(key, value));
      writer.end();
    }
  }

  private boolean holds(int slot, RecordKey key) throws InterruptedException {
    StorageResponse response =
        ask(databaseKey(slot), databasePort(slot), Api.DATABASE, new Operation.Get(key));
    Answer answer = assertInstanceOf(StorageResponse.Succeeded.class, response).answer();
    return assertInstanceOf(Answer.Found.class, answer).record().isPresent();
  }

  @Test
  void aRefillGoesOnWhileRecordsOfALargeShardCome() {
    AtomicLong minutes = new AtomicLong();
    Refill resync = resync(0, clock, () -> TimeUnit.MINUTES.toNanos(minutes.get()));

    RefillReport report =
        resync.await(
            () -> {
              long passed = minutes.addAndGet(2);
              int missing = passed < 10 ? 1 : 0;
              return new RefillReport(1, missing, passed, passed, List.of(), Optional.empty());
            },
            Duration.ofMinutes(1),
            _ -> {});

    assertTrue(report.isComplete());
  }

  @Test
  void aRefillEndsWhenNothingComesForAMinute() {
    databases.add(startDatabase(0));
    AtomicLong passed = new AtomicLong();
    Refill resync = resync(0, clock, () -> ticker.nanos() + passed.get());
    List<Optional<String>> problems =
        Collections.nCopies(4, Optional.of("none of its nodes can be reached"));

    RefillReport report =
        resync.run(
            Duration.ZERO,
            soFar -> {
              if (problems.equals(problems(soFar))) {
                passed.set(TimeUnit.MINUTES.toNanos(2));
              }
            });

    assertEquals(ShardId.COUNT, report.missing());
    assertEquals(problems, problems(report));
  }

  private static List<Optional<String>> problems(RefillReport report) {
    return report.sources().stream().map(RefillReport.Source::problem).toList();
  }
}
