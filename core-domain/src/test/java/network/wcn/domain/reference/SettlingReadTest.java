package network.wcn.domain.reference;

import static network.wcn.domain.replication.coordination.ReplicaGroup.MAP;
import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.single;
import static network.wcn.domain.replication.coordination.ReplicaGroup.twoDaysOld;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.dispatch.Coordinations;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.coordination.ReplicaGroup;
import org.junit.jupiter.api.Test;

/** A full repair in compatible mode has found that the copy of replica 0 differs from another. */
class SettlingReadTest {
  private static final StoredRecord AGREED = twoDaysOld("agreed");
  private static final Expiration IN_AN_HOUR = new Expiration(NOW + 3_600);

  private final ReplicaGroup group = new ReplicaGroup();

  SettlingReadTest() {
    group.replicas.useCompatibleMode();
  }

  private void vote(long repairBeganSeconds) {
    group.begin(Coordinations.ofVote(single(), 0, repairBeganSeconds, group.context()));
    group.settle();
  }

  private Optional<Bytes> ownValue() {
    return group.stored(0, single()).filter(own -> own.isLive(NOW)).map(StoredRecord::payload);
  }

  @Test
  void aMissedValueIsCopiedToThisReplicaOnly() {
    group.store(single(), AGREED, 2, 3, 4);

    vote(NOW);

    assertThat(group.answer()).isEqualTo(Answer.Done.INSTANCE);
    assertThat(group.stored(0, single())).contains(AGREED);
    assertThat(group.stored(1, single())).isEmpty();
  }

  @Test
  void anOutvotedCopyWithAHigherVersionIsReplaced() {
    group.store(single(), AGREED, 1, 2, 3, 4);
    group.store(single(), value("stale", 1), 0);
    group.replicas.now += 61;

    vote(NOW + 61);

    assertThat(ownValue()).contains(AGREED.payload());
    assertThat(group.stored(1, single()))
        .as("later TTL changes name this version")
        .isEqualTo(group.stored(0, single()));
  }

  @Test
  void aValueThatAMajorityLacksIsDeleted() {
    group.store(single(), twoDaysOld("deleted"), 0, 1);

    vote(NOW);

    assertThat(group.answer()).isEqualTo(Answer.Done.INSTANCE);
    assertThat(ownValue()).isEmpty();
  }

  @Test
  void aRecentWriteIsKeptAndFailsARepairThatBeganAfterIt() {
    group.store(single(), value("in flight", 1), 0);

    vote(NOW - 1);
    assertThat(group.answer()).isEqualTo(Answer.Done.INSTANCE);
    vote(NOW);
    assertThat(group.refusal().isNetwork()).isTrue();

    assertThat(ownValue()).contains(Bytes.utf8("in flight"));
  }

  @Test
  void aCompareAndSetIsKeptWhileItsClientCanRepeatIt() {
    group.store(single(), value("lock", 1), 0);
    group.store(
        KeyLog.stateKey(MAP), StoredRecord.value(Bytes.utf8("log"), IN_AN_HOUR, version(1)), 0);

    group.replicas.now = NOW + 600;
    vote(NOW + 600);
    assertThat(group.refusal().isNetwork()).isTrue();
    assertThat(group.stored(0, single())).contains(value("lock", 1));

    group.replicas.now = NOW + 901;
    vote(NOW + 901);
    assertThat(group.stored(0, single()).orElseThrow().header().kind())
        .isEqualTo(PayloadKind.TOMBSTONE);
  }

  @Test
  void withoutAMajorityNothingChanges() {
    group.store(single(), AGREED, 0, 1);
    group.store(single(), value("other", 1), 2, 3);

    vote(NOW);

    assertThat(group.answer()).isEqualTo(Answer.Done.INSTANCE);
    assertThat(group.stored(0, single())).contains(AGREED);
  }

  @Test
  void theVoteFailsIfThisReplicaCannotStoreItsResult() {
    group.store(single(), AGREED, 2, 3, 4);
    group.fillDisk(0);

    vote(NOW);

    assertThat(group.refusal().isNetwork()).isTrue();
  }
}
