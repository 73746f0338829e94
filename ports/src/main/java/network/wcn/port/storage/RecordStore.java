package network.wcn.port.storage;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;

/**
 * A storage engine's open database: merges, reads and exports records, including expired and
 * deleted ones.
 *
 * <p>The engine stores the result of {@link StoredRecord#merge}. It never decides which write wins
 * or which record is live. All methods block, and may be called by many platform threads at once.
 * Do not call them on virtual threads, because a native call pins the carrier thread. Once {@link
 * #apply} returns, all later calls see its batch. An engine is opened by its own factory, which
 * refuses a directory that it did not create, one of a newer format and one that is open elsewhere.
 *
 * <p>Every method throws {@link StoreException} when it fails (disk full, file damaged, engine
 * closed).
 */
public interface RecordStore extends RecordReader, AutoCloseable {
  /**
   * Returns the largest size of {@code key} plus {@code field} in bytes that this engine accepts.
   */
  int longestKeyBytes();

  /**
   * Returns a reader for threads that must not block, if the engine has one. It reads records and
   * small maps that are in memory, and throws {@link NotCachedException} for everything else.
   */
  default Optional<RecordReader> cached() {
    return Optional.empty();
  }

  /** Calls {@code read} with a reader that stays open until it returns, and returns its result. */
  default <T> T reading(Function<RecordReader, T> read) {
    return read.apply(this);
  }

  /**
   * Like {@link #read}, for a record that the next batch may change. An engine may keep the result,
   * so that {@link #apply} need not look it up again. This may wait for a running write.
   */
  default Optional<StoredRecord> readForUpdate(RecordKey key) {
    return read(key);
  }

  /** Like {@link #readForUpdate}, without the payload. */
  default Optional<RecordHeader> readHeaderForUpdate(RecordKey key) {
    return readHeader(key);
  }

  /**
   * Merges records, in this order, into what is stored.
   *
   * <p>All of the batch is on stable storage when this returns; a crash leaves all of it or none.
   * Several merges of one key in a batch see each other. At most one caller at a time: the group
   * committer serialises callers and makes the batches.
   *
   * @return the result of each merge, in order
   */
  List<MergeResult> apply(List<Merge> merges);

  /**
   * Opens a cursor over a consistent snapshot of all records whose key position lies in {@code
   * range}: the single records first, then the maps' fields, each in the order of the stored key.
   *
   * @param from the key in the range at or after which to start; empty to start at the beginning
   */
  ExportCursor export(PositionRange range, Optional<RecordKey> from);

  /** Opens a cursor over all records of {@code range}. */
  default ExportCursor export(PositionRange range) {
    return export(range, Optional.empty());
  }

  /**
   * Drops every record whose key position lies in one of {@code ranges}, including expired records
   * and tombstones, and leaves no tombstones behind. Exports that are open still see them.
   */
  void forget(List<PositionRange> ranges);

  /**
   * Runs a full GC now, removing every record that {@link network.wcn.domain.record.Retention}
   * allows.
   *
   * <p>Engines also do this incrementally in the background.
   */
  void purge();

  /**
   * Tests whether a batch could be written, by writing test data to stable storage.
   *
   * <p>After a fault an engine may refuse all writes although the disk works again: then it has to
   * be opened again.
   */
  void probe();

  /**
   * Reports errors of the engine's background work, such as damaged rows that no client has read. A
   * store that was opened read-only reports why. Fast enough for a call every second.
   *
   * @throws StoreException the first error since the last call
   */
  void checkBackground();

  /** Returns what the engine counts and measures, for the metrics page. */
  List<StoreMetric> metrics();

  /** Ends background work and closes files; a second call does nothing. */
  @Override
  void close();
}
