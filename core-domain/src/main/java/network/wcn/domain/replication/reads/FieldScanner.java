package network.wcn.domain.replication.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMetadata;

/**
 * Finds the fields of one replica's map that a {@link FieldFilter} selects. It reads no values, and
 * skips the segments that {@link FieldSummaries} rules out. An instance is used once.
 */
public final class FieldScanner implements FieldVisitor {
  /** The limit for the names in one answer; the first name may be larger. */
  private static final int MAX_NAME_BYTES = 256 << 10;

  private final FieldFilter filter;
  private final FieldSummaries summaries;
  private final int maxNames;
  private final List<Bytes> names = new ArrayList<>();
  private long nameBytes;
  private boolean hasMoreNames;
  private int fieldsLeft;
  private Optional<Bytes> cursor = Optional.empty();
  private FieldFilter.Summary segment = FieldFilter.Summary.EMPTY;
  private int segmentSize;

  private boolean isSegmentComplete;

  public FieldScanner(FieldFilter filter, PageLimits limits, FieldSummaries summaries) {
    this.filter = filter;
    this.summaries = summaries;
    this.maxNames = Math.min(limits.maxEntries(), KeySelection.MAX_MAP_FIELDS);
    this.fieldsLeft = limits.maxCounted();
  }

  /** Scans until the map ends, the answer is full, or the limit of fields has been read. */
  public ReplicaMetadata.OfFields scan(RecordReader records, MapKey map, Optional<Bytes> after) {
    FieldFilter.Summary scanned = FieldFilter.Summary.EMPTY;
    cursor = after;
    try (FieldSummaries.Scan cache = summaries.open(map, filter)) {
      do {
        scanned = scanned.and(nextSegment(records, map, cache));
      } while (cursor.isPresent() && fieldsLeft > 0 && !isFull());
    }
    return new ReplicaMetadata.OfFields(
        new RecordVersion(scanned.highestMicros()),
        names,
        hasMoreNames,
        isFull() ? Optional.of(names.getLast()) : cursor);
  }

  private boolean isFull() {
    return hasMoreNames && !filter.selectsAll();
  }

  /** Moves the cursor past one segment, or empties it at the end of the map. */
  private FieldFilter.Summary nextSegment(
      RecordReader records, MapKey map, FieldSummaries.Scan cache) {
    Optional<Bytes> start = cursor;
    Optional<FieldSummaries.Segment> cached = cache.segmentAfter(start);

    if (cached.isPresent() && (hasMoreNames || !filter.selectsAnyOf(cached.get().summary()))) {
      cursor = cached.map(FieldSummaries.Segment::last);
      return cached.get().summary();
    }
    segment = FieldFilter.Summary.EMPTY;
    segmentSize = 0;
    isSegmentComplete = false;
    records.visitMap(map, start, this);
    if (isSegmentComplete) {
      cache.add(start, new FieldSummaries.Segment(cursor.orElseThrow(), segment));
    } else {
      cursor = Optional.empty();
    }
    return segment;
  }

  @Override
  public boolean visit(Bytes field, RecordHeader header, int size, Supplier<Bytes> payload) {
    FieldFilter.Summary summary = filter.summaryOf(header);
    if (filter.selectsAnyOf(summary)) {
      hasMoreNames = names.size() == maxNames || nameBytes >= MAX_NAME_BYTES;
      if (!hasMoreNames) {
        names.add(field);
        nameBytes += field.size();
      }
    }
    segment = segment.and(summary);
    cursor = Optional.of(field);
    fieldsLeft--;
    isSegmentComplete = ++segmentSize == summaries.segmentFields();
    return !isSegmentComplete;
  }
}
