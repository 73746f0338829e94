package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.app.db.upgrade.DirectoryUpgrade;
import network.wcn.app.db.upgrade.FirstRelease;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, reopens and replaces a database's directory, and keeps the state beside the engine's files
 * in step with them. Reopening and replacing need exclusive access through the {@link StoreGate}.
 */
final class StoreFiles {

  private static final Logger log = LoggerFactory.getLogger(StoreFiles.class);

  final ManifestFile manifest;
  final SavedReplica missing;
  final LastUse lastUse;
  final IndexedMaps maps = new IndexedMaps();
  final CommitFile commits;

  private final StoreEngine engine;
  private final Path directory;
  private final WallClock clock;
  private final StoreListener listener;
  private volatile CopyableStore current;

  StoreFiles(StoreEngine engine, Path directory, WallClock clock, StoreListener listener) {
    this.engine = engine;
    this.directory = directory;
    this.clock = clock;
    this.listener = listener;
    this.commits = new CommitFile(directory);
    Opened opened = open();
    this.current = opened.store();
    this.manifest = new ManifestFile(directory, commits, opened.manifest());
    this.missing = new SavedReplica(manifest, clock);
    this.lastUse = new LastUse(manifest, clock);
    // A leftover request was meant for an earlier server process.
    new ReleaseRequest(directory).withdraw();
    resume(opened);
  }

  private record Opened(CopyableStore store, Manifest manifest, LossCheck check) {}

  private Opened open() {
    finishRestore();
    LossCheck check = LossCheck.run(engine, directory, clock);
    boolean mayBeOfFirstRelease =
        check.manifest().isEmpty() && Files.exists(directory.resolve(StoreDirectory.FORMAT_FILE));
    long usedAt = mayBeOfFirstRelease ? FirstRelease.lastUseOf(directory) : 0;
    CopyableStore store = engine.open(directory);
    DirectoryUpgrade.run(store);
    Manifest found =
        check
            .manifest()
            .orElseGet(() ->
                mayBeOfFirstRelease && FirstRelease.holdsRecords(store)
                    ? Manifest.first(Replica.lacking(MissingShards.NONE), usedAt)
                    : Manifest.first(Replica.created(clock.unixMicros()), clock.unixSeconds()));
    return new Opened(store, found, check);
  }

  private void resume(Opened opened) {
    maps.clear();
    manifest.open(opened.manifest(), Math.max(opened.check().position(), current.commitPosition()));
  }

  /** Carries out a request to force the database online, and saves what is due. */
  void tick() {
    ReleaseRequest request = new ReleaseRequest(directory);
    if (request.isWaiting()) {
      missing.release();
      lastUse.confirmClock();
      request.withdraw();
    }
    maps.onTime(clock.unixSeconds());
    lastUse.tick();
    manifest.tick();
    commits.sync();
  }

  CopyableStore current() {
    return current;
  }

  private void finishRestore() {
    try {
      Replacement.finish(directory);
    } catch (IOException e) {
      throw StoreDirectory.failed("finishing a restore in " + directory, e);
    }
  }

  void reopen(Runnable whileClosed) {
    closeStore();
    whileClosed.run();
    openAgain();
  }

  /** Opens the directory, which may have lost files or been replaced while it was closed. */
  private void openAgain() {
    Opened opened = open();
    current = opened.store();
    Replica found = opened.manifest().replica();
    boolean isReplaced =
        found.dataPhase() == ReplicaPhase.NEW
            ? missing.replica().dataPhase() != ReplicaPhase.NEW
            : found.missing().since() > missing.missingShards().since();
    if (opened.check().isLost() || isReplaced) {
      manifest.apply(new ReplicaEvent.Lost(clock.unixMicros()));
    }
    resume(opened);
  }

  void replace(Replacement restored) {
    closeStore();
    try {
      commitReplacement(restored);
      Opened opened = open();
      current = opened.store();
      long backupRoundSeconds = opened.manifest().replica().provenance().backupRoundSeconds();
      manifest.apply(new ReplicaEvent.Restored(clock.unixMicros(), backupRoundSeconds));
      resume(opened);
    } catch (RuntimeException failure) {
      undo(restored, failure);
      throw failure;
    }
    listener.replaced();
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
      manifest.close();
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
  private void closeStore() {
    manifest.close();
    try {
      current.close();
    } catch (RuntimeException e) {
      log.warn("The store was not closed cleanly", e);
    }
  }

  void close() {
    manifest.close();
    try {
      current.close();
    } finally {
      commits.close();
    }
  }
}
