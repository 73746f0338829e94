package network.wcn.tck.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.StoreMetric;
import network.wcn.port.storage.engine.OpenGate;
import network.wcn.port.time.WallClock;

/**
 * An in-memory storage engine for tests, with switches that simulate failures.
 *
 * <p>Its records are on a {@link FakeDisk}, and outlive the store. There is no background GC: only
 * {@link #purge} removes dead records, so tests are repeatable.
 */
public class FakeRecordStore implements RecordStore {
  public static final int LONGEST_KEY_BYTES = 1 << 20;

  private final FakeDisk disk;
  private final WallClock clock;
  private final Deque<StoreException.Kind> failures = new ArrayDeque<>();
  private Optional<List<StoreMetric>> metrics = Optional.empty();
  private boolean closed;

  /** Opens and locks {@code disk}. Only one store can have it open at a time. */
  @SuppressWarnings("this-escape") // The disk only keeps a reference to this store.
  public FakeRecordStore(FakeDisk disk, WallClock clock) {
    this.disk = disk;
    this.clock = clock;
    disk.take(this);
  }

  /** Makes the next call fail without effect. Repeated calls queue further failures. */
  public synchronized void failNext(StoreException.Kind kind) {
    failures.add(kind);
  }

  public synchronized void setMetrics(List<StoreMetric> reported) {
    metrics = Optional.of(List.copyOf(reported));
  }

  /** Returns the number of stored records, including tombstones and expired ones. */
  public final synchronized int size() {
    return disk.rows().size();
  }

  private synchronized void checkUsable() {
    if (closed) {
      throw new StoreException(StoreException.Kind.CLOSED, "the store was closed");
    }
    StoreException.Kind failure = failures.poll();
    if (failure != null) {
      throw new StoreException(failure, "told to fail");
    }
  }

  @Override
  public int longestKeyBytes() {
    return LONGEST_KEY_BYTES;
  }

  @Override
  public synchronized Optional<StoredRecord> read(RecordKey key) {
    checkUsable();
    return stored(key);
  }

  private Optional<StoredRecord> stored(RecordKey key) {
    return Optional.ofNullable(disk.rows().get(SortKey.of(key))).map(ExportedRecord::record);
  }

  @Override
  public Optional<RecordHeader> readHeader(RecordKey key) {
    return read(key).map(StoredRecord::header);
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    for (ExportedRecord row : fieldsOf(map, after)) {
      Bytes field = ((RecordKey.Field) row.key()).field();
      StoredRecord stored = row.record();
      if (!visitor.visit(field, stored.header(), stored.payload().size(), stored::payload)) {
        return;
      }
    }
  }

  private synchronized List<ExportedRecord> fieldsOf(MapKey map, Optional<Bytes> after) {
    checkUsable();
    SortKey from = SortKey.of(map.field(after.orElse(Bytes.empty())));
    List<ExportedRecord> rows = new ArrayList<>();
    for (var entry : disk.rows().tailMap(from, after.isEmpty()).entrySet()) {
      if (!entry.getKey().isOf(map)) {
        break;
      }
      rows.add(entry.getValue());
    }
    return rows;
  }

  @Override
  public synchronized List<MergeResult> apply(List<Merge> merges) {
    checkUsable();
    return merges.stream().map(this::merge).toList();
  }

  private MergeResult merge(Merge merge) {
    if (merge.key().sizeBytes() > LONGEST_KEY_BYTES) {
      return MergeResult.tooLong(merge.key(), LONGEST_KEY_BYTES);
    }
    Optional<StoredRecord> stored = stored(merge.key());
    StoredRecord merged = stored.map(row -> row.merge(merge.incoming())).orElse(merge.incoming());
    disk.rows().put(SortKey.of(merge.key()), new ExportedRecord(merge.key(), merged));
    return MergeResult.of(!stored.equals(Optional.of(merged)));
  }

  @Override
  public synchronized ExportCursor export(PositionRange range, Optional<RecordKey> from) {
    checkUsable();
    Iterator<ExportedRecord> rows =
        disk.rows().entrySet().stream()
            .filter(row -> range.contains(row.getKey().position()))
            .filter(row -> from.isEmpty() || row.getKey().compareTo(SortKey.of(from.get())) >= 0)
            .map(Map.Entry::getValue)
            .toList()
            .iterator();
    ExportCursor cursor =
        new ExportCursor() {
          @Override
          public Optional<ExportedRecord> next() {
            checkUsable();
            return rows.hasNext() ? Optional.of(rows.next()) : Optional.empty();
          }

          @Override
          public void close() {}
        };
    return new OpenGate().guard(cursor);
  }

  @Override
  public void probe() {
    checkUsable();
  }

  @Override
  public void checkBackground() {
    checkUsable();
  }

  @Override
  public synchronized void forget(List<PositionRange> ranges) {
    checkUsable();
    disk.rows()
        .keySet()
        .removeIf(sortKey -> ranges.stream().anyMatch(range -> range.contains(sortKey.position())));
  }

  @Override
  public synchronized void purge() {
    checkUsable();
    long now = clock.unixSeconds();
    disk.rows()
        .replaceAll((_, row) ->
            new ExportedRecord(row.key(), afterGc(row.record(), now).orElse(row.record())));
    disk.rows().values().removeIf(row -> afterGc(row.record(), now).isEmpty());
  }

  /** Returns what remains of {@code row} after GC by the rules of {@link Retention}. */
  static Optional<StoredRecord> afterGc(StoredRecord row, long now) {
    return switch (Retention.STANDARD.verdictOn(row.header(), now)) {
      case KEEP -> Optional.of(row);
      case DROP_PAYLOAD ->
          Optional.of(new StoredRecord(Retention.withoutPayload(row.header()), Bytes.empty()));
      case REMOVE -> Optional.empty();
    };
  }

  @Override
  public synchronized List<StoreMetric> metrics() {
    checkUsable();
    return metrics.orElseGet(() -> List.of(new StoreMetric("wcn_fake_records", size())));
  }

  @Override
  public synchronized void close() {
    closed = true;
    disk.release(this);
  }
}
