package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.reads.FieldSummaries;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.SpaceUse;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.StoreMetric;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store that can be closed and opened again while the server runs.
 *
 * <p>That is needed to restore a backup, and to recover from a failed disk. While it is closed,
 * calls fail with {@link StoreException.Kind#RESTORING} or {@link StoreException.Kind#CLOSED}.
 * Running exports are aborted.
 */
public final class RestorableStore implements CopyableStore {
  private static final Logger log = LoggerFactory.getLogger(RestorableStore.class);

  private final StoreEngine engine;
  private final Path directory;
  private final StoreListener listener;

  /** Calls hold the read lock. Reopening or replacing the store takes the write lock. */
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  /** The error that calls fail with while the store is temporarily closed. */
  private volatile Optional<StoreException.Kind> closedReason = Optional.empty();

  private volatile CopyableStore current;
  private final MissingShardsFile missing;
  private final CommitFile commits;
  private final FieldSummaries summaries = new FieldSummaries();

  /** Opens the store, and finishes a restore that an earlier process has committed. */
  public RestorableStore(
      StoreEngine engine, Path directory, WallClock clock, StoreListener listener) {
    this.engine = engine;
    this.directory = directory;
    this.listener = listener;
    this.commits = new CommitFile(directory);
    // Read the time of last use first, because opening the store modifies its files.
    OptionalLong usedAt = FirstRelease.lastUseOf(directory);
    LossCheck check = checkFiles();
    this.current = engine.open(directory);
    this.missing =
        new MissingShardsFile(
            directory,
            clock,
            usedAt.isPresent() && FirstRelease.holdsRecords(current)
                ? usedAt
                : OptionalLong.empty());
    resumeAfter(check);
  }

  private void finishRestore() {
    try {
      Replacement.finish(directory);
    } catch (IOException e) {
      throw StoreDirectory.failed("finishing a restore in " + directory, e);
    }
  }

  private LossCheck checkFiles() {
    finishRestore();
    return LossCheck.run(engine, directory);
  }

  private void resumeAfter(LossCheck check) {
    summaries.clear();
    if (check.isLost()) {
      missing.markAllMissing();
    }
    commits.reset(Math.max(check.position(), current.commitPosition()));
  }

  /**
   * Closes the store and reopens it. Throws {@link IllegalStateException} and does nothing if calls
   * are still running after {@code drainTimeout}. If opening fails, the store stays closed until
   * this method is called again.
   */
  public void reopen(Duration drainTimeout) {
    reopen(drainTimeout, () -> {});
  }

  /** Closes the store, runs {@code whileClosed}, and reopens the store. */
  public void reopen(Duration drainTimeout, Runnable whileClosed) {
    runExclusively(
        StoreException.Kind.CLOSED,
        drainTimeout,
        () -> {
          close(current);
          whileClosed.run();
          openAgain();
        });
  }

  private void openAgain() {
    LossCheck check = checkFiles();
    current = engine.open(directory);
    missing.reload();
    resumeAfter(check);
  }

  /**
   * Closes the store, puts the restored database in its place and opens that. If it fails, the
   * database is as it was before; if the old database also cannot be opened, the store stays closed
   * until {@link #reopen} succeeds.
   */
  public void replace(Replacement restored, Duration drainTimeout) {
    runExclusively(
        StoreException.Kind.RESTORING,
        drainTimeout,
        () -> {
          close(current);
          try {
            commitReplacement(restored);
            finishRestore();
            current = engine.open(directory);
            resumeAfter(LossCheck.LOST);
          } catch (RuntimeException failure) {
            undo(restored, failure);
            throw failure;
          }
          listener.replaced();
        });
  }

  private static void commitReplacement(Replacement restored) {
    try {
      restored.commit();
    } catch (IOException e) {
      throw StoreDirectory.failed("putting the restored database in place", e);
    }
  }

  private void undo(Replacement restored, RuntimeException failure) {
    try {
      restored.undo();
      openAgain();
    } catch (IOException | RuntimeException undoFailure) {
      failure.addSuppressed(undoFailure);
      listener.failed(
          new StoreException(
              StoreException.Kind.IO,
              "the store is closed after a restore that failed",
              undoFailure));
    }
  }

  /** Closes the store. A failure is only logged, because opening the directory reports it again. */
  private static void close(CopyableStore store) {
    try {
      store.close();
    } catch (RuntimeException e) {
      log.warn("The store was not closed cleanly", e);
    }
  }

  private synchronized void runExclusively(
      StoreException.Kind why, Duration drainTimeout, Runnable work) {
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

  private <T> T callLocked(Supplier<T> call) {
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

  private <T> T timed(String what, Supplier<T> call) {
    return callLocked(() -> listener.timed(what, call));
  }

  /** Tells the listener if {@code call} fails. */
  private <T> T reportingFailure(Supplier<T> call) {
    try {
      return call.get();
    } catch (StoreException fault) {
      listener.failed(fault);
      throw fault;
    }
  }

  private void runLocked(Runnable call) {
    callLocked(() -> {
      call.run();
      return this;
    });
  }

  public MissingShardsFile missing() {
    return missing;
  }

  @Override
  public int longestKeyBytes() {
    return current.longestKeyBytes();
  }

  @Override
  public <T> T reading(Function<RecordReader, T> read) {
    return timed("a read", () -> read.apply(current));
  }

  @Override
  public Optional<StoredRecord> read(RecordKey key) {
    return timed("a read", () -> current.read(key));
  }

  @Override
  public Optional<RecordHeader> readHeader(RecordKey key) {
    return timed("a read", () -> current.readHeader(key));
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    runLocked(() -> current.visitMap(map, after, visitor));
  }

  @Override
  public Optional<RecordVersion> versionBound(RecordKey key) {
    return current.versionBound(key);
  }

  @Override
  public Optional<RecordReader> cached() {
    return closedReason.isEmpty() ? current.cached() : Optional.empty();
  }

  @Override
  public List<MergeResult> apply(List<Merge> merges) {
    return timed(
        "a write",
        () -> {
          listener.writing(merges);
          // Every write comes through here, whatever its source.
          List<Merge> batch = MapLists.withEntries(merges);
          List<MergeResult> results = current.apply(batch);
          for (Merge merge : batch) {
            summaries.onStored(merge.key(), merge.incoming().header());
          }
          commits.recordCommit(current.commitPosition());
          return results.subList(0, merges.size());
        });
  }

  public FieldSummaries summaries() {
    return summaries;
  }

  @Override
  public ExportCursor export(PositionRange range, Optional<RecordKey> from) {
    ExportCursor cursor = timed("an export", () -> current.export(range, from));
    return new ExportCursor() {
      @Override
      public Optional<ExportedRecord> next() {
        return reportingFailure(() -> listener.timed("an export", cursor::next));
      }

      @Override
      public void close() {
        cursor.close();
      }
    };
  }

  @Override
  public void probe() {
    runLocked(() -> {
      current.probe();
      commits.recordCommit(current.commitPosition());
    });
  }

  @Override
  public void checkBackground() {
    runLocked(() -> {
      current.checkBackground();
      // The lock keeps this from running while the store is closed or being restored.
      missing.touch();
      commits.sync();
    });
  }

  @Override
  public void forget(List<PositionRange> ranges) {
    runLocked(() -> current.forget(MapLists.withoutLists(current, ranges)));
  }

  /** {@inheritDoc} Holds no lock: closing the store aborts it instead of waiting for it. */
  @Override
  public void purge() {
    runUnlocked(current::purge);
  }

  /** {@inheritDoc} Holds no lock: closing the store aborts it instead of waiting for it. */
  @Override
  public void reclaim() {
    runUnlocked(current::reclaim);
  }

  @Override
  public void scrub(IntConsumer throttle) {
    runUnlocked(() -> current.scrub(throttle));
  }

  private void runUnlocked(Runnable call) {
    reportingFailure(() -> {
      call.run();
      return this;
    });
  }

  @Override
  public SpaceUse spaceUse() {
    return callLocked(() -> current.spaceUse());
  }

  @Override
  public long compactionBytes() {
    return callLocked(() -> current.compactionBytes());
  }

  /** Returns the space on this store's disk. */
  public DiskSpace space() {
    return new DiskSpace(this, directory, listener.reserveBytes());
  }

  @Override
  public long commitPosition() {
    return current.commitPosition();
  }

  @Override
  public void copyTo(Path target) {
    runLocked(() -> current.copyTo(target));
  }

  @Override
  public long copyBytes() {
    return callLocked(() -> current.copyBytes());
  }

  @Override
  public long forgotten() {
    return callLocked(() -> current.forgotten());
  }

  @Override
  public List<StoreMetric> metrics() {
    return callLocked(() -> current.metrics());
  }

  /** Returns whether the store answers. */
  public boolean isOpen() {
    try {
      callLocked(() -> current.metrics());
      return true;
    } catch (StoreException _) {
      return false;
    }
  }

  @Override
  public void close() {
    lock.readLock().lock();
    try {
      current.close();
    } finally {
      commits.close();
      lock.readLock().unlock();
    }
  }
}
