package network.wcn.bench.scale;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Starts operations at random times, as many independent clients do (a Poisson process). */
final class Arrivals {
  /** Beyond this, arrivals are left out: servers that cannot keep up would never recover. */
  private static final int MAX_IN_FLIGHT = 256;

  private final AtomicInteger inFlight = new AtomicInteger();
  private final LongAdder answered = new LongAdder();
  private final LongAdder missed = new LongAdder();

  /**
   * Runs for so long.
   *
   * @param start begins an operation without blocking; its future tells whether it succeeded
   */
  void run(
      double perSecond,
      Duration duration,
      Function<RandomGenerator, CompletableFuture<Boolean>> start) {
    RandomGenerator random = new SplittableRandom();
    long began = System.nanoTime();
    for (double due = 0;
        due < duration.toNanos();
        due += random.nextExponential() * 1e9 / perSecond) {
      LockSupport.parkNanos(began + (long) due - System.nanoTime());
      if (inFlight.get() >= MAX_IN_FLIGHT) {
        missed.increment();
        continue;
      }
      inFlight.incrementAndGet();
      var _ =
          start
              .apply(random)
              .whenComplete((isDone, failure) -> {
                inFlight.decrementAndGet();
                (failure == null && isDone ? answered : missed).increment();
              });
    }
  }

  /** Returns the share of the operations that failed or were left out, from 0 to 1. */
  double missedShare() {
    return (double) missed.sum() / Math.max(1, missed.sum() + answered.sum());
  }
}
