package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

/** Checks full repair in compatible mode, in which a higher version proves nothing. */
class DisputedRecordsTest {
  private static final RecordKey KEY = ThreeReplicas.key(1);

  private final ThreeReplicas replicas = ThreeReplicas.inCompatibleMode();

  /** The reference makes such a copy of a TTL change that follows a missed write. */
  @Test
  void aStaleValueWithAHigherVersionIsOutvoted() {
    StoredRecord acknowledged = replicas.value();
    replicas.write(KEY, acknowledged);
    replicas.c.records.put(KEY, new StoredRecord(replicas.value().header(), Bytes.utf8("stale")));

    replicas.settle();

    assertThat(replicas.all).allMatch(member -> acknowledged.equals(member.records.get(KEY)));
  }

  @Test
  void aValueDoesNotSpreadToReplicasThatHavePurgedItsTombstone() {
    replicas.c.records.put(KEY, replicas.value());

    replicas.settle();

    assertThat(replicas.all).allMatch(member -> member.records.isEmpty());
  }

  @Test
  void aReplicaHasNotCaughtUpWhileAVoteIsUndecided() {
    replicas.a.isUp = false;
    replicas.c.records.put(KEY, replicas.value());

    replicas.settle();

    assertThat(replicas.b.records).isEmpty();
    assertThat(replicas.c.catchUp()).isEqualTo(CatchUp.RUNNING);
    assertThat(replicas.c.gc.status().isSettled()).isFalse();
  }

  @Test
  void copiesThatDifferOnlyInTheirVersionsNeedNoVote() {
    replicas.write(KEY, replicas.value());
    replicas.c.records.put(KEY, replicas.value());

    replicas.settle();

    assertThat(replicas.votes).isEmpty();
    assertThat(replicas.all).allMatch(member -> member.gc.status().isSettled());
  }

  @Test
  void gcDoesNotWaitForAReplicaOfTheReference() {
    replicas.c.replies = _ -> new RepairReply.Unsupported();
    replicas.passSeconds(40);
    replicas.c.isUp = false;
    replicas.write(KEY, StoredRecord.tombstone(replicas.version()));

    replicas.passDays(2);

    assertThat(replicas.a.records).isEmpty();
    assertThat(replicas.a.gc.status().isSettled()).isFalse();
  }
}
