package network.wcn.domain.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cheap operations: the limit begins at 256, and the target at 2 × 150 + 100 ms. */
class ConcurrencyLimitTest {
  private static final long MILLI = 1_000_000;

  private final ConcurrencyLimit limit = new ConcurrencyLimit(OperationCost.CHEAP, 1_000 * MILLI);
  private long now = 1_000 * MILLI;

  /** Runs one round, and returns whether it was too slow. */
  private boolean round(int running, long millis) {
    now += 100 * MILLI;
    for (int i = 1; i < Math.max(16, running); i++) {
      assertFalse(limit.ended(millis * MILLI, running, now));
    }
    return limit.ended(millis * MILLI, running, now);
  }

  private void warmUp() {
    round(256, 400);
    round(244, 400);
  }

  @Test
  void theFirstOperationsOfAProcessLowerNothing() {
    assertFalse(round(256, 5_000));
    assertTrue(limit.isCold());
    assertEquals(256, limit.limit());
  }

  @ParameterizedTest
  @CsvSource({
    "150,512,false",
    "320,320,false",
    "400,256,false",
    "401,192,true",
    "640,160,true",
    "5000,128,true"
  })
  void theLimitFollowsTheMedianWithinHalfAndDouble(long millis, int expected, boolean isSlow) {
    warmUp();

    assertEquals(isSlow, round(256, millis));
    assertEquals(expected, limit.limit());
  }

  @Test
  void aLimitThatIsFarFromBeingUsedDoesNotGrow() {
    round(100, 10);

    assertEquals(256, limit.limit());
  }

  @Test
  void aMinorityThatWaitsForADeadReplicaIsIgnored() {
    warmUp();
    now += 100 * MILLI;

    for (int i = 0; i < 100; i++) {
      assertFalse(limit.ended((i % 3 == 0 ? 2_000 : 150) * MILLI, 100, now));
    }
  }

  @Test
  void aRoundLastsATenthOfASecond() {
    warmUp();
    for (int i = 0; i < 300; i++) {
      assertFalse(limit.ended(5_000 * MILLI, 256, now + 100 * MILLI - 1));
    }

    assertTrue(limit.ended(5_000 * MILLI, 256, now + 100 * MILLI));
  }

  @Test
  void fastOperationsLowerTheTarget() {
    warmUp();
    IntStream.range(0, 20).forEach(_ -> round(100, 10));

    assertFalse(round(100, 119));
    assertTrue(round(100, 125));
  }

  @Test
  void aSlownessThatLoadDoesNotCauseBecomesTheBaseline() {
    warmUp();
    IntStream.range(0, 4).forEach(_ -> round(limit.limit(), 1_000));
    assertEquals(16, limit.limit());

    IntStream.range(0, 20).forEach(_ -> round(limit.limit(), 1_000));
    assertThat(limit.limit()).isGreaterThan(16);
  }

  @Test
  void aRoundInHalfOfTheTargetShowsSpareCapacity() {
    long before = now;
    round(100, 201);
    assertFalse(limit.hasSeenSpareCapacitySince(before));

    round(100, 200);
    assertTrue(limit.hasSeenSpareCapacitySince(before));
  }
}
