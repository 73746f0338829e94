package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaHasNotCaughtUpWhileItLacksTheValueThatWonAVote(boolean hasLaterWriteFailed) {
    ThreeReplicas network = new ThreeReplicas();
    network.settle();
    network.c.health = DatabaseGc.Health.DISK_FULL;
    StoredRecord acknowledged = network.value();
    network.a.records.put(KEY, acknowledged);
    network.b.records.put(KEY, acknowledged);
    // The full replica's GC goes on, so it needs a vote on the value once it has room.
    network.passDays(2);
    network.a.replies = _ -> new RepairReply.Failed("it is busy with an earlier request");
    if (hasLaterWriteFailed) {
      network.a.records.put(
          KEY, StoredRecord.value(Bytes.utf8("later"), Expiration.NEVER, network.version()));
    }

    network.c.health = DatabaseGc.Health.OK;
    network.settle();

    assertThat(network.c.catchUp() == CatchUp.COMPLETE)
        .isEqualTo(network.c.records.containsKey(KEY));

    network.a.replies = reply -> reply;
    network.passSeconds(40);

    assertThat(network.c.records).isEqualTo(network.a.records);
    assertThat(network.c.catchUp()).isEqualTo(CatchUp.COMPLETE);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aReplicaThatIsGivenUpDuringItsScanHasNotCaughtUpWithADeletedValue(int replicaCount) {
    ThreeReplicas network = replicaCount == 3 ? new ThreeReplicas() : ThreeReplicas.withTwoMore();
    network.write(KEY, network.value());
    network.settle();
    network.c.isUp = false;
    network.write(KEY, StoredRecord.tombstone(network.version()));
    network.passDays(7);
    network.c.missesReadRepairs = true;
    network.c.stepsPerSecond = 0;
    network.c.restart();
    network.settle();
    network.c.stepsPerSecond = 1;
    network.passSeconds(replicaCount - 1); // It begins a session with each peer.
    network.c.stepsPerSecond = 0;
    assertThat(network.a.records).containsKey(KEY);
    network.passDays(1);
    assertThat(network.a.records).isEmpty();

    network.c.stepsPerSecond = 100;
    network.settle();

    assertThat(network.c.records.values()).anyMatch(record -> record.isLive(network.now));
    assertThat(network.c.catchUp()).isEqualTo(CatchUp.RUNNING);

    network.c.missesReadRepairs = false;
    network.passSeconds(40);

    assertThat(network.c.records).isEmpty();
    assertThat(network.c.catchUp()).isEqualTo(CatchUp.COMPLETE);
  }

  @Test
  void anExpiredValueThatThePeersHaveCopiedDoesNotHideThatOursWasDeleted() {
    ThreeReplicas network = ThreeReplicas.withTwoMore();
    StoredRecord expiring =
        StoredRecord.value(Bytes.empty(), new Expiration(network.now + 60), network.version());
    network.write(KEY, network.value());
    network.settle();
    network.c.isUp = false;
    network.write(KEY, StoredRecord.tombstone(network.version()));
    network.passDays(9);
    assertThat(network.a.records).isEmpty();
    // A migration has copied the earlier value from another replica that was away.
    network.write(KEY, expiring);
    network.all.forEach(member -> member.compacts = false);

    network.c.missesReadRepairs = true;
    network.c.restart();
    network.settle();

    assertThat(network.c.records.values()).anyMatch(record -> record.isLive(network.now));
    assertThat(network.c.catchUp()).isEqualTo(CatchUp.RUNNING);
  }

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

    assertThat(network.all).allMatch(member -> member.records.isEmpty());
  }

  @Test
  void anAbortedMigrationLeavesNoReplicaCaughtUpWithADeletedValue() {
    ThreeReplicas network = new ThreeReplicas();
    network.write(KEY, network.value());
    network.settle();
    network.c.isUp = false;
    network.write(KEY, StoredRecord.tombstone(network.version()));
    network.passDays(8);
    setMigrating(network, true);
    network.c.restart();
    network.settle();

    setMigrating(network, false);
    network.all.forEach(member -> member.stepsPerSecond = 0);
    network.settle();

    assertThat(network.c.records).containsKey(KEY);
    assertThat(network.c.catchUp()).isEqualTo(CatchUp.RUNNING);

    network.c.stepsPerSecond = 100;
    network.passSeconds(40);

    assertThat(network.c.records).isEmpty();
    assertThat(network.c.catchUp()).isEqualTo(CatchUp.COMPLETE);
  }

  /** Starts or aborts a migration, during which reads remove no value. */
  private static void setMigrating(ThreeReplicas network, boolean isMigrating) {
    for (ThreeReplicas.Member member : network.all) {
      int slot = member.driver.neighbours().ownSlot();
      member.driver =
          new RepairDriver(
              1,
              Neighbours.of(
                  isMigrating ? 2 : 1, isMigrating, ThreeReplicas.KEYSPACE, slot, ShardSet.ALL));
      member.driver.onViewConfirmed();
      member.missesReadRepairs = isMigrating;
    }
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
