package network.wcn.domain.repair;

import static network.wcn.domain.repair.ThreeReplicas.key;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ReleaseFence;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The replica {@code c} has caught up, and then misses writes that {@code a} coordinates. */
class MissedWritesTest {
  private static final int SLOT_OF_C = 2;
  private final ThreeReplicas network = new ThreeReplicas();
  private final ThreeReplicas.Member a = network.a;
  private final ThreeReplicas.Member b = network.b;
  private final ThreeReplicas.Member c = network.c;

  @BeforeEach
  void catchUp() {
    StoredRecord value = network.value();
    IntStream.range(100, 200).forEach(i -> network.write(key(i), value));
    network.settle();
    assertThat(c.catchUp()).isEqualTo(CatchUp.COMPLETE);
  }

  private void missUntold(RecordKey key) {
    StoredRecord value = network.value();
    List.of(a, b).forEach(member -> member.records.put(key, value));
  }

  private void miss(RecordKey key) {
    missUntold(key);
    a.missedWrites.onMissed(SLOT_OF_C, ShardId.of(key.key()));
  }

  private void assertHasCaughtUp() {
    assertThat(c.catchUp()).isEqualTo(CatchUp.COMPLETE);
    assertThat(c.records).isEqualTo(b.records);
  }

  @Test
  void oneMissedWriteCostsAComparisonOfItsShardOnly() {
    long comparedBefore = c.gc.status().progress().compared();
    miss(key(1));

    network.passSeconds(1);
    assertThat(c.catchUp()).isEqualTo(CatchUp.RUNNING);
    network.passSeconds(1);

    assertHasCaughtUp();
    assertThat(c.gc.status().progress().compared() - comparedBefore).isEqualTo(2);
    assertThat(a.missedWrites.untold(SLOT_OF_C)).isEqualTo(ShardSet.EMPTY);
  }

  @Test
  void aReplicaThatNobodyCanCallHasNotCaughtUpEvenWithoutWrites() {
    c.isBehindFirewall = true;
    network.passSeconds(1);

    assertThat(c.catchUp()).isEqualTo(CatchUp.RUNNING);
    assertThat(CaughtUpLease.of(c.gc.status(), c.driver.neighbours(), c.agreedAt)).isEmpty();
    assertThat(c.reports.isUnreachableFrom(0)).isTrue();
  }

  @Test
  void aRestartedReplicaGetsNoLeaseBeforeItHasComparedItsRecords() {
    c.restart();
    c.stepsPerSecond = 0;
    network.passSeconds(3);

    assertThat(c.agreedAt).isPresent();
    assertThat(CaughtUpLease.of(c.gc.status(), c.driver.neighbours(), c.agreedAt)).isEmpty();
  }

  @Test
  void aReplicaDoesNotVouchForAWriteThatItCouldNotStore() {
    long missedAt = network.now;
    missUntold(key(1));
    c.health = DatabaseGc.Health.DISK_FULL;
    network.passDays(2);

    assertThat(c.gc.status().history().peer(0).fetchedSeconds()).isLessThanOrEqualTo(missedAt);
  }

  @Test
  void peersThatHaveCompletedAnotherMigrationReportButDoNotAgree() {
    List.of(a, b).forEach(member -> member.primaryVersion++);
    miss(key(1));
    network.passSeconds(3);

    assertThat(c.records).containsKey(key(1));
    assertThat(CaughtUpLease.of(c.gc.status(), c.driver.neighbours(), c.agreedAt)).isEmpty();
  }

  @Test
  void aReportOutlivesItsCoordinator() {
    c.isBehindFirewall = true;
    miss(key(1));
    network.passSeconds(2);
    a.isUp = false;
    c.isBehindFirewall = false;
    network.passSeconds(3);

    assertHasCaughtUp();
  }

  @Test
  void aSuspendedMachineLearnsOfItsAbsenceEvenIfNoCoordinatorTellsIt() {
    c.isUp = false;
    missUntold(key(1));
    network.settle();
    c.isUp = true;

    assertThat(c.catchUp()).isEqualTo(CatchUp.RUNNING);
    network.settle();
    assertHasCaughtUp();
  }

  @Test
  void aSuspendedMachineCatchesUpEvenIfItsPeersHaveForgottenItsAbsence() {
    c.isUp = false;
    missUntold(key(1));
    network.passSeconds(45);
    List.of(a, b).forEach(restarted -> restarted.missedWrites = new MissedWrites(2_000));
    c.isUp = true;

    network.settle();

    assertHasCaughtUp();
  }

  @Test
  void anIsolatedNodeDoesNotReportTheOthersAsAbsent() {
    IntStream.range(0, 20)
        .forEach(_ -> c.missedWrites.noteAbsences(c.driver.neighbours(), _ -> false));

    assertThat(c.missedWrites.untold(0)).isEqualTo(ShardSet.EMPTY);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void aWriteThatIsMissedDuringTheFetchIsFetchedToo(int secondsLater) {
    c.stepsPerSecond = 1;
    miss(key(1));
    network.passSeconds(secondsLater);
    miss(key(1));
    network.passSeconds(30);

    assertHasCaughtUp();
  }

  @Test
  void endlessReportsHoldUpNeitherFetchesNorFullRepair() {
    c.stepsPerSecond = 1;
    network.now += RepairHistory.PERIOD_SECONDS;
    long dueSeconds = network.now;
    for (int i = 0; i < 40; i++) {
      miss(key(i));
      network.passSeconds(1);
    }

    assertThat(c.records).containsKey(key(20));
    assertThat(c.gc.status().history().peers().values())
        .allMatch(peer -> peer.confirmedSeconds() >= dueSeconds);
  }

  @Test
  void theFullComparisonAfterARestartCoversTheReports() {
    c.isUp = false;
    network.settle();
    c.restart();
    network.settle();

    assertHasCaughtUp();
    assertThat(c.gc.status().progress().compared()).isEqualTo(2L * c.records.size());
  }

  @Test
  void overloadedPeersOfAFinalizedNetworkAreNotTakenForReferenceNodes() {
    network.releases = NetworkReleases.NONE.finalizing(ReleaseFence.OWN);
    List.of(a, b).forEach(member -> member.replies = _ -> new RepairReply.Unsupported());
    miss(key(1));
    network.passSeconds(35);
    assertThat(c.catchUp()).isEqualTo(CatchUp.RUNNING);

    List.of(a, b).forEach(member -> member.replies = reply -> reply);
    network.passSeconds(2);
    assertHasCaughtUp();
  }

  @Test
  void reportsDoNotWaitForPeersThatCannotBeCompared() {
    network.releases = NetworkReleases.NONE;
    List.of(a, b).forEach(member -> member.replies = _ -> new RepairReply.Unsupported());
    c.restart();
    network.passSeconds(40);
    c.missedWrites.onMissed(SLOT_OF_C, new ShardId(1));
    network.passSeconds(2);

    assertThat(c.catchUp()).isEqualTo(CatchUp.UNKNOWN_BESIDE_REFERENCE_PEERS);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5_000, Long.MIN_VALUE, Long.MAX_VALUE})
  void anAcknowledgementForAnotherRunRemovesNothing(long mark) {
    miss(key(1));

    RepairReply.Missed report =
        a.missedWrites.report(new RepairRequest.GetMissed(network.now, SLOT_OF_C, mark), true, 1);

    assertThat(report.missed().shards().count()).isOne();
  }
}
