package network.wcn.gateway.command;

import static network.wcn.gateway.command.Requests.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Pipeline;
import network.wcn.client.Records;
import network.wcn.client.SkewedClients;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Store;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the store does for gateways that share nothing else, and how many calls that takes. */
class TwoGatewaysTest {
  private final InMemoryNetwork network = new InMemoryNetwork(Records.UNLIMITED);
  private final SecretKey key = SecretKey.random();
  @AutoClose private final WcnClient client = network.connect();
  @AutoClose private final WcnClient otherClient = network.connect();
  private final Store one = storeOf(client);
  private final Store other = storeOf(otherClient);

  private Store storeOf(WcnClient own) {
    return new Store(
        own.privateNamespace(key),
        network::now,
        new Store.Options(Duration.ofDays(1), false, /* allowsNonAtomic= */ true, false));
  }

  @ParameterizedTest
  @CsvSource({
    "GET s, 1",
    "GET new, 2",
    "SET new v, 1",
    "SET h v, 1",
    "EXISTS new, 1",
    "SET new v NX, 1",
    "SET s v NX, 1",
    "INCR new, 1",
    "INCR s, 1",
    "HSET new FIELDS, 1",
    "HSET h FIELDS, 2",
    "HSET expiring FIELDS, 2",
    "DEL s, 1",
    "DEL h, 2",
    "DEL expiring, 2",
    "EXPIRE h 50, 2",
    "EXPIRE expiring 50, 2",
    "HGETALL expiring, 1"
  })
  void aCommandTakesFewCalls(String request, int calls) {
    String fields =
        IntStream.range(0, 20).mapToObj(i -> "f" + i + " v").collect(Collectors.joining(" "));
    var _ =
        run(
            one,
            "HSET h FIELDS; HSET expiring FIELDS; EXPIRE expiring 99; SET s 1"
                .replace("FIELDS", fields));
    long before = client.routeCounts().coordinator();

    assertThat(run(one, request.replace("FIELDS", fields))).isNotInstanceOf(Reply.Failure.class);
    assertEquals(calls, client.routeCounts().coordinator() - before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"INCR limit", "HINCRBY limit f 1"})
  void aWindowOfOneSecondLastsOneSecond(String increment) {
    network.advance(Duration.ofMillis(1_100 - network.now().toEpochMilli() % 1_000));
    var _ = run(one, increment + "; EXPIRE limit 1");
    network.advance(Duration.ofMillis(990));
    assertEquals(Reply.of(2), run(other, increment));
    network.advance(Duration.ofMillis(20));
    assertEquals(Reply.of(1), run(other, increment));
  }

  @ParameterizedTest
  @ValueSource(strings = {"INCR attempts", "HINCRBY attempts f 1"})
  void aDefaultTtlCountsAsNone(String increment) {
    var _ = run(one, increment + "; " + increment);

    assertEquals(Reply.of(-1), run(other, "TTL attempts"));
    assertEquals(Reply.of(1), run(other, "EXPIRE attempts 60 NX"));
    assertEquals(Reply.of(0), run(one, "EXPIRE attempts 99 NX"));
    network.advance(Duration.ofSeconds(60));
    assertEquals(Reply.of(1), run(one, increment));
  }

