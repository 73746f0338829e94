package network.wcn.app.node.service;

import static network.wcn.app.node.service.LocalNetwork.CLIENT;
import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.wcn.client.ClientNode;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.DirectMethod;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.auth.AuthRefusal;
import network.wcn.domain.direct.DirectRefusal;
import network.wcn.domain.direct.DirectRequest;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiError;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.ForwardRequest;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.TimeCodec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks direct calls and forwarding with the real client, five nodes and five databases. On a busy
 * machine any operation may fall back to a coordinator, so tests repeat until one takes its route.
 */
@Timeout(120)
@Extended
class RoutesIT {
  private static final int OPERATORS = 5;
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Bytes VALUE = Bytes.utf8("value");

  /** Only the first node lists this client. */
  private static final SecretKey GUEST = LocalNetwork.key(21);

  @TempDir private static Path directory;

  @SuppressWarnings("NullAway.Init") // Started before all tests.
  private static LocalNetwork network;

  private final Set<PeerId> cutFromClient = ConcurrentHashMap.newKeySet();
  private final Set<PeerId> withoutDirectApi = new HashSet<>();

  @BeforeAll
  static void start() throws IOException {
    Files.writeString(LocalNetwork.clientsFile(directory, 0), GUEST.peerId().toString());
    network = new LocalNetwork(directory, OPERATORS, WallClock.system());
  }

