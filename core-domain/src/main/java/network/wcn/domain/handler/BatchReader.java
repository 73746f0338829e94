package network.wcn.domain.handler;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.index.RunVisitor;

/**
 * A database's records as a {@link GuardedWrite} sees them: with the results of the guarded writes
 * before it in the same batch, which are not in the store yet. Not thread-safe.
 */
public final class BatchReader implements RecordReader {
  private final RecordReader store;

  /** A result is merged with the stored record only if a later write reads that record. */
  private final Map<RecordKey, StoredRecord> decided = new HashMap<>();

  private final Map<MapKey, List<Bytes>> decidedFields = new HashMap<>();

  /** Begins a batch. */
  public BatchReader(RecordReader store) {
    this.store = store;
  }

  /** Adds a record that a guarded write of this batch merges into the store. */
  public void add(RecordKey key, StoredRecord incoming) {
    decided.merge(key, incoming, StoredRecord::merge);
    if (key instanceof RecordKey.Field field) {
      decidedFields.computeIfAbsent(field.map(), unused -> new ArrayList<>(2)).add(field.field());
    }
  }

  @Override
  public Optional<StoredRecord> read(RecordKey key) {
    Optional<StoredRecord> stored = store.read(key);
    StoredRecord incoming = decided.get(key);
    return incoming == null ? stored : Optional.of(stored.map(incoming::merge).orElse(incoming));
  }

  @Override
  public Optional<RecordHeader> readHeader(RecordKey key) {
    return decided.containsKey(key) ? read(key).map(StoredRecord::header) : store.readHeader(key);
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    NavigableSet<Bytes> pending = new TreeSet<>(FieldOrder.INSTANCE);
    pending.addAll(decidedFields.getOrDefault(map, List.of()));
    after.ifPresent(cursor -> pending.headSet(cursor, true).clear());
    FieldVisitor merging =
        (field, header, size, payload) -> {
          boolean isChanged = pending.contains(field);
          boolean continues =
              visitAll(map, pending.headSet(field, true), visitor)
                  && (isChanged || visitor.visit(field, header, size, payload));
          (continues ? pending.headSet(field, true) : pending).clear();
          return continues;
        };
    store.visitMap(
        map,
        after,
        visitor instanceof RunVisitor ofRuns
            ? ofRuns.with(
                merging,
                run -> run.last().stream().allMatch(last -> pending.headSet(last, true).isEmpty()))
            : merging);
    boolean unused = visitAll(map, pending, visitor);
  }

  private boolean visitAll(MapKey map, Set<Bytes> fields, FieldVisitor visitor) {
    for (Bytes field : fields) {
      StoredRecord record = read(map.field(field)).orElseThrow();
      if (!visitor.visit(field, record.header(), record.payload().size(), record::payload)) {
        return false;
      }
    }
    return true;
  }
}
