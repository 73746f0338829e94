package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.single;
import static network.wcn.domain.replication.coordination.ReplicaGroup.twoDaysOld;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

/** Three of five replicas are back, two days after a write that some of them have missed. */
class ReadAfterOutageTest {
  private static final StoredRecord OLD = twoDaysOld("old");
  private static final long WRITTEN = OLD.header().version().unixSeconds();
  private static final StoredRecord DELETION =
      new Operation.Del(single(), new RecordVersion((WRITTEN + 1) * 1_000_000))
          .incoming()
          .orElseThrow();
  private static final Operation COUNT =
      new Operation.HCard(new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY));

  private final ReplicaGroup group = new ReplicaGroup(5);

  private void read(Operation operation) {
    group.kill(3, 4);
    group.begin(operation);
    group.settle();
  }

  @Test
  void aValueThatOneHoldsIsReadAndCopiedIfTheOthersWereOffSince() {
    group.store(single(), OLD, 0, 3, 4);
    group.offSince(WRITTEN + 60, 1, 2);

    read(new Operation.Get(single()));

    assertEquals(new Answer.Found(LiveRecord.of(OLD, NOW)), group.answer());
    assertEquals(Optional.of(OLD), group.replica(1).single);
  }

  @Test
  void aDeletionThatOneHoldsStillWins() {
    group.store(single(), OLD, 0, 1);
    group.store(single(), DELETION, 2, 3, 4);
    group.offSince(WRITTEN + 60, 2);

    read(new Operation.Get(single()));

    assertEquals(new Answer.Found(Optional.empty()), group.answer());
    assertEquals(Optional.of(DELETION), group.replica(0).single);
  }

  @Test
  void fieldsAreDecidedInTheSameWay() {
    group.store(field("kept"), OLD, 0, 3, 4);
    group.store(field("deleted"), OLD, 0, 1);
    group.store(field("deleted"), DELETION, 2, 3, 4);
    group.offSince(WRITTEN + 60, 1, 2);

    read(COUNT);

    assertEquals(new Answer.Cardinality(1), group.answer());
  }

  @Test
  void oneReplicaThatRanForADayAfterTheWriteLeavesItOpen() {
    group.store(single(), OLD, 0);
    group.offSince(WRITTEN + 60, 0, 1);
    group.offSince(WRITTEN + Retention.OLD_VALUE_AGE_SECONDS, 2);

    read(new Operation.Get(single()));

    assertTrue(group.refusal().isNetwork());
  }

  @Test
  void aReplicaOfAnEarlierReleaseLeavesItOpen() {
    group.store(field("kept"), OLD, 0);
    group.offSince(WRITTEN + 60, 0, 1, 2);
    group.ignoreScopes(2);

    read(COUNT);

    assertTrue(group.refusal().isNetwork());
  }

  @Test
  void replicasOnWhichAValueHasExpiredMeanwhileCountAsItsHolders() {
    RecordVersion lastWeek = new RecordVersion((NOW - 7 * 86_400) * 1_000_000);
    StoredRecord expired =
        StoredRecord.value(Bytes.utf8("old"), new Expiration(NOW - 86_400), lastWeek);
    StoredRecord extension =
        StoredRecord.bareExpiration(new Expiration(NOW + 60), OLD.header().version());
    group.store(single(), expired, 0, 1, 2, 3, 4);
    group.store(single(), extension, 0, 3, 4);
    group.offSince(WRITTEN + 60, 0, 1, 2);

    read(new Operation.Get(single()));

    assertEquals(new Answer.Found(LiveRecord.of(expired.merge(extension), NOW)), group.answer());
  }
}
