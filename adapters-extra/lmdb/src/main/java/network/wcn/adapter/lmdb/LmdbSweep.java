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
 * Runs GC in LMDB's file: removes expired records and old tombstones. It processes a limited number
 * of rows at a time, so that writes need not wait long. Damaged rows are only counted.
 */
final class LmdbSweep {
  private static final byte[] START = {};

  private final LmdbTables tables;

  private RowTable table = RowTable.RECORDS;
  private byte[] lastKey = START;
  private long purgedCount;
  private long damagedInThisPass;
  private long damagedInLastPass;
  private Optional<StoreException> damage = Optional.empty();
  private boolean isDamageReported;

  LmdbSweep(LmdbTables tables) {
    this.tables = tables;
  }

  long purgedCount() {
    return purgedCount;
  }

  /**
   * Returns the number of damaged rows in the last full pass, or in the current pass if that is
   * higher.
   */
  long damaged() {
    return Math.max(damagedInLastPass, damagedInThisPass);
  }

  /** Returns the fault of the first damaged row that was ever found, but only once. */
  Optional<StoreException> takeDamage() {
    if (isDamageReported) {
      return Optional.empty();
    }
    isDamageReported = damage.isPresent();
    return damage;
  }

  /**
   * Adds the counts of {@code other}, which has made a full pass, to this sweep. Returns the fault
   * of the first damaged row that {@code other} found.
   */
  Optional<StoreException> add(LmdbSweep other) {
    purgedCount += other.purgedCount;
    damagedInLastPass = other.damagedInLastPass;
    return other.damage;
  }

  /**
   * Checks up to {@code rows} rows in one transaction, continuing after the previous call. Returns
   * whether the last row was reached; the next call then starts a new pass.
   */
  boolean run(int rows, GcCutoff cutoff) {
    tables.env().readerCheck(); // Frees pages that were kept for readers of dead processes.
    if (cutoff.equals(GcCutoff.NONE) || rows == 0) {
      return true;
    }
    Step step = new Step(cutoff);
    boolean isMoreLeft;
    try (Txn<ByteBuffer> transaction = tables.env().txnWrite()) {
      isMoreLeft = step.read(transaction, rows);
      step.write(transaction);
      transaction.commit();
    }
    purgedCount += step.removed;
    damagedInThisPass += step.damaged;
    lastKey = step.reached;
    return !isMoreLeft && beginNextTable();
  }

  /** Moves to the next table, and returns whether that completed a pass. */
  private boolean beginNextTable() {
    boolean wasLast = table == RowTable.FIELDS;
    if (wasLast) {
      damagedInLastPass = damagedInThisPass;
      damagedInThisPass = 0;
    }
    table = wasLast ? RowTable.RECORDS : RowTable.FIELDS;
    lastKey = START;
    return wasLast;
  }

  /**
   * One call of {@link #run}: finds the outdated rows, and then removes them or drops their
   * payloads.
   */
  private final class Step {
    private final GcCutoff cutoff;
    private final Map<RowKey, RecordHeader> outdated = new LinkedHashMap<>();
    private byte[] reached = lastKey;
    private long removed;
    private long damaged;

    Step(GcCutoff cutoff) {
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
      if (lastKey.length == 0) {
        return cursor.first();
      }
      boolean found = cursor.get(tables.key(lastKey), GetOp.MDB_SET_RANGE);
      boolean isAtLastKey = found && Arrays.equals(LmdbExport.bytes(cursor.key()), lastKey);
      return isAtLastKey ? cursor.next() : found;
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
