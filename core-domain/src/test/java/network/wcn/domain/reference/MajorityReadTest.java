package network.wcn.domain.reference;

import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.single;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.coordination.ReplicaGroup;
import org.junit.jupiter.api.Test;

/**
 * Checks reads in compatible mode. Replicas of the reference answer a deleted record like one that
 * they never had.
 */
class MajorityReadTest {
  private static final StoredRecord VALUE = value("v", 1);
  private static final Answer NOTHING = new Answer.Found(Optional.empty());
  private static final Answer FOUND = new Answer.Found(LiveRecord.of(VALUE, NOW));
  private static final MapKey MAP = new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY);

  /** Replicas 0 and 1 are ours and missed a deletion, which the three others have forgotten. */
  private static ReplicaGroup afterAMissedDeletion() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(2, 3, 4);
    group.store(single(), VALUE, 0, 1);
    group.store(field("f"), VALUE, 0, 1);
    return group;
  }

  @Test
  void noReadBringsBackWhatAMajorityOfTheReferenceDeleted() {
    Map<Operation, Answer> answers =
        Map.of(
            new Operation.Get(single()),
            NOTHING,
            new Operation.Get(field("f")),
            NOTHING,
            new Operation.GetExp(single()),
            new Answer.Expires(Optional.empty()),
            new Operation.SetExp(single(), new Expiration(NOW + 9), version(9)),
            Answer.Done.INSTANCE,
            new Operation.HCard(MAP),
            new Answer.Cardinality(0),
            new Operation.HScan(MAP, 9, Optional.empty()),
            new Answer.Page(new MapPage(List.of(), false)));
    answers.forEach((operation, expected) -> {
      ReplicaGroup group = afterAMissedDeletion();

      group.beginWithThree(operation);
      group.settle();

      assertEquals(expected, group.answer(), operation.toString());
      assertEquals(Optional.empty(), group.stored(2, single()));
      assertEquals(Map.of(), group.records(2));
    });
  }

  @Test
  void aClockThatIsAheadDoesNotJoinTheReplicasThatMissedAWrite() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode();
    group.store(single(), VALUE, 2, 3, 4);
    group.replicas.clocksAheadMillis.put(2, Integer.MAX_VALUE);

    group.begin(new Operation.Get(single()));
    group.settle();

    assertEquals(FOUND, group.answer());
  }

  @Test
  void aClockThatIsAheadDoesNotOutvoteAFieldInAPage() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode();
    group.store(field("f"), VALUE, 2, 3, 4);
    group.replicas.clocksAheadMillis.put(2, Integer.MAX_VALUE);

    group.begin(new Operation.HCard(MAP));
    group.settle();
    assertEquals(new Answer.Cardinality(1), group.answer());
  }

  @Test
  void aMapIsCountedByItsFieldsWhenReplicasHaveMissedDifferentDeletions() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0, 1, 2, 3, 4);
    group.store(field("live"), VALUE, 0, 1, 2, 3, 4);
    group.store(field("a"), VALUE, 0);
    group.store(field("b"), VALUE, 1);
    group.store(field("c"), VALUE, 1);
    group.kill(4);

    group.begin(new Operation.HCard(MAP));
    group.settle();

    assertEquals(new Answer.Cardinality(1), group.answer());
  }

  @Test
  void aLargeMapIsReadInPagesThatTheReferenceAccepts() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0, 1, 2, 3, 4);
    IntStream.range(0, 5_001).forEach(i -> group.store(field("f" + i), VALUE, 0, 1, 2, 3, 4));

    group.begin(new Operation.HScan(MAP, 10_000, Optional.empty()));
    group.settle();

    assertEquals(5_001, ((Answer.Page) group.answer()).page().entries().size());
    for (var ask : group.sent()) {
      var page = (ReplicaRequest.ReadPage) ask.request();
      assertEquals(5_000, ((Operation.HScan) page.operation()).count());
    }
  }

  @Test
  void threeEqualCountsOfDifferentFieldsAreNoMajority() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0, 1, 2, 3, 4);
    group.store(field("a"), VALUE, 0);
    group.store(field("b"), VALUE, 1);
    group.store(field("c"), VALUE, 2);

    group.begin(new Operation.HCard(MAP));
    group.settle();

    assertEquals(new Answer.Cardinality(0), group.answer());
  }

  @Test
  void theValueIsLeftWhereItIsSinceItsWriteMayBeUnderWay() {
    ReplicaGroup group = afterAMissedDeletion();

    group.begin(new Operation.Get(single()));
    group.settle();

    assertEquals(Optional.of(VALUE), group.stored(0, single()));
  }

  @Test
  void aReadFailsWhileTheDecidingReplicaIsDown() {
    ReplicaGroup group = afterAMissedDeletion();
    group.kill(4);

    group.begin(new Operation.Get(single()));
    group.settle();

    assertTrue(group.refusal().isNetwork());
  }

  @Test
  void aWriteThatTwoOfTheReferenceMissedIsAnsweredAndCopied() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0, 1, 2);
    group.store(single(), VALUE, 2, 3, 4);

    group.begin(new Operation.Get(single()));
    group.settle();

    assertEquals(FOUND, group.answer());
    assertEquals(Optional.of(VALUE), group.stored(0, single()));
  }

  @Test
  void aDeletionIsNotUndoneWhileTheShardMoves() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(2, 3, 4);
    group.store(single(), VALUE, 0, 1);

    group.begin(
        new Operation.Get(single()),
        ReplicaGroup.joint(List.of(0, 1, 2, 3, 4), List.of(0, 1, 5, 6, 7)));
    group.settle();

    assertEquals(NOTHING, group.answer());
  }

  @Test
  void whatAJoinerStillHasDoesNotOutvoteOldReplicasThatAreDown() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(2);
    group.store(single(), VALUE, 0, 1, 5);
    group.kill(3);
    group.kill(4);

    group.begin(
        new Operation.Get(single()),
        ReplicaGroup.joint(List.of(0, 1, 2, 3, 4), List.of(0, 1, 3, 4, 5)));
    group.settle();

    assertTrue(group.refusal().isNetwork(), "2, 3 and 4 may have deleted the value");
  }

  @Test
  void aNodeThatHasMissedTheEndOfAMigrationMissesNoLaterWrite() {
    List<Operation> reads =
        List.of(
            new Operation.Get(single()),
            new Operation.GetExp(single()),
            new Operation.HCard(MAP),
            new Operation.HScan(MAP, 9, Optional.empty()));
    for (Operation read : reads) {
      ReplicaGroup group = new ReplicaGroup();
      group.replicas.useCompatibleMode();
      group.store(single(), VALUE, 3, 4, 5);
      group.store(field("f"), VALUE, 3, 4, 5);

      group.begin(read, ReplicaGroup.joint(List.of(0, 1, 2, 3, 4), List.of(1, 2, 3, 4, 5)));
      group.settle();

      assertEquals(Refusal.Kind.NO_MAJORITY, group.refusal().kind(), read.toString());
    }
  }

  @Test
  void joinersOfTheReferenceThatHaveCopiedNothingDoNotBlockARead() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(5, 6, 7);
    group.store(single(), VALUE, 0, 1, 2, 3, 4);

    group.begin(
        new Operation.Get(single()),
        ReplicaGroup.joint(List.of(0, 1, 2, 3, 4), List.of(0, 1, 5, 6, 7)));
    group.settle();

    assertEquals(FOUND, group.answer());
  }

  @Test
  void aStaleValueWithTheHighestVersionIsOutvoted() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0);
    group.store(single(), value("stale", 9), 0);
    group.store(single(), VALUE, 1, 2, 3, 4);

    assertEquals(FOUND, group.run(new Operation.Get(single())));
    assertEquals(Optional.of(VALUE), group.stored(1, single()));
  }

  @Test
  void withoutThreeEqualCopiesNothingIsAnsweredOrSpread() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode();
    group.store(single(), VALUE, 0, 1);
    group.store(single(), value("other", 2), 2, 3);

    group.begin(new Operation.Get(single()));
    group.settle();

    assertEquals(Refusal.Kind.NO_MAJORITY, group.refusal().kind());
    assertEquals(Map.of(), group.records(4));
  }

  /**
   * The reference shows a renewed value with the version of its TTL, which outranks later values.
   */
  @Test
  void aRepairSpreadsTheVersionsThatOurReplicasKnow() {
    ReplicaGroup group = new ReplicaGroup();
    StoredRecord renewed = ReplicaGroup.renewed(VALUE, 9_000, 5);
    group.replicas.useCompatibleMode(1, 2);
    group.store(single(), renewed, 1, 2, 3, 4);

    assertEquals(ReplicaGroup.found(renewed), group.run(new Operation.Get(single())));
    assertEquals(Optional.of(renewed), group.stored(0, single()));
  }
}
