package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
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

  final MissingShardsFile missing;
  final CommitFile commits;

  private final StoreEngine engine;
  private final Path directory;
  private final StoreListener listener;
  private volatile CopyableStore current;

  StoreFiles(StoreEngine engine, Path directory, WallClock clock, StoreListener listener) {
    this.engine = engine;
    this.directory = directory;
    this.listener = listener;
    this.commits = new CommitFile(directory);
    // Read the time of last use first, because opening the store modifies its files.
    OptionalLong usedAt = FirstRelease.lastUseOf(directory);
    LossCheck check = checkFiles();
    this.current = open();
    this.missing =
        new MissingShardsFile(
            directory,
            clock,
            usedAt.isPresent() && FirstRelease.holdsRecords(current)
                ? usedAt
                : OptionalLong.empty());
    resumeAfter(check);
  }

  private CopyableStore open() {
    CopyableStore store = engine.open(directory);
    DirectoryUpgrade.run(directory, store);
    return store;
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

  private LossCheck checkFiles() {
    finishRestore();
    return LossCheck.run(engine, directory);
  }

  private void resumeAfter(LossCheck check) {
    if (check.isLost()) {
      missing.markAllMissing();
    }
    commits.reset(Math.max(check.position(), current.commitPosition()));
  }

  void reopen(Runnable whileClosed) {
    close(current);
    whileClosed.run();
    openAgain();
  }

  private void openAgain() {
    LossCheck check = checkFiles();
    current = open();
    missing.reload();
    resumeAfter(check);
  }

  void replace(Replacement restored) {
    close(current);
    try {
      commitReplacement(restored);
      finishRestore();
      current = open();
      resumeAfter(LossCheck.LOST);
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

  void close() {
    try {
      current.close();
    } finally {
      commits.close();
    }
  }
}
