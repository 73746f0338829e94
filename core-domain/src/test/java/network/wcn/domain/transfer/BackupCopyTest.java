package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Placements;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

class BackupCopyTest {
  private static final long NOW = 1_800_000_000;
  private static final RecordKey KEY = new RecordKey.Single(Namespace.OF_NODES, Bytes.utf8("key"));
  private static final ShardSet SHARD = ShardSet.ALL.filter(ShardId.of(KEY.key())::equals);
  private static final Keyspace THREE =
      Keyspace.of(Placements.unlabelled(3, List.of(0, 1, 2)), SHARD);

  private static StoredRecord value(String text, int ageHours) {
    return StoredRecord.value(
        Bytes.utf8(text),
        new Expiration(NOW + 60),
        new RecordVersion((NOW - ageHours * 3_600L) * 1_000_000));
  }

  private static BackupCopy without(Integer... failed) {
    BackupCopy copy = new BackupCopy(SHARD, NOW);
    assertTrue(copy.beginPass(THREE, Set.of(failed)).isPresent());
    return copy;
  }

  @Test
  void eachStateOfARecordIsKeptOnce() {
    BackupCopy copy = without();
    assertTrue(copy.toStore(0, KEY, value("a", 1)).isPresent());
    assertFalse(copy.toStore(1, KEY, value("a", 1)).isPresent());
    assertTrue(copy.toStore(2, KEY, value("b", 1)).isPresent());
  }

  @Test
  void anOldValueThatOneReplicaHasIsKept() {
    BackupCopy copy = without(1);
    assertEquals(
        Map.of(0, SHARD, 2, SHARD), copy.beginPass(THREE, Set.of(1)).orElseThrow().sources());
    assertTrue(copy.toStore(2, KEY, value("a", 48)).isPresent());
  }

  @Test
  void aRepeatedRequestIsReportedAsAppliedOnlyIfTheBackupHasItsWrite() {
    assertEquals(Answer.Decided.Outcome.APPLIED, outcomeAfterRestore(/* hasWrite= */ true));
    assertEquals(Answer.Decided.Outcome.UNKNOWN, outcomeAfterRestore(/* hasWrite= */ false));
  }

  private static Answer.Decided.Outcome outcomeAfterRestore(boolean hasWrite) {
    MapKey key = new MapKey(KEY.namespace(), KEY.key());
    StoredRecord write = value("a", 0);
    RecordVersion version = write.header().version();
    UpdateId id = new UpdateId(1, UpdateId.FIRST_SEQUENCE, version);
    KeyLog log =
        new KeyLog(
            Map.of(KEY, write),
            NOW * 1_000,
            version,
            List.of(new KeyLog.Outcome(id, version)),
            RecordVersion.NONE,
            Optional.empty());
    BackupCopy copy = without();
    assertEquals(Optional.empty(), copy.toStore(0, KeyLog.stateKey(key), log.stateAt(version)));
    if (hasWrite) {
      assertTrue(copy.toStore(0, KEY, write).isPresent());
    }

    Optional<StoredRecord> state =
        Optional.ofNullable(copy.completions().get(KeyLog.stateKey(key)));
    KeyLog restored = KeyLog.of(key, KeyLog.encodedIn(state), NOW).orElseThrow();
    assertEquals(Map.of(), restored.writes());
    assertEquals(version, restored.latest());
    return restored.earlierAnswer(id).orElseThrow().outcome();
  }

  @Test
  void thereIsNoBackupWithoutAMajority() {
    assertEquals(Optional.empty(), new BackupCopy(SHARD, NOW).beginPass(THREE, Set.of(0, 1)));
  }

  @Test
  void eachReplicaIsAskedForItsOwnShards() {
    ShardSet part = BackupCopy.parts().getFirst();
    Keyspace four = Keyspace.of(Placements.unlabelled(3, List.of(0, 1, 2, 3)), part);
    Map<Integer, ShardSet> sources =
        new BackupCopy(part, NOW).beginPass(four, Set.of()).orElseThrow().sources();
    sources.forEach((slot, shards) -> assertTrue(four.holdsAll(slot, shards)));
    assertEquals(3 * part.count(), sources.values().stream().mapToInt(ShardSet::count).sum());
  }

  @Test
  void thePartsHaveEachShardOnce() {
    assertEquals(
        ShardSet.ALL.stream().toList(),
        BackupCopy.parts().stream().flatMap(ShardSet::stream).toList());
  }
}
