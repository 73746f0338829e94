package network.wcn.adapter.rocksdb;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import network.wcn.domain.record.MergeBatch;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.wire.stored.RowKey;

/**
 * Keeps the rows that were lately read for an update. Its merge needs them again, and so do the
 * later rounds of the same atomic step.
 *
 * <p>The store changes this only under its write lock, and tells it of every write. So only GC can
 * have changed a kept row, and merging with that row is the same as merging before the GC. {@link
 * ParallelLookups} reads with several threads while the lock's owner waits.
 */
final class RowsForUpdate implements MergeBatch.Stored<RowKey> {
  /** Above this total size, the rows that were used least recently are dropped. */
  private static final long MAX_BYTES = 4 << 20;

  private static final int ROW_OVERHEAD_BYTES = 256;

  /** A row, or its absence. Unless it is whole, its payload has been left out. */
  private record Kept(Optional<StoredRecord> row, boolean isWhole) {
    static Kept ofHeader(Optional<RecordHeader> header) {
      return new Kept(header.map(StoredRecord::of), /* isWhole= */ header.isEmpty());
    }
  }

  private final MergeBatch.Stored<RowKey> rows;
  private final SequencedMap<RowKey, Kept> kept = new LinkedHashMap<>();
  private long keptBytes;
  private volatile boolean isOld;

  RowsForUpdate(MergeBatch.Stored<RowKey> rows) {
    this.rows = rows;
  }

  Optional<StoredRecord> readAndKeep(RowKey key) {
    Optional<StoredRecord> row = read(key);
    keep(key, new Kept(row, /* isWhole= */ true));
    return row;
  }

  Optional<RecordHeader> readHeaderAndKeep(RowKey key) {
    Kept known = kept.get(key);
    Kept found = known == null ? Kept.ofHeader(rows.readHeader(key)) : known;
    keep(key, found);
    return found.row.map(StoredRecord::header);
  }

  /**
   * Makes {@link #clearIfOld} drop all rows, so that none outlasts its GC for long. Needs no lock.
   */
  void markOld() {
    isOld = true;
  }

  void clearIfOld() {
    if (isOld) {
      isOld = false;
      clear();
    }
  }

  /** Notes a row of the next write. If that write fails, {@link #clear} has to follow. */
  void onWrite(RowKey key, StoredRecord row) {
    Kept old = kept.get(key);
    if (old != null) {
      keep(
          key,
          old.isWhole
              ? new Kept(Optional.of(row), /* isWhole= */ true)
              : Kept.ofHeader(Optional.of(row.header())));
    }
  }

  private void keep(RowKey key, Kept row) {
    Kept replaced = kept.putLast(key, row);
    keptBytes += sizeOf(key, row) - (replaced == null ? 0 : sizeOf(key, replaced));
    while (keptBytes > MAX_BYTES) {
      var oldest = kept.pollFirstEntry();
      keptBytes -= sizeOf(oldest.getKey(), oldest.getValue());
    }
  }

  private static long sizeOf(RowKey key, Kept known) {
    long payloadBytes = known.row.isPresent() ? known.row.get().payload().size() : 0;
    return payloadBytes + key.content().length + ROW_OVERHEAD_BYTES;
  }

  boolean isKept(RowKey key) {
    return kept.containsKey(key);
  }

  void clear() {
    kept.clear();
    keptBytes = 0;
  }

  @Override
  public Optional<RecordHeader> readHeader(RowKey key) {
    Kept known = kept.get(key);
    return known == null ? rows.readHeader(key) : known.row.map(StoredRecord::header);
  }

  @Override
  public Optional<StoredRecord> read(RowKey key) {
    Kept known = kept.get(key);
    return known != null && known.isWhole ? known.row : rows.read(key);
  }
}
