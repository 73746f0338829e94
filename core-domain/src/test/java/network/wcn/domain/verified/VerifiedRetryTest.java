package network.wcn.domain.verified;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.operation.Refusal;
import org.junit.jupiter.api.Test;

class VerifiedRetryTest {
  private static final Refusal AWAY = Refusal.network("away");

  @Test
  void pausesGrowUntilTheAttemptsAreUsedUp() {
    assertEquals(
        Optional.of(Duration.ofMillis(50)), VerifiedRetry.pauseAfter(1, AWAY, 3, Long.MAX_VALUE));
    assertEquals(
        Optional.of(Duration.ofMillis(100)), VerifiedRetry.pauseAfter(2, AWAY, 3, Long.MAX_VALUE));
    assertEquals(Optional.empty(), VerifiedRetry.pauseAfter(3, AWAY, 3, Long.MAX_VALUE));
  }

  @Test
  void noAttemptBeginsAtTheDeadline() {
    assertEquals(
        Optional.empty(), VerifiedRetry.pauseAfter(1, AWAY, 3, Duration.ofMillis(50).toNanos()));
  }

  @Test
  void anInvalidOperationIsNotRepeated() {
    assertEquals(
        Optional.empty(),
        VerifiedRetry.pauseAfter(1, Refusal.invalid("too large"), 3, Long.MAX_VALUE));
  }
}
