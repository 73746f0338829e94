package network.wcn.gateway.store;

import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.client.Pipeline;
import network.wcn.domain.draft.KeyVersion;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.Unsupported;

/**
 * A key in a network without atomic keys. Its string and its hash are read and written one after
 * the other. Its methods block, except in a compare-and-set of the string.
 *
 * @param hash empty in such a compare-and-set
 */
record PerRecordKey(Store store, Cell string, Optional<PerRecordHash> hash) implements Key {
  @Override
  public Optional<KeyType> type() {
    if (hash.isEmpty()) {
      return string.expiration().map(_ -> KeyType.STRING);
    }
    Pipeline call = store.records().pipeline();
    Supplier<Optional<Expiration>> ofString = call.getExp(hash.get().string());
    Supplier<Boolean> isHash = hash.get().content().exists(call.ifAbsent());
    call.run();
    return ofString
        .get()
        .map(_ -> KeyType.STRING)
        .or(() -> Optional.of(KeyType.HASH).filter(_ -> isHash.get()));
  }

  @Override
  public Optional<Expiration> expiration() {
    return string.expiration().or(() -> hash.flatMap(PerRecordHash::expiration));
  }

  @Override
  public boolean expire(Expiration wanted, ExpiryCondition condition) {
    if (hash.isEmpty() || !condition.flags().isEmpty()) {
      Optional<Boolean> ofString = condition.expire(string, wanted, Expiration.NEVER);
      if (ofString.isPresent() || hash.isEmpty()) {
        return ofString.orElse(false);
      }
    }
    Pipeline call = store.records().pipeline();
    Supplier<Boolean> isString = call.exists(hash.get().string());
    Supplier<Boolean> isHash = hash.get().content().exists(call.ifAbsent());
    Supplier<Expiration> old = hash.get().ttl().readToChange(call);
    call.run();
    boolean isAllowed =
        isString.get()
            ? condition.flags().isEmpty()
            : isHash.get() && condition.allows(old.get(), wanted);
    if (isAllowed && isString.get()) {
      string.expire(wanted);
    } else if (isAllowed) {
      hash.get().ttl().change(old.get(), wanted);
    }
    return isAllowed;
  }

  @Override
  public boolean delete() {
    return hash.map(fields -> fields.delete(/* withString= */ true))
        .orElseGet(() -> string.take().isPresent());
  }

  @Override
  public Optional<KeyVersion> version() {
    PerRecordDraft read =
        string instanceof StoredCell stored ? stored.draft() : (PerRecordDraft) string;
    if (read.versionRead().isEmpty() && hash.filter(own -> own.content().exists()).isPresent()) {
      throw Unsupported.NO_ATOMIC_KEYS.refusalOf("WATCH of a hash");
    }
    return read.versionRead();
  }
}
