package network.wcn.client;

import static network.wcn.client.FakeNodes.node;
import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Refusal;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a client whose clock is wrong loses no write: neither its own, nor another's. */
@Timeout(120)
class WrongClockTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final long MICROS = 1_000_000;

  private final FakeNodes network = new FakeNodes();
  private final List<WcnClient> clients = new ArrayList<>();

  @AfterEach
  void closeClients() {
    clients.forEach(WcnClient::close);
  }

  private Records connect(LongSupplier secondsAhead) {
    return connect(secondsAhead, node(1), node(2), node(3));
  }

  private Records connect(LongSupplier secondsAhead, ClientNode... nodes) {
    clients.add(
        WcnClient.builder()
            .bootstrap(nodes)
            .transport(network)
            .clock(() -> WallClock.system().unixMicros() + secondsAhead.getAsLong() * MICROS)
            .connect());
    return clients.getLast().namespace(Namespace.SHARED);
  }

  /** Waits until the time is past the version of a record, so that the next write is later. */
  private static void awaitVersion(Records records, String key) {
    long version = records.get(key).orElseThrow().version().micros();
    assertTrue(version < WallClock.system().unixMicros() + 10 * MICROS, "it is from the future");
    await().until(() -> WallClock.system().unixMicros() >= version + 50_000);
  }

  @Test
  void aVersionFromTheFutureDoesNotSpreadToOtherRecords() {
    network.tellsTime = false;
    Records fast = connect(() -> 100);
    Records login = connect(() -> 0);
    fast.set("other", "fast", MINUTE);
    assertEquals(Optional.of("fast"), login.getString("other"));

    login.set("session", "open", MINUTE);
    login.set("other", "overridden", MINUTE);
    connect(() -> 0).del("session");

    assertEquals(Optional.empty(), login.get("session"));
    assertEquals(Optional.of("overridden"), login.getString("other"));
  }

  @ParameterizedTest
  @ValueSource(longs = {-400 * 86_400, -3_600, -30, 30, 100, 3_600, 400 * 86_400})
  void writesOfAWrongClockAreReadableAndCanBeDeleted(long secondsAhead) {
    Records right = connect(() -> 0);
    Records wrong = connect(() -> secondsAhead);
    right.set("key", "first", MINUTE);
    awaitVersion(right, "key");

    wrong.set("key", "second", MINUTE);

    assertEquals(Optional.of("second"), wrong.getString("key"));
    awaitVersion(wrong, "key");
    right.del("key");
    assertEquals(Optional.empty(), right.get("key"));
    assertEquals(-secondsAhead, Math.round(clients.getLast().clockCorrection().toMillis() / 1e3));
  }

  @Test
  void aClockThatIsSetBackLaterIsCorrectedBeforeTheNextWrite() {
    AtomicLong secondsAhead = new AtomicLong();
    Records records = connect(secondsAhead::get);

    secondsAhead.set(-3_600);
    records.set("key", "value", MINUTE);

    assertEquals(Optional.of("value"), records.getString("key"));
  }

  @Test
  void aCorrectionOutlastsAQuestionThatNoNodeAnswers() {
    Records right = connect(() -> 0);
    Records slow = connect(() -> -30);
    for (int i = 1; i <= 3; i++) {
      network.refusing.put(node(i).address(), Refusal.invalid("the value is too large"));
    }
    assertThrows(OperationException.class, () -> slow.set("other", "refused", MINUTE));
    network.refusing.clear();
    right.set("key", "first", MINUTE);
    awaitVersion(right, "key");
    network.tellsTime = false;

    slow.set("key", "second", MINUTE);

    assertEquals(Optional.of("second"), right.getString("key"));
  }

  @Test
  void aMachineThatHasSleptKeepsItsRightClock() {
    AtomicLong sleptSeconds = new AtomicLong();
    network.clock = () -> WallClock.system().unixMicros() + sleptSeconds.get() * MICROS;
    Records records = connect(sleptSeconds::get);

    sleptSeconds.set(3_600);
    records.set("key", "value", MINUTE);

    assertEquals(Optional.of("value"), records.getString("key"));
  }

  @Test
  void oneNodeWithAWrongClockCorrectsNobody() {
    network.secondsAhead.put(node(1).address(), 50L);

    Records _ = connect(() -> 0);

    assertEquals(Duration.ZERO, clients.getLast().clockCorrection());
  }

  @Test
  void aRightClockDoesNotFollowItsOnlyNode() {
    network.secondsAhead.put(node(1).address(), -50L);
    Records first = connect(() -> 0, node(2));
    first.set("key", "first", HOUR);
    awaitVersion(first, "key");

    connect(() -> 0, node(1)).set("key", "second", HOUR);

    assertEquals(Optional.of("second"), connect(() -> 0).getString("key"));
  }

  @Test
  void twoNodesThatAgreeCorrectAClock() {
    Records _ = connect(() -> -30, node(1), node(2));

    assertEquals(30, Math.round(clients.getLast().clockCorrection().toMillis() / 1e3));
  }

  @ParameterizedTest
  @ValueSource(longs = {-3_600, 3_600})
  void aClockThatCannotBeCorrectedIsNamedInTheRefusal(long secondsAhead) {
    network.tellsTime = false;
    Records records = connect(() -> secondsAhead);

    OperationException refused =
        assertThrows(OperationException.class, () -> records.set("key", "value", MINUTE));

    assertEquals(OperationException.Kind.INVALID, refused.kind());
    assertTrue(refused.toString().contains("synchronize the client's clock"), refused::toString);
  }
}
