package network.wcn.domain.replication.listing;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.map.MapState;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageResponse;
import org.jspecify.annotations.Nullable;

/**
 * Finds a page of a namespace's keys in one database.
 *
 * <p>Records are stored in shard order, so the scan reads the records of all namespaces. It scans
 * ever wider ranges of shards, until the page is full or the scan reaches its cost limit.
 */
public final class KeyScan {
  /** No further range is begun after this many records. The last range may scan as many again. */
  static final long MAX_COST = 10_000;

  /** How much wider than all earlier ranges the next one can be. Each costs a snapshot. */
  private static final int MAX_GROWTH = 15;

  /** This many bytes count as one record. */
  private static final int BYTES_PER_COST = 1_024;

  /** After this many fields of one map, it is cheaper to seek past the rest. */
  static final int MAX_FIELDS_BEFORE_SEEK = 64;

  /** A database's records, including tombstones and expired ones. */
  @FunctionalInterface
  public interface Records {
    /**
     * Passes the records of {@code shards} to {@code visitor} in {@link
     * network.wcn.domain.record.RecordOrder}, until it returns false.
     *
     * @param from where to begin, which need not exist
     */
    void walk(
        ShardSet.Range shards,
        Optional<RecordKey> from,
        BiPredicate<RecordKey, StoredRecord> visitor);

    /** Returns the records of an in-memory map, which must be sorted in that same order. */
    static Records of(NavigableMap<RecordKey, StoredRecord> all) {
      return (shards, from, visitor) -> {
        for (Map.Entry<RecordKey, StoredRecord> entry :
            from.map(first -> all.tailMap(first, true)).orElse(all).entrySet()) {
          int shard = ShardId.of(entry.getKey().key()).index();
          if (shard >= shards.first().index()
              && shard <= shards.last().index()
              && !visitor.test(entry.getKey(), entry.getValue())) {
            return;
          }
        }
      };
    }
  }

  /** A key is listed if it is live by either clock, and is sure only if it is by the replica's. */
  public record Times(long coordinatorUnixMillis, long clockUnixMillis) {}

  private final Operation.ListKeys list;
  private final RecordReader headers;
  private final Times times;
  private final Map<MapKey, MapState> maps = new HashMap<>();
  private final Map<ListedKey, ListedKey> byName = new LinkedHashMap<>();
  private long cost;
  private @Nullable MapKey currentMap;
  private int fieldsScanned;
  private Optional<RecordKey> seekTarget = Optional.empty();

  private KeyScan(Operation.ListKeys list, RecordReader headers, Times times) {
    this.list = list;
    this.headers = headers;
    this.times = times;
  }

  /** Returns a database's answer to {@code list}. */
  public static StorageResponse answer(
      Operation.ListKeys list,
      Records records,
      RecordReader headers,
      Supplier<MissingShards> missing,
      Times times) {
    if (missing.get().shards().isEmpty()) {
      StorageResponse page = new KeyScan(list, headers, times).scan(records);
      // Check again, because a backup may have been restored during the scan.
      if (missing.get().shards().isEmpty()) {
        return page;
      }
    }
    return StorageResponse.of(Refusal.refilling());
  }

  private StorageResponse scan(Records records) {
    int nextShard = list.from().index();
    while (nextShard < ShardId.COUNT && cost < MAX_COST && byName.size() < KeyPages.countOf(list)) {
      int end = Math.min(nextShard + nextWidth(nextShard - list.from().index()), ShardId.COUNT);
      ShardSet.Range shards = new ShardSet.Range(new ShardId(nextShard), new ShardId(end - 1));
      do {
        Optional<RecordKey> from = seekTarget;
        seekTarget = Optional.empty();
        records.walk(shards, from, this::visit);
      } while (seekTarget.isPresent());
      nextShard = end;
    }
    return KeyPages.firstPage(list, byName.values(), nextShard);
  }

  /** Returns how many shards should fill the page, if they are like the ones so far. */
  private int nextWidth(long scannedShards) {
    long toFill = scannedShards * (KeyPages.countOf(list) - byName.size()) / (byName.size() + 1);
    long affordable = scannedShards * MAX_COST / (cost + 1);
    // The margin usually saves one more range.
    long wanted = Math.min(toFill + scannedShards / 16, affordable);
    return (int) Math.max(1, Math.min(wanted, MAX_GROWTH * scannedShards));
  }

  private boolean visit(RecordKey key, StoredRecord record) {
    cost += 1 + (key.sizeBytes() + record.payload().size()) / BYTES_PER_COST;
    if (key instanceof RecordKey.Field field) {
      fieldsScanned = field.map().equals(currentMap) ? fieldsScanned + 1 : 1;
      currentMap = field.map();
      seekTarget =
          fieldsScanned == MAX_FIELDS_BEFORE_SEEK ? positionAfterMap(field) : Optional.empty();
    }
    if (key.namespace().equals(list.namespace()) && key.key().startsWith(list.prefix())) {
      collectKey(key, record.header());
    }
    return seekTarget.isEmpty();
  }

  private void collectKey(RecordKey key, RecordHeader header) {
    ListedKey name = new ListedKey(key.key(), key instanceof RecordKey.Field, ListedKey.UNSURE);
    MapState map =
        key instanceof RecordKey.Field field
            ? maps.computeIfAbsent(field.map(), each -> MapState.read(headers, each))
            : MapState.NONE;
    if (map.shows(header, times.clockUnixMillis)) {
      ListedKey live = new ListedKey(name.key(), name.isMap(), evidenceOf(key, header));
      byName.merge(name, live, (first, unused) -> first.isSure() ? first : live);
    } else if (seekTarget.isPresent()
        || (header.isLiveAtMillis(Math.min(times.coordinatorUnixMillis, times.clockUnixMillis))
            && !map.header().hides(header))) {
      // The key may still be live: in a field that the seek skips, by the other clocks, or because
      // this replica has missed a renewal of the map.
      byName.putIfAbsent(name, name);
    }
  }

  /**
   * Returns a fingerprint that shows the coordinator whether replicas have listed the same record.
   */
  private static long evidenceOf(RecordKey key, RecordHeader header) {
    Bytes field = key instanceof RecordKey.Field fieldKey ? fieldKey.field() : Bytes.empty();
    return Hashing.xxh3_64().hashBytesToLong(field.unsafeArray()) ^ header.version().micros();
  }

  /**
   * Returns the first position after a map: the same key in the next namespace, if there is one.
   */
  private static Optional<RecordKey> positionAfterMap(RecordKey.Field field) {
    byte[] namespace = field.namespace().toBytes().toArray();
    for (int i = namespace.length - 1; i >= 0; i--) {
      if (++namespace[i] != 0) {
        return Optional.of(
            new RecordKey.Field(
                Namespace.fromBytes(Bytes.wrap(namespace)), field.key(), Bytes.empty()));
      }
    }
    return Optional.empty();
  }
}
