package network.wcn.domain.record;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Merges a batch of incoming records with stored ones, and tells a storage engine what to write.
 *
 * <p>To save reads, it looks up each key once, and reads a stored value only if the merge needs it.
 * If a key comes several times, each merge builds on the one before.
 *
 * @param <K> the engine's own form of a key, with equality by content
 */
public final class MergeBatch<K> {
  /** Access to the records that the engine has stored. */
  public interface Stored<K> {
    /** Returns the header under {@code key}, including that of a tombstone or an expired value. */
    Optional<RecordHeader> readHeader(K key);

    /** Returns the record under {@code key}, including a tombstone or an expired value. */
    Optional<StoredRecord> read(K key);
  }

  private final Stored<K> stored;
  private final Map<K, Slot> slots = new LinkedHashMap<>();

  /** The merged record of one key of the batch, and whether it must be written. */
  private static final class Slot {
    private @Nullable RecordHeader header;
    private @Nullable StoredRecord row;
    private boolean changed;

    private Slot(@Nullable RecordHeader header) {
      this.header = header;
    }

    private boolean put(StoredRecord merged) {
      boolean differs = !merged.equals(row);
      changed |= differs;
      row = merged;
      header = merged.header();
      return differs;
    }
  }

  public MergeBatch(Stored<K> stored) {
    this.stored = stored;
  }

  /**
   * Like {@link #merge}, without a lookup: {@code incoming} is known to supersede what the engine
   * has stored.
   */
  public boolean mergeNewest(K key, StoredRecord incoming) {
    slots.computeIfAbsent(key, unused -> new Slot(null));
    return merge(key, incoming);
  }

  /** Merges {@code incoming} into the record at {@code key}; returns whether that changed it. */
  public boolean merge(K key, StoredRecord incoming) {
    Slot slot =
        slots.computeIfAbsent(key, wanted -> new Slot(stored.readHeader(wanted).orElse(null)));
    if (slot.row != null) {
      return slot.put(slot.row.merge(incoming));
    }
    RecordHeader header = slot.header;
    if (header == null) {
      return slot.put(incoming);
    }
    if (StoredRecord.leavesUnchanged(header, incoming.header())) {
      return false;
    }
    if (StoredRecord.needsPayload(header, incoming.header())) {
      // The record may have been deleted since its header was read.
      Optional<StoredRecord> row = stored.read(key);
      slot.row = row.orElse(null);
      return slot.put(row.map(existing -> existing.merge(incoming)).orElse(incoming));
    }
    return slot.put(StoredRecord.of(header).merge(incoming));
  }

  /** Returns how many records the batch has changed. */
  public int changes() {
    return (int) slots.values().stream().filter(slot -> slot.changed).count();
  }

  /**
   * Passes each changed record to {@code writer}, in the order in which the keys first appeared.
   */
  public void forEachChange(BiConsumer<K, StoredRecord> writer) {
    slots.forEach((key, slot) -> {
      if (slot.changed && slot.row != null) {
        writer.accept(key, slot.row);
      }
    });
  }
}
