package network.wcn.domain.atomic.coordination;

import static network.wcn.domain.replication.coordination.VotingReplicas.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.draft.ValueCodec;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.coordination.ReplicatedMap;
import network.wcn.domain.replication.coordination.VotingReplicas;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs atomic reads and updates of a key on five replicas, and interrupts them at chosen steps. */
class KeyCoordinationTest {
  private static final MapKey KEY = new MapKey(Namespace.SHARED, Bytes.utf8("key"));
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");
  private static final Wanted EVERYTHING = Wanted.WHOLE_MAP.and(Wanted.VALUES);
  private static final Expiration LATER = new Expiration(NOW + 600);

  private final VotingReplicas replicas = new VotingReplicas();
  private long sequence;

  KeyCoordinationTest() {
    replicas.view = ViewFixture.finalized();
  }

  private KeyDraft read(Wanted wanted) {
    KeySelection selection = wanted.selectionOf(KEY);
    Answer.Snapshot answer = (Answer.Snapshot) replicas.answerOf(new Operation.ReadKey(selection));
    return new KeyDraft(
        new LoadedKey(selection, answer.snapshot(), true, false), ValueCodec.PLAIN, TimeToLive.MAX);
  }

  private String content() {
    MapDraft map = read(EVERYTHING).map();
    return map.names().stream()
        .map(name -> name.toUtf8() + "=" + map.field(name).value().orElseThrow().toUtf8())
        .collect(Collectors.joining(" "));
  }

  private Operation.UpdateKey update(long client, Consumer<MapDraft> change) {
    KeyDraft draft = read(EVERYTHING);
    change.accept(draft.map());
    RecordVersion time = new RecordVersion(NOW * 1_000_000 + ++sequence);
    KeyDraft.Result result = draft.result();
    return new Operation.UpdateKey(
        result.condition(),
        result.change(),
        new UpdateId(client, sequence, time),
        new Turn(time, 0));
  }

  private Operation.UpdateKey setBoth(long client, String value) {
    return update(
        client,
        map -> List.of(A, B).forEach(name -> map.field(name).set(Bytes.utf8(value), LATER)));
  }

  private Outcome outcomeOf(Operation operation) {
    return ((Answer.Decided) replicas.answerOf(operation)).outcome();
  }

  /** Runs an update whose requests of one kind reach only some replicas. */
  private void interrupt(Operation operation, Class<?> step, Integer... reached) {
    replicas.isLost =
        ask -> step.isInstance(ask.request()) && !List.of(reached).contains(ask.replica());
    assertTrue(replicas.refusalOf(operation).hasUnknownOutcome());
    replicas.stop();
  }

