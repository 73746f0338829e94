package network.wcn.simulator.world;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;

/** The exact expirations that databases have stored. They show when a TTL was counted from. */
public final class StoredExpirations {
  private final Map<Namespace, NavigableSet<Long>> unixMillis = new HashMap<>();

  public void add(RecordKey key, StoredRecord record) {
    Optional<MapKey> map = MapHeader.mapOf(key);
    Expiration expiration =
        map.isPresent()
            ? MapHeader.of(Optional.of(record)).expiration()
            : record.header().expiration();
    if (expiration.isExact()) {
      of(map.map(MapKey::namespace).orElse(key.namespace())).add(expiration.unixMillis());
    }
  }

  public boolean has(Namespace namespace, long unixMillis) {
    return of(namespace).contains(unixMillis);
  }

  /** Returns the times within these bounds from which a stored TTL of this length counts. */
  public Stream<Long> startsOf(
      Namespace namespace, long ttlMillis, long fromMillis, long toMillis) {
    return of(namespace).subSet(fromMillis + ttlMillis, toMillis + ttlMillis + 1).stream()
        .map(end -> end - ttlMillis);
  }

  private NavigableSet<Long> of(Namespace namespace) {
    return unixMillis.computeIfAbsent(namespace, _ -> new TreeSet<>());
  }
}
