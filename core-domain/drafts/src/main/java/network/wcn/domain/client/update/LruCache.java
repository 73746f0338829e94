package network.wcn.domain.client.update;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A cache in which each key hashes to one slot, and evicts the key that was there. Thread-safe. */
final class DirectMappedCache<K, V> {
  private record Entry<K, V>(K key, V value) {}

  private final int slotCount;

  @GuardedBy("this")
  private final List<@Nullable Entry<K, V>> slots;

  DirectMappedCache(int slotCount) {
    if (slotCount < 1) {
      throw new IllegalArgumentException("a cache needs at least one slot, got " + slotCount);
    }
    this.slotCount = slotCount;
    this.slots = new ArrayList<>(Collections.nCopies(slotCount, null));
  }

  Optional<V> find(K key) {
    Entry<K, V> entry = entryAt(slotOf(key));
    return entry != null && entry.key.equals(key) ? Optional.of(entry.value) : Optional.empty();
  }

  /** Returns the value of the other key that {@link #put} would evict, if there is one. */
  Optional<V> evictedBy(K key) {
    Entry<K, V> entry = entryAt(slotOf(key));
    return entry != null && !entry.key.equals(key) ? Optional.of(entry.value) : Optional.empty();
  }

  void put(K key, V value) {
    int slot = slotOf(key);
    synchronized (this) {
      slots.set(slot, new Entry<>(key, value));
    }
  }

  private int slotOf(K key) {
    return Math.floorMod(key.hashCode(), slotCount);
  }

  private synchronized @Nullable Entry<K, V> entryAt(int slot) {
    return slots.get(slot);
  }
}