  @Test
  void aReadOfReplicasThatAgreeAsksAMajorityOnceAndWritesNothing() {
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(1, "1")));
    replicas.calls = 0;

    assertEquals("a=1 b=1", content());
    assertEquals(3, replicas.calls);
  }

  @Test
  void aReadCompletesAnUpdateOfWhichAPlainReadHasSpreadOneField() {
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(1, "1")));
    interrupt(setBoth(1, "2"), ReplicaRequest.Commit.class, 4);
    RecordKey spread = KEY.field(A);
    replicas.store(spread, Objects.requireNonNull(replicas.stores.get(4).get(spread)), 0, 1, 2, 3);

    replicas.stop(4);
    assertEquals("a=2 b=2", content());
  }

  @Test
  void aRetryFindsItsOutcomeAfterAnotherClientHasCompletedAndReplacedIt() {
    Operation first = setBoth(1, "1");
    Operation rival = setBoth(2, "2");
    interrupt(first, ReplicaRequest.Commit.class);

    assertEquals(Outcome.CONFLICT, outcomeOf(rival));
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(2, "2")));
    assertEquals(Outcome.APPLIED, outcomeOf(first));
    assertEquals("a=2 b=2", content());
  }

  @Test
  void aSettledUpdateIsNotAppliedWhenItArrivesLate() {
    Operation.UpdateKey delayed = setBoth(1, "1");

    assertEquals(Outcome.CONFLICT, outcomeOf(Operation.UpdateKey.settling(KEY, delayed.id())));
    assertEquals(Outcome.CONFLICT, outcomeOf(delayed));
    assertEquals("", content());
  }

  /** Makes A expire in the middle of the current second, and lets some replicas be past that. */
  private void storeExpiringField(List<Integer> holders, List<Integer> past) {
    Expiration soon = Expiration.ofUnixMillis(NOW * 1_000 + 500);
    StoredRecord record = StoredRecord.value(B, soon, new RecordVersion(NOW * 1_000_000 - 1));
    holders.forEach(replica -> replicas.store(KEY.field(A), record, replica));
    past.forEach(replica -> replicas.clocksAheadMillis.put(replica, 600));
  }

  @Test
  void aReplicaThatLacksAFieldDoesNotAgreeWithThoseAtWhichItHasExpired() {
    storeExpiringField(List.of(1, 2, 3, 4), List.of(1, 2));

    KeyDraft draft = read(EVERYTHING);

    assertEquals(draft.nowUnixMillis() < NOW * 1_000 + 500, draft.map().exists());
  }

  @Test
  void aReadThatFindsAFieldExpiredDecidesAPendingUpdateOfItsTtl() {
    storeExpiringField(List.of(0, 1, 2, 3, 4), List.of());
    Operation extension = update(1, map -> map.field(A).set(B, LATER));
    interrupt(extension, ReplicaRequest.Commit.class);
    storeExpiringField(List.of(), List.of(0, 1, 2, 3, 4));

    assertEquals("a=b", content());
  }

  private static Operation create(String value) {
    return new Operation.Conditional(
        new Operation.Set(
            KEY.field(A), Bytes.utf8(value), LATER, new RecordVersion(NOW * 1_000_000)),
        Condition.ABSENT,
        7);
  }

  @Test
  void anUpdateSeesACompareAndSetThatIsChosenButNotCommitted() {
    Operation update = setBoth(1, "update");
    interrupt(create("cas"), ReplicaRequest.Commit.class);

    assertEquals(Outcome.CONFLICT, outcomeOf(update));
    assertEquals("a=cas", content());
  }

  @Test
  void aCompareAndSetSeesAnUpdateThatIsChosenButNotCommitted() {
    interrupt(setBoth(1, "update"), ReplicaRequest.Commit.class);

    assertEquals(Outcome.CONFLICT, outcomeOf(create("cas")));
    assertEquals("a=update b=update", content());
  }

  private void compareAndSet(Bytes name, Bytes value) {
    RecordKey field = KEY.field(name);
    RecordVersion stored =
        Objects.requireNonNull(replicas.stores.getFirst().get(field)).header().version();
    Operation.Set write =
        new Operation.Set(field, value, LATER, new RecordVersion(NOW * 1_000_000 + ++sequence));
    assertEquals(
        Outcome.APPLIED,
        outcomeOf(
            new Operation.Conditional(write, new Condition(stored, Optional.empty()), sequence)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aReadThatSeesACompareAndSetSeesTheOneBeforeIt(int disturbedAttempts) {
    replicas.replicaCount = 1;
    List.of(A, B).forEach(name -> replicas.store(KEY.field(name), plain("0"), 0));
    AtomicInteger count = new AtomicInteger();
    replicas.beforeRead =
        key -> {
          if (key.equals(KEY.field(B)) && count.get() < disturbedAttempts) {
            Consumer<RecordKey> self = replicas.beforeRead;
            replicas.beforeRead = _ -> {};
            Bytes value = Bytes.utf8(Integer.toString(count.incrementAndGet()));
            compareAndSet(A, value);
            compareAndSet(B, value);
            replicas.beforeRead = self;
          }
        };

    MapDraft map = read(Wanted.fields(List.of(A, B)).and(Wanted.VALUES)).map();

    assertEquals(map.field(A).value(), map.field(B).value());
  }

  private void storeLargeMap(int... holders) {
    for (int i = 0; i < 200; i++) {
      replicas.store(KEY.field(Bytes.utf8("f" + i)), plain("1"), holders);
    }
  }

  private static StoredRecord plain(String value) {
    return StoredRecord.value(Bytes.utf8(value), LATER, new RecordVersion(NOW * 1_000_000 - 1));
  }

  @Test
  void aPlainReadShowsNoFieldThatOnlyAReplicaWithoutTheClearHas() {
    for (int i = 0; i <= KeySelection.MAX_MAP_FIELDS; i++) {
      replicas.store(KEY.field(Bytes.utf8("f" + i)), plain("1"), 0, 1, 2, 3, 4);
    }
    replicas.stop(0);
    assertEquals(Outcome.APPLIED, outcomeOf(update(1, MapDraft::delete)));
    replicas.store(KEY.field(A), plain("1"), 0, 3, 4);

    replicas.stop(3, 4);
    assertEquals(
        new Answer.Page(new MapPage(List.of(), false)),
        replicas.answerOf(new Operation.HScan(KEY, 1, Optional.empty())));
    assertEquals(new Answer.Cardinality(0), replicas.answerOf(new Operation.HCard(KEY)));
  }

  @Test
  void aClearDeletesAFieldWhoseUpdateIsAheadOfTheClocks() {
    storeLargeMap(0, 1, 2, 3, 4);
    Bytes last = Bytes.utf8("the last field");
    RecordVersion ahead = new RecordVersion((NOW + 60) * 1_000_000);
    replicas.store(KEY.field(last), StoredRecord.value(A, LATER, ahead), 0, 1, 2, 3, 4);
    assertEquals(Outcome.APPLIED, outcomeOf(update(1, map -> map.field(last).set(B, LATER))));
    assertEquals(Outcome.APPLIED, outcomeOf(update(1, MapDraft::delete)));
    assertEquals("", content());
  }

  @Test
  void aMapWithManyTombstonesBeforeItsFieldsIsUpdated() {
    for (int i = 0; i < 3_000; i++) {
      RecordVersion version = new RecordVersion(NOW * 1_000_000 - 1);
      replicas.store(
          KEY.field(Bytes.utf8("f" + i)), StoredRecord.tombstone(version), 0, 1, 2, 3, 4);
    }
    replicas.store(KEY.field(Bytes.utf8("the last")), plain("1"), 0, 1, 2, 3, 4);

    assertEquals(Outcome.APPLIED, outcomeOf(update(1, MapDraft::delete)));
    assertEquals("", content());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUpdateThatHasTakenSecondsDoesNotReviveAFieldThatExpiredMeanwhile(boolean isSingle) {
    replicas.replicaCount = isSingle ? 1 : 5;
    assertEquals(
        Outcome.APPLIED, outcomeOf(update(1, map -> map.field(A).set(A, new Expiration(NOW + 2)))));
    Operation extension = update(1, map -> map.field(A).expire(LATER));
    IntStream.range(0, 5).forEach(replica -> replicas.clocksAheadMillis.put(replica, 4_000));

    assertEquals(Outcome.CONFLICT, outcomeOf(extension));
  }

  @Test
  void aReadThatHasTakenSecondsHasTheTimeOfTheReplicas() {
    replicas.clocksAheadMillis.putAll(Map.of(0, 4_100, 1, 4_200, 2, 4_300));

    assertEquals(NOW * 1_000 + 4_100, read(EVERYTHING).nowUnixMillis());
  }

  @Test
  void aWrongClockDoesNotHideThatAnUpdateHasTakenSeconds() {
    assertEquals(
        Outcome.APPLIED, outcomeOf(update(1, map -> map.field(A).set(A, new Expiration(NOW + 2)))));
    Operation extension = update(1, map -> map.field(A).expire(LATER));
    replicas.clocksAheadMillis.putAll(Map.of(0, 4_000, 1, -600_000, 2, 4_000, 3, 4_000, 4, 4_000));

    assertEquals(Outcome.CONFLICT, outcomeOf(extension));
  }

  @ParameterizedTest
  @ValueSource(ints = {-600_000, 5_000, 600_000})
  void aWrongClockDoesNotChangeTheTimeFromWhichATtlCounts(int aheadMillis) {
    replicas.clocksAheadMillis.putAll(Map.of(0, 900, 1, aheadMillis, 2, 900, 3, 900, 4, 900));

    assertEquals(NOW * 1_000 + 900, read(EVERYTHING).nowUnixMillis());
  }

  private void fill(DiskBudget.Level level, Integer... full) {
    List.of(full).forEach(replica -> replicas.diskLevels.put(replica, level));
  }

  @Test
  void anUpdateThatFullDisksRefuseIsNeverApplied() {
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(1, "1")));
    fill(DiskBudget.Level.DELETES_AND_TTLS, 2, 3, 4);

    assertEquals(Refusal.diskFull(), replicas.refusalOf(setBoth(1, "larger")));
    replicas.diskLevels.clear();
    assertEquals(Outcome.APPLIED, outcomeOf(update(2, map -> map.field(B).delete())));
    assertEquals("a=1", content());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theFullestDisksStillDeleteAMap(boolean isLarge) {
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(1, "1")));
    if (isLarge) {
      storeLargeMap(0, 1, 2, 3, 4);
    }
    fill(DiskBudget.Level.DELETES_OF_STORED_VALUES, 0, 1, 2, 3, 4);

    assertEquals(Outcome.APPLIED, outcomeOf(update(1, MapDraft::delete)));
    assertEquals("", content());
  }

  @Test
  void replicasThatDifferAndCannotWriteAreStillRead() {
    replicas.store(KEY.field(A), plain("1"), 0, 1, 2);
    replicas.store(KEY.field(B), plain("2"), 2, 3, 4);
    fill(DiskBudget.Level.NO_WRITES, 0, 1, 2, 3, 4);

    assertEquals("a=1 b=2", content());
  }

  @Test
  void replicasThatDifferAndCannotWriteAreStillReadWhileAnotherIsDown() {
    replicas.store(KEY.field(A), plain("1"), 0, 2, 3);
    replicas.store(KEY.field(B), plain("2"), 2, 3, 4);
    fill(DiskBudget.Level.NO_WRITES, 0, 1, 2, 3, 4);
    replicas.stop(1);

    assertEquals("a=1 b=2", content());
  }

  @Test
  void aReadWithoutABallotShowsNoHalfOfAnUpdateThatFreedDisksTakeMeanwhile() {
    replicas.store(KEY.field(A), plain("1"), 0, 1, 2);
    replicas.store(KEY.field(B), plain("1"), 2, 3, 4);
    fill(DiskBudget.Level.NO_WRITES, 0, 1, 2, 3, 4);
    RecordKey single = Wanted.NOTHING.selectionOf(KEY).single();
    RecordVersion time = new RecordVersion(NOW * 1_000_000);
    StoredRecord updated = StoredRecord.value(B, LATER, time);
    Map<RecordKey, StoredRecord> writes = Map.of(single, updated, KEY.field(A), updated);
    KeyLog log =
        new KeyLog(writes, NOW * 1_000, time, List.of(), RecordVersion.NONE, Optional.empty());
    replicas.isLost =
        ask -> {
          if (ask.request() instanceof ReplicaRequest.ReadPage) {
            writes.forEach((key, write) -> replicas.store(key, write, 0, 1, 2, 3, 4));
            replicas.store(KeyLog.stateKey(KEY), log.stateAt(time), 0, 1, 2, 3, 4);
          }
          return false;
        };

    KeyDraft draft = read(EVERYTHING);

    assertEquals(Optional.of(B), draft.map().field(A).value());
    assertEquals(Optional.of(B), draft.single().value());
  }

  @Test
  void aReadFailsWhileFullDisksCannotCompleteAnUpdateThatIsPartlyVisible() {
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(1, "1")));
    interrupt(setBoth(1, "2"), ReplicaRequest.Commit.class, 4);
    RecordKey spread = KEY.field(A);
    replicas.store(spread, Objects.requireNonNull(replicas.stores.get(4).get(spread)), 0, 1);
    fill(DiskBudget.Level.NO_WRITES, 0, 1, 2, 3, 4);

    assertEquals(
        Refusal.diskFull(), replicas.refusalOf(new Operation.ReadKey(EVERYTHING.selectionOf(KEY))));
    replicas.diskLevels.clear();
    assertEquals("a=2 b=2", content());
  }

  @Test
  void anUpdateThatOnlyAMinorityHasAcceptedDoesNotBlockReadsOfFullDisks() {
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(1, "1")));
    interrupt(setBoth(1, "2"), ReplicaRequest.Accept.class, 0, 1);
    replicas.store(KEY.field(Bytes.utf8("c")), plain("3"), 0, 2, 4);
    replicas.store(KEY.field(Bytes.utf8("d")), plain("4"), 1, 2, 3);
    fill(DiskBudget.Level.NO_WRITES, 0, 1, 2, 3, 4);

    assertEquals("a=1 b=1 c=3 d=4", content());
  }

  @Test
  void aReadOfFullDisksDoesNotKeepTheTimeFromBeforeItsRefusedBallot() {
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(1, "1")));
    replicas.store(KEY.field(Bytes.utf8("c")), plain("3"), 0, 2, 4);
    replicas.store(KEY.field(Bytes.utf8("d")), plain("4"), 1, 2, 3);
    fill(DiskBudget.Level.NO_WRITES, 0, 1, 2, 3, 4);
    replicas.isLost =
        ask -> {
          if (ask.request() instanceof ReplicaRequest.Prepare) {
            IntStream.range(0, 5).forEach(each -> replicas.clocksAheadMillis.put(each, 5_000));
          }
          return false;
        };

    assertThat(read(EVERYTHING).nowUnixMillis()).isGreaterThanOrEqualTo(NOW * 1_000 + 5_000);
  }

  @Test
  void overItsQuotaAClientMayChangeAMapOnlyWithoutGrowth() {
    assertEquals(Outcome.APPLIED, outcomeOf(setBoth(1, "1")));
    Refusal overQuota = Refusal.invalid("over the quota");
    UnaryOperator<Operation.UpdateKey> limited =
        own ->
            new Operation.UpdateKey(
                own.condition(), own.change(), own.id(), own.turn(), Optional.of(overQuota));

    assertEquals(overQuota, replicas.refusalOf(limited.apply(setBoth(1, "10"))));
    assertEquals(Outcome.APPLIED, outcomeOf(limited.apply(setBoth(1, "2"))));
    assertEquals(
        Outcome.APPLIED,
        outcomeOf(limited.apply(update(1, map -> map.expire(Duration.ofMinutes(1))))));
  }

  @Test
  void anOnlyReplicaDecidesInOneCall() {
    replicas.replicaCount = 1;
    Operation update = setBoth(1, "1");
    replicas.calls = 0;

    assertEquals(Outcome.APPLIED, outcomeOf(update));
    assertEquals(1, replicas.calls);
  }

  @Test
  void nothingNewIsStoredBeforeTheReleaseIsFinalized() {
    Operation update = setBoth(1, "1");
    replicas.view = ViewFixture.view(ViewFixture.sixOperators());

    assertEquals(Refusal.Kind.NO_ATOMIC_KEYS, replicas.refusalOf(update).kind());
    assertThat(replicas.stores).allMatch(Map::isEmpty);
  }

  /** The log has only the value's version, so two replicas refuse the first commit. */
  @Test
  void aRenewalBringsItsValueToAQuorumThatHasMissedIt() {
    ReplicatedMap hash = new ReplicatedMap();
    RecordKey field = ReplicatedMap.field("f0");
    Expiration later = hash.in(900);
    hash.fill(1, hash.in(10));
    KeyDraft renewal = hash.draft(Wanted.NOTHING, map -> map.field("f0").expire(later));
    hash.replicas.stores.subList(3, 5).forEach(store -> store.remove(field));
    hash.replicas.isLost =
        ask -> ask.request() instanceof ReplicaRequest.Commit && ask.replica() < 2;

    assertThat(hash.store(renewal)).isTrue();

    hash.replicas.stop(0, 1);
    hash.replicas.now += 20;
    assertThat(hash.hget("f0")).map(LiveRecord::expiration).contains(later);
    assertThat(Objects.requireNonNull(hash.replicas.stores.get(4).get(field)).payload().toUtf8())
        .isEqualTo("v");
  }
}
