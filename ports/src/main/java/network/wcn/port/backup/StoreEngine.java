package network.wcn.port.backup;

import java.nio.file.Path;
import java.util.Optional;
import network.wcn.port.storage.ExportCursor;

/**
 * Lets the database server create and open databases with any storage engine, such as RocksDB.
 *
 * <p>A database is a directory, and can be copied as one. All methods block, are for platform
 * threads, and throw {@link network.wcn.port.storage.StoreException}.
 */
public interface StoreEngine {
  /** Returns the engine's name: letters, digits and dashes. */
  String name();

  /** Returns the version of the form that this engine writes; it opens this and all older ones. */
  int formatVersion();

  /**
   * Opens the database in {@code directory}, which is made (but not its parents) if missing.
   *
   * <p>When this returns, there is a file {@code FORMAT} in it, without which the server's commands
   * refuse a directory, and the directory is locked until the store is closed: a second opening, by
   * this process or another one, fails with a fault of kind {@code LOCKED}. {@link
   * network.wcn.port.storage.engine.StoreDirectory} does both.
   */
  CopyableStore open(Path directory);

  /**
   * Checks that the closed database in {@code directory}, which the caller has locked, still holds
   * every commit up to {@code commitPosition}. Changes nothing there.
   *
   * <p>The server calls this before {@link #open}, and has the database refilled after a loss. What
   * a crash or a power cut leaves is no loss. By default nothing is found.
   *
   * @param commitPosition what {@link CopyableStore#commitPosition} returned last; 0 if unknown
   * @return what shows that commits are missing, with the name of the file
   */
  default Optional<String> findLoss(Path directory, long commitPosition) {
    return Optional.empty();
  }

  /**
   * Opens a walk over all records of the database in {@code directory} and changes nothing there.
   *
   * <p>Another process may have it open; the walk then sees some state of it, and may fail when
   * that process tidies up its files meanwhile.
   *
   * @throws network.wcn.port.storage.StoreException of kind {@code FOREIGN} if there is no database
   */
  ExportCursor examine(Path directory);
}
