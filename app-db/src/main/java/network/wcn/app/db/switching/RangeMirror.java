package network.wcn.app.db.switching;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.switching.Difference;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;

/**
 * Finds the writes that make a copy equal to its source in one range of positions. Both list their
 * records in the same order, so this is a merge join, and holds no more than one batch in memory.
 */
final class RangeMirror {
  private static final int MAX_BATCH_RECORDS = 4_096;
  private static final int MAX_BATCH_BYTES = 4 << 20;

  /** Determines how the source and the copy differ at one key. */
  interface Comparison {
    Difference of(
        RecordKey key,
        Optional<StoredRecord> source,
        Optional<StoredRecord> copy,
        long nowUnixSeconds);
  }

  private final Comparison comparison;
  private final Consumer<List<Merge>> corrections;
  private final TransferPace pace;
  private final long nowUnixSeconds;

  private final List<Merge> batch = new ArrayList<>();
  private long batchBytes;
  private long records;
  private long bytes;
  private long copied;
  private long deleted;
  private long superseded;

  /** Prepares one run, which passes the writes for the copy to {@code corrections} in batches. */
  RangeMirror(
      Comparison comparison,
      Consumer<List<Merge>> corrections,
      TransferPace pace,
      long nowUnixSeconds) {
    this.comparison = comparison;
    this.corrections = corrections;
    this.pace = pace;
    this.nowUnixSeconds = nowUnixSeconds;
  }

  CopyCounts run(CopySource source, CopySource copy, PositionRange range) {
    try (ExportCursor sourceCursor = source.read(range);
        ExportCursor copyCursor = copy.read(range)) {
      SortedRecords sourceRecords = new SortedRecords(source.name(), sourceCursor);
      SortedRecords copyRecords = new SortedRecords(copy.name(), copyCursor);
      for (var key = lowerKey(sourceRecords, copyRecords);
          key.isPresent();
          key = lowerKey(sourceRecords, copyRecords)) {
        compare(key.get(), sourceRecords.take(key.get()), copyRecords.take(key.get()));
      }
    }
    flush();
    return new CopyCounts(records, bytes, copied, deleted, superseded);
  }

  private static Optional<RecordKey> lowerKey(SortedRecords left, SortedRecords right) {
    Optional<RecordKey> first = left.nextKey();
    Optional<RecordKey> second = right.nextKey();
    if (first.isEmpty() || second.isEmpty()) {
      return first.or(() -> second);
    }
    return RecordOrder.INSTANCE.compare(first.get(), second.get()) <= 0 ? first : second;
  }

  private void compare(RecordKey key, Optional<StoredRecord> source, Optional<StoredRecord> copy) {
    if (key.namespace().equals(Namespace.OF_NODES)) {
      return; // Skip the nodes' metadata, which describes only the database that holds it.
    }
    source.ifPresent(record -> count(key, record));
    switch (comparison.of(key, source, copy, nowUnixSeconds)) {
      case Difference.None _ -> {}
      case Difference.Superseded _ -> superseded++;
      case Difference.Outdated(StoredRecord record) -> {
        copied++;
        add(key, record);
      }
      case Difference.Deleted(StoredRecord tombstone) -> {
        deleted++;
        add(key, tombstone);
      }
    }
  }

  private void count(RecordKey key, StoredRecord record) {
    int sizeBytes = key.sizeBytes() + record.payload().size();
    bytes += sizeBytes;
    records += record.isLive(nowUnixSeconds) ? 1 : 0;
    if (!pace.await(sizeBytes, () -> true)) {
      throw new IllegalStateException("interrupted");
    }
  }

  private void add(RecordKey key, StoredRecord record) {
    batch.add(new Merge(key, record));
    batchBytes += key.sizeBytes() + record.payload().size();
    if (batch.size() >= MAX_BATCH_RECORDS || batchBytes >= MAX_BATCH_BYTES) {
      flush();
    }
  }

  private void flush() {
    if (!batch.isEmpty()) {
      corrections.accept(List.copyOf(batch));
    }
    batch.clear();
    batchBytes = 0;
  }

  /**
   * A cursor with a peekable next key. It checks the order, because a merge join of unsorted input
   * would delete records.
   */
  private static final class SortedRecords {
    private final String name;
    private final ExportCursor cursor;
    private Optional<ExportedRecord> next;

    SortedRecords(String name, ExportCursor cursor) {
      this.name = name;
      this.cursor = cursor;
      this.next = cursor.next();
    }

    Optional<RecordKey> nextKey() {
      return next.map(ExportedRecord::key);
    }

    /** Returns the next record and moves on, if it has this key. */
    Optional<StoredRecord> take(RecordKey key) {
      if (next.isEmpty() || !next.get().key().equals(key)) {
        return Optional.empty();
      }
      StoredRecord taken = next.get().record();
      next = cursor.next();
      if (next.isPresent() && RecordOrder.INSTANCE.compare(key, next.get().key()) >= 0) {
        throw new CopyException(
            CopyException.Kind.REFUSED, name + " does not list its records in their stored order");
      }
      return Optional.of(taken);
    }
  }
}
