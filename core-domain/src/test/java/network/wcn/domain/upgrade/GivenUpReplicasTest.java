package network.wcn.domain.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.release.Release;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import org.junit.jupiter.api.Test;

class GivenUpReplicasTest {
  private static final long DAY = 86_400;
  private static final long NOW = 1_800_000_000;
  private static final Optional<Release> OLD = Optional.of(new Release(0, 8, 0));

  /** Returns the state of a database that stopped at {@code usedAt}, with one peer per count. */
  private static GcState state(long roundSeconds, long usedAt, int... missedRounds) {
    SortedMap<Integer, RepairHistory.Peer> peers = new TreeMap<>();
    for (int missed : missedRounds) {
      peers.put(peers.size(), new RepairHistory.Peer(1, 0, 0, 0, missed, false));
    }
    RepairHistory history = new RepairHistory(0, false, peers, roundSeconds, 1, 0);
    return new GcState(GcClock.at(usedAt), usedAt, usedAt, Optional.of(history));
  }

  @Test
  void aDatabaseWithoutARoundForOverSixDaysIsRebuilt() {
    assertTrue(GivenUpReplicas.mayBeGivenUp(state(NOW - 6 * DAY - 1, NOW, 0, 14), OLD, NOW));
    assertFalse(GivenUpReplicas.mayBeGivenUp(state(NOW - 6 * DAY, NOW, 0, 14), OLD, NOW));
  }

  @Test
  void beforeItsFirstRoundOnlyItsDowntimeCounts() {
    assertTrue(GivenUpReplicas.mayBeGivenUp(state(0, NOW - 7 * DAY, 0, 0), OLD, NOW));
    assertFalse(GivenUpReplicas.mayBeGivenUp(state(0, NOW - DAY, 0, 0), OLD, NOW));
  }

  @Test
  void aJoinerThatWasStoppedForOverSixDaysIsRebuilt() {
    RepairHistory joining = new RepairHistory(1, /* isMigrating= */ true, new TreeMap<>(), 0, 1, 0);
    GcState saved = new GcState(GcClock.at(NOW), NOW, NOW, Optional.of(joining));

    assertFalse(GivenUpReplicas.mayBeGivenUp(saved, OLD, NOW + DAY));
    assertTrue(GivenUpReplicas.mayBeGivenUp(saved, OLD, NOW + 7 * DAY));
  }

  @Test
  void aSingleMachineAndAMemberOfTheMajorityAreNotRebuilt() {
    assertFalse(GivenUpReplicas.mayBeGivenUp(state(1, 1), OLD, NOW));
    assertFalse(GivenUpReplicas.mayBeGivenUp(state(NOW - DAY, NOW, 0, 15), OLD, NOW));
  }

  @Test
  void aDatabaseThatHasGivenUpAPeerCanBeGivenUpInTurn() {
    assertTrue(GivenUpReplicas.mayBeGivenUp(state(NOW - 7 * DAY, NOW - 7 * DAY, 0, 15), OLD, NOW));
  }

  @Test
  void onlyTheOldNodesOfAnOperatorThatWasGivenUpAreRefused() {
    RepairHistory history = state(NOW, NOW, 14, 15).history().orElseThrow();

    assertEquals(
        Set.of(ViewFixture.peer(1, 0), ViewFixture.peer(1, 1)),
        GivenUpReplicas.nodesIn(ViewFixture.finalized(), history));
    assertEquals(
        Set.of(), GivenUpReplicas.nodesIn(ViewFixture.view(ViewFixture.sixOperators()), history));
    assertTrue(GivenUpReplicas.refusalOf(OLD).isPresent());
    assertFalse(GivenUpReplicas.refusalOf(Optional.of(new Release(0, 9, 0))).isPresent());
  }

  @Test
  void aDatabaseThatWasAwayForEveryFinalizationIsRebuilt() {
    assertTrue(GivenUpReplicas.mayBeGivenUp(state(1, 1, 0, 0), Optional.empty(), NOW));
  }

  @Test
  void nobodyIsRebuiltOnceThisReleaseIsFinalized() {
    assertFalse(
        GivenUpReplicas.mayBeGivenUp(state(1, 1, 0, 0), Optional.of(new Release(0, 9, 0)), NOW));
  }
}
