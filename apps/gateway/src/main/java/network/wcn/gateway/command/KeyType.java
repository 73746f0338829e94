package network.wcn.gateway.command;

import java.util.Locale;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/**
 * What a key holds. The network keeps a string and a hash of one name apart, so it takes another
 * read to find that a command has met the other type. A key that has both, as a plain {@code SET}
 * may leave it, serves the commands of both.
 */
enum KeyType {
  STRING,
  HASH;

  /** Returns the name that {@code TYPE} gives. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean isStored(Store store, Bytes key) {
    return switch (this) {
      case STRING -> store.string(key).end().isPresent();
      case HASH -> store.possibleHash(key).filter(Hash::exists).isPresent();
    };
  }

  /** Returns whether to refuse a command of this type because its key has only the other type. */
  boolean isWrongFor(Store store, Bytes key) {
    boolean isWrong =
        !store.separatesTypes()
            && (this == STRING ? HASH : STRING).isStored(store, key)
            && !isStored(store, key);
    if (isWrong) {
      store.logWrongType();
    }
    return isWrong;
  }

  void require(Store store, Bytes key) {
    if (isWrongFor(store, key)) {
      throw ErrorReplyException.wrongType();
    }
  }

  /** For a command that may create its key. */
  Command.Handler checkedFirst(Command.Handler handler) {
    return (store, arguments) -> {
      require(store, arguments.key());
      return handler.run(store, arguments);
    };
  }

  /** For an atomic step on a string: looks for a hash only if the string does not exist. */
  static Command.Handler checkedIfAbsent(Command.Handler step) {
    Command.Handler creating = STRING.checkedFirst(step);
    return (store, arguments) ->
        store
            .string(arguments.key())
            .atomically(draft -> draft.get().map(_ -> step.run(store.ofOnly(draft), arguments)))
            .orElseGet(() -> creating.run(store, arguments));
  }

  /** For a command that changes nothing if its key is absent; one that finds it pays nothing. */
  Command.Handler checkedOnMiss(Command.Handler handler) {
    return (store, arguments) -> {
      Reply reply = handler.run(store, arguments);
      if (mayBeMiss(reply)) {
        require(store, arguments.key());
      }
      return reply;
    };
  }

  private static boolean mayBeMiss(Reply reply) {
    return switch (reply) {
      case Reply.Nil _ -> true;
      case Reply.Int(long number) -> number <= 0;
      case Reply.Array(var elements) -> elements.stream().allMatch(KeyType::mayBeMiss);
      case Reply.Pairs(var elements) -> elements.isEmpty();
      case Reply.Status _, Reply.Failure _, Reply.Bulk _, Reply.Verbatim _, Reply.OfScript _ ->
          false;
    };
  }
}
