package network.wcn.gateway.store;

import java.util.Optional;
import network.wcn.domain.draft.KeyVersion;
import network.wcn.domain.record.Expiration;

/**
 * A key of any {@link KeyType}. A plain {@code SET} can leave a key with both a string and a hash.
 * These methods then apply to the string, except that a deletion removes both.
 */
public sealed interface Key permits DraftKey, PerRecordKey {
  Optional<KeyType> type();

  /** Returns when it expires, or empty if it does not exist. */
  Optional<Expiration> expiration();

  /**
   * Changes the expiration if the key exists and {@code condition} holds, and returns whether it
   * did.
   */
  boolean expire(Expiration wanted, ExpiryCondition condition);

  /** Deletes the key, and returns whether it existed. */
  boolean delete();

  /** Returns what {@code WATCH} compares, or empty if it does not exist. */
  Optional<KeyVersion> version();
}
