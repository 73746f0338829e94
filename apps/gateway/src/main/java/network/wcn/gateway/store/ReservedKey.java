package network.wcn.gateway.store;

import network.wcn.domain.Bytes;

/**
 * A key of database 0 that begins with the reserved prefix of {@link Database}. Release 0.4.0 and
 * other clients store it unchanged; release 0.5.0 stores it escaped. The escaped record wins if
 * both exist. All methods block.
 *
 * <p>The key is <em>ambiguous</em> if its unchanged form could also be a key of another database,
 * an escaped key or a TTL note. Such a record is copy-on-write: the first write copies it to the
 * escaped location, and leaves a marker that keeps the original hidden after the copy is deleted or
 * expires.
 */
final class ReservedKey {
  // The marker's two values. A copy that fails halfway is not read, and the next write repeats it.
  private static final Bytes COPYING = Bytes.utf8("copying");
  private static final Bytes COPIED = Bytes.utf8("copied");

  private final Store store;
  private final Bytes unchanged;
  private final Bytes escaped;
  private final boolean isAmbiguous;
  private final Cell marker;

  ReservedKey(Store store, Bytes key) {
    this.store = store;
    this.unchanged = key;
    this.escaped = Database.FIRST.stored(key);
    this.isAmbiguous = Database.isEncoded(key);
    // Store the marker where the TTL note of a TTL note would be (see PerRecordHashTtl). No such
    // note
    // exists, so the key is free, and listings skip it.
    this.marker = store.stringAt(Database.ttlOfHash(Database.ttlOfHash(escaped)));
  }

  /** Returns the stored key that commands use now. */
  Bytes location() {
    if (!isAmbiguous) {
      return exists(escaped) ? escaped : unchanged;
    }
    boolean usesOriginal = marker.bytes().map(COPYING::equals).orElseGet(() -> !exists(escaped));
    return usesOriginal && exists(unchanged) ? unchanged : escaped;
  }

  /** Ensures that a write neither changes another key's record nor uncovers an older value. */
  void prepareWrite() {
    if (!exists(unchanged)) {
      return;
    }
    if (isAmbiguous) {
      synchronized (store.copyLock()) {
        hideOriginal();
      }
    } else if (exists(escaped)) {
      deleteOriginal();
    }
  }

  private void hideOriginal() {
    if (location().equals(unchanged)) {
      marker.set(new Value(COPYING, store.latestExpiration()));
      store.stringAt(unchanged).get().ifPresent(store.stringAt(escaped)::set);
      new StoredHash(store, unchanged).copyTo(new StoredHash(store, escaped));
    }
    marker.set(new Value(COPIED, store.latestExpiration()));
  }

  private void deleteOriginal() {
    Cell string = store.stringAt(unchanged);
    if (string.existsForUpdate()) {
      string.delete();
    }
    new StoredHash(store, unchanged).delete();
  }

  private boolean exists(Bytes stored) {
    return store.stringAt(stored).existsForUpdate() || new StoredHash(store, stored).exists();
  }
}
