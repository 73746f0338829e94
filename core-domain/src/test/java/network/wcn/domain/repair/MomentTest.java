package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MomentTest {
  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final Moment GRANTED = new Moment(0, 1_770_000_000);

  private static Moment after(long monotonicSeconds, long wallSeconds) {
    return new Moment(
        Duration.ofSeconds(monotonicSeconds).toNanos(), GRANTED.unixSeconds() + wallSeconds);
  }

  @Test
  void aSmallClockCorrectionDoesNotEndALease() {
    assertThat(GRANTED.isYoungerThan(LEASE, after(1, -2))).isTrue();
  }

  @Test
  void aLeaseEndsWhileTheWallClockStandsStill() {
    assertThat(GRANTED.isYoungerThan(LEASE, after(10, 0))).isFalse();
  }

  @Test
  void aLeaseEndsWhileTheMachineIsSuspended() {
    assertThat(GRANTED.isYoungerThan(LEASE, after(0, 1_500))).isFalse();
  }

  @Test
  void aLeaseEndsIfTheClockOfASuspendedMachineIsSetBack() {
    assertThat(GRANTED.isYoungerThan(LEASE, after(0, 1_500 - 7_200))).isFalse();
  }
}
