package network.wcn.app.db.store;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import network.wcn.port.storage.StoreException;

/**
 * Keeps calls away from a store while it is closed or replaced, and reports their failures.
 * Thread-safe.
 */
final class StoreGate {

  private final StoreListener listener;

  /** Calls hold the read lock. Reopening or replacing the store takes the write lock. */
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  /** The error that calls fail with while the store is temporarily closed. */
  private volatile Optional<StoreException.Kind> closedReason = Optional.empty();

  StoreGate(StoreListener listener) {
    this.listener = listener;
  }

  boolean isOpen() {
    return closedReason.isEmpty();
  }

  synchronized void runExclusively(StoreException.Kind why, Duration drainTimeout, Runnable work) {
    boolean isRestoring = why == StoreException.Kind.RESTORING;
    boolean hasLock = false;
    closedReason = Optional.of(why);
    if (isRestoring) {
      listener.restoring(true);
    }
    try {
      hasLock = lock.writeLock().tryLock(drainTimeout.toNanos(), TimeUnit.NANOSECONDS);
      if (!hasLock) {
        throw new IllegalStateException("calls are still running after " + drainTimeout);
      }
      work.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } finally {
      closedReason = Optional.empty();
      if (hasLock) {
        lock.writeLock().unlock();
      }
      if (isRestoring) {
        listener.restoring(false);
      }
    }
  }

  <T> T callLocked(Supplier<T> call) {
    closedReason.ifPresent(reason -> {
      throw new StoreException(reason, "the store is temporarily closed");
    });
    lock.readLock().lock();
    try {
      return reportingFailure(call);
    } finally {
      lock.readLock().unlock();
    }
  }

  <T> T timed(String what, Supplier<T> call) {
    return callLocked(() -> listener.timed(what, call));
  }

  /** Tells the listener if {@code call} fails. */
  <T> T reportingFailure(Supplier<T> call) {
    try {
      return call.get();
    } catch (StoreException fault) {
      listener.failed(fault);
      throw fault;
    }
  }

  void runLocked(Runnable call) {
    callLocked(() -> {
      call.run();
      return this;
    });
  }

  void runUnlocked(Runnable call) {
    reportingFailure(() -> {
      call.run();
      return this;
    });
  }

  /** Runs {@code call}. During a reopen or a restore, it waits instead of failing. */
  void runWhenOpen(Runnable call) {
    lock.readLock().lock();
    try {
      call.run();
    } finally {
      lock.readLock().unlock();
    }
  }
}
