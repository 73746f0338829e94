package network.wcn.gateway.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of all requests and replies. When it is used up, the connection that holds the
 * most is evicted. Safe for use by many threads.
 *
 * <p>To stop reading from a client that does not read is no alternative: many write a whole
 * pipeline before they read the first reply, and would wait for ever.
 */
final class BufferBudget {
  private final long maxBytes;
  private final AtomicLong totalBytes = new AtomicLong();
  private final Set<Share> shares = ConcurrentHashMap.newKeySet();

  BufferBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns the share of a new connection; {@code evict} may run on any thread. */
  Share open(Runnable evict) {
    Share share = new Share(evict);
    shares.add(share);
    return share;
  }

  long totalBytes() {
    return totalBytes.get();
  }

  private synchronized void evictUntilAllFits() {
    while (totalBytes.get() > maxBytes) {
      Optional<Share> largest = shares.stream().max(Comparator.comparingLong(Share::heldBytes));
      if (largest.isEmpty()) {
        return;
      }
      if (largest.get().close()) {
        largest.get().evict.run();
      }
    }
  }

  /** What one connection holds. */
  final class Share {
    private final Runnable evict;

    @GuardedBy("this")
    private long heldBytes;

    private volatile boolean isClosed;

    private Share(Runnable evict) {
      this.evict = evict;
    }

    void reserve(long bytes) {
      if (add(bytes) > maxBytes) {
        evictUntilAllFits();
      }
    }

    void release(long bytes) {
      long _ = add(-bytes);
    }

    private synchronized long add(long bytes) {
      if (isClosed) {
        return 0;
      }
      heldBytes += bytes;
      return totalBytes.addAndGet(bytes);
    }

    private synchronized long heldBytes() {
      return heldBytes;
    }

    boolean isClosed() {
      return isClosed;
    }

    /** Gives everything back, counts nothing from now on, and returns whether it was open. */
    synchronized boolean close() {
      release(heldBytes);
      isClosed = true;
      return shares.remove(this);
    }
  }
}
