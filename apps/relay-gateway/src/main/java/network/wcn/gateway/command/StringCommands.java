package network.wcn.gateway.command;

import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/** The commands of strings, which are the network's single records. */
final class StringCommands {
  private static final Map<String, Unsupported> REFUSED_OF_SET =
      Map.of(
          "nx", Unsupported.CONDITION,
          "xx", Unsupported.CONDITION,
          "get", Unsupported.CONDITION,
          "ifeq", Unsupported.CONDITION,
          "ifne", Unsupported.CONDITION,
          "keepttl", Unsupported.UPDATE);
  private static final Map<String, Unsupported> REFUSED_OF_GETEX =
      Map.of("persist", Unsupported.LIFETIME);

  private StringCommands() {}

  static Reply get(Store store, Arguments arguments) {
    return Reply.orNil(store.get(arguments.key()));
  }

  static Reply mget(Store store, Arguments arguments) {
    return new Reply.Array(Store.inParallel(arguments.from(1), key -> Reply.orNil(store.get(key))));
  }

  static Reply strlen(Store store, Arguments arguments) {
    return Reply.of(store.get(arguments.key()).map(Bytes::size).orElse(0));
  }

  static Reply getex(Store store, Arguments arguments) {
    Optional<Lifetime> lifetime =
        WriteOptions.lifetime(store, arguments, 2, arguments.count(), REFUSED_OF_GETEX, 1);
    Bytes key = arguments.key();
    Optional<Bytes> value = store.get(key);
    if (value.isPresent() && lifetime.isPresent()) {
      store
          .timeToLive(lifetime.get())
          .ifPresentOrElse(ttl -> store.records().setExp(key, ttl), () -> store.records().del(key));
    }
    return Reply.orNil(value);
  }

  static Reply set(Store store, Arguments arguments) {
    Lifetime lifetime =
        WriteOptions.lifetime(store, arguments, 3, arguments.count(), REFUSED_OF_SET, 1)
            .orElse(store.defaultLifetime());
    store.set(arguments.key(), arguments.at(2), lifetime);
    return Reply.OK;
  }

  static Command.Handler setex(TimeForm form) {
    return (store, arguments) -> {
      Lifetime lifetime = form.read(arguments, 2, 1, store.nowUnixMillis());
      store.set(arguments.key(), arguments.at(3), lifetime);
      return Reply.OK;
    };
  }

  static Reply mset(Store store, Arguments arguments) {
    store
        .records()
        .mset(arguments.pairs(1), store.timeToLive(store.defaultLifetime()).orElseThrow());
    return Reply.OK;
  }
}
