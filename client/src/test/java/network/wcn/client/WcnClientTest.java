package network.wcn.client;

import static network.wcn.client.FakeNodes.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import network.wcn.client.OperationException.Kind;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Refusal;
import network.wcn.wire.encryption.UnreadableValueException;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WcnClientTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes VALUE = Bytes.utf8("value");
  private static final Namespace NAMESPACE =
      Namespace.parse("0x00000000000000000000000000000000000000a1/0");

  private final FakeNodes network = new FakeNodes();
  private final List<WcnClient> clients = new ArrayList<>();

  private Records connect(WcnClientBuilder builder) {
    WcnClient client = builder.transport(network).connect();
    clients.add(client);
    return client.namespace(NAMESPACE);
  }

  private Records connectToThreeNodes() {
    return connect(WcnClient.builder().bootstrap(node(1), node(2), node(3)));
  }

  @AfterEach
  void closeClients() {
    clients.forEach(WcnClient::close);
  }

  private static Optional<Bytes> valueOf(Optional<LiveRecord> record) {
    return record.map(LiveRecord::value);
  }

  @Tag("client-failover")
  @Test
  void aNodeThatGivesNoTokenIsReplacedByAnother() {
    SecretKey key = new SecretKey(Bytes.fromHex("01".repeat(32)));
    Records _ = connect(WcnClient.builder().secretKey(key).bootstrap(node(1), node(2)));
    network.refusing.put(node(1).address(), Refusal.unauthorized());

    clients.getFirst().namespace(key).set(KEY, VALUE, HOUR);

    assertTrue(network.asked.containsKey(node(1).address()));
  }

  @Test
  void aWriterOverridesWhatItRead() {
    Records writer = connectToThreeNodes();
    Records other = connectToThreeNodes();
    for (int i = 0; i < 50; i++) {
      writer.set(KEY, VALUE, HOUR);
    }
    LiveRecord read = other.get(KEY).orElseThrow();
    other.set(KEY, VALUE, HOUR);
    assertTrue(other.get(KEY).orElseThrow().version().isAfter(read.version()));
  }

  @Tag("client-failover")
  @Test
  void deadAndMuteNodesAreReplacedWithoutTheCallerNoticing() {
    Records records = connectToThreeNodes();
    network.dead.add(node(1).address());
    network.mute.add(node(2).address());
    for (int i = 0; i < 4; i++) {
      records.set(KEY, VALUE, HOUR);
    }
    assertEquals(Optional.of(VALUE), valueOf(records.get(KEY)));
  }

  @Test
  void aWriteThatIsTriedAgainKeepsItsVersion() {
    Records records = connect(WcnClient.builder().bootstrap(node(1), node(2)));
    network.refusing.put(node(1).address(), Refusal.internal());

    records.set(KEY, VALUE, HOUR);

    Bytes first = network.asked.get(node(1).address());
    assertEquals(first, network.asked.get(node(2).address()));
  }

  @Test
  void aRefusalThatNobodyCanHelpIsToldAtOnce() {
    Records records = connectToThreeNodes();
    for (int i = 1; i <= 3; i++) {
      network.refusing.put(node(i).address(), Refusal.unauthorized());
    }
    OperationException failed = assertThrows(OperationException.class, () -> records.get(KEY));
    assertEquals(Kind.UNAUTHORIZED, failed.kind());
    assertEquals(1, failed.attempts());
  }

  @Test
  void theLastRefusalIsKeptWhenRetriesAreUsedUp() {
    Records records = connect(WcnClient.builder().bootstrap(node(1), node(2)).maxRetries(1));
    network.refusing.put(node(1).address(), Refusal.internal("disk full"));
    network.refusing.put(node(2).address(), Refusal.internal("disk full"));
    OperationException failed = assertThrows(OperationException.class, () -> records.get(KEY));
    assertEquals(Kind.INTERNAL, failed.kind());
    assertEquals("refused: INTERNAL (disk full), after 2 attempts", failed.getMessage());
  }

  @Test
  void aWriteThatFullDisksCannotSettleDoesNotBlockReads() {
    Records records = connect(WcnClient.builder().bootstrap(node(1)).maxRetries(0));
    network.ofCompareAndSet = Refusal.diskFull().withUnknownOutcome();
    OperationException failed =
        assertThrows(OperationException.class, () -> records.at(KEY).setIfAbsent(VALUE, HOUR));
    assertEquals(Kind.UNKNOWN_OUTCOME, failed.kind());
    assertEquals(Optional.of(Refusal.Kind.DISK_FULL), failed.refusal().map(Refusal::kind));

    assertEquals(Optional.empty(), records.get(KEY));
    network.ofCompareAndSet = Refusal.diskFull();
    assertEquals(Optional.empty(), records.get(KEY));
    network.ofCompareAndSet = Refusal.internal();
    assertThrows(OperationException.class, () -> records.get(KEY));
  }

  @Test
  void connectingSaysWhomNobodyReached() {
    network.dead.add(node(1).address());
    WcnClientBuilder builder =
        WcnClient.builder().bootstrap(node(1)).connectTimeout(Duration.ofMillis(20));
    OperationException failed = assertThrows(OperationException.class, () -> connect(builder));
    assertEquals(Kind.NO_NODE, failed.kind());
    assertTrue(String.valueOf(failed.getMessage()).contains("10.0.0.1:3010"));
  }

  @Test
  void moreOperationsThanAllowedFailAtOnce() {
    Records records = connect(WcnClient.builder().bootstrap(node(1)).maxConcurrentOperations(1));
    network.mute.add(node(1).address());
    CompletableFuture<?> first = records.async().get(KEY);
    OperationException failed = assertThrows(OperationException.class, () -> records.get(KEY));
    assertEquals(Kind.OVERLOADED, failed.kind());
    assertFalse(first.isDone());
  }

  @Test
  void aCallWithManyKeysKeepsOnlySomeInFlight() {
    Records records = connect(WcnClient.builder().bootstrap(node(1)));
    network.mute.add(node(1).address());

    var _ =
        records
            .async()
            .mget(IntStream.range(0, 20_000).mapToObj(i -> Bytes.utf8("k" + i)).toList());

    assertEquals(64, clients.getFirst().dispatcher().inFlightCount());
  }

  @Test
  void anOperationWithoutAnyNodeSaysWhyEachIsMissing() {
    Records records =
        connect(WcnClient.builder().bootstrap(node(1)).operationTimeout(Duration.ofMillis(20)));
    network.dead.add(node(1).address());

    OperationException failed = assertThrows(OperationException.class, () -> records.get(KEY));

    assertEquals(List.of(node(1)), failed.nodeFailures().stream().map(NodeFailure::node).toList());
  }

  @Test
  void closingFailsWhatIsUnderWay() {
    Records records = connectToThreeNodes();
    for (int i = 1; i <= 3; i++) {
      network.mute.add(node(i).address());
    }
    CompletableFuture<?> pending = records.async().get(KEY);
    clients.getFirst().close();
    Throwable cause = assertThrows(CompletionException.class, pending::join).getCause();
    assertEquals(Kind.CLOSED, assertInstanceOf(OperationException.class, cause).kind());
    assertEquals(
        Kind.CLOSED, assertThrows(OperationException.class, () -> records.get(KEY)).kind());
  }

  @Test
  void encryptedValuesAreReadableOnlyUnderTheSameSecret() {
    Records plain = connectToThreeNodes();
    Records sealed =
        connect(WcnClient.builder().bootstrap(node(1)).encryptValues(Bytes.utf8("secret")));
    Records other =
        connect(WcnClient.builder().bootstrap(node(1)).encryptValues(Bytes.utf8("other")));
    sealed.set(KEY, VALUE, HOUR);
    sealed.hset(KEY, KEY, VALUE, HOUR);
    assertNotEquals(Optional.of(VALUE), valueOf(plain.get(KEY)));
    assertEquals(Optional.of(VALUE), valueOf(sealed.get(KEY)));
    assertEquals(VALUE, sealed.scan(KEY).iterator().next().record().value());
    assertThrows(UnreadableValueException.class, () -> other.get(KEY));
  }

  @Test
  void observersHearOfEveryAttempt() {
    ConcurrentLinkedQueue<String> heard = new ConcurrentLinkedQueue<>();
    AttemptObserver observer =
        (asked, _, _, failure) ->
            heard.add(asked.address().getHostString() + " " + failure.isPresent());
    Records records = connect(WcnClient.builder().bootstrap(node(1), node(2)).observer(observer));
    network.refusing.put(node(1).address(), Refusal.internal());
    records.get(KEY);
    clients.getFirst().close();
    assertEquals(List.of("10.0.0.1 true", "10.0.0.2 false"), List.copyOf(heard));
  }
}
