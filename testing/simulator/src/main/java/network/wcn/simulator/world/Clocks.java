package network.wcn.simulator.world;

import java.util.SplittableRandom;

/** The clocks of the simulated processes: each is off by a fraction of a second. */
public final class Clocks {
  /** How far apart the clocks of two processes of the network may be. */
  static final long SKEW_NANOS = 300_000_000L;

  private static final long SECOND = 1_000_000_000L;
  private static final long START_UNIX_NANOS = 1_770_000_000L * SECOND;

  private final EventQueue queue;
  private final SplittableRandom random;
  private final boolean hasSkew;
  private long shiftNanos;
  private boolean wereSetBack;

  Clocks(EventQueue queue, SplittableRandom random, boolean hasSkew) {
    this.hasSkew = hasSkew;
    this.queue = queue;
    this.random = random;
  }

  /** Returns the true time. */
  public long unixNanos() {
    return START_UNIX_NANOS + shiftNanos + queue.nowNanos();
  }

  /** Shifts all clocks by {@code nanos}, without running the events of the skipped time. */
  public void shiftAll(long nanos) {
    shiftNanos += nanos;
    wereSetBack |= nanos < 0;
  }

  /** Returns how far apart the clocks of two servers can be, unless a fault changes them. */
  public long maxSkewNanos() {
    return hasSkew ? SKEW_NANOS : 0;
  }

  public boolean wereSetBack() {
    return wereSetBack;
  }

  public long unixSeconds() {
    return unixNanos() / SECOND;
  }

  /** Returns a new clock with a random skew. */
  public Clock newClock() {
    // Most clocks are at a limit, where servers disagree the longest on what has expired.
    long skewNanos =
        Math.clamp(
            random.nextLong(-2 * SKEW_NANOS, 2 * SKEW_NANOS), -SKEW_NANOS / 2, SKEW_NANOS / 2 - 1);
    return new Clock(hasSkew ? skewNanos : 0);
  }

  /** Returns a clock that is {@code nanos} ahead of the true time. */
  public Clock newClockAhead(long nanos) {
    Clock clock = new Clock(0);
    clock.setAhead(nanos);
    return clock;
  }

  /** One process's clock. */
  public final class Clock {
    private final long skewNanos;
    private long aheadNanos;

    private Clock(long skewNanos) {
      this.skewNanos = skewNanos;
    }

    /** Sets this clock {@code nanosAhead} ahead of the true time, in addition to its skew. */
    public void setAhead(long nanosAhead) {
      aheadNanos = nanosAhead;
    }

    long unixNanos() {
      return Clocks.this.unixNanos() + skewNanos + aheadNanos;
    }

    public long unixMicros() {
      return unixNanos() / 1_000;
    }

    long unixSeconds() {
      return unixNanos() / SECOND;
    }
  }
}
