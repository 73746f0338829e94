package network.wcn.adapter.lmdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.StoreException;
import network.wcn.wire.stored.RowKey;
import network.wcn.wire.stored.RowTable;
import org.lmdbjava.Cursor;
import org.lmdbjava.GetOp;
import org.lmdbjava.Txn;

/**
 * Makes room in LMDB's file: removes expired records and old marks of deletions (tombstones). Takes
 * some rows at a time, so that writes need not wait long. Damaged rows are only counted.
 */
final class LmdbSweep {
  private static final byte[] START = {};

  private final LmdbTables tables;

  private RowTable table = RowTable.RECORDS;
  private byte[] last = START;
  private long forgotten;
  private long damagedNow;
  private long damagedLast;
  private Optional<StoreException> damage = Optional.empty();
  private boolean isDamageTold;

  LmdbSweep(LmdbTables tables) {
    this.tables = tables;
  }

  long forgotten() {
    return forgotten;
  }

  /** Returns how many rows of the last whole walk, or already of this one, are damaged. */
  long damaged() {
    return Math.max(damagedLast, damagedNow);
  }

  /** Returns the fault of the first damaged row that was ever met, but only once. */
  Optional<StoreException> takeDamage() {
    if (isDamageTold) {
      return Optional.empty();
    }
    isDamageTold = damage.isPresent();
    return damage;
  }

  /**
   * Counts what {@code other}, which walked over everything, has done as if this had. Returns the
   * fault of the first damaged row that it met.
   */
  Optional<StoreException> add(LmdbSweep other) {
    forgotten += other.forgotten;
    damagedLast = other.damagedLast;
    return other.damage;
  }

  /**
   * Checks up to {@code rows} rows behind those of the last call, in one transaction. Returns
   * whether the last row was reached; the next call then begins at the first one.
   */
  boolean run(int rows, GcCutoff cutoff) {
    tables.env().readerCheck(); // Frees pages that were kept for readers of dead processes.
    if (cutoff.equals(GcCutoff.NONE) || rows == 0) {
      return true;
    }
    Judging judging = new Judging(cutoff);
    boolean isMoreLeft;
    try (Txn<ByteBuffer> transaction = tables.env().txnWrite()) {
      isMoreLeft = judging.read(transaction, rows);
      judging.write(transaction);
      transaction.commit();
    }
    forgotten += judging.removed;
    damagedNow += judging.damaged;
    last = judging.reached;
    return !isMoreLeft && beginNextTable();
  }

  /** Returns whether that is the first one again. */
  private boolean beginNextTable() {
    boolean wasLast = table == RowTable.FIELDS;
    if (wasLast) {
      damagedLast = damagedNow;
      damagedNow = 0;
    }
    table = wasLast ? RowTable.RECORDS : RowTable.FIELDS;
    last = START;
    return wasLast;
  }

  /** What one call of {@link #run} finds and does. */
  private final class Judging {
    private final GcCutoff cutoff;
    private final Map<RowKey, RecordHeader> outdated = new LinkedHashMap<>();
    private byte[] reached = last;
    private long removed;
    private long damaged;

    Judging(GcCutoff cutoff) {
      this.cutoff = cutoff;
    }

    /** Returns whether there are more rows in the table. */
    boolean read(Txn<ByteBuffer> transaction, int rows) {
      try (Cursor<ByteBuffer> cursor = tables.table(table).openCursor(transaction)) {
        boolean found = seek(cursor);
        for (int judged = 0; found && judged < rows; judged++) {
          reached = LmdbExport.bytes(cursor.key());
          byte[] key = LongKeys.restore(reached, cursor.val());
          sweep(new RowKey(table, key), LongKeys.row(key, cursor.val()));
          found = cursor.next();
        }
        return found;
      }
    }

    private boolean seek(Cursor<ByteBuffer> cursor) {
      if (last.length == 0) {
        return cursor.first();
      }
      boolean found = cursor.get(tables.key(last), GetOp.MDB_SET_RANGE);
      boolean isChecked = found && Arrays.equals(LmdbExport.bytes(cursor.key()), last);
      return isChecked ? cursor.next() : found;
    }

    private void sweep(RowKey key, ByteBuffer value) {
      try {
        RecordHeader header = CheckedRow.header(key, value);
        if (cutoff.verdictOn(header) != Retention.Verdict.KEEP) {
          outdated.put(key, header);
        }
      } catch (StoreException fault) {
        damaged++;
        damage = Optional.of(damage.orElse(fault));
      }
    }

    void write(Txn<ByteBuffer> transaction) {
      outdated.forEach((key, header) -> {
        if (cutoff.verdictOn(header) == Retention.Verdict.DROP_PAYLOAD) {
          tables.put(
              transaction, key, new StoredRecord(Retention.withoutPayload(header), Bytes.empty()));
        } else {
          tables.table(key.table()).delete(transaction, tables.key(key.content()));
          removed++;
        }
      });
    }
  }
}
