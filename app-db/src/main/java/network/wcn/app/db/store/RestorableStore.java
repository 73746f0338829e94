package network.wcn.app.db.store;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.IntConsumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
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
import network.wcn.port.time.WallClock;

/**
 * A store that can be closed and opened again while the server runs.
 *
 * <p>That is needed to restore a backup, and to recover from a failed disk. While it is closed,
 * calls fail with {@link StoreException.Kind#RESTORING} or {@link StoreException.Kind#CLOSED}.
 * Running exports are aborted.
 */
public final class RestorableStore implements CopyableStore {

  private final Path directory;
  private final StoreListener listener;
  private final StoreGate gate;
  private final StoreFiles files;
  private final List<Runnable> reopeningActions = new CopyOnWriteArrayList<>();

  /** Opens the store, and finishes a restore that an earlier process has committed. */
  public RestorableStore(
      StoreEngine engine, Path directory, WallClock clock, StoreListener listener) {
    this.directory = directory;
    this.listener = listener;
    this.gate = new StoreGate(listener);
    this.files = new StoreFiles(engine, directory, clock, listener);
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
    closeAndReopen(StoreException.Kind.CLOSED, drainTimeout, () -> files.reopen(whileClosed));
  }

  /**
   * Closes the store, puts the restored database in its place and opens that. If it fails, the
   * database is as it was before; if the old database also cannot be opened, the store stays closed
   * until {@link #reopen} succeeds.
   */
  public void replace(Replacement restored, Duration drainTimeout) {
    closeAndReopen(StoreException.Kind.RESTORING, drainTimeout, () -> files.replace(restored));
  }

  /** Runs {@code action} after each attempt to reopen or replace the store, whatever its result. */
  public void afterReopening(Runnable action) {
    reopeningActions.add(action);
  }

  private void closeAndReopen(StoreException.Kind why, Duration drainTimeout, Runnable work) {
    try {
      gate.runExclusively(why, drainTimeout, work);
    } finally {
      reopeningActions.forEach(Runnable::run);
    }
  }

  public SavedReplica missing() {
    return files.missing;
  }

  public long mapIndexBytes() {
    return files.maps.sizeBytes();
  }

  public LastUse lastUse() {
    return files.lastUse;
  }

  public ManifestFile manifest() {
    return files.manifest;
  }

  @Override
  public int longestKeyBytes() {
    return files.current().longestKeyBytes();
  }

  @Override
  public <T> T reading(Function<RecordReader, T> read) {
    return gate.timed("a read", () -> read.apply(files.maps.readerOf(files.current())));
  }

  @Override
  public Optional<StoredRecord> read(RecordKey key) {
    return gate.timed("a read", () -> files.current().read(key));
  }

  @Override
  public Optional<StoredRecord> readForUpdate(RecordKey key) {
    return gate.timed("a read", () -> files.current().readForUpdate(key));
  }

  @Override
  public Optional<RecordHeader> readHeaderForUpdate(RecordKey key) {
    return gate.timed("a read", () -> files.current().readHeaderForUpdate(key));
  }

  @Override
  public Optional<RecordHeader> readHeader(RecordKey key) {
    return gate.timed("a read", () -> files.current().readHeader(key));
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    gate.runLocked(() -> files.maps.visit(files.current(), map, after, visitor));
  }

  @Override
  public Optional<RecordVersion> versionBound(RecordKey key) {
    return files.current().versionBound(key);
  }

  @Override
  public Optional<RecordReader> cached() {
    return gate.isOpen()
        ? files.current().cached().map(files.maps::withoutLargeMaps)
        : Optional.empty();
  }

  @Override
  public List<MergeResult> apply(List<Merge> merges) {
    return gate.timed(
        "a write",
        () -> {
          listener.writing(merges);
          // Every write comes through here, whatever its source.
          List<Merge> batch = PurgeEntries.withEntries(merges);
          List<MergeResult> results = files.maps.apply(files.current(), batch);
          files.commits.recordCommit(files.current().commitPosition());
          return results.subList(0, merges.size());
        });
  }

  @Override
  public ExportCursor export(PositionRange range, Optional<RecordKey> from) {
    ExportCursor cursor = gate.timed("an export", () -> files.current().export(range, from));
    return new ExportCursor() {
      @Override
      public Optional<ExportedRecord> next() {
        return gate.reportingFailure(() -> listener.timed("an export", cursor::next));
      }

      @Override
      public void close() {
        cursor.close();
      }
    };
  }

  @Override
  public void probe() {
    gate.runLocked(() -> {
      files.current().probe();
      files.commits.recordCommit(files.current().commitPosition());
    });
  }

  @Override
  public void checkBackground() {
    gate.runLocked(() -> {
      files.current().checkBackground();
      // The lock keeps this from running while the store is closed or being restored.
      files.tick();
    });
  }

  @Override
  public void forget(List<PositionRange> ranges) {
    gate.runLocked(() -> {
      try {
        files.current().forget(PurgeEntries.withoutList(files.current(), ranges));
      } finally {
        files.maps.clear();
      }
    });
  }

  /** {@inheritDoc} Holds no lock: closing the store aborts it instead of waiting for it. */
  @Override
  public void purge() {
    gate.runUnlocked(files.current()::purge);
  }

  /** {@inheritDoc} Holds no lock: closing the store aborts it instead of waiting for it. */
  @Override
  public void reclaim() {
    gate.runUnlocked(files.current()::reclaim);
  }

  @Override
  public void scrub(IntConsumer throttle) {
    gate.runUnlocked(() -> files.current().scrub(throttle));
  }

  @Override
  public SpaceUse spaceUse() {
    return gate.callLocked(() -> files.current().spaceUse());
  }

  @Override
  public long compactionBytes() {
    return gate.callLocked(() -> files.current().compactionBytes());
  }

  /** Returns the space on this store's disk. */
  public DiskSpace space() {
    return new DiskSpace(this, directory, listener.reserveBytes());
  }

  @Override
  public long commitPosition() {
    return files.current().commitPosition();
  }

  @Override
  public void copyTo(Path target) {
    gate.runLocked(() -> files.current().copyTo(target));
  }

  @Override
  public long copyBytes() {
    return gate.callLocked(() -> files.current().copyBytes());
  }

  @Override
  public long forgotten() {
    return gate.callLocked(() -> files.current().forgotten());
  }

  @Override
  public List<StoreMetric> metrics() {
    return gate.callLocked(() -> files.current().metrics());
  }

  /** Returns whether the store answers. */
  public boolean isOpen() {
    try {
      gate.callLocked(() -> files.current().metrics());
      return true;
    } catch (StoreException _) {
      return false;
    }
  }

  @Override
  public void close() {
    gate.runWhenOpen(files::close);
  }
}
