package network.wcn.port.time;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The moment by which something must be finished. It is passed on unchanged, so that no layer
 * restarts the timeout.
 */
public record Deadline(long tickNanos) {
  public static Deadline after(Ticker ticker, Duration timeout) {
    return new Deadline(ticker.nanos() + timeout.toNanos());
  }

  /** Returns nanoseconds left, not positive once it has passed. */
  public long remainingNanos(Ticker ticker) {
    return tickNanos - ticker.nanos();
  }

  public boolean hasPassed(Ticker ticker) {
    return remainingNanos(ticker) <= 0;
  }

  /**
   * Blocks until {@code condition} holds, this deadline has passed, or the thread is interrupted.
   * The interrupt flag is preserved.
   *
   * @param pollInterval how long to pause after each check
   * @return whether the condition holds
   */
  public boolean await(Ticker ticker, Duration pollInterval, BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      if (hasPassed(ticker) || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(pollInterval.toNanos());
    }
    return true;
  }

  public Deadline earlier(Deadline other) {
    return tickNanos - other.tickNanos <= 0 ? this : other;
  }
}
