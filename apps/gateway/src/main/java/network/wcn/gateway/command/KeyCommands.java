package network.wcn.gateway.command;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import network.wcn.client.Pipeline;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.resp.Reply;

/**
 * The commands that take a key of any {@link KeyType}. If it has both, they take the string, and
 * deletions take both.
 */
final class KeyCommands {
  private KeyCommands() {}

  static Reply del(Store store, Arguments arguments) {
    return Reply.of(Store.count(Set.copyOf(arguments.from(1)), key -> delete(store, key)));
  }

  /** Returns whether there was anything. */
  @CanIgnoreReturnValue
  private static boolean delete(Store store, Bytes key) {
    return store
        .possibleHash(key)
        .map(hash -> hash.delete(/* withString= */ true))
        .orElseGet(() -> store.string(key).atomically(Draft::take).isPresent());
  }

  static Reply exists(Store store, Arguments arguments) {
    return Reply.of(Store.count(arguments.from(1), key -> KeyType.of(store, key).isPresent()));
  }

  static Reply type(Store store, Arguments arguments) {
    return new Reply.Status(KeyType.of(store, arguments.key()).map(KeyType::word).orElse("none"));
  }

  static Command.Handler expire(TimeForm form) {
    return (store, arguments) -> {
      ExpiryCondition condition = ExpiryCondition.read(store, arguments, 3, arguments.count());

      return Reply.of(
          expire(
              store, arguments.key(), form.read(store, arguments, 2, Long.MIN_VALUE), condition));
    };
  }

  private static boolean expire(
      Store store, Bytes key, Expiration wanted, ExpiryCondition condition) {
    if (condition.flags().isEmpty() && store.isPast(wanted)) {
      return delete(store, key);
    }
    Optional<Hash> hash = store.possibleHash(key);
    if (hash.isEmpty() || !condition.flags().isEmpty()) {
      Optional<Boolean> ofString = condition.expire(store.string(key), wanted, Expiration.NEVER);
      if (ofString.isPresent() || hash.isEmpty()) {
        return ofString.orElse(false);
      }
    }
    Pipeline call = store.records().pipeline();
    Supplier<Boolean> isString = call.exists(hash.get().string());
    Supplier<Boolean> isHash = hash.get().exists(call.ifAbsent());
    Supplier<Expiration> old = hash.get().ttl().readToChange(call);
    call.run();
    boolean isAllowed =
        isString.get()
            ? condition.flags().isEmpty()
            : isHash.get() && condition.allows(old.get(), wanted);
    if (isAllowed && isString.get()) {
      store.string(key).expire(wanted);
    } else if (isAllowed) {
      hash.get().ttl().change(old.get(), wanted);
    }
    return isAllowed;
  }

  static Reply persist(Store store, Arguments arguments) {
    return Reply.of(
        expire(store, arguments.key(), store.grant(Expiration.NEVER), ExpiryCondition.HAS_TTL));
  }

  static Command.Handler ttl(TimeForm form) {
    return (store, arguments) ->
        form.show(
            store
                .string(arguments.key())
                .expiration()
                .or(() -> store.possibleHash(arguments.key()).flatMap(Hash::expiration)),
            store.nowUnixMillis());
  }

  /** The old key goes last, so a failure leaves both. */
  static Reply rename(Store store, Arguments arguments) {
    store.requireNonAtomic("RENAME");
    Bytes from = arguments.key();
    Bytes to = arguments.at(2);
    Optional<Value> string = store.string(from).get();
    Optional<Hash> hash = store.possibleHash(from).filter(Hash::exists);
    if (string.isEmpty() && hash.isEmpty()) {
      throw new ErrorReplyException("ERR no such key");
    }
    if (!from.equals(to)) {
      Cell target = store.string(to);
      boolean _ = target.findsToChange();
      string.ifPresentOrElse(target::set, target::delete);
      store.hash(to).delete();
      hash.ifPresent(fields -> fields.copyTo(store.hash(to)));
      delete(store, from);
    }
    return Reply.OK;
  }
}
