package network.wcn.gateway.store;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyVersion;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.KeySnapshot;

/** A key that one connection has watched. Safe for use by several threads. */
public final class WatchedKey {
  /** After this long, a key counts as changed, because replicas no longer tell what was deleted. */
  private static final long MAX_MILLIS = KeySnapshot.STAMP_MEMORY.minusMinutes(5).toMillis();

  private final Store store;
  private final Bytes key;
  private volatile Optional<Seen> first = Optional.empty();

  private record Seen(Optional<KeyVersion> version, long unixMillis) {}

  public WatchedKey(Store store, Bytes key) {
    this.store = store;
    this.key = key;
  }

  public Store store() {
    return store;
  }

  public Bytes key() {
    return key;
  }

  /** Reads the versions with which later ones are compared. If that fails, no key is watched. */
  public static void begin(List<WatchedKey> keys, Store current) {
    List<Seen> seen = Store.inParallel(keys, each -> each.seenIn(current));
    for (int i = 0; i < keys.size(); i++) {
      keys.get(i).first = Optional.of(seen.get(i));
    }
  }

  public boolean hasBegun() {
    return first.isPresent();
  }

  /** Returns whether the key is unchanged since {@link #begin}. */
  public boolean isUnchangedIn(Store current) {
    Seen before = first.orElseThrow();
    Seen now = seenIn(current);
    return now.version.equals(before.version) && now.unixMillis - before.unixMillis < MAX_MILLIS;
  }

  private Seen seenIn(Store current) {
    return current.read(
        key, Wanted.STAMP, step -> new Seen(step.key(key).version(), step.nowUnixMillis()));
  }
}