  @Test
  void anExpirationOnAWholeSecondIsNotTakenForARoundedOne() {
    network.advance(Duration.ofMillis(1_000 - network.now().toEpochMilli() % 1_000));
    var _ = run(one, "SET s v EX 100");
    network.advance(Duration.ofMillis(1));

    assertEquals(Reply.of(100), run(other, "TTL s"));
    assertEquals(Reply.of(1), run(other, "PEXPIRE s 99500 LT"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET k new", "MSET k new", "SET from new; RENAME from k"})
  void aStringReplacesWhatWasWrittenByAClockThatIsAhead(String requests) {
    try (WcnClient ahead = SkewedClients.ahead(network, Duration.ofSeconds(2))) {
      ahead.privateNamespace(key).set("k", "old", Duration.ofDays(1));
      ahead.privateNamespace(key).hset("k", "f", "old", Duration.ofDays(1));
    }

    assertEquals(Reply.OK, run(one, requests));

    assertEquals(Reply.of("new"), run(other, "GET k"));
    assertEquals(0, client.privateNamespace(key).hcard("k"));
  }

  @ParameterizedTest
  @CsvSource({
    "SET lock a NX PX 5000, 6000",
    "SET lock a PX 5000, 6000",
    "SET lock a NX PX 5000, 150",
    "SET lock a NX PX 5000, 80",
    "SETEX lock 5 a, 80"
  })
  void aTtlDoesNotCountFromBeforeAPauseOfTheGateway(String request, int pauseMillis) {
    try (WcnClient paused = SkewedClients.paused(network)) {
      Store store = storeOf(paused);
      var _ = run(store, "EXISTS lock");
      network.advance(Duration.ofMillis(pauseMillis));

      assertEquals(Reply.OK, run(store, request));
    }

    network.advance(Duration.ofMillis(4_990));
    assertEquals(Reply.Nil.INSTANCE, run(other, "SET lock b NX"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"PEXPIRE h 5000", "HPEXPIRE h 5000 FIELDS 1 f"})
  void theTtlOfAHashOrFieldCountsFromTheTimeOfTheReplicas(String request) {
    try (WcnClient paused = SkewedClients.paused(network)) {
      Store store = storeOf(paused);
      var _ = run(store, "EXISTS h; HSET h f v");
      network.advance(Duration.ofMillis(80));

      var _ = run(store, request);
    }

    network.advance(Duration.ofMillis(4_990));
    assertEquals(Reply.of(1), run(other, "EXISTS h"));
    network.advance(Duration.ofMillis(20));
    assertEquals(Reply.of(0), run(other, "EXISTS h"));
  }

  @Test
  void aLockInAMapWhoseLastFieldHasExpiredOutlivesTheOldTtl() {
    var _ = run(one, "HSET h a 1; EXPIRE h 20; HPEXPIRE h 50 FIELDS 1 a");
    network.advance(Duration.ofSeconds(1));

    var _ =
        client
            .privateNamespace(key)
            .at("h", "lock")
            .setIfAbsent(Bytes.utf8("a"), Duration.ofHours(1))
            .orElseThrow();

    network.advance(Duration.ofSeconds(20));
    assertEquals(Reply.of(0), run(other, "HSETNX h lock b"));
  }

  @Test
  void aLockInAMapWithOtherFieldsKeepsTheTtlOfTheMap() {
    var _ = run(one, "HSET h a 1; EXPIRE h 20");

    var _ =
        client
            .privateNamespace(key)
            .at("h", "lock")
            .setIfAbsent(Bytes.utf8("a"), Duration.ofHours(1))
            .orElseThrow();

    assertEquals(Reply.of(20), run(other, "TTL h"));
  }

  @Test
  void aCompareAndSetThatWritesNothingAnswersFromAnAtomicRead() {
    var _ = run(one, "SET lock a");
    Consumer<Operation> releasesMeanwhile =
        operation -> {
          if (operation instanceof Operation.ReadKey) {
            var _ = run(other, "DEL lock");
          }
        };

    try (WcnClient late = SkewedClients.intercepted(network, releasesMeanwhile)) {
      assertThat(
              late.privateNamespace(key)
                  .at("lock")
                  .setIfAbsent(Bytes.utf8("b"), Duration.ofHours(1)))
          .isPresent();
    }
  }

  @ParameterizedTest
  @CsvSource({"INCR s, TTL s", "SET s 2 KEEPTTL, TTL s", "HINCRBY h f 1, HTTL h FIELDS 1 f"})
  void aLowerMaximumDoesNotLetAWriteShortenATtl(String write, String ttl) {
    var _ = run(one, "SET s 1 EX 7776000; HSETEX h EX 7776000 FIELDS 1 f 1");
    Reply before = run(one, ttl);
    network.setMaxTtl(Duration.ofDays(30));

    try (WcnClient later = network.connect()) {
      assertThatThrownBy(() -> run(storeOf(later), write))
          .hasMessageContaining("the maximum TTL is 30 days");
    }

    assertEquals(before, run(one, ttl));
  }

  @Test
  void aLockIsReleasedInOneCallAfterTheReplicasHaveCountedItsTtl() {
    try (WcnClient paused = SkewedClients.paused(network)) {
      Store store = storeOf(paused);
      var _ = run(store, "EXISTS other");
      network.advance(Duration.ofMillis(80));
      long before = paused.routeCounts().coordinator();

      assertEquals(Reply.of(1), run(store, "SET lock a NX PX 5000; DELIFEQ lock a"));

      assertEquals(2, paused.routeCounts().coordinator() - before);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 20_000})
  void aLockOfAJavaClientDoesNotCountFromItsClock(int pauseMillis) {
    network.advance(Duration.ofMillis(1_950 - network.now().toEpochMilli() % 1_000));
    Duration ttl = Duration.ofSeconds(30);
    Bytes token = Bytes.utf8("a");
    try (WcnClient paused = SkewedClients.paused(network)) {
      Records records = paused.privateNamespace(key);
      boolean _ = records.key("other").read(draft -> draft.single().exists());
      network.advance(Duration.ofMillis(pauseMillis));

      var _ = records.at("a").setIfAbsent(token, ttl).orElseThrow();
      var handle = records.at("b");
      var _ = handle.withRequestId(handle.newRequestId()).setIfAbsent(token, ttl).orElseThrow();
      boolean _ =
          records
              .key("c")
              .update(draft -> {
                draft.single().set(token, ttl);
                return true;
              });
    }

    network.advance(ttl.minusMillis(10));
    assertEquals(Reply.of(3), run(other, "EXISTS a b c"));
    network.advance(Duration.ofSeconds(1));
    assertEquals(Reply.of(0), run(other, "EXISTS a b c"));
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 6_000})
  void anUpdateDoesNotStoreATimeFromBeforeAPauseOfItsClient(int pauseMillis) {
    try (WcnClient paused = SkewedClients.paused(network)) {
      Records records = paused.privateNamespace(key);
      boolean _ = records.key("other").read(draft -> draft.single().exists());
      network.advance(Duration.ofMillis(pauseMillis));

      long stored =
          records
              .key("lease")
              .update(draft -> {
                draft.single().set(Bytes.utf8("" + draft.nowUnixMillis()), Expiration.NEVER);
                return draft.nowUnixMillis();
              });

      assertEquals(network.now().toEpochMilli(), stored);
    }
  }

  @Test
  void aTtlDoesNotCountFromTheClockOfTheNearestReplica() {
    boolean _ = one.records().nearest().key("other").read(draft -> draft.single().exists());
    long before = client.routeCounts().coordinator();

    assertEquals(Reply.OK, run(one, "SET lock a PX 5000"));

    assertEquals(2, client.routeCounts().coordinator() - before, "a quorum tells the time first");
  }

  @Test
  void anMsetThatIsRefusedInPartDoesNotSayThatNothingWasChanged() {
    String tooLarge = "v".repeat(RequestLimits.MAX_RECORD_BYTES);
    String small =
        IntStream.range(0, 64).mapToObj(i -> "k" + i + " v").collect(Collectors.joining(" "));

    ErrorReplyException failure =
        assertThrows(
            ErrorReplyException.class, () -> run(one, "MSET " + small + " large " + tooLarge));

    assertThat(failure).hasMessageStartingWith("UNKNOWN a part of the write");
    assertThrows(KeyTooLargeException.class, () -> run(one, "MSET large " + tooLarge));
  }

  @Test
  void persistRemovesADefaultTtl() {
    var _ = run(one, "INCR s; PERSIST s; INCR s");
    network.advance(Duration.ofDays(2));
    assertEquals(Reply.of(3), run(other, "INCR s"));
  }

  @Test
  void aSetIsNotLostWhenExpireAndIncrOvertakeIt() {
    var _ = run(one, "SET attempts 1000");
    network.advance(Duration.ofMillis(1));
    Records distant = otherClient.privateNamespace(key);
    Pipeline reset = distant.pipeline();
    reset.set(distant.at("attempts"), Bytes.utf8("0"), Expiration.NEVER);

    assertEquals(Reply.of(1001), run(one, "EXPIRE attempts 60; INCR attempts"));
    reset.run();
    assertEquals(Reply.of(1), run(one, "INCR attempts"));
  }

  @Test
  void anIncrementThatWasNotAppliedDoesNotSayThatItMayBe() {
    network.setAvailable(false);
    assertThat(assertThrows(ErrorReplyException.class, () -> run(one, "INCR s")).getMessage())
        .contains("TRYAGAIN")
        .doesNotContain("may still");
  }

  @Test
  void aGatewayWhoseClockIsAheadSetsLinearizableStringsWithTheMaximumTtl() {
    InMemoryNetwork limited = new InMemoryNetwork(TimeToLive.MAX);
    try (WcnClient own = limited.connect()) {
      Store fast =
          new Store(
              own.privateNamespace(key),
              () -> limited.now().plusSeconds(5),
              new Store.Options(TimeToLive.MAX, false, false, false, false));

      assertEquals(Reply.OK, run(fast, "MSET k v"));
    }
  }

  @Test
  void aHashIsRenamedAlthoughItsTtlExceedsTheMaximum() {
    InMemoryNetwork limited = new InMemoryNetwork(TimeToLive.MAX);
    try (WcnClient own = limited.connect()) {
      Records records = own.privateNamespace(key);
      Store store =
          new Store(records, limited::now, new Store.Options(TimeToLive.MAX, false, true, false));
      // Nodes allow a writer's clock to be a minute ahead.
      Expiration late =
          new Expiration(limited.now().plus(TimeToLive.MAX).plusSeconds(30).getEpochSecond());
      var _ = records.at(Bytes.utf8("old"), Bytes.utf8("f")).set(Bytes.utf8("v"), late);

      assertEquals(Reply.OK, run(store, "RENAME old new"));

      assertEquals(Reply.of(Bytes.utf8("v")), run(store, "HGET new f"));
    }
  }

  @Test
  void aGatewayWhoseClockIsAheadRenamesAStringThatExpiresSoon() {
    Store fast =
        new Store(
            otherClient.privateNamespace(key),
            () -> network.now().plusSeconds(60),
            new Store.Options(Duration.ofDays(1), false, true, false));
    var _ = run(one, "SET old v EX 30");

    assertEquals(Reply.OK, run(fast, "RENAME old new"));

    assertEquals(Reply.of(Bytes.utf8("v")), run(one, "GET new"));
  }
}
