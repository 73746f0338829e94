package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.ALL;
import static network.wcn.domain.replication.coordination.ReplicaGroup.MAP;
import static network.wcn.domain.replication.coordination.ReplicaGroup.expired;
import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.reads.PageLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of maps that have many expired or deleted fields, or more fields than one call counts. */
class DeadFieldsTest {
  private static final Operation SCAN = new Operation.HScan(MAP, 10, Optional.empty());
  private static final Bytes LARGE = Bytes.wrap(new byte[64 << 10]);

  private final ReplicaGroup group = new ReplicaGroup();

  private void storeRun(String prefix, int count, StoredRecord record, int... replicas) {
    for (int i = 0; i < count; i++) {
      group.store(field("%s%04d".formatted(prefix, i)), record, replicas);
    }
  }

  private void assertPage(List<String> fields) {
    MapPage page = ((Answer.Page) group.run(SCAN)).page();
    assertEquals(fields, page.entries().stream().map(entry -> entry.field().toUtf8()).toList());
    assertFalse(page.hasNext());
  }

  @Test
  void aMailboxOfExpiredMessagesCostsOneCallPerReplica() {
    storeRun("m", 1_000, expired(LARGE, 1), ALL);
    storeRun("z", 1, value("live", 2), ALL);

    assertPage(List.of("z0000"));
    assertEquals(5, group.sent().size());
  }

  @Test
  void replicasMayDifferInTheirExpiredFields() {
    storeRun("m", 100, expired(LARGE, 1), 0, 1);
    storeRun("n", 100, expired(LARGE, 1), 2, 3);
    storeRun("z", 1, value("live", 2), ALL);

    assertPage(List.of("z0000"));
  }

  @Test
  void aFieldLivesIfOneReplicaOfTheQuorumHasItsRenewal() {
    storeRun("a", 100, expired(LARGE, 1), ALL);
    storeRun("m", 1, expired(Bytes.utf8("kept"), 1), 0, 1, 2);
    storeRun("m", 1, ReplicaGroup.renewed(expired(Bytes.utf8("kept"), 1), 9, 2), 2, 3, 4);
    group.kill(2);

    assertPage(List.of("m0000"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void expiredFieldsTakeNoRoomInAPage(int liveBehind) {
    group.replicas.limits = new PageLimits(10, 1 << 20);
    storeRun("a", 1, value("live", 2), ALL);
    storeRun("d", 35, expired(LARGE, 1), ALL);
    storeRun("z", liveBehind, value("live", 2), ALL);

    assertPage(List.of("a0000", "z0000").subList(0, 1 + liveBehind));
  }

  @Test
  void aLargeMapIsCountedInSegments() {
    group.replicas.limits = new PageLimits(10, 1 << 20, 100);
    storeRun("a", 450, value("v", 1), ALL);
    storeRun("d", 300, StoredRecord.tombstone(version(1)), ALL);
    storeRun("z", 7, value("v", 1), 0, 1, 2, 3);

    assertEquals(new Answer.Cardinality(457), group.run(new Operation.HCard(MAP)));
  }

  @Test
  void aSegmentWithoutAQuorumIsMergedAndAddedToThoseBefore() {
    group.replicas.limits = new PageLimits(10, 1 << 20, 100);
    storeRun("a", 250, value("v", 1), ALL);
    storeRun("x", 1, value("v", 1), 0, 1, 2);
    storeRun("y", 1, value("v", 1), 2, 3, 4);

    assertEquals(new Answer.Cardinality(252), group.run(new Operation.HCard(MAP)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFieldBehindExpiredOnesIsMergedWhereAllReplicasDiffer(boolean isLive) {
    group.replicas.limits = new PageLimits(10, 1 << 20);
    storeRun("a", 1, value("live", 2), ALL);
    storeRun("d", 15, expired(LARGE, 1), ALL);
    for (int replica : ALL) {
      storeRun("z", 1, value("v", 1 + replica), replica);
    }
    if (!isLive) {
      storeRun("z", 1, StoredRecord.tombstone(version(9)), 0);
    }

    assertPage(isLive ? List.of("a0000", "z0000") : List.of("a0000"));
  }

  /** Equal live fields would hide that the answer depends on which replicas are asked. */
  @Test
  void aDeleteThatOnlyOneReplicaHasIsFinalOnceAPageHasShownIt() {
    storeRun("f", 1, value("v", 1), 2, 3, 4);
    storeRun("f", 1, StoredRecord.tombstone(version(2)), 2);
    group.kill(3, 4);

    assertPage(List.of());

    assertEquals(group.records(2), group.records(0));
    assertEquals(group.records(2), group.records(1));
  }

  @Test
  void staleFieldsThatFillTheirReplicasPagesHideNoFieldBehindThem() {
    for (int stale : List.of(0, 1, 2)) {
      String prefix = List.of("a", "b", "c").get(stale);
      storeRun(prefix, 20, value("v", 1), stale);
      storeRun(prefix, 20, StoredRecord.tombstone(version(2)), (stale + 1) % 3, 3, 4);
    }
    storeRun("m", 1, value("v", 1), 0, 1, 2);
    storeRun("z", 20, value("v", 1), ALL);

    MapPage page = ((Answer.Page) group.run(SCAN)).page();

    assertEquals("m0000", page.entries().getFirst().field().toUtf8());
  }

  @Test
  void replicasAgreeAlthoughOnlySomeHaveRemovedATombstone() {
    group.replicas.gcHorizonSeconds = ReplicaGroup.NOW;
    storeRun("d", 1, StoredRecord.tombstone(ReplicaGroup.twoDaysOld("").header().version()), 0);

    group.beginWithThree(SCAN);
    group.settle();

    assertEquals(3, group.sent().size());
  }

  @Test
  void aPageIsFoundBehindMoreDifferencesThanOneMergeReads() {
    for (int replica : ALL) {
      storeRun("f", 600, value("v", 1 + replica), replica);
    }
    storeRun("f", 600, StoredRecord.tombstone(version(9)), 0);
    storeRun("z", 1, value("live", 2), ALL);
    group.kill(4);

    assertPage(List.of("z0000"));
  }
}
