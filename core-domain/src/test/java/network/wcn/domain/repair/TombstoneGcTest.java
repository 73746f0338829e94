package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TombstoneGcTest {
  private static final RecordKey KEY = ThreeReplicas.key(1);

  private final ThreeReplicas network = new ThreeReplicas();
  private final ThreeReplicas.Member a = network.a;
  private final ThreeReplicas.Member b = network.b;
  private final ThreeReplicas.Member c = network.c;

  private final StoredRecord value = network.value();

  @BeforeEach
  void writeAValue() {
    network.write(KEY, value);
    network.settle();
  }

  private void delete() {
    network.write(KEY, StoredRecord.tombstone(network.version()));
  }

  private RepairHistory.Peer third() {
    return a.gc.status().history().peer(2);
  }

  @Test
  void aTombstoneThatAllReplicasHaveIsPurgedAfterOneOrTwoDays() {
    delete();
    network.passSeconds(1);
    network.now += ThreeReplicas.DAY - 60;
    network.settle();
    assertThat(a.records).containsKey(KEY);

    network.passDays(1);

    assertThat(a.records).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDeleteOrAShortenedTtlIsKeptUntilTheAbsentReplicaHasIt(boolean isDelete) {
    c.isUp = false;
    network.write(
        KEY,
        isDelete
            ? StoredRecord.tombstone(network.version())
            : StoredRecord.bareExpiration(new Expiration(network.now + 60), network.version()));
    network.passDays(6);
    assertThat(a.records).containsKey(KEY);
    assertThat(third().isOverdue()).isTrue();
    assertThat(a.gc.status().history().heldBytes()).isPositive();

    c.restart();
    network.settle();

    assertThat(c.records.values()).noneMatch(record -> record.isLive(network.now));
    assertThat(c.health).isEqualTo(DatabaseGc.Health.OK);
    network.passDays(1);
    assertThat(a.records).isEmpty();
  }

  @Test
  void aReplicaThatAnswersButCannotStoreTheTombstoneHoldsUpGc() {
    c.isUp = false;
    delete();
    c.health = DatabaseGc.Health.FAILING;
    c.restart();

    network.passDays(3);

    assertThat(a.records).containsKey(KEY);
    assertThat(a.driver.problem(2)).contains("it has not caught up yet");
  }

  @Test
  void gcNeverGivesUpOnAReplica() {
    c.isUp = false;
    delete();
    network.passDays(30);
    assertThat(a.records).containsKey(KEY);

    c.restart();
    network.passDays(2);

    assertThat(network.all).allMatch(member -> member.records.isEmpty());
  }

  private void stopThirdInASessionAfterItSends(Class<? extends RepairReply> last) {
    c.replies =
        reply -> {
          c.isUp = !last.isInstance(reply);
          return reply;
        };
    a.restart();
    network.settle();
    c.replies = reply -> reply;
  }

  @Test
  void aSessionThatResumesAfterAWeekDoesNotCopyAValueThatWasDeletedMeanwhile() {
    stopThirdInASessionAfterItSends(RepairReply.Status.class);
    delete();
    network.passDays(9);

    c.restart();
    network.passDays(2);

    assertThat(network.all).allMatch(member -> member.records.isEmpty());
  }

  @Test
  void aFullReplicaThatLacksAValueHoldsUpGcUntilItHasRoom() {
    delete();
    c.health = DatabaseGc.Health.DISK_FULL;
    StoredRecord missed = network.value();
    List.of(a, b).forEach(member -> member.records.put(ThreeReplicas.key(2), missed));
    network.passDays(3);
    assertThat(network.all).allMatch(member -> member.records.containsKey(KEY));

    c.health = DatabaseGc.Health.OK;
    network.passDays(1);

    assertThat(c.records).containsOnlyKeys(ThreeReplicas.key(2));
  }

  /** Only b has the tombstone. GC would let the others' values outlive it. */
  @Test
  void theGcHorizonDoesNotPassATombstoneThatThisReplicaHasNotFetched() {
    StoredRecord tombstone = StoredRecord.tombstone(network.version());
    b.records.put(KEY, tombstone);
    b.replies = _ -> new RepairReply.Failed("busy");

    network.passDays(9);

    assertThat(b.records).containsEntry(KEY, tombstone);
    assertThat(third().confirmedSeconds()).isGreaterThan(network.now - ThreeReplicas.DAY);
    assertThat(third().settledSeconds())
        .isLessThanOrEqualTo(tombstone.header().version().unixSeconds());
  }

  @Test
  void aReplicaThatHasLostDataStartsWithoutEvidence() {
    network.passDays(2);
    assertThat(third().settledSeconds()).isPositive();

    a.health = DatabaseGc.Health.INCOMPLETE;
    network.settle();

    assertThat(third().settledSeconds()).isZero();
  }

  private static Neighbours neighbours(long keyspaceVersion, boolean isMigrating) {
    return Neighbours.of(
        keyspaceVersion,
        isMigrating,
        ThreeReplicas.KEYSPACE,
        0,
        ShardSet.ALL,
        /* isNative= */ true);
  }

  @Test
  void whatWasFetchedUnderAClockThatWasAheadIsDatedByTheGcClock() {
    long trueTime = network.now;

    network.now += 365 * ThreeReplicas.DAY;
    network.settle();

    assertThat(third().fetchedSeconds()).isBetween(trueTime, trueTime + 600);
  }

  @Test
  void aFullDiskWaitsForAnAbsentReplicaAsLongAsAnyOther() {
    c.isUp = false;
    delete();
    network.passDays(2);

    a.health = DatabaseGc.Health.DISK_FULL;
    network.settle();

    assertThat(a.records).containsKey(KEY);
  }

  @Test
  void clocksThatJumpAYearCountAsOneRound() {
    c.isUp = false;
    delete();

    network.now += 365 * ThreeReplicas.DAY;
    network.settle();

    assertThat(third().missedRounds()).isOne();
    assertThat(a.records).containsKey(KEY);
  }

  @Test
  void evidenceFromClocksThatWereAheadIsDiscardedWhenTheyAreCorrected() {
    network.now += 365 * ThreeReplicas.DAY;
    network.settle();
    network.now -= 365 * ThreeReplicas.DAY;
    c.isUp = false;
    delete();

    network.passDays(3);

    assertThat(a.records).containsKey(KEY);
  }

  @Test
  void aFinalizedNetworkWaitsForAReplicaThatWasOverloadedBeforeItStopped() {
    c.replies = _ -> new RepairReply.Unsupported();
    a.restart();
    network.passSeconds(40);
    c.isUp = false;
    delete();

    network.passDays(2);

    assertThat(a.records).containsKey(KEY);
  }

  @Test
  void anUnconfirmedViewWithoutPeersDoesNotReleaseGc() {
    c.isUp = false;
    delete();
    a.driver =
        new RepairDriver(
            1,
            Neighbours.of(
                0, false, ThreeReplicas.KEYSPACE, 0, ShardSet.EMPTY, /* isNative= */ true));

    network.passDays(3);

    assertThat(a.records).containsKey(KEY);
  }

  @Test
  void aMigrationKeepsTombstonesForTheJoiningReplicas() {
    a.driver = new RepairDriver(1, neighbours(2, true));
    a.driver.onViewConfirmed();
    delete();

    network.passDays(3);

    assertThat(a.records).containsKey(KEY);
  }
}
