package network.wcn.gateway.command;

import java.util.Locale;
import network.wcn.gateway.resp.Reply;

/** What a key holds. A hash and a set are both maps of the network. */
enum KeyType {
  STRING,
  HASH,
  SET;

  /** Returns the name that {@code TYPE} gives. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Adds the type check to a hash command that changes nothing if its key is absent. An atomic step
   * checks the type anyway.
   */
  static Command.Handler checkedOnMiss(Command.Handler handler) {
    return (store, arguments) -> {
      Reply reply = handler.run(store, arguments);
      if (!store.hasAtomicKeys() && mayBeMiss(reply)) {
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
