package network.wcn.domain.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
  private static final long SECOND = 1_000_000_000L;

  private final TokenBucket bucket = new TokenBucket(5 * SECOND);

  private long takeAllAt(long nanos) {
    return IntStream.range(0, 100).filter(_ -> bucket.tryTake(1, 2, 6, nanos)).count();
  }

  @Test
  void itBeginsFullAndFillsAtItsRateUpToItsCapacity() {
    assertEquals(6, takeAllAt(5 * SECOND));
    assertEquals(2, takeAllAt(6 * SECOND));
    assertEquals(6, takeAllAt(600 * SECOND));
    assertEquals(600 * SECOND, bucket.lastNanos());
  }

  @Test
  void aLargeCostPassesAndIsPaidOffLater() {
    assertTrue(bucket.tryTake(10, 2, 6, 5 * SECOND));

    assertEquals(0, takeAllAt(7 * SECOND));
    assertEquals(2, takeAllAt(8 * SECOND));
  }
}