  @AfterEach
  void heal() {
    network.heal();
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private WcnClientBuilder builder(SecretKey key) {
    LinkTarget first = network.node(0, Api.COORDINATOR);
    return WcnClient.builder()
        .secretKey(key)
        .transport(
            new CuttableTransport(LocalNetwork.transport(key), cutFromClient, withoutDirectApi))
        .bootstrap(new ClientNode(Optional.empty(), first.peer(), first.address()))
        .connectTimeout(Duration.ofMinutes(1))
        .operationTimeout(Duration.ofMinutes(1))
        .maxRetries(100);
  }

  private WcnClient connectDirectly(SecretKey key) {
    return builder(key).clusterKey(LocalNetwork.CLUSTER_KEY).directCalls(true).connect();
  }

  /** Repeats {@code operation} until the client has completed it without a coordinator. */
  private static void directly(WcnClient client, Runnable operation) {
    await()
        .until(() -> {
          long before = client.routeCounts().direct();
          operation.run();
          return client.routeCounts().direct() > before;
        });
  }

  private static StorageResponse ask(RpcLink link, RpcMethod method, Bytes request) {
    try {
      return StorageCodec.decodeResponse(
          method, link.callAndWait(method, request, TestNetwork.soon()));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static StorageResponse askDatabase(int slot, Operation operation) {
    Bytes request = StorageCodec.encodeRequest(StorageRequest.ofClient(operation));
    return ask(network.database(slot), StorageCodec.method(operation), request);
  }

  private static boolean holds(int slot, String key) {
    return askDatabase(slot, new Operation.Get(NAMESPACE, Bytes.utf8(key)))
            instanceof StorageResponse.Succeeded(Answer.Found(var record), _)
        && record.isPresent();
  }

  private static Operation.Set set(String key, Duration age, Duration ttl) {
    long nowSeconds = WallClock.system().unixSeconds();
    return new Operation.Set(
        NAMESPACE,
        Bytes.utf8(key),
        VALUE,
        new Expiration(nowSeconds + ttl.toSeconds()),
        new RecordVersion((nowSeconds - age.toSeconds()) * 1_000_000));
  }

  private static StorageResponse askDirectly(SecretKey key, StorageRequest request) {
    try (RpcTransport transport = LocalNetwork.transport(key)) {
      RpcLink link = transport.dial(network.node(1, Api.DIRECT), LocalNetwork.PATIENT);
      assertTrue(link.awaitOpen(TestNetwork.soon()));
      Bytes payload =
          DirectCodec.encodeRequest(new DirectRequest(TestNetwork.operator(1), 0, request));
      return ask(link, StorageCodec.method(request.operation()), payload);
    }
  }

  private static StorageRequest request(Operation operation, RequestTrailer... trailer) {
    return new StorageRequest(operation, OptionalLong.of(0), Stream.of(trailer).findFirst());
  }

  @Tag("direct-calls")
  @Test
  void recordsAndMapsAreWrittenAndReadWithoutACoordinator() {
    try (WcnClient client = connectDirectly(CLIENT)) {
      Records records = client.namespace(NAMESPACE);

      directly(client, () -> records.set("plain", "value", HOUR));
      directly(client, () -> assertEquals(Optional.of("value"), records.getString("plain")));
      directly(client, () -> records.hset("map", "field", "value", HOUR));
      directly(client, () -> assertEquals(1, records.hcard("map")));
      directly(
          client,
          () -> assertEquals(1, records.hscan("map", 10, Optional.empty()).entries().size()));
      directly(client, () -> records.del("plain"));
      directly(client, () -> assertEquals(Optional.empty(), records.getExp("plain")));
      await().until(() -> client.awaitDirectCalls(Duration.ofMinutes(1)));
    }
  }

  @Test
  void aChangeOfTheExpirationGoesThroughACoordinator() {
    try (WcnClient client = connectDirectly(CLIENT)) {
      Records records = client.namespace(NAMESPACE);
      directly(client, () -> records.set("session", "value", HOUR));
      long before = client.routeCounts().coordinator();

      records.setExp("session", Duration.ofDays(1));

      assertEquals(before + 1, client.routeCounts().coordinator());
    }
  }

  @Test
  void aDirectReadRepairsYoungAndOldRecords() {
    Operation.Set young = set("young", Duration.ofHours(1), HOUR);
    Operation.Set old = set("old", Duration.ofDays(3), HOUR);
    for (int slot = 0; slot < OPERATORS - 1; slot++) {
      askDatabase(slot, young);
      askDatabase(slot, old);
    }
    try (WcnClient client = connectDirectly(CLIENT)) {
      Records records = client.namespace(NAMESPACE);
      directly(client, () -> records.get("nothing"));

      for (String key : List.of("young", "old")) {
        await()
            .until(() -> {
              assertEquals(Optional.of("value"), records.getString(key));
              return holds(OPERATORS - 1, key);
            });
      }
    }
  }

  @Test
  void aClientThatOnlyOneNodeListsGoesThroughThatNode() {
    try (WcnClient client = connectDirectly(GUEST)) {
      Records records = client.privateNamespace(LocalNetwork.key(30));

      records.set("key", "value", HOUR);

      assertEquals(Optional.of("value"), records.getString("key"));
      assertEquals(0, client.routeCounts().direct());
      OperationException refused =
          assertThrows(OperationException.class, () -> client.namespace(NAMESPACE).get("key"));
      assertEquals(OperationException.Kind.UNAUTHORIZED, refused.kind());
    }
  }

  @Test
  void aPeerThatNobodyListsIsRefused() {
    assertEquals(
        StorageResponse.of(Refusal.unauthorized()),
        askDirectly(LocalNetwork.key(22), request(set("unlisted", Duration.ZERO, HOUR))));
    assertFalse(holds(1, "unlisted"));
  }

  @Test
  void aRepairThatNoReplicaConfirmsStoresNothing() {
    Operation.Set old = set("unconfirmed", Duration.ofDays(3), HOUR);
    RequestTrailer repair = new RequestTrailer.Repair(old.incoming().orElseThrow().header());

    assertEquals(
        StorageResponse.of(DirectRefusal.REPAIR.refusal()),
        askDirectly(CLIENT, request(old, repair)));
    assertFalse(holds(1, "unconfirmed"));
    assertTrue(network.metric(1, "wcn_node_direct_refusals{reason=\"REPAIR\"}") > 0);
  }

  @Test
  void anExpiredValueIsNotShown() {
    Operation.Set expired = set("expired", Duration.ofMinutes(2), Duration.ofMinutes(-1));
    askDatabase(1, expired);

    await()
        .until(() -> {
          RequestTrailer whole =
              new RequestTrailer.Read(
                  RequestTrailer.Detail.FULL,
                  WallClock.system().unixSeconds(),
                  RequestTrailer.Scope.ALL);
          StorageResponse response =
              askDirectly(CLIENT, request(new Operation.Get(expired.recordKey()), whole));
          Refusal refusal = assertInstanceOf(StorageResponse.Refused.class, response).refusal();
          return refusal.equals(DirectRefusal.EXPIRED_VALUE.refusal());
        });
  }

  @Test
  void withAReplicaThatLacksTheApiCoordinatorsAreUsed() {
    withoutDirectApi.add(LocalNetwork.nodeKey(3).peerId());
    try (WcnClient client = connectDirectly(CLIENT)) {
      Records records = client.namespace(NAMESPACE);
      await().until(() -> client.awaitDirectCalls(Duration.ofMinutes(1)));

      await()
          .until(() -> {
            long before = client.routeCounts().coordinator();
            records.set("mixed", "value", HOUR);
            return client.routeCounts().coordinator() > before && holds(3, "mixed");
          });
    }
  }

  @Tag("forwarding")
  @Test
  void aClientWritesThroughAnotherNodeToAReplicaThatItCannotReach() {
    cutFromClient.add(LocalNetwork.nodeKey(4).peerId());
    try (WcnClient client = connectDirectly(CLIENT)) {
      Records records = client.namespace(NAMESPACE);
      directly(client, () -> records.get("nothing"));

      // The first writes may come before the forwarder itself is connected to the replica.
      await()
          .until(() -> {
            directly(client, () -> records.set("forwarded", "value", HOUR));
            return holds(4, "forwarded");
          });
      assertTrue(client.routeCounts().forwardedCalls() > 0);
    }
  }

  @Tag("forwarding")
  @Test
  void aNodeThatIsCutOffFromThreeOperatorsServesThroughTheFifth() {
    List.of(1, 2, 3).forEach(other -> network.cut(0, other));
    await().until(() -> network.metric(0, "wcn_node_detoured_operators") == 3);
    try (WcnClient client = builder(CLIENT).connect()) {
      Records records = client.namespace(NAMESPACE);

      records.set("around", "value", HOUR);

      assertEquals(Optional.of("value"), records.getString("around"));
      await()
          .until(() ->
              network.metric(0, "wcn_degraded") == 1 && network.metric(0, "wcn_isolated") == 0);
      assertTrue(network.metric(4, "wcn_node_forwarded_calls{caller=\"node\"}") > 0);
    }
  }

  @Test
  void aCallIsForwardedOnlyOnce() {
    // From 0 to 1 there are only ways of two hops, such as over 4 and 3.
    List.of(1, 2, 3).forEach(other -> network.cut(0, other));
    network.cut(4, 1);
    Operation.Set set = set("two-hops", Duration.ZERO, HOUR);
    Bytes forward =
        new ForwardRequest(
                TestNetwork.operator(1),
                StorageMethod.SET,
                StorageCodec.encodeRequest(request(set)))
            .encode();

    assertEquals(StorageResponse.of(Refusal.noRoute()), forwardAsNode(forward));
    assertFalse(holds(1, "two-hops"));
  }

  private static StorageResponse forwardAsNode(Bytes forward) {
    try (RpcTransport transport = LocalNetwork.transport(LocalNetwork.nodeKey(0))) {
      RpcLink link = transport.dial(network.node(4, Api.REPLICA), LocalNetwork.PATIENT);
      assertTrue(link.awaitOpen(TestNetwork.soon()));
      return StorageCodec.decodeResponse(
          StorageMethod.SET, link.callAndWait(StorageMethod.FORWARD, forward, TestNetwork.soon()));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aWriteWithTheVersionOfAnExpiredValueDoesNotReviveIt() {
    Operation.Set expired = set("one-time", Duration.ofMinutes(2), Duration.ofMinutes(-1));
    for (int slot = 0; slot < OPERATORS; slot++) {
      askDatabase(slot, expired);
    }
    Expiration later = set("one-time", Duration.ZERO, HOUR).expiration();
    Operation.Set empty =
        new Operation.Set(expired.recordKey(), Bytes.empty(), later, expired.version());

    await().until(() -> askDirectly(CLIENT, request(empty)) instanceof StorageResponse.Succeeded);

    assertFalse(holds(1, "one-time"));
  }

  @Test
  void aHelloWithAMalformedTokenIsRefusedAsSuch() throws InterruptedException {
    try (RpcTransport transport = LocalNetwork.transport(CLIENT)) {
      RpcLink link = transport.dial(network.node(1, Api.DIRECT), LocalNetwork.PATIENT);
      assertTrue(link.awaitOpen(TestNetwork.soon()));
      Bytes hello = DirectCodec.encodeHello(Optional.of("no token"));

      Bytes answer = link.callAndWait(DirectMethod.HELLO, hello, TestNetwork.soon());

      AuthRefusal refusal = AuthRefusal.TOKEN_MALFORMED;
      assertEquals(
          new ApiResult.Err<>(new ApiError(refusal.code(), Optional.of(refusal.message()))),
          DirectCodec.decodeWelcome(answer));
    }
  }

  @Test
  void aNodeTellsClientsItsTime() throws InterruptedException {
    try (RpcTransport transport = LocalNetwork.transport(CLIENT)) {
      RpcLink link = transport.dial(network.node(1, Api.COORDINATOR), LocalNetwork.PATIENT);
      assertTrue(link.awaitOpen(TestNetwork.soon()));
      long before = WallClock.system().unixMicros();

      Bytes answer =
          link.callAndWait(StorageMethod.GET_TIME, TimeCodec.REQUEST, TestNetwork.soon());

      long told = TimeCodec.decode(answer).orElseThrow();
      assertTrue(before <= told && told <= WallClock.system().unixMicros());
    }
  }
}
