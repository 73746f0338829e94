package network.wcn.gateway.store;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Charges the memory of runs that replace each other, such as the repeats of a step. It is charged
 * while it grows, and only the largest run counts. Runs may be on different threads, but not
 * concurrent.
 */
public final class PeakMeter {
  private final LongConsumer budget;
  private long chargedBytes;

  /** {@code budget} may throw, except for a negative amount, which releases memory. */
  public PeakMeter(LongConsumer budget) {
    this.budget = budget;
  }

  /** Returns the meter of the next run. */
  public LongConsumer newRun() {
    AtomicLong heldBytes = new AtomicLong();
    return bytes -> {
      long more = Math.max(0, heldBytes.addAndGet(bytes) - chargedBytes);
      chargedBytes += more;
      if (bytes >= 0) {
        budget.accept(more);
      }
    };
  }

  /** Releases what has been charged beyond {@code bytes}. */
  public void shrinkTo(long bytes) {
    if (bytes < chargedBytes) {
      budget.accept(bytes - chargedBytes);
      chargedBytes = bytes;
    }
  }
}
