package network.wcn.gateway.command;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.client.Pipeline;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.resp.Reply;

/**
 * What a key holds. The network keeps a string and a hash of one name apart. A key that has both,
 * as a plain {@code SET} may leave it, serves the commands of both.
 */
enum KeyType {
  STRING,
  HASH;

  /** Returns the name that {@code TYPE} gives. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns what a key holds; a string if it has both. */
  static Optional<KeyType> of(Store store, Bytes key) {
    Optional<Hash> hash = store.possibleHash(key);
    if (hash.isEmpty()) {
      return store.string(key).expiration().map(_ -> STRING);
    }
    Pipeline call = store.records().pipeline();
    Supplier<Optional<Expiration>> string = call.getExp(hash.get().string());
    Supplier<Boolean> isHash = hash.get().exists(call.ifAbsent());
    call.run();
    return string.get().map(_ -> STRING).or(() -> Optional.of(HASH).filter(_ -> isHash.get()));
  }

  /** Adds the type check to a hash command that changes nothing if its key is absent. */
  static Command.Handler checkedOnMiss(Command.Handler handler) {
    return (store, arguments) -> {
      Reply reply = handler.run(store, arguments);
      if (mayBeMiss(reply)) {
        store.hash(arguments.key()).requireType();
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
