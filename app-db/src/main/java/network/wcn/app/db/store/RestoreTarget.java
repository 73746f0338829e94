package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.storage.engine.StoreDirectory;

/** Locks the directory that a restore replaces, without opening the database: it may be damaged. */
public final class RestoreTarget {
  /**
   * The lock files of RocksDB and LMDB, which reveal a running server even if {@code LOCK} was
   * deleted.
   */
  private static final List<String> ENGINE_LOCKS = List.of("db/LOCK", "db/lock.mdb");

  private RestoreTarget() {}

  /** Returns whether a process has the database open. */
  public static boolean isInUse(Path database) {
    // Stop at the first lock that is held, because testing an engine's lock from the
    // process that holds it would release it.
    return isLocked(database, StoreDirectory.LOCK_FILE)
        || ENGINE_LOCKS.stream().anyMatch(name -> isLocked(database, name));
  }

  private static boolean isLocked(Path database, String name) {
    if (!Files.isRegularFile(database.resolve(name))) {
      return false;
    }
    try {
      Optional<ProcessLock> lock = ProcessLock.take(database, name);
      lock.ifPresent(ProcessLock::close);
      return lock.isEmpty();
    } catch (IOException _) {
      return false; // Unknown. Nothing is replaced without lock(), which says what is wrong.
    }
  }

  /**
   * Locks {@code database}, which is created with its parents if it is missing.
   *
   * @throws network.wcn.port.storage.StoreException of kind {@code LOCKED} if a process has it open
   */
  public static ProcessLock lock(Path database) throws IOException {
    if (!Files.isDirectory(database)) {
      if (Files.exists(database, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException(
            database + " is a file or a broken link, but ROCKSDB_DIR must be a directory");
      }
      FileTree.createDirectories(database);
    }
    if (!Files.isWritable(database)) {
      throw new IOException(
          database + " is read-only, or another user's: restore as its owner, or to another disk");
    }
    Path lock = database.resolve(StoreDirectory.LOCK_FILE);
    if (Files.isDirectory(lock)) {
      // Safe to remove: no process can be using a directory as its lock file.
      FileTree.remove(lock);
    }
    return StoreDirectory.lock(database);
  }
}
