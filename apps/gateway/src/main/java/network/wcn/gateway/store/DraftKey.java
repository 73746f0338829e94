package network.wcn.gateway.store;

import java.util.Optional;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyVersion;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.record.Expiration;

/** A key in memory, during an atomic step. */
record DraftKey(KeyDraft draft) implements Key {
  @Override
  public Optional<KeyType> type() {
    if (draft.single().exists()) {
      return Optional.of(KeyType.STRING);
    }
    return draft.map().exists()
        ? Optional.of(draft.map().isSet() ? KeyType.SET : KeyType.HASH)
        : Optional.empty();
  }

  @Override
  public Optional<Expiration> expiration() {
    return draft.single().expiration().or(this::expirationOfMap);
  }

  /**
   * Returns when the map expires, or empty if it does not exist. A client that bypasses the gateway
   * gives each field a TTL in whole seconds, and the map none. Such a map expires with its last
   * field.
   */
  private Optional<Expiration> expirationOfMap() {
    MapDraft map = draft.map();
    if (!map.exists()) {
      return Optional.empty();
    }
    if (map.expiration().isExplicit()) {
      return Optional.of(map.expiration());
    }
    Expiration ofFirst = map.field(map.firstNames(1).getFirst()).expiration().orElseThrow();
    return ofFirst.isExplicit() && !ofFirst.isExact()
        ? StoredHash.last(
            map.names().stream().flatMap(name -> map.field(name).expiration().stream()))
        : Optional.of(Expiration.NEVER);
  }

  @Override
  public boolean expire(Expiration wanted, ExpiryCondition condition) {
    if (draft.single().exists()) {
      Cell string = new DraftCell(draft.single(), Optional.empty());
      return condition.expire(string, wanted, Expiration.NEVER).orElseThrow();
    }
    boolean isAllowed = draft.map().exists() && condition.allows(ttlOfMapFor(condition), wanted);
    if (isAllowed) {
      draft.map().expire(wanted);
    }
    return isAllowed;
  }

  /**
   * {@code PERSIST} removes whatever {@code TTL} reports. The options of {@code EXPIRE} compare
   * only the map's own TTL, so that they work on a native client's map of any size.
   */
  private Expiration ttlOfMapFor(ExpiryCondition condition) {
    return condition.equals(ExpiryCondition.HAS_TTL)
        ? expirationOfMap().filter(Expiration::isExplicit).orElse(Expiration.NEVER)
        : draft.map().expiration();
  }

  @Override
  public boolean delete() {
    boolean existed = draft.single().exists() || draft.map().exists();
    draft.delete();
    return existed;
  }

  @Override
  public Optional<KeyVersion> version() {
    return KeyVersion.of(draft);
  }
}
