package network.wcn.domain.client.update;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** A cache that evicts the key which was stored least recently. Thread-safe. */
final class LruCache<K, V> {
  private final int maxKeys;
  private final SequencedMap<K, V> values = new LinkedHashMap<>();

  LruCache(int maxKeys) {
    if (maxKeys < 1) {
      throw new IllegalArgumentException("a cache needs room for a key, got " + maxKeys);
    }
    this.maxKeys = maxKeys;
  }

  synchronized Optional<V> find(K key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Returns the value of the other key that {@link #put} would evict, if there is one. */
  synchronized Optional<V> evictedBy(K key) {
    return values.size() < maxKeys || values.containsKey(key)
        ? Optional.empty()
        : Optional.of(values.firstEntry().getValue());
  }

  synchronized void put(K key, V value) {
    values.putLast(key, value);
    if (values.size() > maxKeys) {
      values.pollFirstEntry();
    }
  }
}
