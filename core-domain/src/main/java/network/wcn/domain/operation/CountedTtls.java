package network.wcn.domain.operation;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.record.Expiration;

/**
 * The TTLs that a client has counted from its own idea of the time. The coordinator of an atomic
 * step counts them again from the replicas' time, so no client's clock ends a lock early.
 *
 * @param millisByEnd each TTL, by the {@link Expiration#unixMillis} that the client has written
 */
public record CountedTtls(SortedMap<Long, Long> millisByEnd) {
  public static final CountedTtls NONE = new CountedTtls(Collections.emptySortedMap());

  public CountedTtls {
    millisByEnd = Collections.unmodifiableSortedMap(new TreeMap<>(millisByEnd));
    for (long millis : millisByEnd.values()) {
      if (millis < 1 || millis >= Expiration.NEVER.unixMillis()) {
        throw new IllegalArgumentException("a TTL of " + millis + " ms is out of range");
      }
    }
  }

  /** Collects the TTLs of one update. Not thread-safe. */
  public static final class Collector {
    private final SortedMap<Long, Long> millisByEnd = new TreeMap<>();

    /** Notes that {@code end} stands for a TTL, and returns it. */
    public Expiration add(Expiration end, long ttlMillis) {
      if (end.isExplicit() && ttlMillis > 0 && ttlMillis < Expiration.NEVER.unixMillis()) {
        millisByEnd.merge(end.unixMillis(), ttlMillis, Math::max);
      }
      return end;
    }

    public boolean has(Expiration end) {
      return end.isExplicit() && millisByEnd.containsKey(end.unixMillis());
    }

    public CountedTtls toTtls() {
      return millisByEnd.isEmpty() ? NONE : new CountedTtls(millisByEnd);
    }
  }

  public boolean isEmpty() {
    return millisByEnd.isEmpty();
  }

  /** Returns {@code written} as counted from another time, if it stands for a TTL. */
  public Expiration countFrom(long unixMillis, Expiration written) {
    Long ttlMillis = written.isExplicit() ? millisByEnd.get(written.unixMillis()) : null;
    if (ttlMillis == null) {
      return written;
    }
    Expiration exact = endOf(unixMillis, ttlMillis);
    return written.isExact() ? exact : exact.withDetail(0);
  }

  private LiveRecord countFrom(long unixMillis, LiveRecord record) {
    return new LiveRecord(
        record.value(), countFrom(unixMillis, record.expiration()), record.version());
  }

  /** Returns {@code edit} with its expiration counted from another time. */
  public KeyChange.Edit countFrom(long unixMillis, KeyChange.Edit edit) {
    return switch (edit) {
      case KeyChange.Put put ->
          new KeyChange.Put(put.value(), countFrom(unixMillis, put.expiration()));
      case KeyChange.Expire change ->
          new KeyChange.Expire(countFrom(unixMillis, change.expiration()));
      case KeyChange.Delete unused -> edit;
    };
  }

  /** Returns {@code key} with its expirations counted from another time. */
  public KeySnapshot countFrom(long unixMillis, KeySnapshot key) {
    MapHeader header = key.header();
    Expiration ofMap = countFrom(unixMillis, header.expiration());
    return new KeySnapshot(
        key.unixMillis(),
        MapHeader.forClients(header.type(), ofMap, header.hasHeaderTtl()),
        key.named().stream().map(each -> each.map(live -> countFrom(unixMillis, live))).toList(),
        key.leading().stream()
            .map(entry -> new MapEntry(entry.field(), countFrom(unixMillis, entry.record())))
            .toList(),
        key.isWholeMap());
  }

  /** Returns the record that a compare-and-set has stored, given its answer. */
  public LiveRecord storedAs(Answer.Decided applied, LiveRecord written) {
    LiveRecord stored = new LiveRecord(written.value(), written.expiration(), applied.version());
    return applied.countedFromMillis() == 0
        ? stored
        : countFrom(applied.countedFromMillis(), stored);
  }

  /** Returns when the longest TTL ends if it counts from {@code unixMillis}. */
  public Optional<Expiration> latestFrom(long unixMillis) {
    return millisByEnd.values().stream().max(Long::compare).map(ttl -> endOf(unixMillis, ttl));
  }

  private static Expiration endOf(long unixMillis, long ttlMillis) {
    return Expiration.ofUnixMillis(
        Math.min(unixMillis + ttlMillis, Expiration.NEVER.unixMillis() - 1_000));
  }
}
