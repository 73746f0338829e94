package network.wcn.gateway.command;

import static network.wcn.gateway.command.Requests.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Records;
import network.wcn.client.SkewedClients;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.WatchedKey;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lets a second gateway cut in before each call that a command makes, and checks that the result is
 * one that Redis could give.
 */
class RacingGatewaysTest {
  private final InMemoryNetwork network = new InMemoryNetwork(Records.UNLIMITED);
  private final SecretKey key = SecretKey.random();
  private final List<Operation> sent = new CopyOnWriteArrayList<>();
  private final AtomicInteger callsUntilCut = new AtomicInteger(-1);
  private final AtomicReference<Runnable> cut = new AtomicReference<>(() -> {});

  @AutoClose
  private final WcnClient client =
      SkewedClients.intercepted(
          network,
          operation -> {
            sent.add(operation);
            if (callsUntilCut.getAndDecrement() == 0) {
              cut.get().run();
            }
          });

  @AutoClose private final WcnClient otherClient = network.connect();

  private final Store one = storeOf(client);
  private final Store other = storeOf(otherClient);

  private Store storeOf(WcnClient own) {
    return new Store(
        own.namespace(key),
        network::now,
        new Store.Options(Records.UNLIMITED, false, false, false));
  }

  /** Runs {@code requests} once for each of their calls, before which {@code rival} runs. */
  private void atEveryCall(String setUp, String requests, Runnable rival, Consumer<Reply> check) {
    cut.set(rival);
    int call = 0;
    while (true) {
      var _ = run(other, "DEL h; " + setUp);
      callsUntilCut.set(call++);
      Reply reply = run(one, requests);
      if (callsUntilCut.getAndSet(-1) >= 0) {
        break;
      }
      check.accept(reply);
    }
    assertThat(call).isGreaterThan(1);
  }

  @Test
  void aLockWhoseHashExpiresGetsOneHolder() {
    AtomicReference<Reply> ofRival = new AtomicReference<>();
    atEveryCall(
        "HSET h other 1; PEXPIRE h 300",
        "HSETNX h owner one",
        () -> {
          network.advance(Duration.ofMillis(301));
          ofRival.set(run(other, "HSETNX h owner other"));
        },
        reply ->
            assertThat(List.of(reply, ofRival.get())).containsExactly(Reply.of(0), Reply.of(1)));
  }

  @Test
  void aLockThatIsTakenAsItsHashExpiresIsHeld() {
    atEveryCall(
        "HSET h other 1; PEXPIRE h 300",
        "HSETNX h owner one",
        () -> network.advance(Duration.ofMillis(301)),
        _ -> assertEquals(Reply.of(0), run(other, "HSETNX h owner other")));
  }

  @Test
  void aHashThatIsFilledBesideDelIsAbsentOrHasItsTtl() {
    atEveryCall(
        "HSET h old 1; EXPIRE h 600",
        "HSET h new 1; EXPIRE h 600",
        () -> assertEquals(Reply.of(1), run(other, "DEL h")),
        _ -> assertThat(run(other, "TTL h")).isIn(Reply.of(-2), Reply.of(600)));
  }

  @Test
  void aHashThatIsDeletedWhileItIsFilledIsAbsentOrHasItsTtl() {
    atEveryCall(
        "HSET h old 1; EXPIRE h 600",
        "DEL h",
        () -> assertEquals(Reply.of(1), run(other, "HSET h new 1; EXPIRE h 600")),
        _ -> assertThat(run(other, "TTL h")).isIn(Reply.of(-2), Reply.of(600)));
  }

  @Test
  void watchCoversAHashBesideAString() {
    var _ = run(other, "HSET h f 1");
    otherClient.namespace(key).set("h", "string", Duration.ofDays(1));
    assertWatchNotices(() -> assertEquals(Reply.of(2), run(other, "HINCRBY h f 1")));
  }

  @Test
  void watchNoticesAWriteThatATtlChangeHasOvertaken() {
    var _ = run(other, "HSET h f 1");
    try (WcnClient ahead = SkewedClients.ahead(network, Duration.ofMillis(300))) {
      ahead.namespace(key).hsetExp("h", "f", Duration.ofDays(1));
    }
    assertWatchNotices(() -> otherClient.namespace(key).hset("h", "f", "2", Duration.ofDays(1)));
  }

  @Test
  void watchNoticesAWriteTogetherWithAShorterTtl() {
    long end = network.now().toEpochMilli() + 60_000;
    otherClient.namespace(key).hset("h", "f", "1", Duration.ofDays(1));
    var _ = run(other, "PEXPIREAT h " + end);
    assertWatchNotices(
        () -> assertEquals(Reply.of(1), run(other, "HSET h f 2; PEXPIREAT h " + (end - 1))));
  }

  @Test
  void watchNoticesAFieldThatComesAndGoesWithTimestampsBelowTheOthers() {
    try (WcnClient ahead = SkewedClients.ahead(network, Duration.ofMillis(300))) {
      ahead.namespace(key).hset("h", "f", "2", Duration.ofDays(1));
    }
    assertWatchNotices(() -> {
      otherClient.namespace(key).hset("h", "new", "1", Duration.ofDays(1));
      otherClient.namespace(key).hdel("h", "new");
    });
  }

  private void assertWatchNotices(Runnable writeOfTwo) {
    WatchedKey watched = new WatchedKey(one, Bytes.utf8("h"));
    WatchedKey.begin(List.of(watched), one);
    assertThat(watched.isUnchangedIn(one)).isTrue();
    writeOfTwo.run();
    assertEquals(Reply.of("2"), run(one, "HGET h f"));
    assertThat(watched.isUnchangedIn(one)).isFalse();
  }

  @Test
  void aKeyGetsOnlyOneType() {
    atEveryCall(
        "DEL h",
        "SET h v NX",
        () -> assertEquals(Reply.of(1), run(other, "HSET h f 1")),
        reply -> assertEquals(Reply.Nil.INSTANCE, reply));
  }

  @Test
  void theFirstPageOfAHashNeverShowsTheSetThatReplacesIt() {
    var _ = run(other, "HSET h field 1");
    Reply ofHash = run(other, "HSCAN h 0");
    cut.set(() -> assertEquals(Reply.of(1), run(other, "DEL h; SADD h member")));
    callsUntilCut.set(1);

    assertEquals(ofHash, run(one, "HSCAN h 0"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 200})
  void aWriteAfterDelThroughAFasterGatewayIsKept(int size) {
    try (WcnClient ahead = SkewedClients.ahead(network, Duration.ofMillis(300))) {
      var _ = run(storeOf(ahead), "HSET h " + fields(size) + "; DEL h");
    }
    assertEquals(Reply.of("new"), run(one, "HSET h f0 new; HGET h f0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEL h", "EXPIRE h 60"})
  void aLargeHashIsChangedByOneSmallWrite(String request) {
    var _ = run(other, "HSET h " + fields(3_000));

    assertEquals(Reply.of(1), run(one, request));
    assertThat(sent).hasSize(2).allMatch(each -> RequestLimits.sizeBytes(each) < 100);
  }

  private static String fields(int count) {
    return IntStream.range(0, count).mapToObj(i -> "f" + i + " 1").collect(Collectors.joining(" "));
  }
}
