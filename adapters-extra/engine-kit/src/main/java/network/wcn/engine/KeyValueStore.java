package network.wcn.engine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.StoreException;

/**
 * An ordered key-value store, which is all that {@link KeyValueEngine} needs to keep a database.
 *
 * <p>Keys and values are opaque and never empty. Keys sort as unsigned bytes, like {@link
 * Bytes#compareTo}. Methods may block, and are called on platform threads.
 *
 * <p>Report a full disk or corruption as a {@link StoreException} of that kind, because the server
 * reacts to both. Any other exception counts as an I/O error.
 */
public interface KeyValueStore extends Closeable {
  /**
   * Returns the state after the latest {@link #write}. Every read takes a snapshot, so this must be
   * cheap. Many threads call it at once, also during a write. An open snapshot must not block
   * writes.
   */
  Snapshot snapshot() throws IOException;

  /**
   * Applies a batch atomically, and returns once it is on stable storage. Neither a snapshot nor a
   * crash may reveal a part of it. Only one thread writes at a time.
   *
   * @param deletes keys that are not in {@code puts}, and that need not exist
   */
  void write(Map<Bytes, Bytes> puts, Set<Bytes> deletes) throws IOException;

  /**
   * Returns the size of the longest key that this store takes. Records that need longer keys are
   * refused.
   */
  default int maxKeyBytes() {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns whether this store detects corruption itself. If not, the engine adds a checksum to
   * each value. The answer is part of the stored format, so it must never change.
   */
  default boolean hasChecksums() {
    return false;
  }

  /** Closes the files. It is called once, after all snapshots are closed. */
  @Override
  void close() throws IOException;

  /**
   * A state of the store that later writes do not change. It may pass between threads, but only one
   * uses it at a time.
   */
  interface Snapshot extends Closeable {
    Optional<Bytes> get(Bytes key) throws IOException;

    /**
     * Passes the keys from {@code first} on, inclusive, to {@code visitor} with their values. It
     * goes in ascending order, and stops when the visitor returns false.
     */
    void scan(Bytes first, BiPredicate<Bytes, Bytes> visitor) throws IOException;
  }

  /** Opens stores. */
  @FunctionalInterface
  interface Opener {
    /**
     * Opens the store in an existing directory, and creates it if the directory is empty.
     *
     * @param readOnly if true, the store gets no writes, and may be open elsewhere at the same
     *     time. Otherwise the engine has locked the directory
     */
    KeyValueStore open(Path directory, boolean readOnly) throws IOException;
  }
}
