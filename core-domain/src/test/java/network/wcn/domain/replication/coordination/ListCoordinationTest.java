package network.wcn.domain.replication.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

class ListCoordinationTest {
  private static final long MICROS = VotingReplicas.NOW * 1_000_000;
  private static final StoredRecord VALUE =
      StoredRecord.value(Bytes.empty(), Expiration.NEVER, new RecordVersion(MICROS));
  private static final StoredRecord DELETED = StoredRecord.tombstone(new RecordVersion(MICROS + 1));
  private static final Operation ALL = from(0, 100);

  private final VotingReplicas replicas = new VotingReplicas();

  private static Operation from(int shard, int count) {
    return new Operation.ListKeys(Namespace.SHARED, Bytes.utf8("k"), new ShardId(shard), count);
  }

  private static RecordKey key(String name) {
    return new RecordKey.Single(Namespace.SHARED, Bytes.utf8(name));
  }

  private static RecordKey field(String name, int number) {
    return new RecordKey.Field(Namespace.SHARED, Bytes.utf8(name), Bytes.of((byte) number));
  }

  /** A key that has to be read ends in a question mark. */
  private List<String> listed() {
    return ((Answer.Keys) replicas.answerOf(ALL))
        .keys().stream()
            .map(key -> key.key().toUtf8() + (key.isSure() ? "" : "?"))
            .sorted()
            .toList();
  }

  @Test
  void onlyWhatAQuorumShowsAlikeIsSure() {
    replicas.store(key("k live"), VALUE, 0, 1, 2);
    replicas.store(key("k missed"), VALUE, 2, 3, 4);
    replicas.store(key("k deleted"), DELETED, 0, 1, 2);
    replicas.store(key("other prefix"), VALUE, 0, 1, 2);
    replicas.store(
        new RecordKey.Single(Namespace.OF_BALLOTS, Bytes.utf8("k foreign")), VALUE, 0, 1, 2);
    IntStream.range(0, 3)
        .forEach(replica -> replicas.store(field("k map", replica), VALUE, replica));

    assertEquals(List.of("k live", "k map?", "k missed?"), listed());
  }

  @Test
  void aLargeMapIsSkippedAndHasToBeReadIfItsFirstFieldsAreDead() {
    for (int number = 0; number < 100; number++) {
      replicas.store(field("k1", number), number < 63 ? DELETED : VALUE, 0, 1, 2);
      replicas.store(field("k2", number), number < 64 ? DELETED : VALUE, 0, 1, 2);
    }
    assertEquals(List.of("k1", "k2?"), listed());
  }

  @Test
  void pagesHaveEveryKeyOnceThoughReplicasEndTheirsDifferently() {
    IntStream.range(0, 200).forEach(i -> replicas.store(key("k" + i), VALUE, i % 3, 3, 4));
    List<ListedKey> all = new ArrayList<>();
    for (int shard = 0; shard < ShardId.COUNT; ) {
      var page = (Answer.Keys) replicas.answerOf(from(shard, 10));
      assertTrue(page.keys().size() <= 11);
      all.addAll(page.keys());
      shard = page.endShard();
    }
    assertEquals(200, all.size());
    assertEquals(200, Set.copyOf(all).size());
  }

  @Test
  void aPageEndsEmptyWhenOtherRecordsHaveCostEnough() {
    StoredRecord large =
        StoredRecord.value(
            Bytes.wrap(new byte[1 << 20]), Expiration.NEVER, new RecordVersion(MICROS));
    IntStream.range(0, 100).forEach(i -> replicas.store(key("other" + i), large, 0));
    assertTrue(((Answer.Keys) replicas.answerOf(ALL)).endShard() < ShardId.COUNT / 2);
  }

  @Test
  void aListingNeedsAQuorumOfCompleteReplicasOfOurs() {
    replicas.stop(0, 1);
    assertEquals(List.of(), listed());
    replicas.incomplete.add(2);
    assertTrue(replicas.refusalOf(ALL).isNetwork());
    replicas.incomplete.clear();
    replicas.useCompatibleMode(2, 3, 4);
    assertEquals(Failures.unsupportedByReplicas("a listing"), replicas.refusalOf(ALL));
  }

  @Test
  void duringAMigrationAJoinerCountsUnlessItHasLostItsData() {
    replicas.view = ViewFixture.verifiedInMigration();
    replicas.store(key("k"), VALUE, 0, 1, 2);
    replicas.stop(3, 4);
    assertEquals(List.of("k?"), listed());
    replicas.incomplete.add(5);
    assertTrue(replicas.refusalOf(ALL).isNetwork());
  }
}
