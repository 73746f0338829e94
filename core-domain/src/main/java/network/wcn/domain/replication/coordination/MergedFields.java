package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.MapSummary;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;

/** Collects the live fields of a map read: into a page, or only their number. */
final class MergedFields {
  private final boolean isPage;
  private final int maxCount;
  private final List<MapEntry> entries = new ArrayList<>(0);
  private long count;
  private long sizeBytes;
  private boolean isFull;
  private MapSummary summary = MapSummary.EMPTY;

  MergedFields(Operation.MapRead read) {
    this.isPage = read instanceof Operation.HScan;
    this.maxCount =
        read instanceof Operation.HScan scan
            ? PageLimits.DEFAULT.entriesOf(scan)
            : PageLimits.DEFAULT.maxEntries();
  }

  /** Adds the next live field, if it fits. */
  void add(MapEntry entry) {
    count++;
    addSummary(
        new MapSummary(
            MapSummary.hashOf(entry.field(), entry.record().version()), /* deadSum= */ 0));
    sizeBytes += (long) entry.field().size() + entry.record().value().size();
    isFull |=
        isPage && (count > maxCount || (count > 1 && sizeBytes > PageLimits.DEFAULT.maxBytes()));
    if (isPage && !isFull) {
      entries.add(entry);
    }
  }

  void addCount(long liveFields) {
    count += liveFields;
  }

  void addSummary(MapSummary part) {
    summary = summary.and(part);
  }

  MapSummary summary() {
    return summary;
  }

  /**
   * Returns how many fields to request: those still missing, plus one that shows whether more
   * follow.
   */
  int fieldsToAskFor() {
    return maxCount - entries.size() + 1;
  }

  /** Returns whether a live field was found that does not fit into the page. */
  boolean isFull() {
    return isFull;
  }

  boolean hasEntries() {
    return !entries.isEmpty();
  }

  StorageResponse toResponse(boolean hasNext) {
    return StorageResponse.of(
        isPage ? new Answer.Page(new MapPage(entries, hasNext)) : new Answer.Cardinality(count));
  }
}
