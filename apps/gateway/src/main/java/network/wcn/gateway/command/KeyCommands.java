package network.wcn.gateway.command;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.ExpiryCondition;
import network.wcn.gateway.store.Key;
import network.wcn.gateway.store.KeyType;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.StoredCell;
import network.wcn.gateway.store.StoredHash;
import network.wcn.gateway.store.TimeForm;
import network.wcn.gateway.store.Value;

/** The commands that take a {@link Key} of any type. */
final class KeyCommands {
  private KeyCommands() {}

  static Reply del(Store store, Arguments arguments) {
    List<Boolean> existed =
        AtomicCommands.writeEach(
            store, new LinkedHashSet<>(arguments.from(1)), key -> delete(store, key));
    return Reply.of(Collections.frequency(existed, true));
  }

  /** Deletes a key, and returns whether it existed. */
  @CanIgnoreReturnValue
  private static boolean delete(Store store, Bytes key) {
    return store.update(key, Wanted.SMALL_MAP, step -> step.key(key).delete());
  }

  static Reply exists(Store store, Arguments arguments) {
    return Reply.of(store.count(arguments.from(1), key -> typeOf(store, key).isPresent()));
  }

  static Reply type(Store store, Arguments arguments) {
    return new Reply.Status(typeOf(store, arguments.key()).map(KeyType::word).orElse("none"));
  }

  private static Optional<KeyType> typeOf(Store store, Bytes key) {
    return store.read(key, Wanted.NOTHING, step -> step.key(key).type());
  }

  static Command.Handler expire(TimeForm form) {
    return (store, arguments) -> {
      ExpiryCondition condition = ExpiryCondition.read(store, arguments, 3, arguments.count());
      Expiration wanted = form.read(store, arguments, 2, Long.MIN_VALUE);
      Key key = store.key(arguments.key());
      return Reply.of(
          (condition.flags().isEmpty() && store.isPast(wanted))
              ? key.delete()
              : key.expire(wanted, condition));
    };
  }

  static Reply persist(Store store, Arguments arguments) {
    return Reply.of(
        store.key(arguments.key()).expire(store.grant(Expiration.NEVER), ExpiryCondition.HAS_TTL));
  }

  static Command.Handler ttl(TimeForm form) {
    return (store, arguments) -> {
      Bytes key = arguments.key();
      return store.read(
          key, Wanted.NOTHING, step -> form.toReply(step.key(key).expiration(), step));
    };
  }

  /** Renames a key non-atomically. The old key is deleted last, so a failure leaves both keys. */
  static Reply rename(Store store, Arguments arguments) {
    store.requireNonAtomic(Unsupported.NON_ATOMIC.refusal("rename"));
    Bytes from = arguments.key();
    Bytes to = arguments.at(2);
    if (typeOf(store, from).isEmpty()) {
      throw noSuchKey();
    }
    if (from.equals(to)) {
      return Reply.OK;
    }
    Optional<Value> string = store.string(from).get();
    Optional<StoredHash> hash = Optional.of(store.storedHash(from)).filter(StoredHash::exists);
    if (string.isEmpty() && hash.isEmpty()) {
      throw noSuchKey();
    }
    if (!store.mode().coversWholeKeys()) {
      replacePerRecord(store, to, string);
    } else if (string.isPresent()) {
      var _ = store.setString(to, _ -> string.get());
    } else {
      delete(store, to);
    }
    try {
      hash.ifPresent(fields -> fields.copyTo(store.storedHash(to)));
      delete(store, from);
    } catch (ErrorReplyException | KeyTooLargeException e) {
      // The target has changed, but these errors would say that nothing has.
      throw ErrorReplyException.ofPartialWrite(e);
    }
    return Reply.OK;
  }

  private static void replacePerRecord(Store store, Bytes key, Optional<Value> string) {
    StoredCell target = store.storedString(key);
    boolean _ = target.existsForUpdate();
    // Not target.set, which would delete a value that has expired only by this gateway's clock.
    string.ifPresentOrElse(
        value -> target.record().set(value.bytes(), value.expiration()), target::delete);
    store.storedHash(key).delete();
  }

  private static ErrorReplyException noSuchKey() {
    return new ErrorReplyException("ERR no such key");
  }
}
