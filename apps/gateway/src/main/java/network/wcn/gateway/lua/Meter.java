package network.wcn.gateway.lua;

import java.time.Duration;
import network.wcn.domain.Bytes;
import network.wcn.port.time.Ticker;

/**
 * Counts the time and memory of one run of a script, and aborts it at a limit. Memory is the sum of
 * all allocations, because the JVM cannot tell which of them are garbage.
 */
public final class Meter implements AutoCloseable {
  // A script is short while it stays within both of these.
  private static final long SHORT_NANOS = 10_000_000;
  private static final int SHORT_BYTES = 256 << 10;

  /** Virtual threads are not preempted, so a long script yields this often. */
  private static final long TIME_SLICE_NANOS = 1_000_000;

  /** An upper estimate of a table, a table entry, a closure, or the header of a string. */
  static final int OBJECT_BYTES = 96;

  private final ScriptPool pool;
  private final Bytes user;
  private final Ticker ticker;
  private final Duration timeout;
  private final long maxBytes;
  private final long startNanos;
  private long sliceEndNanos = SHORT_NANOS;
  private long allocatedBytes;
  private boolean hasSlot;
  private volatile boolean isKilled;

  Meter(ScriptPool pool, Bytes user, Ticker ticker, Duration timeout, long maxBytes) {
    this.pool = pool;
    this.user = user;
    this.ticker = ticker;
    this.timeout = timeout;
    this.maxBytes = maxBytes;
    this.startNanos = ticker.nanos();
  }

  static Meter current() {
    return ScriptRun.current().meter();
  }

  long elapsedNanos() {
    return ticker.nanos() - startNanos;
  }

  long allocatedBytes() {
    return allocatedBytes;
  }

  /** Must be called in every loop whose length is not bounded by the memory limit. */
  @SuppressWarnings("ThreadPriorityCheck") // See TIME_SLICE_NANOS.
  void checkTime() {
    if (elapsedNanos() < sliceEndNanos) {
      return;
    }
    if (isKilled) {
      throw ScriptAbortedException.limit("the script was killed by user with SCRIPT KILL");
    }
    if (elapsedNanos() > timeout.toNanos()) {
      throw ScriptAbortedException.limit(
          "the script ran for more than " + timeout.toMillis() + " ms");
    }
    takeSlot();
    Thread.yield();
    sliceEndNanos = elapsedNanos() + TIME_SLICE_NANOS;
  }

  /** Must be called before the memory is allocated. */
  void allocate(long bytes) {
    if (bytes > maxBytes - allocatedBytes) {
      throw ScriptAbortedException.limit("the script allocated more than " + maxBytes + " bytes");
    }
    if (allocatedBytes + bytes > SHORT_BYTES) {
      takeSlot();
    }
    allocatedBytes += bytes;
  }

  void allocateObjects(long count) {
    allocate(count * OBJECT_BYTES);
  }

  void allocateString(long lengthBytes) {
    allocate(lengthBytes + OBJECT_BYTES);
  }

  private void takeSlot() {
    if (!hasSlot) {
      pool.takeSlot(this, (int) allocatedBytes);
      hasSlot = true;
    }
  }

  /** May be called from any thread. */
  boolean killIfOwnedBy(Bytes caller) {
    if (!user.equals(caller)) {
      return false;
    }
    isKilled = true;
    return true;
  }

  @Override
  public void close() {
    if (hasSlot) {
      hasSlot = false;
      pool.releaseSlot();
    }
  }
}
