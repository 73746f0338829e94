package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

/** A replica that has caught up answers nearest reads alone, so it must hold no deleted value. */
class ReturningReplicasTest {
  private static final RecordKey KEY = ThreeReplicas.key(1);

  @Test
  void aReplicaHasNotCaughtUpWhileItHoldsAValueThatWasOutvoted() {
    ThreeReplicas network = new ThreeReplicas();
    network.write(KEY, network.value());
    network.settle();
    network.c.isUp = false;
    network.write(KEY, StoredRecord.tombstone(network.version()));
    network.passDays(8);

    network.c.missesReadRepairs = true;
    network.c.restart();
    network.settle();

    assertThat(network.c.records).containsKey(KEY);
    assertThat(network.c.catchUp()).isEqualTo(CatchUp.RUNNING);

    network.c.missesReadRepairs = false;
    network.passSeconds(40);

    assertThat(network.c.records).isEmpty();
    assertThat(network.c.catchUp()).isEqualTo(CatchUp.COMPLETE);
  }

  @Test
  void ofFiveReplicasTheFirstToReturnCopiesNoDeletedValueFromTheSecond() {
    ThreeReplicas network = ThreeReplicas.withTwoMore();
    network.settle();
    network.a.isUp = false;
    network.write(KEY, network.value());
    network.b.isUp = false;
    network.write(KEY, StoredRecord.tombstone(network.version()));
    network.passDays(8);
    network.a.restart();
    network.settle();

    network.b.restart();
    network.all.forEach(member -> member.stepsPerSecond = member.equals(network.a) ? 100 : 0);
    network.settle();

    assertThat(network.a.catchUp()).isEqualTo(CatchUp.COMPLETE);
    assertThat(network.a.records).isEmpty();
  }

  @Test
  void ofFiveReplicasOneFetchesOldValuesWithoutVotesFromThoseThatStayed() {
    ThreeReplicas network = ThreeReplicas.withTwoMore();
    network.settle();
    network.a.isUp = false;
    network.write(KEY, network.value());
    network.passDays(2);

    network.a.restart();
    network.settle();

    assertThat(network.a.records).containsKey(KEY);
    assertThat(network.votes).isEmpty();
  }
}
