package network.wcn.gateway.command;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Cell;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.TimeForm;
import network.wcn.gateway.store.Value;

/**
 * The string commands, except those in {@link CounterCommands}. A string is stored as a single
 * record of the network.
 */
final class StringCommands {
  private static final Set<String> OPTIONS_OF_SET =
      Set.of("nx", "xx", "get", "ifeq", "ifne", "keepttl");

  private StringCommands() {}

  static Reply get(Store store, Arguments arguments) {
    return store.reply(store.checkedString(arguments.key()).bytes());
  }

  static Reply mget(Store store, Arguments arguments) {
    return new Reply.Array(store.strings(arguments.from(1), store::reply));
  }

  static Reply strlen(Store store, Arguments arguments) {
    return Reply.of(store.checkedString(arguments.key()).bytes().map(Bytes::size).orElse(0));
  }

  static Reply getrange(Store store, Arguments arguments) {
    long first = arguments.integer(2);
    long last = arguments.integer(3);
    Bytes value = store.checkedString(arguments.key()).bytes().orElse(Bytes.empty());
    if (value.isEmpty() || (first < 0 && first > last)) {
      return Reply.of("");
    }
    int from = Math.clamp(first < 0 ? value.size() + first : first, 0, value.size());
    int to = Math.clamp(last < 0 ? value.size() + last : last, 0, value.size() - 1) + 1;
    return store.reply(value.slice(from, Math.max(from, to)));
  }

  static Reply getex(Store store, Arguments arguments) {
    Optional<Expiration> expiration =
        WriteOptions.read(store, arguments, 2, arguments.count(), Set.of("persist"), 1)
            .expiration();
    Cell string = store.checkedString(arguments.key());
    Optional<Bytes> value = string.bytes();
    value.flatMap(_ -> expiration).ifPresent(string::expire);
    return store.reply(value);
  }

  static Reply set(Store store, Arguments arguments) {
    WriteOptions options = optionsOfSet(store, arguments);
    Expiration expiration = options.expiration().orElseGet(store::defaultExpiration);
    Bytes key = arguments.key();
    if (options.flags().isEmpty()) {
      var _ = store.setString(key, _ -> new Value(arguments.at(2), expiration));
      return Reply.OK;
    }
    boolean readsValue = options.has("get") || options.compared().isPresent();
    Cell string = store.string(key);
    boolean takesAnyType =
        !readsValue && (string.replacesOtherType() || options.flags().equals(Set.of("nx")));
    Reply reply =
        (takesAnyType ? string : store.checkedString(key))
            .atomically(draft -> {
              Optional<Bytes> old = options.has("get") ? draft.bytes() : Optional.empty();
              boolean isSet =
                  draft.isOfOtherType()
                      ? tryReplaceOtherType(store, arguments, options, expiration)
                      : options.set(draft, arguments.at(2), expiration);
              if (options.has("get")) {
                return Reply.orNil(old);
              }
              return isSet ? Reply.OK : Reply.Nil.INSTANCE;
            });
    return chargedInStep(store, reply);
  }

  /** Charges an old value that a write returns, as long as the write can still be discarded. */
  private static Reply chargedInStep(Store store, Reply reply) {
    return reply instanceof Reply.Bulk(Bytes old) && store.isInStep() ? store.reply(old) : reply;
  }

  private static boolean tryReplaceOtherType(
      Store store, Arguments arguments, WriteOptions options, Expiration newExpiration) {
    if (options.has("nx")) {
      return false;
    }
    Optional<Expiration> kept =
        options.has("keepttl") ? store.key(arguments.key()).expiration() : Optional.empty();
    store
        .string(arguments.key())
        .set(new Value(arguments.at(2), kept.filter(Expiration::isExplicit).orElse(newExpiration)));
    return true;
  }

  private static WriteOptions optionsOfSet(Store store, Arguments arguments) {
    return WriteOptions.read(store, arguments, 3, arguments.count(), OPTIONS_OF_SET, 1);
  }

  static boolean returnsOldValue(Store store, Arguments arguments) {
    return optionsOfSet(store, arguments).has("get");
  }

  static Reply setnx(Store store, Arguments arguments) {
    return Reply.of(set(store, arguments.with("nx")).equals(Reply.OK));
  }

  static Reply msetnx(Store store, Arguments arguments) {
    if (arguments.pairs(1).size() > 1) {
      throw Unsupported.CONDITION.refusalOf("MSETNX of several keys");
    }
    return setnx(
        store,
        new Arguments(List.of(arguments.at(0), arguments.key(), arguments.words().getLast())));
  }

  static Reply getset(Store store, Arguments arguments) {
    return set(store, arguments.with("get"));
  }

  static Reply getdel(Store store, Arguments arguments) {
    return chargedInStep(
        store, Reply.orNil(store.checkedString(arguments.key()).atomically(Cell::take)));
  }

  static Reply delifeq(Store store, Arguments arguments) {
    return store
        .checkedString(arguments.key())
        .atomically(draft ->
            Reply.of(
                draft
                    .bytes()
                    .filter(arguments.at(2)::equals)
                    .flatMap(_ -> draft.take())
                    .isPresent()));
  }

  static Reply append(Store store, Arguments arguments) {
    return store
        .checkedString(arguments.key())
        .atomically(draft -> {
          Bytes longer = draft.bytes().orElse(Bytes.empty()).concat(arguments.at(2));
          draft.replace(longer, store.defaultExpiration());
          return Reply.of(longer.size());
        });
  }

  static Command.Handler setex(TimeForm form) {
    return (store, arguments) -> {
      var _ =
          store.setString(
              arguments.key(),
              step -> new Value(arguments.at(3), form.read(step, arguments, 2, 1)));
      return Reply.OK;
    };
  }

  static Reply mset(Store store, Arguments arguments) {
    var _ =
        AtomicCommands.writeEach(
            store,
            arguments.pairs(1).entrySet(),
            pair ->
                store.setString(
                    pair.getKey(), step -> new Value(pair.getValue(), step.defaultExpiration())));
    return Reply.OK;
  }
}
