package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Test;

/** Maps on replicas without metadata that have missed writes, as after restarts in turn. */
class ReferenceFieldVoteTest {
  private static final MapKey MAP = new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY);
  private static final StoredRecord VALUE = value("v", 1);
  private static final int[] ALL = {0, 1, 2, 3, 4};

  private ReplicaGroup group = plainGroup();

  private static ReplicaGroup plainGroup() {
    ReplicaGroup group = new ReplicaGroup(5);
    group.makePlain(ALL);
    return group;
  }

  private void fill(int fields, StoredRecord record) {
    for (int i = 0; i < fields; i++) {
      group.store(field("f%04d".formatted(i)), record, ALL);
    }
  }

  private void missDeletions(int... replicas) {
    for (int replica : replicas) {
      group.store(field("deleted" + replica), VALUE, replica);
    }
  }

  private void read(Operation.MapRead read) {
    group.beginWithThree(read);
    group.settle();
  }

  private long count() {
    read(new Operation.HCard(MAP));
    return ((Answer.Cardinality) group.answer()).count();
  }

  private MapPage page(int count) {
    read(new Operation.HScan(MAP, count, Optional.empty()));
    return ((Answer.Page) group.answer()).page();
  }

  private static MapEntry entry(String field, StoredRecord record) {
    return new MapEntry(Bytes.utf8(field), LiveRecord.of(record, NOW).orElseThrow());
  }

  private long listings() {
    return group.sent().stream()
        .filter(ask -> ask.message().operation() instanceof Operation.HScan)
        .count();
  }

  @Test
  void fiveEqualCountsAreWrongIfEachReplicaHasMissedAnotherDeletion() {
    fill(3, VALUE);
    missDeletions(ALL);

    assertEquals(3, count());
  }

  @Test
  void aMapOfSeveralPagesIsCountedByItsFields() {
    fill(900, VALUE);
    missDeletions(0, 1, 2);

    assertEquals(900, count());
  }

  @Test
  void aPageIsFullAlthoughMissedDeletionsTakeRoomInThoseOfTheReplicas() {
    group.store(field("x"), VALUE, ALL);
    group.store(field("y"), VALUE, ALL);
    for (int i = 0; i < 10; i++) {
      group.store(field(String.valueOf(i)), VALUE, i % 5);
    }

    assertEquals(new MapPage(List.of(entry("x", VALUE), entry("y", VALUE)), false), page(2));
  }

  @Test
  void deletedFieldsBehindEqualPagesAnnounceNoNextPage() {
    group.store(field("a"), VALUE, ALL);
    missDeletions(ALL);

    assertEquals(new MapPage(List.of(entry("a", VALUE)), false), page(1));
  }

  @Test
  void aFieldWhoseNewValueOnlyTwoReplicasCanShowIsNotLeftOut() {
    group.store(field("a"), VALUE, ALL);
    group.store(field("a"), value("new", 2), 2, 3, 4);
    group.kill(4);

    assertEquals(List.of(entry("a", value("new", 2))), page(9).entries());
  }

  @Test
  void aCountFailsWhileTheReplicaThatDecidesOnAFieldIsDown() {
    group.store(field("a"), VALUE, 0, 1);
    group.kill(4);

    read(new Operation.HCard(MAP));

    assertTrue(group.refusal().isNetwork());
  }

  @Test
  void aPageEndsBeforeAFieldThatCannotBeDecided() {
    group.store(field("a"), VALUE, ALL);
    group.store(field("b"), VALUE, 2, 3, 4);
    group.kill(4);

    assertEquals(new MapPage(List.of(entry("a", VALUE)), true), page(9));
  }

  @Test
  void anEmptyMapIsNotListed() {
    missDeletions(3, 4);

    assertEquals(0, count());
    assertEquals(0, listings());
  }

  @Test
  void aMapOfManyFieldsIsNotListedForACount() {
    fill(ReferenceFieldVote.MAX_COUNTED_FIELDS + 1, VALUE);

    assertEquals(ReferenceFieldVote.MAX_COUNTED_FIELDS + 1, count());
    assertEquals(0, listings());
  }

  @Test
  void ofAMapOfLargeValuesOnlyTheFirstPageIsListedForACount() {
    Bytes large = Bytes.wrap(new byte[100_000]);
    fill(100, StoredRecord.value(large, new Expiration(NOW + 9), version(1)));

    assertEquals(100, count());
    assertEquals(5, listings());
  }

  @Test
  void oneMissedDeletionDoesNotChangeTheCountOfAMapOfLargeValues() {
    Bytes large = Bytes.wrap(new byte[100_000]);
    for (int stale : ALL) {
      group = plainGroup();
      fill(100, StoredRecord.value(large, new Expiration(NOW + 9), version(1)));
      missDeletions(stale);

      assertEquals(100, count(), "replica " + stale);
    }
  }

  @Test
  void aMapWhosePagesFitNoFrameIsStillCounted() {
    fill(3, VALUE);
    missDeletions(ALL);
    for (int replica : ALL) {
      group.distort(
          replica,
          response ->
              response instanceof StorageResponse.Succeeded(Answer.Page(var page), _)
                      && page.entries().size() > 2
                  ? StorageResponse.of(Refusal.internal())
                  : response);
    }

    assertEquals(3, count());
  }

  @Test
  void whicheverMinorityMissesEachWriteTheAnswersAreRight() {
    long firstSeed = Seeds.first(0);
    for (long seed = firstSeed; seed < firstSeed + 300; seed++) {
      List<MapEntry> live = writeAtRandom(seed);
      assertEquals(live.size(), count(), "seed " + seed);

      int wanted = 1 + writeAtRandom(seed).size() * (int) (seed % 3) / 2;
      MapPage expected =
          new MapPage(live.subList(0, Math.min(wanted, live.size())), wanted < live.size());
      assertEquals(expected, page(wanted), "seed " + seed);
    }
  }

  /** Makes a new group, writes to three or more of its replicas, and returns the live fields. */
  private List<MapEntry> writeAtRandom(long seed) {
    Random random = new Random(seed);
    group = plainGroup();
    TreeMap<String, MapEntry> live = new TreeMap<>();
    List<Integer> replicas = new ArrayList<>(List.of(0, 1, 2, 3, 4));
    for (int write = 1; write <= 150; write++) {
      String name = "f%02d".formatted(random.nextInt(60));
      StoredRecord record =
          random.nextBoolean() ? value("v" + write, write) : StoredRecord.tombstone(version(write));
      Collections.shuffle(replicas, random);
      for (int replica : replicas.subList(0, 3 + random.nextInt(3))) {
        group.store(field(name), record, replica);
      }
      live.compute(name, (_, _) -> record.isLive(NOW) ? entry(name, record) : null);
    }
    return List.copyOf(live.values());
  }

  @Test
  void aFieldThatCannotBeDecidedIsListedTwiceBeforeTheReadFails() {
    group.store(field("a"), VALUE, 0, 1);
    group.kill(4);

    read(new Operation.HScan(MAP, 9, Optional.empty()));

    assertTrue(group.refusal().isNetwork());
    assertEquals(3 + 2 * ALL.length, listings(), "three digests, and two rounds of pages");
  }

  @Test
  void theLargestMapThatIsListedIsCountedExactly() {
    fill(ReferenceFieldVote.MAX_COUNTED_FIELDS - 1, VALUE);
    missDeletions(ALL);

    assertEquals(ReferenceFieldVote.MAX_COUNTED_FIELDS - 1, count());
  }

  @Test
  void aLongCountDoesNotWaitForASilentReplica() {
    fill(30, VALUE);
    group.limitPages(new PageLimits(10, 1 << 20, 100));
    group.begin(new Operation.HCard(MAP));

    for (int round = 0; round < 9; round++) {
      group.deliver(0, 1, 2, 3);
    }

    assertEquals(new Answer.Cardinality(30), group.answer());
  }

  @Test
  void largeCountsThatDifferGiveTheMedianOfAllReplicas() {
    fill(ReferenceFieldVote.MAX_COUNTED_FIELDS + 1, VALUE);
    for (int first = 1; first < ALL.length; first++) {
      group.store(field("x" + first), VALUE, IntStream.range(first, ALL.length).toArray());
    }

    assertEquals(ReferenceFieldVote.MAX_COUNTED_FIELDS + 3, count());
  }

  @Test
  void aStaleValueWithTheLatestTtlChangeLosesToAMajorityWhoseTtlsDiffer() {
    group.store(field("a"), value("stale", 3), 0);
    group.store(field("a"), value("v", 2), 1, 2);
    group.store(field("a"), VALUE, 3, 4);

    assertEquals(List.of(entry("a", value("v", 2))), page(9).entries());
  }

  @Test
  void aPageEndsBeforeALoneValueThatMayOweItsVersionToATtlChange() {
    group.store(field("a"), VALUE, ALL);
    group.store(field("b"), VALUE, ALL);
    group.store(field("b"), value("stale", 2), 0);
    group.kill(3, 4);

    assertEquals(new MapPage(List.of(entry("a", VALUE)), true), page(9));
  }

  @Test
  void aPageEndsBeforeTwoValuesWithOneVersionWhileTheDecidingReplicaIsDown() {
    group.store(field("a"), VALUE, ALL);
    group.store(field("b"), value("stale", 1), 0, 1);
    group.store(field("b"), VALUE, 2, 3, 4);
    group.kill(4);

    assertEquals(new MapPage(List.of(entry("a", VALUE)), true), page(9));
  }

  @Test
  void aFieldIsCountedAlthoughItsValueIsUndecided() {
    group.store(field("a"), VALUE, ALL);
    group.store(field("a"), value("new", 2), 0);
    group.kill(3, 4);

    assertEquals(1, count());
  }
}
