package network.wcn.gateway.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of all requests and replies. When it is used up, connections that hold much
 * take turns: one may finish its command, and the others wait. Safe for use by many threads.
 */
final class BufferBudget {
  /** A connection that holds less never waits for its turn. */
  private static final long SMALL_BYTES = 4096;

  private final long maxBytes;
  private final AtomicLong totalBytes = new AtomicLong();
  private final AtomicReference<@Nullable Share> turn = new AtomicReference<>();

  BufferBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns the share of a new connection. */
  Share open() {
    return new Share();
  }

  long totalBytes() {
    return totalBytes.get();
  }

  /** What one connection holds. */
  final class Share {
    @GuardedBy("this")
    private long heldBytes;

    private volatile boolean isClosed;

    private Share() {}

    synchronized void reserve(long bytes) {
      if (!isClosed) {
        heldBytes += bytes;
        totalBytes.addAndGet(bytes);
      }
    }

    void release(long bytes) {
      reserve(-bytes);
    }

    synchronized boolean holdsMuch() {
      return heldBytes > SMALL_BYTES;
    }

    /** Returns whether it may take more only in its turn. */
    boolean isShort() {
      return totalBytes.get() > maxBytes && holdsMuch();
    }

    /** Returns whether there is no room even for a reply that cannot wait. */
    boolean isExhausted() {
      return totalBytes.get() / 2 > maxBytes && holdsMuch();
    }

    /** Returns whether it has the turn, which it keeps until {@link #endTurn}. */
    synchronized boolean takeTurn() {
      return hasTurn() || (!isClosed && turn.compareAndSet(null, this));
    }

    boolean hasTurn() {
      return equals(turn.get());
    }

    void endTurn() {
      boolean _ = turn.compareAndSet(this, null);
    }

    /**
     * Gives up the turn, because a script is about to take long. Returns whether it may also wait:
     * waiting scripts must leave half of the budget to other commands.
     */
    boolean beforeLongWait() {
      endTurn();
      return totalBytes.get() <= maxBytes / 2 || !holdsMuch();
    }

    boolean isClosed() {
      return isClosed;
    }

    /** Gives everything back, and counts nothing from now on. */
    synchronized void close() {
      release(heldBytes);
      isClosed = true;
      endTurn();
    }
  }
}
