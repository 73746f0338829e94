package network.wcn.port.storage.engine;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.StoreException;

/**
 * Makes sure that a native database is not closed while calls or exports still use it.
 *
 * <p>Once closed, it stays closed. The gate is reentrant, so a visitor may read from the store.
 */
public final class OpenGate {
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final Set<GuardedCursor> cursors = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Keeps the store open until the matching {@link #leave}. Throws if it is already closed. */
  public void enter() {
    lock.readLock().lock();
    if (closed) {
      lock.readLock().unlock();
      throw new StoreException(StoreException.Kind.CLOSED, "the store was closed");
    }
  }

  /** Ends a call. Must be called once for each {@link #enter}, on the same thread. */
  public void leave() {
    lock.readLock().unlock();
  }

  /**
   * Returns {@code cursor} in a form that can be used and closed at any time: {@link #close} closes
   * it before the database. The caller must have entered the gate.
   */
  public ExportCursor guard(ExportCursor cursor) {
    GuardedCursor guarded = new GuardedCursor(cursor);
    cursors.add(guarded);
    return guarded;
  }

  /**
   * Waits for all calls inside, closes all cursors, then runs {@code closing}; a second call does
   * nothing.
   */
  public void close(Runnable closing) {
    lock.writeLock().lock();
    try {
      if (!closed) {
        closed = true;
        cursors.forEach(GuardedCursor::release);
        closing.run();
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** A cursor that ends when it or the database is closed. */
  private final class GuardedCursor implements ExportCursor {
    private final ExportCursor cursor;
    private boolean isReleased;

    GuardedCursor(ExportCursor cursor) {
      this.cursor = cursor;
    }

    @Override
    public Optional<ExportedRecord> next() {
      enter();
      try {
        if (isReleased) {
          throw new StoreException(StoreException.Kind.CLOSED, "the export was closed");
        }
        return cursor.next();
      } finally {
        leave();
      }
    }

    @Override
    public void close() {
      lock.readLock().lock();
      try {
        release();
      } finally {
        lock.readLock().unlock();
      }
    }

    private synchronized void release() {
      if (!isReleased) {
        isReleased = true;
        cursors.remove(this);
        cursor.close();
      }
    }
  }
}
