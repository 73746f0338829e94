package network.wcn.domain.replication.handler;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * Stores the result of the range writes in a header of format 1 in the map's fields, a page at a
 * time. Readers already see that result. But GC examines each record in isolation, so it needs the
 * result in order to free a cleared map, and to keep one whose TTL was extended.
 *
 * <p>A database keeps the list of pending sweeps in an internal map. An entry is stored in the same
 * batch as the header, so a restart cannot lose it.
 *
 * @param version the version of the range write for which the map is listed
 * @param after the last field that has been swept
 */
public record MapSweep(MapKey map, RecordVersion version, Optional<Bytes> after) {
  public static final MapKey PENDING_SWEEPS =
      new MapKey(Namespace.OF_NODES, Bytes.utf8("maps to sweep"));
  private static final int PAGE_FIELDS = 512;
  private static final int PAGE_BYTES = 4 << 20;

  /** The writes for one page, and the rest of the sweep, which runs once they are stored. */
  public record Page(Map<RecordKey, StoredRecord> writes, Optional<MapSweep> next) {}

  /** Returns the sweep that has to be listed when {@code incoming} is stored at {@code key}. */
  public static Optional<MapSweep> neededFor(RecordKey key, StoredRecord incoming) {
    return MapHeader.mapOf(key)
        .filter(unused -> !MapState.of(Optional.of(incoming)).isFormat2())
        .map(map ->
            new MapSweep(map, MapHeader.of(Optional.of(incoming)).rangeVersion(), Optional.empty()))
        .filter(sweep -> !sweep.version.isNone());
  }

  /** Returns the sweeps that are listed in a database. */
  public static List<MapSweep> listedIn(RecordReader records) {
    List<MapSweep> listed = new ArrayList<>();
    records.visitMap(
        PENDING_SWEEPS,
        Optional.empty(),
        (name, header, size, value) -> {
          if (header.kind() == PayloadKind.VALUE && name.size() >= Namespace.SIZE_BYTES) {
            listed.add(new MapSweep(mapOf(name), header.version(), Optional.empty()));
          }
          return true;
        });
    return listed;
  }

  /** Returns where this sweep is listed. */
  public RecordKey entryKey() {
    return PENDING_SWEEPS.field(nameOf(map));
  }

  static Bytes nameOf(MapKey map) {
    return map.namespace().toBytes().concat(map.key());
  }

  static MapKey mapOf(Bytes name) {
    return new MapKey(
        Namespace.fromBytes(name.slice(0, Namespace.SIZE_BYTES)),
        name.slice(Namespace.SIZE_BYTES, name.size()));
  }

  /** Returns the record that lists this sweep. */
  public StoredRecord entry() {
    return StoredRecord.value(Bytes.empty(), Expiration.NEVER, version);
  }

  /**
   * Returns the tombstone that deletes the entry after the last page. It loses to the entry of a
   * later range write.
   */
  public StoredRecord entryTombstone() {
    return StoredRecord.tombstone(version);
  }

  /** Returns the writes for the next fields. */
  public Page nextPage(RecordReader records) {
    MapHeader header = MapHeader.of(records.read(MapHeader.keyOf(map)));
    Map<RecordKey, StoredRecord> writes = new LinkedHashMap<>();
    PageEnd end = new PageEnd();
    records.visitMap(
        map,
        after,
        (field, fieldHeader, size, unused) -> {
          header.writeFor(fieldHeader).ifPresent(write -> writes.put(map.field(field), write));
          return end.addField(field, size);
        });
    return new Page(
        writes, end.lastField.map(field -> new MapSweep(map, version, Optional.of(field))));
  }

  /**
   * Finds the field at which a page is full. Values count towards its size, because a TTL change
   * makes the engine rewrite the value.
   */
  private static final class PageEnd {
    private int fields;
    private long bytes;
    private Optional<Bytes> lastField = Optional.empty();

    /** Counts a field, and returns whether the page has room for more. */
    boolean addField(Bytes field, int valueBytes) {
      bytes += field.size() + valueBytes;
      if (++fields == PAGE_FIELDS || bytes >= PAGE_BYTES) {
        lastField = Optional.of(field);
      }
      return lastField.isEmpty();
    }
  }
}
