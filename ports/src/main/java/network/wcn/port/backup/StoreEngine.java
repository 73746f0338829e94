package network.wcn.port.backup;

import java.nio.file.Path;
import java.util.Optional;
import network.wcn.port.storage.ExportCursor;

/**
 * Lets the database server create and open databases with any storage engine, such as RocksDB.
 *
 * <p>A database is a directory, and can be copied as one. All methods block, must be called on
 * platform threads, and throw {@link network.wcn.port.storage.StoreException}.
 */
public interface StoreEngine {
  /** Returns the engine's name: letters, digits and dashes. */
  String name();

  /**
   * Returns the version of the on-disk format that this engine writes; it opens this and all older
   * ones.
   */
  int formatVersion();

  /**
   * Opens the database in {@code directory}. A missing directory is created, but its parents are
   * not.
   *
   * <p>When this returns, the directory must contain a {@code FORMAT} file, which the server's
   * commands require. It must also stay locked until the store is closed: opening it again, from
   * any process, fails with the kind {@code LOCKED}. {@link
   * network.wcn.port.storage.engine.StoreDirectory} takes care of both.
   */
  CopyableStore open(Path directory);

  /**
   * Checks that the closed database in {@code directory}, which the caller has locked, still holds
   * every commit up to {@code commitPosition}. Changes nothing there.
   *
   * <p>The server calls this before {@link #open}, and has the database rebuilt after a loss. The
   * normal state after a crash or power failure must not be reported as a loss. The default
   * implementation detects nothing.
   *
   * @param commitPosition what {@link CopyableStore#commitPosition} returned last; 0 if unknown
   * @return a description of the loss that names the affected file, or empty if nothing is missing
   */
  default Optional<String> findLoss(Path directory, long commitPosition) {
    return Optional.empty();
  }

  /**
   * Opens a read-only cursor over all records of the database in {@code directory}.
   *
   * <p>Another process may have the database open. The cursor then sees some state of it, and may
   * fail if that process deletes files during the scan.
   *
   * @throws network.wcn.port.storage.StoreException of kind {@code FOREIGN} if there is no database
   */
  ExportCursor examine(Path directory);
}
