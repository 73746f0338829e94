package network.wcn.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import network.wcn.client.OperationException.Kind;
import network.wcn.client.internal.Futures;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordHandleTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Bytes A = Bytes.utf8("a");

  private final InMemoryNetwork network = new InMemoryNetwork(Records.UNLIMITED);
  private final SecretKey key = SecretKey.random();
  @AutoClose private final WcnClient client = network.connect();
  private final Records records = client.privateNamespace(key);

  private static Change append(Optional<LiveRecord> old) {
    return new Change.Set(old.map(LiveRecord::value).orElse(Bytes.empty()).concat(A), HOUR);
  }

  private static Kind kindOf(Executable call) {
    return assertThrows(OperationException.class, call).kind();
  }

  @Test
  void anEncryptedLockIsRenewedAndFreedOnlyByItsLatestVersion() {
    RecordHandle lock = records.at("locks", "one");
    RecordVersion taken = lock.setIfAbsent(A, HOUR).orElseThrow();
    assertEquals(Optional.empty(), lock.setIfAbsent(A, HOUR));
    RecordVersion renewed = lock.setIfVersion(taken, A, HOUR).orElseThrow();

    assertEquals(renewed, records.hget("locks", "one").orElseThrow().version());
    assertFalse(lock.delIfVersion(taken));
    assertTrue(lock.delIfVersion(renewed));
    assertTrue(lock.setIfAbsent(A, HOUR).orElseThrow().isAfter(renewed));
  }

  @Test
  void updatesThatWaitTogetherKeepTheirOrderAndFailAlone() {
    CompletableFuture<Change> gate = new CompletableFuture<>();
    RecordHandle record = records.at("k");
    var first = record.updateAsync(_ -> gate.join());
    var second = record.updateAsync(RecordHandleTest::append);
    var tooLarge = record.updateAsync(_ -> new Change.Set(Bytes.wrap(new byte[8 << 20]), HOUR));
    var last = record.updateAsync(RecordHandleTest::append);
    gate.complete(Change.NONE);

    assertFalse(first.join().hasChanged());
    assertEquals(A, second.join().after().orElseThrow().value());
    assertEquals(Kind.INVALID, kindOf(() -> Futures.await(tooLarge)));
    assertEquals(last.join().after(), records.get("k"));
    assertEquals(Optional.of("aa"), records.getString("k"));
  }

  @Test
  void anUpdateRunsAgainIfAnotherWriteWasFaster() {
    records
        .at("k")
        .update(old -> {
          if (old.isEmpty()) {
            records.set("k", "b", HOUR);
          }
          return append(old);
        });
    assertEquals(Optional.of("ba"), records.getString("k"));
  }

  @Test
  void aLostAnswerIsUnknownWithoutARetryAndAppliedOnceWithOne() {
    network.failNextWriteAfterApplying(Kind.TIMEOUT);
    assertEquals(
        Kind.UNKNOWN_OUTCOME, kindOf(() -> records.at("k").update(RecordHandleTest::append)));
    try (WcnClient patient = network.builder().maxRetries(1).connect()) {
      network.failNextWriteAfterApplying(Kind.TIMEOUT);
      patient.privateNamespace(key).at("k").update(RecordHandleTest::append);
    }
    assertEquals(Optional.of("aa"), records.getString("k"));
  }

  @Test
  void onlyAWriteThatMayHaveArrivedIsUnknown() {
    Executable write = () -> records.at("k").delIfVersion(new RecordVersion(1));
    network.failNext(Kind.NETWORK);
    assertEquals(Kind.NETWORK, kindOf(write));
    network.failNext(Kind.CONNECTION);
    assertEquals(Kind.UNKNOWN_OUTCOME, kindOf(write));
  }

  @Test
  void expiringAWriteLeavesALaterOneAlone() {
    RecordHandle record = records.at("k");
    RecordVersion first = record.set(A, Expiration.NEVER);
    RecordVersion second = record.setIfVersion(first, A, HOUR).orElseThrow();

    record.expire(first);
    assertTrue(record.get().isPresent());
    record.expire(second);
    assertFalse(record.get().isPresent());
  }

  @Test
  void aRecordWithoutALifetimeIsListedAfterYears() {
    records.set("k1", "v", Records.UNLIMITED);
    records.hset("k2", "f", "v", Duration.ofDays(31));
    assertEquals(2, records.keys("k").count());
    network.advance(Duration.ofDays(4_000));
    assertEquals(List.of(new KeyPage.Entry(Bytes.utf8("k1"), false)), records.keys("k").toList());
  }

  @Test
  void aVerifiedNamespaceRefusesAllThree() {
    Records verified = client.verifiedNamespace(key);
    assertEquals(Kind.INVALID, kindOf(() -> verified.at("k").setIfAbsent(A, HOUR)));
    assertEquals(Kind.INVALID, kindOf(() -> verified.keys("")));
    assertEquals(Kind.INVALID, kindOf(() -> verified.set("k", "v", Records.UNLIMITED)));
  }

  @Test
  void anExpirationThatIsKeptIsNotShortened() {
    InMemoryNetwork limited = new InMemoryNetwork();
    try (WcnClient other = limited.connect()) {
      RecordHandle record = other.namespace(key).at("k");
      Expiration beyond = new Expiration(limited.now().plus(TimeToLive.MAX).getEpochSecond() + 100);
      record.set(A, beyond);

      Updated updated = record.update(_ -> new Change.SetUntil(A, beyond));

      assertEquals(beyond, updated.after().orElseThrow().expiration());
    }
  }

  @Test
  void anUpdateThatKeepsARecordWithoutATtlIsRefusedUnderAMaximum() {
    InMemoryNetwork lowered = new InMemoryNetwork(Records.UNLIMITED);
    try (WcnClient before = lowered.connect()) {
      before.namespace(key).set("k", "v", Records.UNLIMITED);
      before.namespace(key).hset("k", "f", "v", Records.UNLIMITED);
    }
    lowered.setMaxTtl(TimeToLive.MAX);
    try (WcnClient after = lowered.connect()) {
      Records limited = after.namespace(key);

      assertEquals(
          Kind.INVALID,
          kindOf(() -> limited.at("k").update(_ -> new Change.SetUntil(A, Expiration.NEVER))));
      assertThrows(
          IllegalArgumentException.class,
          () ->
              limited
                  .key("k")
                  .update(draft -> {
                    draft.map().field("f").set(A, Expiration.NEVER);
                    return true;
                  }));
      assertEquals(Optional.of(Expiration.NEVER), limited.getExp("k"));
      assertEquals(Optional.of(Expiration.NEVER), limited.hgetExp("k", "f"));
    }
  }

  @Test
  void aRenewalTellsWhetherTheRecordExists() {
    RecordHandle field = records.at("map", "field");
    assertFalse(field.renew(HOUR));
    records.hset("map", "field", "v", Duration.ofSeconds(5));

    assertTrue(field.renew(HOUR));

    network.advance(Duration.ofMinutes(1));
    assertTrue(field.get().isPresent());
  }

  @Test
  void anInterruptedUpdateHasAnUnknownOutcome() {
    CompletableFuture<Change> gate = new CompletableFuture<>();
    Thread.currentThread().interrupt();
    try {
      assertEquals(Kind.UNKNOWN_OUTCOME, kindOf(() -> records.at("k").update(_ -> gate.join())));
      assertEquals(Kind.UNKNOWN_OUTCOME, kindOf(() -> records.at("k").setIfAbsent(A, HOUR)));
    } finally {
      assertTrue(Thread.interrupted());
      gate.complete(Change.NONE);
    }
    assertTrue(records.at("k").update(_ -> Change.NONE).before().isPresent());
  }

  @Test
  @Timeout(30)
  void anUpdateThatWaitsForItsOwnCallerTimesOut() {
    try (WcnClient hasty = network.builder().operationTimeout(Duration.ofMillis(200)).connect()) {
      RecordHandle record = hasty.privateNamespace(key).at("k");
      Executable nested =
          () ->
              record.update(
                  _ -> record.delIfVersion(new RecordVersion(1)) ? Change.NONE : Change.DELETE);
      assertEquals(Kind.TIMEOUT, kindOf(nested));
    }
  }

  @Test
  void anotherClientRepeatsARequestByItsIdAndGetsItsOutcome() {
    RequestId id = records.at("k").newRequestId();
    network.failNextWriteAfterApplying(Kind.TIMEOUT);
    assertEquals(
        Kind.UNKNOWN_OUTCOME, kindOf(() -> records.at("k").withRequestId(id).setIfAbsent(A, HOUR)));

    try (WcnClient other = network.connect()) {
      RecordHandle record =
          other.privateNamespace(key).at("k").withRequestId(RequestId.parse(id.toString()));
      Optional<RecordVersion> written = record.getSettled().map(LiveRecord::version);
      record.del();
      assertEquals(written.orElseThrow(), record.setIfAbsent(A, HOUR).orElseThrow());
      assertEquals(Optional.empty(), record.get());
      network.advance(Duration.ofMinutes(10));
      assertEquals(Kind.UNKNOWN_OUTCOME, kindOf(() -> record.setIfAbsent(A, HOUR)));
    }
  }

  @Test
  void aWriteThatItsClientHasReadAsNotAppliedIsNeverApplied() {
    RecordHandle record = records.at("k", "f").withRequestId(records.at("k").newRequestId());
    network.failNext(Kind.CONNECTION);
    assertEquals(Kind.UNKNOWN_OUTCOME, kindOf(() -> record.setIfAbsent(A, HOUR)));
    network.failNext(Kind.CONNECTION);
    assertEquals(Kind.TIMEOUT, kindOf(record::get));

    assertEquals(0, records.hcard("k"));
    assertEquals(Optional.empty(), record.setIfAbsent(A, HOUR));
  }

  @Test
  void wrongGuessesChangeNothingAndSoonStop() {
    int guessCount = 0;
    for (int i = 0; i < 30; i++) {
      records.set("k" + i, "b", HOUR);
      long before = client.routeCounts().coordinator();
      records.at("k" + i).updateOptimistically((old, _) -> append(old));
      // An update that reads first takes two calls.
      guessCount += client.routeCounts().coordinator() - before > 2 ? 1 : 0;
      assertEquals(Optional.of("ba"), records.getString("k" + i));
    }
    assertEquals(4, guessCount);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSlowUpdateNeverMissesARecordThatWasAliveWhenItBegan(boolean isField) {
    Function<Records, RecordHandle> lease = of -> isField ? of.at("lease", "f") : of.at("lease");
    Instant expiry = network.now().plusMillis(600);
    try (WcnClient other = network.connect()) {
      lease
          .apply(other.privateNamespace(key))
          .set(A, Expiration.ofUnixMillis(expiry.toEpochMilli()));
    }
    AtomicReference<Instant> began = new AtomicReference<>(Instant.MIN);

    Updated updated =
        lease
            .apply(records)
            .updateOptimistically((old, _) -> {
              began.set(network.now());
              network.advance(Duration.ofSeconds(3));
              return append(old);
            });

    assertEquals(Optional.empty(), updated.before());
    assertTrue(began.get().isAfter(expiry), began + " is before " + expiry);
  }

  @Test
  void aRecordExpiresAtItsMillisecondForEveryKindOfRead() {
    network.advance(Duration.ofMillis(1_100 - network.now().toEpochMilli() % 1_000));
    records.at("k", "f").set(A, Expiration.ofUnixMillis(network.now().toEpochMilli() + 200));
    network.advance(Duration.ofMillis(190));
    assertEquals(1, records.hcard("k"));
    network.advance(Duration.ofMillis(10));

    records.hsetExp("k", "f", HOUR);
    assertEquals(0, records.hcard("k"));
    assertEquals(0, records.keys("").count());
    assertTrue(records.at("k", "f").setIfAbsent(A, HOUR).isPresent());
  }

  @Test
  void whatDoesNotFitIntoOneCallOfAPipelineFollowsInOrder() {
    Pipeline call = records.pipeline();
    IntStream.range(0, 130).forEach(i -> call.set(records.at("k", "f" + i), A, Expiration.NEVER));
    Supplier<MapPage> fields = call.then().fields(Bytes.utf8("k"), 200, Optional.empty());
    call.run();

    assertEquals(130, fields.get().entries().size());
    assertEquals(4, client.routeCounts().coordinator());
  }
}
