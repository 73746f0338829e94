package network.wcn.domain.replication.reads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;

/**
 * Caches a summary of each segment of a database's large maps, so that renewing a TTL does not read
 * every field again. Nothing is saved, and a missing segment only makes a scan slower. Thread-safe.
 */
public final class FieldSummaries {
  private static final int SEGMENT_FIELDS = 1_024;

  /** Above this size, the maps that were scanned longest ago are evicted. */
  private static final long MAX_BYTES = 8 << 20;

  private static final int SEGMENT_OVERHEAD_BYTES = 200;

  /** A cursor is empty before the first field. */
  private static final Comparator<Optional<Bytes>> CURSOR_ORDER =
      Comparator.comparing(
          cursor -> cursor.orElse(null), Comparator.nullsFirst(FieldOrder.INSTANCE));

  /** The fields after a cursor, up to and including {@code last}. */
  record Segment(Bytes last, FieldFilter.Summary summary) {}

  private final int segmentFields;
  private final SequencedMap<MapKey, OfMap> maps = new LinkedHashMap<>();
  private long totalBytes;

  public FieldSummaries() {
    this(SEGMENT_FIELDS);
  }

  public FieldSummaries(int segmentFields) {
    this.segmentFields = segmentFields;
  }

  int segmentFields() {
    return segmentFields;
  }

  /** Must be called for every record that the database has merged, before it is acknowledged. */
  public void onStored(RecordKey key, RecordHeader incoming) {
    if (key instanceof RecordKey.Field field) {
      synchronized (this) {
        OfMap map = maps.isEmpty() ? null : maps.get(field.map());
        if (map != null) {
          map.onStored(field.field(), incoming);
        }
      }
    }
  }

  /** Must be called if the store has gained records in any other way, such as a restore. */
  public synchronized void clear() {
    maps.clear();
    totalBytes = 0;
  }

  /** Begins a scan. Writes from now on count for every segment that it adds. */
  synchronized Scan open(MapKey key, FieldFilter filter) {
    OfMap map = maps.get(key);
    if (map == null || !map.filter.hasSummariesFor(filter)) {
      evict(key);
      map = new OfMap(filter);
    }
    maps.putLast(key, map);
    Scan scan = new Scan(key, map);
    map.scans.add(scan);
    return scan;
  }

  private void evict(MapKey key) {
    OfMap evicted = maps.remove(key);
    totalBytes -= evicted == null ? 0 : evicted.bytes;
  }

  private static final class OfMap {
    private final FieldFilter filter;
    private final NavigableMap<Optional<Bytes>, Segment> segments = new TreeMap<>(CURSOR_ORDER);
    private final List<Scan> scans = new ArrayList<>();
    private long bytes;

    OfMap(FieldFilter filter) {
      this.filter = filter;
    }

    void onStored(Bytes field, RecordHeader incoming) {
      FieldFilter.Summary written = filter.summaryOf(incoming);
      scans.forEach(scan -> scan.written = scan.written.and(written));
      var entry = segments.lowerEntry(Optional.of(field));
      if (entry != null && FieldOrder.INSTANCE.compare(field, entry.getValue().last) <= 0) {
        segments.put(
            entry.getKey(),
            new Segment(entry.getValue().last, entry.getValue().summary.and(written)));
      }
    }
  }

  /** One scan's access to the segments of a map. */
  final class Scan implements AutoCloseable {
    private final MapKey key;
    private final OfMap map;
    private FieldFilter.Summary written = FieldFilter.Summary.EMPTY;

    private Scan(MapKey key, OfMap map) {
      this.key = key;
      this.map = map;
    }

    /** Returns the segment that has the fields directly after {@code cursor}, if it is cached. */
    Optional<Segment> segmentAfter(Optional<Bytes> cursor) {
      synchronized (FieldSummaries.this) {
        return Optional.ofNullable(map.segments.floorEntry(cursor))
            .map(Map.Entry::getValue)
            .filter(segment -> CURSOR_ORDER.compare(cursor, Optional.of(segment.last)) < 0);
      }
    }

    /** Adds a segment that this scan has read, and shortens or drops those that overlap it. */
    void add(Optional<Bytes> cursor, Segment read) {
      synchronized (FieldSummaries.this) {
        if (!map.equals(maps.get(key))) {
          return;
        }
        Optional<Bytes> end = Optional.of(read.last);
        int countBefore = map.segments.size();
        segmentAfter(end).ifPresent(rest -> map.segments.put(end, rest));
        var before = map.segments.lowerEntry(cursor);
        if (before != null
            && CURSOR_ORDER.compare(cursor, Optional.of(before.getValue().last)) < 0) {
          map.segments.put(
              before.getKey(), new Segment(cursor.orElseThrow(), before.getValue().summary));
        }
        map.segments.subMap(cursor, end).clear();
        map.segments.put(cursor, new Segment(read.last, read.summary.and(written)));
        account(
            map.segments.size() > countBefore
                ? SEGMENT_OVERHEAD_BYTES + key.key().size() + read.last.size()
                : 0);
      }
    }

    private void account(int addedBytes) {
      map.bytes += addedBytes;
      totalBytes += addedBytes;
      while (totalBytes > MAX_BYTES) {
        evict(maps.firstEntry().getKey());
      }
    }

    @Override
    public void close() {
      synchronized (FieldSummaries.this) {
        map.scans.remove(this);
        if (map.scans.isEmpty() && map.segments.isEmpty()) {
          maps.remove(key, map);
        }
      }
    }
  }
}
