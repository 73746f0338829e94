package network.wcn.domain.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class ForgettingPauseTest {
  private static final long NOW = 1_800_000_000;
  private static final long HOUR = 3_600;

  @Test
  void aDatabaseThatWasOffForMoreThanAnHourForgetsNothingFor13Hours() {
    assertEquals(Optional.empty(), ForgettingPause.atStart(NOW - HOUR, NOW));
    ForgettingPause pause = ForgettingPause.atStart(NOW - HOUR - 1, NOW).orElseThrow();

    assertFalse(pause.isOver(NOW + 13 * HOUR - 1));
    assertTrue(pause.isOver(NOW + 13 * HOUR));
  }

  @Test
  void aPauseThatAClockPlannedTooFarAheadIsOver() {
    ForgettingPause pause = ForgettingPause.afterLoss(NOW);

    assertFalse(pause.isOver(NOW - Retention.LEEWAY_SECONDS));
    assertTrue(pause.isOver(NOW - Retention.LEEWAY_SECONDS - 1));
  }

  @Test
  void afterACopyADatabaseMayLackWhatOthersHaveForgottenUntilThen() {
    assertEquals(
        new ForgettingPause(NOW + HOUR, NOW + 13 * HOUR),
        ForgettingPause.afterLoss(NOW).afterCopy(NOW + HOUR));
  }
}
