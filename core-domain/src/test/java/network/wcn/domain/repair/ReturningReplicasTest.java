package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that has caught up answers nearest reads alone, so it must hold no deleted value. */
class ReturningReplicasTest {
  private static final RecordKey KEY = ThreeReplicas.key(1);

  @ParameterizedTest
  @ValueSource(ints = {12, 14})
  void aReplicaWhoseClockWasBehindForHoursCopiesNoDeletedValue(int hours) {
    ThreeReplicas network = new ThreeReplicas();
    network.write(KEY, network.value());
    network.settle();
    network.c.isUp = false;
    network.write(KEY, StoredRecord.tombstone(network.version()));
    network.passDays(8);
    network.a.runWithClockBehind(365 * ThreeReplicas.DAY, hours * 3_600L);

    network.c.restart();
    network.passSeconds(40);

    assertThat(network.all)
        .flatMap(member -> member.records.values())
        .noneMatch(record -> record.isLive(network.now));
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
    assertThat(network.a.records.values()).noneMatch(record -> record.isLive(network.now));
  }

  @Test
  void anExpiredValueDoesNotShowThatALaterOneWasNeverDeleted() {
    ThreeReplicas network = ThreeReplicas.withTwoMore();
    Expiration inTwoDays = new Expiration(network.now + 2 * ThreeReplicas.DAY);
    network.write(KEY, StoredRecord.value(Bytes.utf8("first"), inTwoDays, network.version()));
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
    assertThat(network.a.records.values()).noneMatch(record -> record.isLive(network.now));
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
