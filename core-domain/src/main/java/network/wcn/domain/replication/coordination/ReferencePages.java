package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.FieldOrder;

/**
 * The pages of one round of a {@link ReferenceFieldVote}, which show live fields only.
 *
 * <p>A field is live if a majority returns it, since at most a minority misses a delete. It is
 * absent if a majority lacks it, since at most a minority misses a write. A page proves nothing
 * about fields after its end. Fields are decided in order, up to the first undecided one.
 *
 * <pre>
 * A B C D E   v: returned, w: returned with a greater version, -: lacking, ?: no reply
 * v v v ? ?   v
 * v - - - ?   absent
 * v v - - ?   undecided: E knows whether it was written or deleted last
 * v v w w ?   w, once no further page can come
 * </pre>
 */
final class ReferencePages {
  private final int majority;
  private final List<MapPage> pages = new ArrayList<>();
  private final NavigableMap<Bytes, List<LiveRecord>> undecided =
      new TreeMap<>(FieldOrder.INSTANCE);
  private Optional<Bytes> decidedUntil;

  /** Prepares for pages that begin after {@code cursor}. */
  ReferencePages(Optional<Bytes> cursor, int majority) {
    this.decidedUntil = cursor;
    this.majority = majority;
  }

  /**
   * Returns whether the fields of {@code page} ascend from {@code cursor}, and a page that has a
   * successor is not empty.
   */
  static boolean isValid(MapPage page, Optional<Bytes> cursor) {
    Optional<Bytes> previous = cursor;
    for (MapEntry entry : page.entries()) {
      if (!follows(entry.field(), previous)) {
        return false;
      }
      previous = Optional.of(entry.field());
    }
    return !page.hasNext() || !page.entries().isEmpty();
  }

  private static boolean follows(Bytes field, Optional<Bytes> cursor) {
    return cursor.isEmpty() || FieldOrder.INSTANCE.compare(field, cursor.get()) > 0;
  }

  /** Adds a page that {@link #isValid}. */
  void add(MapPage page) {
    pages.add(page);
    for (MapEntry entry : page.entries()) {
      if (follows(entry.field(), decidedUntil)) {
        undecided.computeIfAbsent(entry.field(), unused -> new ArrayList<>()).add(entry.record());
      }
    }
  }

  /**
   * Decides on further fields, and returns the live ones among them.
   *
   * @param isLastPage whether no further page can come
   */
  List<MapEntry> takeDecided(boolean isLastPage) {
    List<MapEntry> live = new ArrayList<>();
    while (!undecided.isEmpty()) {
      Map.Entry<Bytes, List<LiveRecord>> next = undecided.firstEntry();
      Optional<LiveRecord> record = recordOfMajority(next.getValue(), isLastPage);
      if (record.isPresent()) {
        live.add(new MapEntry(next.getKey(), record.get()));
      } else if (pagesCovering(next.getKey()) - next.getValue().size() < majority) {
        // No majority has the field, and no majority lacks it: it is undecided.
        break;
      }
      decidedUntil = Optional.of(undecided.pollFirstEntry().getKey());
    }
    return live;
  }

  private Optional<LiveRecord> recordOfMajority(List<LiveRecord> copies, boolean isLastPage) {
    for (LiveRecord record : copies) {
      if (Collections.frequency(copies, record) >= majority) {
        return Optional.of(record);
      }
    }
    return copies.size() >= majority && isLastPage
        ? copies.stream()
            .max(
                Comparator.comparing(LiveRecord::version)
                    .thenComparingLong(record -> holdersOf(record.value(), copies)))
        : Optional.empty();
  }

  private static long holdersOf(Bytes value, List<LiveRecord> copies) {
    return copies.stream().filter(copy -> copy.value().equals(value)).count();
  }

  private int pagesCovering(Bytes field) {
    int count = 0;
    for (MapPage page : pages) {
      if (!page.hasNext() || !follows(field, Optional.of(page.entries().getLast().field()))) {
        count++;
      }
    }
    return count;
  }

  /** Returns the cursor for the next round. */
  Optional<Bytes> decidedUntil() {
    return decidedUntil;
  }

  /** Returns whether all fields up to the map's end are decided. */
  boolean isMapDecided() {
    return undecided.isEmpty()
        && pages.stream().filter(page -> !page.hasNext()).count() >= majority;
  }

  /** Returns whether a page has ended before the first field that is not decided. */
  boolean needsNextPages() {
    return undecided.isEmpty() || pagesCovering(undecided.firstKey()) < pages.size();
  }
}
