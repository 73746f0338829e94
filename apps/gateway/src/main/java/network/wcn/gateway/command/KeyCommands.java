package network.wcn.gateway.command;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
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
    Cell string = store.string(key);
    boolean wasString = string.findsToChange();
    // Also if there is none: a write that has failed could still take effect.
    string.delete();
    return store.possibleHash(key).map(Hash::delete).orElse(false) || wasString;
  }

  static Reply exists(Store store, Arguments arguments) {
    return Reply.of(Store.count(arguments.from(1), key -> typeOf(store, key).isPresent()));
  }

  static Reply type(Store store, Arguments arguments) {
    return new Reply.Status(typeOf(store, arguments.key()).map(KeyType::word).orElse("none"));
  }

  private static Optional<KeyType> typeOf(Store store, Bytes key) {
    return Stream.of(KeyType.STRING, KeyType.HASH)
        .filter(type -> type.isStored(store, key))
        .findFirst();
  }

  static Command.Handler expire(TimeForm form) {
    return (store, arguments) -> {
      ExpiryCondition condition = ExpiryCondition.read(arguments, 3, arguments.count());
      condition.requireDecidable(store);
      return Reply.of(
          expire(
              store, arguments.key(), form.read(store, arguments, 2, Long.MIN_VALUE), condition));
    };
  }

  private static boolean expire(Store store, Bytes key, long end, ExpiryCondition condition) {
    if (condition.flags().isEmpty() && end <= store.nowUnixMillis()) {
      return delete(store, key);
    }
    return condition
        .expire(store.string(key), end, Value.NEVER)
        .orElseGet(() -> {
          Optional<Hash> changed =
              store
                  .possibleHash(key)
                  .filter(hash ->
                      hash.exists()
                          && (condition.flags().isEmpty()
                              || condition.allows(hash.lifetime().end(), end)));
          changed.ifPresent(hash -> hash.lifetime().expire(end));
          return changed.isPresent();
        });
  }

  static Reply persist(Store store, Arguments arguments) {
    return Reply.of(
        expire(
            store, arguments.key(), store.allowedEnd(Value.NEVER), ExpiryCondition.HAS_LIFETIME));
  }

  static Command.Handler ttl(TimeForm form) {
    return (store, arguments) ->
        form.show(
            store
                .string(arguments.key())
                .end()
                .or(() -> store.possibleHash(arguments.key()).flatMap(Hash::end)),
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
