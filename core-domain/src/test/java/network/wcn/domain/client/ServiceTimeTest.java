package network.wcn.domain.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ServiceTimeTest {
  private static final long MILLI = 1_000_000;

  private final ServiceTime time = new ServiceTime();

  @Test
  void oneOutlierMovesTheEstimateOnlyALittle() {
    time.add(3 * MILLI, 0);
    time.add(900 * MILLI, 0);

    assertEquals(4 * MILLI, time.nanos());
  }

  @Test
  void anEstimateOfFiveSecondsAgoIsReplaced() {
    time.add(3 * MILLI, 0);
    time.add(900 * MILLI, 5_000 * MILLI);

    assertEquals(900 * MILLI, time.nanos());
  }
}
