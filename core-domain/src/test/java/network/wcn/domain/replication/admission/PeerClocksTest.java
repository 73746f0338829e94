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
  private static final long NOON = 1_800_000_000L;

  private final PeerClocks clocks = new PeerClocks();

  @Test
  void whoDiffersFromMostOthersIsWrong() {
    clocks.onTime(1, NOON, 10);
    assertFalse(clocks.isOwnWrong(NOON - 150, 10), "one other may be wrong itself");
    clocks.onTime(2, NOON + 1, 10);
    assertTrue(clocks.isOwnWrong(NOON - 150, 10));
    assertEquals(150, clocks.secondsBehind(NOON - 150, 10));

    assertFalse(clocks.isOwnWrong(NOON + 5, 15), "the clock was corrected");
  }

  @Test
  void aJumpIsNoticedAtOnce() {
    clocks.onTime(1, NOON, 10);
    clocks.onTime(2, NOON, 10);
    assertFalse(clocks.isOwnWrong(NOON + 3_600, 3_610));
    assertTrue(clocks.isOwnWrong(NOON + 7_200, 3_610));
  }

  @Test
  void twoOfFourOthersCannotMakeAClockLookWrong() {
    clocks.onTime(1, NOON + 3_600, 10);
    clocks.onTime(2, NOON + 3_600, 10);
    clocks.onTime(3, NOON - 2, 10);
    clocks.onTime(4, NOON, 10);
    assertFalse(clocks.isOwnWrong(NOON, 10));
  }

  @Test
  void operatorsThatAreGoneDoNotOutvoteTheRestAfterAllMachinesHaveSlept() {
    for (int slot = 1; slot <= 4; slot++) {
      clocks.onTime(slot, NOON, 10);
    }

    clocks.onTime(1, NOON + 86_400, 600);

    assertFalse(clocks.isOwnWrong(NOON + 86_400, 600));
  }

  @Test
  void anOperatorThatIsDownStillHelpsToNoticeAJumpOfOurClockAlone() {
    clocks.onTime(1, NOON, 10);
    clocks.onTime(2, NOON + 3_600, 3_610);

    assertTrue(clocks.isOwnWrong(NOON + 86_400, 3_610));
  }

  @Test
  void aClockMayDifferByAMinute() {
    clocks.onTime(1, NOON, 10);
    clocks.onTime(2, NOON, 10);

    assertFalse(clocks.isOwnWrong(NOON + 60, 10));
    assertTrue(clocks.isOwnWrong(NOON + 61, 10));
  }

  @Test
  void aMinorityCannotMakeAClockLookWrongByReportingLast() {
    for (int slot = 1; slot <= 8; slot++) {
      clocks.onTime(slot, slot <= 4 ? NOON : NOON + 3_600, 10);
    }

    assertFalse(clocks.isOwnWrong(NOON, 10));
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
      clocks.onTime(slot, NOON + 3_600, 0);
    }
    clocks.onTime(4, NOON + 120 + 60, 120);
    assertTrue(clocks.isOwnWrong(NOON + 120, 120));

    clocks.onTime(4, NOON + 121 + 60, 121);
    assertFalse(clocks.isOwnWrong(NOON + 121, 121));
  }
}
