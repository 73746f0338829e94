package network.wcn.app.node.service.coordination;

import static network.wcn.app.node.service.TestNetwork.IN_AN_HOUR;
import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static network.wcn.app.node.service.TestNetwork.VERSION;
import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.db.store.MissingShardsFile;
import network.wcn.app.node.rpc.FakeRpcNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.transfer.OwnShards;
import network.wcn.app.node.service.transfer.TransferTimeouts;
import network.wcn.app.node.service.usage.QuotaGate;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that five real databases that missed different writes hold the same after a comparison.
 */
@Timeout(60)
class ComparedDatabasesTest {
  private static final Bytes LOST = Bytes.utf8("lost");
  private static final Bytes DELETED = Bytes.utf8("deleted");
  private static final Bytes VALUE = Bytes.utf8("value");
  private static final int FIRST_PORT = 5000;
  private static final long DAY_SECONDS = 86_400;

  @TempDir private Path directory;
  private final Ticker ticker = Ticker.system();
  private final AtomicLong nowSeconds = new AtomicLong(TestNetwork.NOW_SECONDS);
  private final WallClock clock = () -> nowSeconds.get() * 1_000_000;
  private final List<Lifecycle> lifecycles = new ArrayList<>();
  private final List<CopyableStore> stores = new ArrayList<>();
  private final FakeRpcNetwork rpc = new FakeRpcNetwork();
  private final RpcTransport node = rpc.transport(TestNetwork.peer(0, 0));
  private final TestNetwork network = new TestNetwork();
  private final Timer timer = new Timer();
  private final List<RpcLink> databases = new ArrayList<>();

  /** Databases that are reached without nodes in front of them. */
  private final OperatorLinks replicas =
      new OperatorLinks() {
        @Override
        public OperatorLink operator(int slot) {
          return new OperatorLink(List.of(databases.get(slot)), Duration.ofSeconds(5), ticker);
        }

        @Override
        public OptionalInt ownSlot() {
          return OptionalInt.of(0);
        }
      };

  @BeforeEach
  void start() {
    for (int slot = 0; slot < 5; slot++) {
      databases.add(start(slot));
      refill(slot);
    }
  }

  /** Tells a database what a node does once it has copied all shards. */
  private void refill(int slot) {
    OwnShards shards = new OwnShards(databases.get(slot), ticker);
    MissingShards nothing =
        shards.syncMissingShards(MissingShards.NONE).orElseThrow().without(ShardSet.ALL);
    assertEquals(Optional.of(nothing), shards.syncMissingShards(nothing));
  }

  private RpcLink start(int slot) {
    byte[] seed = new byte[SecretKey.SIZE_BYTES];
    new SplittableRandom(slot).nextBytes(seed);
    SecretKey key = new SecretKey(Bytes.wrap(seed));
    int port = FIRST_PORT + slot;
    DatabaseSettings settings =
        DatabaseSettings.from(
            Map.of(
                "SECRET_KEY",
                key.secretText(),
                "PRIMARY_RPC_SERVER_PORT",
                String.valueOf(port),
                "SECONDARY_RPC_SERVER_PORT",
                "0",
                "METRICS_SERVER_PORT",
                "0",
                "ADMIN_SERVER_PORT",
                "0",
                "ROCKSDB_DIR",
                directory.resolve("db" + slot).toString()));
    PrometheusMetrics metrics = new PrometheusMetrics(ticker);
    Lifecycle lifecycle = new Lifecycle(new Readiness(), ticker);
    lifecycles.add(lifecycle);
    new DatabaseServer(
            settings,
            new RememberedEngine(settings.storage().engine().engine(false, clock, metrics), stores),
            () -> rpc.transport(key.peerId()),
            metrics,
            clock,
            new EngineGcTime(clock),
            ticker)
        .start(lifecycle, new Readiness());
    lifecycle.markServing();
    return node.dial(
        new LinkTarget(key.peerId(), InetSocketAddress.createUnresolved("db", port), Api.DATABASE),
        ClusterLinks.BULK);
  }

  @AfterEach
  void stop() {
    node.close();
    timer.close();
    lifecycles.forEach(Lifecycle::shutDown);
  }

  /** An engine whose open stores a test can reach. */
  private record RememberedEngine(StoreEngine engine, List<CopyableStore> stores)
      implements StoreEngine {
    @Override
    public String name() {
      return engine.name();
    }

    @Override
    public int formatVersion() {
      return engine.formatVersion();
    }

    @Override
    public CopyableStore open(Path directory) {
      CopyableStore store = engine.open(directory);
      stores.add(store);
      return store;
    }

    @Override
    public ExportCursor examine(Path directory) {
      return engine.examine(directory);
    }
  }

  private Answer ask(int slot, Operation operation) throws InterruptedException {
    RpcMethod method = StorageCodec.method(operation);
    Bytes request = StorageCodec.encodeRequest(StorageRequest.ofClient(operation));
    Bytes response = databases.get(slot).callAndWait(method, request, TestNetwork.soon());
    return switch (StorageCodec.decodeResponse(method, response)) {
      case StorageResponse.Succeeded(Answer answer, var _) -> answer;
      case StorageResponse.Refused refused -> throw new AssertionError(refused.toString());
    };
  }

  private List<Answer> askAll(Operation operation) throws InterruptedException {
    List<Answer> answers = new ArrayList<>();
    for (int slot = 0; slot < 5; slot++) {
      answers.add(ask(slot, operation));
    }
    return answers;
  }

