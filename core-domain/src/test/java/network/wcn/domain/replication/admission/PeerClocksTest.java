package network.wcn.domain.replication.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

/** Checks that a node notices when its own clock is wrong. */
class PeerClocksTest {
  private static final long NOON = 1_800_000_000_000L;

  private final PeerClocks clocks = new PeerClocks();

  @Test
  void whoDiffersFromMostOthersIsWrong() {
    clocks.onTime(1, NOON, 10_000);
    assertFalse(clocks.isOwnWrong(NOON - 150_000, 10_000), "one other may be wrong itself");
    clocks.onTime(2, NOON + 1_000, 10_000);
    assertTrue(clocks.isOwnWrong(NOON - 150_000, 10_000));
    assertEquals(150_000, clocks.millisBehind(NOON - 150_000, 10_000));

    assertFalse(clocks.isOwnWrong(NOON + 5_000, 15_000), "the clock was corrected");
  }

  @Test
  void aJumpIsNoticedAtOnce() {
    clocks.onTime(1, NOON, 10_000);
    clocks.onTime(2, NOON, 10_000);
    assertFalse(clocks.isOwnWrong(NOON + 3_600_000, 3_610_000));
    assertTrue(clocks.isOwnWrong(NOON + 7_200_000, 3_610_000));
  }

  @Test
  void twoOfFourOthersCannotMakeAClockLookWrong() {
    clocks.onTime(1, NOON + 3_600_000, 10_000);
    clocks.onTime(2, NOON + 3_600_000, 10_000);
    clocks.onTime(3, NOON - 2_000, 10_000);
    clocks.onTime(4, NOON, 10_000);
    assertFalse(clocks.isOwnWrong(NOON, 10_000));
  }

  @Test
  void operatorsThatAreGoneDoNotOutvoteTheRestAfterAllMachinesHaveSlept() {
    for (int slot = 1; slot <= 4; slot++) {
      clocks.onTime(slot, NOON, 10_000);
    }

    clocks.onTime(1, NOON + 86_400_000, 600_000);

    assertFalse(clocks.isOwnWrong(NOON + 86_400_000, 600_000));
  }

  @Test
  void anOperatorThatIsDownStillHelpsToNoticeAJumpOfOurClockAlone() {
    clocks.onTime(1, NOON, 10_000);
    clocks.onTime(2, NOON + 3_600_000, 3_610_000);

    assertTrue(clocks.isOwnWrong(NOON + 86_400_000, 3_610_000));
  }

  @Test
  void aClockMayDifferByAMinute() {
    clocks.onTime(1, NOON, 10_000);
    clocks.onTime(2, NOON, 10_000);

    assertFalse(clocks.isOwnWrong(NOON + 60_000, 10_000));
    assertTrue(clocks.isOwnWrong(NOON + 61_000, 10_000));
  }

  @Test
  void aMinorityCannotMakeAClockLookWrongByReportingLast() {
    for (int slot = 1; slot <= 8; slot++) {
      clocks.onTime(slot, slot <= 4 ? NOON : NOON + 3_600_000, 10_000);
    }

    assertFalse(clocks.isOwnWrong(NOON, 10_000));
  }

  @Test
  void onlyOperatorsWithShardsCount() {
    ClusterView view = ViewFixture.finalized();

    assertEquals(Optional.of(4), PeerClocks.votingSlot(view, ViewFixture.id(5)));
    assertEquals(Optional.empty(), PeerClocks.votingSlot(view, ViewFixture.id(6)));
  }

  @Test
  void anOperatorIsSilentIfAnotherWasHeardMoreThanTwoMinutesLater() {
    for (int slot = 1; slot <= 3; slot++) {
      clocks.onTime(slot, NOON + 3_600_000, 0);
    }
    clocks.onTime(4, NOON + 120_000 + 60_000, 120_000);
    assertTrue(clocks.isOwnWrong(NOON + 120_000, 120_000));

    clocks.onTime(4, NOON + 121_000 + 60_000, 121_000);
    assertFalse(clocks.isOwnWrong(NOON + 121_000, 121_000));
  }
}
