package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.single;
import static network.wcn.domain.replication.coordination.ReplicaGroup.twoDaysOld;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.quorum.Quorum;
import network.wcn.domain.replication.reads.PageLimits;
import org.junit.jupiter.api.Test;

/** Reads values that are older than tombstones live, while a shard moves or a disk is full. */
class OldValueReadTest {
  private static final StoredRecord OLD = twoDaysOld("old");
  private static final Quorum MOVING =
      ReplicaGroup.joint(List.of(0, 1, 2, 3, 4), List.of(0, 1, 5, 6, 7));

  private final ReplicaGroup group = new ReplicaGroup(8);

  /** A node that knows that the migration has ended writes to the new replicas only. */
  @Test
  void anExpirationThatOnlyTheNewReplicasTookIsRead() {
    StoredRecord shorter = StoredRecord.bareExpiration(new Expiration(NOW + 10), version(1));
    group.store(single(), OLD, 0, 1, 2, 3, 4, 5, 6, 7);
    group.store(single(), shorter, 5, 6, 7);

    group.begin(new Operation.Get(single()), MOVING);
    group.settle();

    assertEquals(new Answer.Found(LiveRecord.of(OLD.merge(shorter), NOW)), group.answer());
  }

  @Test
  void anOldValueDoesNotGetTheExpirationOfAFailedWrite() {
    RecordVersion later = new RecordVersion(OLD.header().version().micros() + 1);
    StoredRecord failed = StoredRecord.value(Bytes.utf8("failed"), new Expiration(NOW + 10), later);
    group.store(single(), OLD, 0, 1, 2, 3, 4);
    group.store(single(), failed, 5, 6);

    group.begin(new Operation.Get(single()), MOVING);
    group.settle();

    assertEquals(new Answer.Found(LiveRecord.of(OLD, NOW)), group.answer());
    assertEquals(Optional.of(OLD), group.replica(0).single);
  }

  /** Replica 0 fails a repair on the first page, and is the third holder of a field on the next. */
  @Test
  void aReplicaWithAFullDiskStillVotesOnAnOldField() {
    group.store(field("new"), value("new", 1), 1, 2, 3, 4);
    group.store(field("next"), value("next", 1), 0, 1, 2, 3, 4);
    group.store(field("very old"), OLD, 0, 3, 4);
    group.fillDisk(0);
    group.limitPages(new PageLimits(1, 1 << 20, 100));

    group.begin(new Operation.HCard(new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY)));
    group.settle();

    assertEquals(new Answer.Cardinality(3), group.answer());
  }
}