  /** Repairs go on behind the answer to a read. */
  private void awaitEverywhere(Answer answer, Operation read) {
    List<Answer> wanted = IntStream.range(0, 5).mapToObj(_ -> answer).toList();
    await().until(() -> askAll(read).equals(wanted));
  }

  private AntiEntropy comparing(Metrics metrics) {
    CoordinatorService coordinator =
        new CoordinatorService(
            network::view,
            TestNetwork.access(),
            new QuotaGate(ticker),
            replicas,
            new NearestReads(replicas, ticker, Metrics.none()),
            (_, _) -> {},
            timer,
            clock,
            TestNetwork.CLOCKS,
            ticker,
            Metrics.none());
    return new AntiEntropy(
        TestNetwork.peer(0, 0),
        network::view,
        replicas,
        coordinator::repair,
        clock,
        ticker,
        _ -> {},
        new TransferTimeouts(AntiEntropy.TIMEOUT, ticker),
        metrics);
  }

  @Test
  void aValueThatOneDatabaseKeptThroughItsAbsenceDoesNotComeBack() throws InterruptedException {
    Expiration inTenDays = new Expiration(TestNetwork.NOW_SECONDS + 10 * DAY_SECONDS);
    Operation.Get read = new Operation.Get(new RecordKey.Single(NAMESPACE, DELETED));
    for (int slot = 0; slot < 5; slot++) {
      Answer _ =
          ask(
              slot,
              new Operation.Set(
                  new RecordKey.Single(NAMESPACE, DELETED), VALUE, inTenDays, VERSION));
    }
    lifecycles.get(1).shutDown();
    RecordVersion later = new RecordVersion(VERSION.micros() + 1);
    for (int slot : List.of(0, 2, 3, 4)) {
      Answer _ = ask(slot, new Operation.Del(new RecordKey.Single(NAMESPACE, DELETED), later));
    }
    nowSeconds.addAndGet(2 * DAY_SECONDS);
    for (int slot : List.of(0, 2, 3, 4)) {
      stores.get(slot).purge();
      assertEquals(Optional.empty(), stores.get(slot).readHeader(read.recordKey()));
    }

    databases.set(1, start(1));

    LiveRecord kept = new LiveRecord(VALUE, inTenDays, VERSION);
    assertEquals(new Answer.Found(Optional.of(kept)), ask(1, read));

    comparing(Metrics.none()).compare(List.of(ShardId.of(DELETED)));

    awaitEverywhere(new Answer.Found(Optional.empty()), read);
  }

  /** It refuses reads, so that nothing of what it lacks could be repaired by one. */
  @Test
  void aDatabaseThatIsBeingRefilledIsNotCompared() throws InterruptedException, IOException {
    Expiration inTenDays = new Expiration(TestNetwork.NOW_SECONDS + 10 * DAY_SECONDS);
    lifecycles.get(1).shutDown();
    for (int slot : List.of(0, 2, 3, 4)) {
      Answer _ =
          ask(
              slot,
              new Operation.Set(new RecordKey.Single(NAMESPACE, LOST), VALUE, inTenDays, VERSION));
    }
    MissingShardsFile.mark(directory.resolve("db1"));
    databases.set(1, start(1));

    PrometheusMetrics metrics = new PrometheusMetrics(ticker);
    comparing(metrics).compare(List.of(ShardId.of(LOST)));

    assertEquals(
        List.of("wcn_node_compared_shards 1", "wcn_node_differing_records 0"), counted(metrics));
  }

  private static List<String> counted(PrometheusMetrics metrics) {
    return metrics
        .text()
        .lines()
        .filter(line -> line.matches("wcn_node_(compared|differing).*"))
        .sorted()
        .toList();
  }

  @Test
  void aValueAndADeletionThatOneDatabaseMissedReachIt() throws InterruptedException {
    RecordVersion later = new RecordVersion(VERSION.micros() + 1);
    for (int slot = 0; slot < 5; slot++) {
      Answer _ =
          ask(
              slot,
              new Operation.Set(
                  new RecordKey.Single(NAMESPACE, DELETED), VALUE, IN_AN_HOUR, VERSION));
      if (slot != 1) {
        Answer _ = ask(slot, new Operation.Del(new RecordKey.Single(NAMESPACE, DELETED), later));
      }
      if (slot != 2) {
        Answer _ =
            ask(
                slot,
                new Operation.Set(
                    new RecordKey.Single(NAMESPACE, LOST), VALUE, IN_AN_HOUR, VERSION));
      }
    }
    Answer nothing = new Answer.Found(Optional.empty());
    assertEquals(nothing, ask(2, new Operation.Get(new RecordKey.Single(NAMESPACE, LOST))));

    PrometheusMetrics metrics = new PrometheusMetrics(ticker);
    AntiEntropy service = comparing(metrics);
    service.compare(List.of(ShardId.of(LOST)));
    service.compare(List.of(ShardId.of(DELETED)));

    LiveRecord value = new LiveRecord(VALUE, IN_AN_HOUR, VERSION);
    awaitEverywhere(
        new Answer.Found(Optional.of(value)),
        new Operation.Get(new RecordKey.Single(NAMESPACE, LOST)));
    awaitEverywhere(nothing, new Operation.Get(new RecordKey.Single(NAMESPACE, DELETED)));

    service.compare(List.of(ShardId.of(LOST)));
    service.compare(List.of(ShardId.of(DELETED)));
    assertEquals(
        List.of("wcn_node_compared_shards 4", "wcn_node_differing_records 2"), counted(metrics));
  }
}
