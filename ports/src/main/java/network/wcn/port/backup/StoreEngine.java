package network.wcn.port.backup;

import java.nio.file.Path;
import java.util.Optional;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.StoreException;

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

  /**
   * Passes every readable record of a damaged database, and all damage, to {@code sink}. The
   * database is closed and the caller has locked it. Changes nothing in {@code directory}.
   *
   * <p>The default implementation fails, so the server leaves such a database as it is.
   */
  default void salvage(Path directory, SalvageSink sink) {
    throw new StoreException(
        StoreException.Kind.FOREIGN,
        "the engine "
            + name()
            + " cannot salvage a database: restore a backup, or start with an"
            + " empty directory if there are other replicas");
  }

  /** Returns whether this engine implements {@link #salvage}. */
  default boolean canSalvage() {
    return false;
  }
}
