package network.wcn.app.base.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Test;

class RealMemoryBreakerTest {
  private static final int LARGE = RealMemoryBreaker.MAX_SMALL_BYTES + 1;
  private static final long SECOND = 1_000_000_000;

  private final FakeUse use = new FakeUse();
  private final RealMemoryBreaker breaker =
      new RealMemoryBreaker(new MemoryBudget(200, 100), use, () -> use.nanos);

  private static final class FakeUse implements MemoryUse {
    long live;
    long garbage;
    long anonymous;
    long nanos;
    int collections;

    @Override
    public long heapBytes() {
      return live + garbage;
    }

    @Override
    public long anonymousBytes() {
      return anonymous;
    }

    @Override
    public void collectGarbage() {
      garbage = 0;
      collections++;
      nanos += SECOND;
    }
  }

  @Test
  void aHeapWithRoomCostsNoCollection() {
    use.live = 69;
    assertTrue(breaker.admits(LARGE));
    assertEquals(0, use.collections);
  }

  @Test
  void garbageRejectsNothing() {
    use.garbage = 99;
    assertTrue(breaker.admits(LARGE));
  }

  @Test
  void aFullHeapRejectsOnlyLargeMessagesAndCountsThem() {
    PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
    breaker.register(metrics);
    use.live = 61;
    use.garbage = 10;

    assertFalse(breaker.admits(LARGE));
    assertTrue(breaker.admits(LARGE - 1));
    assertThat(metrics.text()).contains("wcn_process_memory_rejections 1");
  }

  @Test
  void nativeMemoryCountsToo() {
    use.anonymous = 171;
    assertFalse(breaker.admits(LARGE));
  }

  @Test
  void aFailedCollectionIsRepeatedOnlyAfterFourTimesItsDuration() {
    use.live = 99;
    assertFalse(breaker.admits(LARGE));
    use.nanos += 3 * SECOND;
    assertFalse(breaker.admits(LARGE));
    assertEquals(1, use.collections);

    use.live = 0;
    use.garbage = 99;
    use.nanos += SECOND;
    assertTrue(breaker.admits(LARGE));
  }

  @Test
  void theKernelReportsTheMemoryOfThisProcess() {
    assertThat(new MemoryUse.OfProcess().anonymousBytes()).isGreaterThan(1 << 20);
  }
}
