package network.wcn.domain.atomic.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.coordination.CoordinatorEffect;
import network.wcn.domain.replication.coordination.Failures;
import network.wcn.domain.replication.coordination.VotingReplicas;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompareAndSetCoordinationTest {
  private static final long MICROS = VotingReplicas.NOW * 1_000_000;
  private static final long FIVE_MINUTES_MICROS = 300_000_000;
  private static final RecordKey LOCK = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("lock"));

  private final VotingReplicas replicas = new VotingReplicas();

  private static Operation take(long id) {
    return new Operation.Conditional(
        new Operation.Set(
            LOCK, Bytes.utf8("by " + id), Expiration.NEVER, new RecordVersion(MICROS + id)),
        Condition.ABSENT,
        id);
  }

  private Outcome outcomeOf(long id) {
    return ((Answer.Decided) replicas.answerOf(take(id))).outcome();
  }

  private long holders(String value) {
    return replicas.stores.stream()
        .map(store -> store.get(LOCK))
        .filter(record -> record != null && record.payload().toUtf8().equals(value))
        .count();
  }

  private void promiseToARival(int replica, RecordVersion ballot) {
    KeySelection selection = KeySelection.of(new MapKey(LOCK.namespace(), LOCK.key()));
    var rival =
        new ReplicaRequest.Prepare(
            selection, ballot, RequestTrailer.Detail.HEADERS, MICROS / 1_000);
    replicas.serve(replica, ReplicaMessages.toWire(rival, 0));
  }

  private static boolean isAccept(CoordinatorEffect.Ask ask) {
    return ask.request() instanceof ReplicaRequest.Accept;
  }

  @Test
  void aWriteMakesElevenCallsAndAConflictSix() {
    assertEquals(Outcome.APPLIED, outcomeOf(1));
    assertEquals(11, replicas.calls);
    assertEquals(Outcome.CONFLICT, outcomeOf(3));
    assertEquals(17, replicas.calls);
    assertEquals(5, holders("by 1"));
  }

  @Test
  void twoReplicasMayBeDownOrSilentAlsoBetweenTheSteps() {
    replicas.stop(0, 1);
    assertEquals(Outcome.APPLIED, outcomeOf(1));
    replicas.silent.add(0);
    replicas.isLost =
        ask -> {
          if (isAccept(ask)) {
            replicas.silent.add(3);
          }
          return false;
        };
    assertEquals(Outcome.CONFLICT, outcomeOf(2));
  }

  @Test
  void aHalfAcceptedWriteIsUnknownAndIsFinishedBeforeAConflictIsAnswered() {
    replicas.isLost = ask -> isAccept(ask) && ask.replica() > 0;
    assertTrue(replicas.refusalOf(take(1)).hasUnknownOutcome());
    assertEquals(0, holders("by 1"));
    replicas.stop();

    assertEquals(Outcome.CONFLICT, outcomeOf(2));
    assertEquals(5, holders("by 1"));
    assertEquals(Outcome.APPLIED, outcomeOf(1));
  }

  @Test
  void aWriteThatIsChosenAndNotCommittedIsUnknown() {
    replicas.isLost = ask -> ask.request() instanceof ReplicaRequest.Commit && ask.replica() > 1;
    assertTrue(replicas.refusalOf(take(1)).hasUnknownOutcome());
  }

  @Test
  void aWriteThatOneOfThreeReplicasHasCommittedIsUnknown() {
    replicas.replicaCount = 3;
    replicas.isLost = ask -> ask.replica() == 2 || ask.request() instanceof ReplicaRequest.Commit;

    assertTrue(replicas.refusalOf(take(1)).hasUnknownOutcome());
    assertEquals(1, holders("by 1"));
  }

  @Test
  void aReplicaThatHasLostItsDataHasNoVote() {
    replicas.stop(3, 4);
    assertEquals(Outcome.APPLIED, outcomeOf(1));
    replicas.stores.get(2).clear();
    replicas.incomplete.add(2);
    replicas.stop(0, 1);

    assertTrue(replicas.refusalOf(take(2)).isNetwork());
  }

  @Test
  void duringAMigrationBothSetsVoteExceptForAJoinerThatHasLostItsData() {
    replicas.view = ViewFixture.verifiedInMigration();
    replicas.incomplete.add(5);
    replicas.stop(3, 4);
    assertTrue(replicas.refusalOf(take(1)).isNetwork());
    replicas.incomplete.clear();
    assertEquals(Outcome.APPLIED, outcomeOf(2));
  }

  @Test
  void aPlainWriteThatOnePromiserHoldsIsFound() {
    replicas.store(
        LOCK,
        StoredRecord.value(Bytes.utf8("plain"), Expiration.NEVER, new RecordVersion(MICROS)),
        2,
        3,
        4);
    assertEquals(Outcome.CONFLICT, outcomeOf(1));
  }

  @Test
  void replicasOfTheReferenceCountAsDownAndHideNoTombstone() {
    IntStream.of(0, 1, 4)
        .forEach(replica ->
            replicas.store(LOCK, StoredRecord.tombstone(new RecordVersion(MICROS + 50)), replica));
    replicas.useCompatibleMode(0, 1);
    assertEquals(
        new Answer.Decided(Outcome.APPLIED, new RecordVersion(MICROS + 51)),
        replicas.answerOf(take(1)));

    replicas.useCompatibleMode(2);
    assertEquals(
        Failures.unsupportedByReplicas("a conditional write"), replicas.refusalOf(take(2)));
  }

  private void switchThreeOperators() {
    replicas.useCompatibleMode(3, 4);
  }

  @Test
  void aKeyThatWasDeletedBetweenTwoSwitchesCanBeCreatedAboveItsTombstone() {
    switchThreeOperators();
    replicas.store(LOCK, StoredRecord.tombstone(new RecordVersion(MICROS + 50)), 0);

    assertEquals(
        new Answer.Decided(Outcome.APPLIED, new RecordVersion(MICROS + 51)),
        replicas.answerOf(take(1)));
  }

  @Test
  void aValueWhoseDeleteOneSwitchedReplicaHasMissedCountsAsAbsent() {
    switchThreeOperators();
    replicas.store(LOCK, value("stale", -FIVE_MINUTES_MICROS), 0);

    assertEquals(Outcome.APPLIED, outcomeOf(1));
    assertEquals(3, holders("by 1"));
  }

  @Test
  void aStepThatIsCommittedAgainDoesNotBringADeletedValueBackToTheReference() {
    replicas.useCompatibleMode(0, 1);
    Expiration inAnHour = new Expiration(VotingReplicas.NOW + 3_600);
    Operation.Set set =
        new Operation.Set(LOCK, Bytes.utf8("by 1"), inAnHour, new RecordVersion(MICROS));
    Answer _ = replicas.answerOf(new Operation.Conditional(set, Condition.ABSENT, 1));
    assertEquals(5, holders("by 1"));
    replicas.store(LOCK, StoredRecord.tombstone(new RecordVersion(MICROS + 50)), 3, 4);
    // The reference has dropped its tombstones, and a joiner has copied from it.
    IntStream.of(0, 1, 2).forEach(replica -> replicas.stores.get(replica).clear());

    assertEquals(Outcome.APPLIED, outcomeOf(60));
  }

  @Test
  void theReferenceConfirmsAValueThatTwoSwitchedReplicasHaveMissed() {
    switchThreeOperators();
    replicas.store(LOCK, value("held", 0), 0, 3, 4);

    assertEquals(Outcome.CONFLICT, outcomeOf(1));
  }

  @Test
  void aValueThatOnlyTheReferenceShowsIsNotSpreadByACompareAndSet() {
    switchThreeOperators();
    replicas.store(LOCK, value("held", 1), 1, 2, 4);
    replicas.store(LOCK, value("stale", 2), 3);

    assertEquals(Outcome.CONFLICT, outcomeOf(9));
    assertEquals(value("held", 1), replicas.stores.get(1).get(LOCK));
  }

  @Test
  void inCompatibleModeAWriteOutranksAValueThatWasOutvoted() {
    switchThreeOperators();
    replicas.store(LOCK, value("outvoted", 50), 0);

    assertEquals(Outcome.APPLIED, outcomeOf(1));
    assertEquals(0, holders("outvoted"));
  }

  @Test
  void aBallotFromASlowClockIsRaisedWithoutAPause() {
    assertEquals(Outcome.APPLIED, outcomeOf(9));
    assertEquals(Outcome.CONFLICT, outcomeOf(1));
    assertEquals(List.of(), replicas.pauses);
  }

  @Test
  void aSteadyWriterDoesNotStarveACoordinator() {
    replicas.isLost =
        ask -> {
          long elapsedMillis =
              replicas.calls + replicas.pauses.stream().mapToLong(Duration::toMillis).sum();
          promiseToARival(ask.replica(), new RecordVersion(MICROS + elapsedMillis * 1_000));
          return false;
        };

    assertEquals(Outcome.APPLIED, outcomeOf(1));
    assertEquals(3, replicas.pauses.size());
  }

  @Test
  void aCoordinatorThatIsAlwaysOutbidPausesLongerAndGivesUp() {
    replicas.isLost =
        ask -> {
          if (ask.request() instanceof ReplicaRequest.Accept accept) {
            promiseToARival(ask.replica(), accept.ballot().next());
          }
          return false;
        };

    assertTrue(replicas.refusalOf(take(1)).hasUnknownOutcome());
    LongSummaryStatistics millis =
        replicas.pauses.stream().mapToLong(Duration::toMillis).summaryStatistics();
    assertEquals(24, millis.getCount());
    assertTrue(
        millis.getMin() >= 10
            && millis.getMin() < 20
            && millis.getMax() > 320
            && millis.getMax() < 650,
        millis::toString);
  }

  private static StoredRecord value(String text, long micros) {
    return StoredRecord.value(
        Bytes.utf8(text), Expiration.NEVER, new RecordVersion(MICROS + micros));
  }

  private Outcome outcomeIf(long id, Condition condition, int holdMillis) {
    Operation.Write write = ((Operation.Conditional) take(id)).write();
    return ((Answer.Decided)
            replicas.answerOf(
                new Operation.Update(
                    write, condition, id, new Turn(write.version(), holdMillis), 0)))
        .outcome();
  }

  private void replaceAfterTtlChange() {
    RecordVersion changed = new RecordVersion(MICROS + 300);
    replicas.store(
        LOCK,
        value("old", 100).merge(StoredRecord.bareExpiration(Expiration.NEVER, changed)),
        0,
        1,
        2,
        3,
        4);
    assertEquals(Outcome.APPLIED, outcomeIf(400, new Condition(changed, Optional.empty()), 0));
  }

  @Test
  void aDelayedPlainWriteWinsOverAWriteThatFollowedATtlChange() {
    replaceAfterTtlChange();
    replicas.store(LOCK, value("reset", 200), 0, 1, 2, 3, 4);
    assertEquals(5, holders("reset"));
  }

  /**
   * The reference shows the old value with the version of the TTL change, and read repair would
   * spread that.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriteOutranksATtlChangeIfAReplicaMayBeOfTheReference(boolean isSilent) {
    replicas.useCompatibleMode(4);
    if (isSilent) {
      replicas.silent.add(4);
    }
    replaceAfterTtlChange();
    replicas.store(LOCK, value("old", 300), 0, 1, 2, 3);
    assertEquals(value("by 400", 301), replicas.stores.getFirst().get(LOCK));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTurnThatIsNotUsedDelaysOneWriteByItsLength(boolean isSingle) {
    replicas.replicaCount = isSingle ? 1 : 5;
    assertEquals(Outcome.CONFLICT, outcomeIf(1, Condition.NEVER, 900));
    assertEquals(Outcome.APPLIED, outcomeOf(2));
    assertEquals(
        Duration.ofMillis(900), replicas.pauses.stream().reduce(Duration.ZERO, Duration::plus));
  }

  @Test
  void aRequestThatWritesNothingDoesNotEndTheTurnOfAnotherClient() {
    assertEquals(Outcome.CONFLICT, outcomeIf(1, Condition.NEVER, Turn.MAX_HOLD_MILLIS));
    assertEquals(Outcome.CONFLICT, outcomeIf(2, Condition.NEVER, 0));

    MapKey key = new MapKey(LOCK.namespace(), LOCK.key());
    Optional<StoredRecord> log =
        Optional.ofNullable(replicas.stores.getFirst().get(KeyLog.stateKey(key)));
    assertEquals(
        Optional.of(new Turn(new RecordVersion(MICROS + 1), Turn.MAX_HOLD_MILLIS)),
        KeyLog.of(key, KeyLog.encodedIn(log), VotingReplicas.NOW).flatMap(KeyLog::turn));
  }

  @Test
  void aKeyIsInUseIfAnyPromiserHasAField() {
    RecordKey field = new RecordKey.Field(LOCK.namespace(), LOCK.key(), Bytes.utf8("f"));
    replicas.store(field, value("v", 1), 2, 3, 4);
    assertEquals(Outcome.CONFLICT, outcomeIf(2, Condition.UNUSED, 0));
    replicas.store(field, StoredRecord.tombstone(new RecordVersion(MICROS + 3)), 2, 3, 4);
    assertEquals(Outcome.APPLIED, outcomeIf(4, Condition.UNUSED, 0));
  }

  @Test
  void aSingleReplicaDecidesInOneCallAndBallotsFindItsDecision() {
    replicas.replicaCount = 1;
    assertEquals(Outcome.APPLIED, outcomeOf(1));
    assertEquals(1, replicas.calls);
    replicas.declines = true;
    assertEquals(Outcome.APPLIED, outcomeOf(1));
    assertEquals(Outcome.CONFLICT, outcomeOf(2));
  }

  @Test
  void aLocalDecisionOutbidsABallotThatIsUnderWay() {
    replicas.replicaCount = 1;
    replicas.declines = true;
    replicas.isLost =
        ask -> {
          if (isAccept(ask) && replicas.declines) {
            replicas.declines = false;
            assertEquals(Outcome.APPLIED, outcomeOf(1));
          }
          return false;
        };
    assertEquals(Outcome.CONFLICT, outcomeOf(9));
  }

  @Test
  void settlingCommitsAWriteThatReadsCouldNotSee() {
    replicas.isLost = ask -> ask.request() instanceof ReplicaRequest.Commit;
    assertTrue(replicas.refusalOf(take(1)).hasUnknownOutcome());
    replicas.stop();
    assertEquals(Outcome.CONFLICT, outcomeIf(2, Condition.NEVER, 0));
    assertEquals(5, holders("by 1"));
  }

  @Test
  void aReadDoesNotUndoACommitThatHasReachedOnlyASwitchedReplica() {
    RecordVersion renewed = new RecordVersion(MICROS - 1_000_000);
    StoredRecord previous =
        StoredRecord.value(
            Bytes.utf8("previous"), Expiration.NEVER, new RecordVersion(MICROS - 600_000_000));
    replicas.store(
        LOCK,
        previous.merge(StoredRecord.bareExpiration(Expiration.NEVER, renewed)),
        0,
        1,
        2,
        3,
        4);
    replicas.useCompatibleMode();
    Operation replace =
        new Operation.Conditional(
            new Operation.Set(
                LOCK, Bytes.utf8("next"), Expiration.NEVER, new RecordVersion(MICROS)),
            new Condition(renewed, Optional.empty()),
            1);
    replicas.isLost = ask -> ask.request() instanceof ReplicaRequest.Commit && ask.replica() > 0;
    assertTrue(replicas.refusalOf(replace).hasUnknownOutcome());
    replicas.stop();

    Answer _ = replicas.answerOf(new Operation.Get(LOCK));

    assertEquals(Outcome.APPLIED, ((Answer.Decided) replicas.answerOf(replace)).outcome());
    Answer.Found found = (Answer.Found) replicas.answerOf(new Operation.Get(LOCK));
    assertEquals("next", found.record().orElseThrow().value().toUtf8());
  }
}
