package network.wcn.adapter.rocksdb;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.record.MergeBatch;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.wire.stored.RowKey;

/**
 * Keeps the rows that were read for an update, so that its merge does not look them up again.
 *
 * <p>The store changes this only under its write lock, and clears it with every write. So only GC
 * can have changed a kept row, and merging with that row is the same as merging before the GC.
 * {@link ParallelLookups} reads with several threads while the lock's owner waits.
 */
final class RowsForUpdate implements MergeBatch.Stored<RowKey> {
  /** Rows beyond this total size are not kept. */
  private static final long MAX_BYTES = 2 << 20;

  private static final int ROW_OVERHEAD_BYTES = 256;

  private final MergeBatch.Stored<RowKey> rows;
  private final Map<RowKey, Optional<StoredRecord>> kept = new HashMap<>();
  private long keptBytes;

  RowsForUpdate(MergeBatch.Stored<RowKey> rows) {
    this.rows = rows;
  }

  Optional<StoredRecord> readAndKeep(RowKey key) {
    Optional<StoredRecord> row = rows.read(key);
    long payloadBytes = row.isPresent() ? row.get().payload().size() : 0;
    long bytes = payloadBytes + key.content().length + ROW_OVERHEAD_BYTES;
    if (keptBytes + bytes <= MAX_BYTES) {
      kept.put(key, row);
      keptBytes += bytes;
    } else {
      kept.remove(key);
    }
    return row;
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
    Optional<StoredRecord> row = kept.get(key);
    return row == null ? rows.readHeader(key) : row.map(StoredRecord::header);
  }

  @Override
  public Optional<StoredRecord> read(RowKey key) {
    Optional<StoredRecord> row = kept.get(key);
    return row == null ? rows.read(key) : row;
  }
}
