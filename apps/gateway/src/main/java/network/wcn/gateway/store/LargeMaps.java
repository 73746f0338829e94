package network.wcn.gateway.store;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicIntegerArray;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeySelection;

/**
 * Remembers the maps that were too large for one atomic step, so that the next read does not list a
 * thousand fields to find that out. Keys displace each other. Thread-safe.
 */
public final class LargeMaps {
  private static final int SLOTS = 256;

  private final AtomicIntegerArray hashes = new AtomicIntegerArray(SLOTS);

  /** Counts a map, and returns its size if that is too large for one step. Blocks. */
  public OptionalLong countIfLarge(StoredHash map) {
    long size = map.size();
    if (size > KeySelection.MAX_NAMED_FIELDS) {
      add(map);
      return OptionalLong.of(size);
    }
    boolean _ = hashes.compareAndSet(slotOf(map.stored()), markOf(map.stored()), 0);
    return OptionalLong.empty();
  }

  /** Like {@link #countIfLarge}, but makes no call for a map that has not been large. */
  public OptionalLong countIfStillLarge(StoredHash map) {
    return hashes.get(slotOf(map.stored())) == markOf(map.stored())
        ? countIfLarge(map)
        : OptionalLong.empty();
  }

  public void add(StoredHash map) {
    hashes.set(slotOf(map.stored()), markOf(map.stored()));
  }

  private static int slotOf(Bytes key) {
    return Math.floorMod(key.hashCode(), SLOTS);
  }

  /** An empty slot holds 0. */
  private static int markOf(Bytes key) {
    return key.hashCode() | 1;
  }
}
