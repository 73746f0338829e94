package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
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
 * v v w ? ?   undecided: w may be a stale value with the version of a TTL change
 * </pre>
 */
final class ReferencePages {
  private final int majority;
  private final boolean needsValues;
  private final List<MapPage> pages = new ArrayList<>();
  private final NavigableMap<Bytes, List<LiveRecord>> undecided =
      new TreeMap<>(FieldOrder.INSTANCE);
  private Optional<Bytes> decidedUntil;

  /** Prepares for pages that begin after {@code cursor}. A count needs no values. */
  ReferencePages(Optional<Bytes> cursor, int majority, boolean needsValues) {
    this.decidedUntil = cursor;
    this.majority = majority;
    this.needsValues = needsValues;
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
      Optional<LiveRecord> record = recordOfMajority(next.getKey(), next.getValue(), isLastPage);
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

  private Optional<LiveRecord> recordOfMajority(
      Bytes field, List<LiveRecord> copies, boolean isLastPage) {
    for (LiveRecord record : copies) {
      if (Collections.frequency(copies, record) >= majority) {
        return Optional.of(record);
      }
    }
    if (copies.size() < majority || !isLastPage) {
      return Optional.empty();
    }
    Predicate<LiveRecord> hasMajority = record -> holdersOf(record.value(), copies) >= majority;
    LiveRecord best =
        Collections.max(
            copies,
            Comparator.comparing(hasMajority::test)
                .thenComparing(LiveRecord::version)
                .thenComparingLong(record -> holdersOf(record.value(), copies)));
    return needsValues && mayBeOutvoted(best, field, copies) ? Optional.empty() : Optional.of(best);
  }

  /**
   * Returns whether the missing pages may give a rival the majority, as in {@link
   * ReferenceValueVote}.
   */
  private boolean mayBeOutvoted(LiveRecord best, Bytes field, List<LiveRecord> copies) {
    boolean isAlone = holdersOf(best.value(), copies) == 1;
    int replies = pagesCovering(field);
    return copies.stream()
        .filter(rival -> !rival.value().equals(best.value()))
        .filter(rival -> isAlone || rival.version().equals(best.version()))
        .anyMatch(rival -> replies - holdersOf(rival.value(), copies) < majority);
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
