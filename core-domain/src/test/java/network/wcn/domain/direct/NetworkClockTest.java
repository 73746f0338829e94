package network.wcn.domain.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.OptionalLong;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

class NetworkClockTest {
  private static final long SECOND = 1_000_000_000L;

  private final NetworkClock clock = new NetworkClock();

  @Test
  void aTimeIsOfTheMiddleOfItsCallAndASecondOperatorMayDifferByASecond() {
    assertTrue(clock.onTime(ViewFixture.id(1), 100 * SECOND, 10 * SECOND, 11 * SECOND));
    assertTrue(clock.onTime(ViewFixture.id(2), 99 * SECOND, 10 * SECOND, 11 * SECOND));

    assertEquals(OptionalLong.of(100 * SECOND + SECOND / 2), clock.unixNanos(11 * SECOND));
  }

  @Test
  void theMedianIsOfFiveOperators() {
    for (int operator = 1; operator <= 5; operator++) {
      assertTrue(clock.onTime(ViewFixture.id(operator), operator * SECOND, 0, 0));
    }

    assertEquals(OptionalLong.of(3 * SECOND), clock.unixNanos(0));
  }
}
