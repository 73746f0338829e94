package network.wcn.gateway.lua;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.wcn.domain.Bytes;
import network.wcn.port.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The CPU time and memory that all running scripts share. Safe for use by many threads.
 *
 * <p>A short script never gives up its thread, so at most one per core runs at a time. A script
 * that needs more time or memory must first take the single <i>slot</i>. Long scripts therefore use
 * at most one core, and do not block short ones. When the scripts that wait for the slot hold too
 * much memory, further ones fail.
 */
public final class ScriptPool {
  /** An estimate of a waiting thread and its stack. */
  private static final int THREAD_BYTES = 16 << 10;

  private final Ticker ticker;
  private final Duration timeout;
  private final long maxScriptBytes;
  private final Semaphore waitingBytes;
  private final Semaphore slot = new Semaphore(1, true);
  private volatile @Nullable Meter holder;

  /** One script may allocate two thirds of {@code memoryBytes}; the rest is for waiting ones. */
  public ScriptPool(Ticker ticker, Duration timeout, long memoryBytes) {
    this.ticker = ticker;
    this.timeout = timeout;
    this.maxScriptBytes = memoryBytes * 2 / 3;
    this.waitingBytes = new Semaphore(Math.toIntExact(memoryBytes / 3));
  }

  /** Starts to meter one run for a user. The caller must close the result. */
  public Meter open(Bytes user) {
    // Loading classes must not count towards the time of the first script.
    SandboxGlobals.initialize();
    return new Meter(this, user, ticker, timeout, maxScriptBytes);
  }

  /** Stops the long script that is running, if it is this user's; returns whether it is. */
  public boolean kill(Bytes user) {
    Meter running = holder;
    return running != null && running.killIfOwnedBy(user);
  }

  void takeSlot(Meter meter, int heldBytes) {
    int bytes = heldBytes + THREAD_BYTES;
    if (!waitingBytes.tryAcquire(bytes)) {
      throw busy();
    }
    try {
      if (!slot.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        throw busy();
      }
      holder = meter;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ScriptAbortedException.limit("the script was interrupted");
    } finally {
      waitingBytes.release(bytes);
    }
  }

  private static ScriptAbortedException busy() {
    return ScriptAbortedException.limit("too many long scripts are running");
  }

  void releaseSlot() {
    holder = null;
    slot.release();
  }
}
