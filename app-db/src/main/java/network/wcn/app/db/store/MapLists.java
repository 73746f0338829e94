package network.wcn.app.db.store;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.KeyPosition;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.handler.MapSweep;
import network.wcn.domain.replication.handler.PurgeList;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;

/** Keeps a database's {@link PurgeList} and its list of {@link MapSweep}s complete. */
final class MapLists {
  private static final List<MapKey> KEYS = List.of(PurgeList.KEY, MapSweep.PENDING_SWEEPS);

  private MapLists() {}

  /** Appends the entries for each map header among {@code merges}. */
  static List<Merge> withEntries(List<Merge> merges) {
    List<Merge> entries = new ArrayList<>(0);
    BiConsumer<RecordKey, StoredRecord> add = (key, entry) -> entries.add(new Merge(key, entry));
    for (Merge merge : merges) {
      if (merge.key().namespace().equals(Namespace.OF_MAP_HEADERS)) {
        PurgeList.entriesFor(merge.key(), merge.incoming()).forEach(add);
      }
    }
    return entries.isEmpty() ? merges : Stream.concat(merges.stream(), entries.stream()).toList();
  }

  /**
   * Returns {@code ranges} without the positions of the lists, which name maps of all shards. A
   * list goes with its shard only if a client's key has the same position, since that must not
   * stay.
   */
  static List<PositionRange> withoutLists(RecordStore store, List<PositionRange> ranges) {
    List<PositionRange> left = ranges;
    for (MapKey list : KEYS) {
      long position = KeyPosition.of(list.key());
      if (ranges.stream().anyMatch(range -> range.contains(position))
          && holdsOnlyEntries(store, position)) {
        left = left.stream().flatMap(range -> without(range, position)).toList();
      }
    }
    return left;
  }

  private static boolean holdsOnlyEntries(RecordStore store, long position) {
    Set<Namespace> found = new HashSet<>();
    store
        .export(new PositionRange(position, position))
        .forEach(record -> found.add(record.key().namespace()));
    return found.equals(Set.of(Namespace.OF_NODES));
  }

  private static Stream<PositionRange> without(PositionRange range, long position) {
    if (!range.contains(position)) {
      return Stream.of(range);
    }
    return Stream.concat(
        position == range.first()
            ? Stream.empty()
            : Stream.of(new PositionRange(range.first(), position - 1)),
        position == range.last()
            ? Stream.empty()
            : Stream.of(new PositionRange(position + 1, range.last())));
  }
}
