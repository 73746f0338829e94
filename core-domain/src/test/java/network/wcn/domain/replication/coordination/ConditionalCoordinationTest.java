package network.wcn.domain.replication.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import org.junit.jupiter.api.Test;

class ConditionalCoordinationTest {
  private static final long MICROS = VotingReplicas.NOW * 1_000_000;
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

  private static boolean isAccept(CoordinatorEffect.Ask ask) {
    return ask.request().trailer().orElse(null) instanceof RequestTrailer.Ballot ballot
        && ballot.log().isPresent();
  }

  @Test
  void aWriteMakesElevenCallsAndAConflictSix() {
    assertEquals(Outcome.APPLIED, outcomeOf(1));
    assertEquals(11, replicas.calls);
    assertEquals(Outcome.CONFLICT, outcomeOf(2));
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
    replicas.isLost =
        ask -> ask.request().operation() instanceof Operation.Write && ask.replica() > 1;
    assertTrue(replicas.refusalOf(take(1)).hasUnknownOutcome());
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
  void duringAMigrationBothSetsVoteAndAJoinerNeedNotHaveCopied() {
    replicas.view = ViewFixture.verifiedInMigration();
    replicas.incomplete.add(5);
    replicas.stop(3, 4, 5);
    assertTrue(replicas.refusalOf(take(1)).isNetwork());
    replicas.stop(3, 4);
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
    replicas.ofEarlierRelease.addAll(List.of(0, 1));
    assertEquals(
        new Answer.Decided(Outcome.APPLIED, new RecordVersion(MICROS + 51)),
        replicas.answerOf(take(1)));

    replicas.ofEarlierRelease.add(2);
    assertEquals(Failures.ofEarlierReplicas("a conditional write"), replicas.refusalOf(take(2)));
  }

  @Test
  void aBallotFromASlowClockIsRaisedWithoutAPause() {
    assertEquals(Outcome.APPLIED, outcomeOf(9));
    assertEquals(Outcome.CONFLICT, outcomeOf(1));
    assertEquals(List.of(), replicas.pauses);
  }

  @Test
  void aCoordinatorThatIsAlwaysOutbidPausesLongerAndGivesUp() {
    replicas.isLost =
        ask -> {
          var ballot = (RequestTrailer.Ballot) ask.request().trailer().orElseThrow();
          if (isAccept(ask)) {
            var rival =
                new RequestTrailer.Ballot(
                    new RecordVersion(ballot.number().micros() + 1), Optional.empty());
            replicas.serve(
                ask.replica(),
                new StorageRequest(
                    ask.request().operation(), OptionalLong.empty(), Optional.of(rival)));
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
}
