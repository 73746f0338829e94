package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.expired;
import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.single;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.reads.PageLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of maps that have many expired or deleted fields, or more fields than one call counts. */
class DeadFieldsTest {
  private static final MapKey MAP = new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY);
  private static final Operation SCAN = new Operation.HScan(MAP, 10, Optional.empty());
  private static final Bytes LARGE = Bytes.wrap(new byte[64 << 10]);
  private static final int[] ALL = {0, 1, 2, 3, 4};

  private final ReplicaGroup group = new ReplicaGroup(5);

  private void storeRun(String prefix, int count, StoredRecord record, int... replicas) {
    for (int i = 0; i < count; i++) {
      group.store(field("%s%04d".formatted(prefix, i)), record, replicas);
    }
  }

  private Answer read(Operation operation) {
    group.begin(operation);
    group.settle();
    return group.answer();
  }

  private void assertPage(List<String> fields, boolean hasNext) {
    MapPage page = ((Answer.Page) read(SCAN)).page();
    assertEquals(fields, page.entries().stream().map(entry -> entry.field().toUtf8()).toList());
    assertEquals(hasNext, page.hasNext());
  }

  @Test
  void aMailboxOfExpiredMessagesCostsOneCallPerReplicaAndNoneOfTheirBytes() {
    storeRun("m", 1_000, expired(LARGE, 1), ALL);
    storeRun("z", 1, value("live", 2), ALL);

    assertPage(List.of("z0000"), false);
    assertEquals(5, group.sent().size());
    assertEquals(0, group.expiredBytesSent());
  }

  @Test
  void expiredValuesAreNotSentWhereReplicasDifferEither() {
    storeRun("m", 100, expired(LARGE, 1), 0, 1);
    storeRun("n", 100, expired(LARGE, 1), 2, 3);
    storeRun("z", 1, value("live", 2), ALL);

    assertPage(List.of("z0000"), false);
    assertEquals(0, group.expiredBytesSent());
  }

  @Test
  void aReadOfAnExpiredRecordDoesNotFetchItsValue() {
    group.store(single(), expired(LARGE, 1), ALL);

    assertEquals(new Answer.Found(Optional.empty()), read(new Operation.Get(single())));
    assertEquals(0, group.expiredBytesSent());
  }

  @Test
  void anExpiredValueIsFetchedWhereAnotherReplicaKnowsThatItLivesLonger() {
    storeRun("a", 100, expired(LARGE, 1), ALL);
    storeRun("m", 1, expired(Bytes.utf8("kept"), 1), 0, 1, 2);
    storeRun("m", 1, StoredRecord.bareExpiration(new Expiration(NOW + 9), version(2)), 2, 3, 4);
    group.kill(2);

    assertPage(List.of("m0000"), false);
    assertTrue(group.expiredBytesSent() < LARGE.size(), "only the value that is needed");
  }

  @Test
  void aRunOfDeletedFieldsIsPassedByDigestsAlone() {
    group.limitPages(new PageLimits(10, 1 << 20));
    storeRun("d", 1_000, StoredRecord.tombstone(version(1)), ALL);
    storeRun("z", 1, value("live", 2), ALL);

    assertPage(List.of("z0000"), false);
    assertEquals(2, asksFor(Detail.FULL), "the first segment, and the one with the live field");
  }

  private long asksFor(Detail detail) {
    return group.sent().stream()
        .filter(ask ->
            ask.message().trailer().orElseThrow() instanceof RequestTrailer.Read read
                && read.detail() == detail)
        .count();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aPagePromisesMoreOnlyIfALiveFieldFollows(int liveBehind) {
    group.limitPages(new PageLimits(10, 1 << 20));
    storeRun("a", 1, value("live", 2), ALL);
    storeRun("d", 35, expired(LARGE, 1), ALL);
    storeRun("z", liveBehind, value("live", 2), ALL);

    assertPage(List.of("a0000"), liveBehind > 0);
  }

  @Test
  void aLargeMapIsCountedInSegmentsAndALaggardIsRepaired() {
    group.limitPages(new PageLimits(10, 1 << 20, 100));
    storeRun("a", 450, value("v", 1), ALL);
    storeRun("d", 300, StoredRecord.tombstone(version(1)), ALL);
    storeRun("z", 7, value("v", 1), 0, 1, 2, 3);

    assertEquals(new Answer.Cardinality(457), read(new Operation.HCard(MAP)));
    assertEquals(group.replica(0).fields, group.replica(4).fields);
  }

  @Test
  void aSegmentWithoutAQuorumIsMergedAndAddedToThoseBefore() {
    group.limitPages(new PageLimits(10, 1 << 20, 100));
    storeRun("a", 250, value("v", 1), ALL);
    storeRun("x", 1, value("v", 1), 0, 1, 2);
    storeRun("y", 1, value("v", 1), 2, 3, 4);

    assertEquals(new Answer.Cardinality(252), read(new Operation.HCard(MAP)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void replicasOfEarlierReleasesGiveTheSameCountAndPage(int earlier) {
    for (Operation operation : List.of(new Operation.HCard(MAP), SCAN)) {
      ReplicaGroup mixed = new ReplicaGroup(5);
      mixed.limitPages(new PageLimits(10, 1 << 18, 20));
      for (int i = 0; i < earlier; i++) {
        mixed.ignoreScopes(i);
      }
      for (int i = 10; i < 60; i++) {
        mixed.store(field("m" + i), expired(LARGE, 1), ALL);
      }
      mixed.store(field("zzz"), value("live", 2), ALL);
      mixed.kill(4);

      mixed.begin(operation);
      mixed.settle();

      MapEntry live =
          new MapEntry(Bytes.utf8("zzz"), LiveRecord.of(value("live", 2), NOW).orElseThrow());
      assertEquals(
          operation instanceof Operation.HCard
              ? new Answer.Cardinality(1)
              : new Answer.Page(new MapPage(List.of(live), false)),
          mixed.answer());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whetherAFieldFollowsAPageIsMergedWhereAllReplicasDiffer(boolean isLive) {
    group.limitPages(new PageLimits(10, 1 << 20));
    storeRun("a", 1, value("live", 2), ALL);
    storeRun("d", 15, expired(LARGE, 1), ALL);
    for (int replica : ALL) {
      storeRun("z", 1, value("v", 1 + replica), replica);
    }
    if (!isLive) {
      storeRun("z", 1, StoredRecord.tombstone(version(9)), 0);
    }

    assertPage(List.of("a0000"), isLive);
  }

  @Test
  void aRepairLooksBehindASegmentThatHasHealedByItself() {
    group.limitPages(new PageLimits(10, 1 << 20));
    storeRun("a", 1, value("late", 1), 0, 1, 2, 3);
    storeRun("m", 15, value("v", 1), ALL);
    storeRun("z", 1, value("missed", 1), 0, 1, 2, 3);
    group.begin(new Operation.HCard(MAP));
    group.deliver(ALL);
    storeRun("a", 1, value("late", 1), 4);

    group.settle();

    assertEquals(group.replica(0).fields, group.replica(4).fields);
  }

  @Test
  void segmentsThatDifferTooMuchToMergeCountAsTheirMedians() {
    group.limitPages(new PageLimits(1_000, 1 << 20));
    for (int replica : ALL) {
      storeRun("f", 2_500 + replica, value("v", 1 + replica), replica);
    }

    assertEquals(new Answer.Cardinality(2_502), read(new Operation.HCard(MAP)));
  }

  @Test
  void aPageBehindMoreDifferencesThanOneReadRepairsIsRefusedForNow() {
    for (int replica : ALL) {
      storeRun("f", 2_000, value("v", 1 + replica), replica);
    }
    storeRun("f", 2_000, StoredRecord.tombstone(version(9)), 0);

    group.begin(SCAN);
    group.settle();

    assertTrue(group.refusal().toString().contains("retry to continue the repair"));
  }

  @Test
  void replicasThatStopSendingMetadataDuringAMergeAreReadPlainly() {
    storeRun("a", 1, value("v", 1), ALL);
    for (int replica : ALL) {
      storeRun("z" + replica, 1, value("v", 1), replica);
    }
    group.begin(new Operation.HCard(MAP));
    while (group.waiting().getFirst().message().operation() instanceof Operation.HCard) {
      group.deliver(group.waiting().getFirst().replica());
    }

    group.makePlain(ALL);
    group.settle();

    assertEquals(new Answer.Cardinality(1), group.answer());
  }
}
