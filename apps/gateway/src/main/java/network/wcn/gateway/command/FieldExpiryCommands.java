package network.wcn.gateway.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.reference.MapTtl;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Cell;
import network.wcn.gateway.store.DraftHash;
import network.wcn.gateway.store.ExpiryCondition;
import network.wcn.gateway.store.Hash;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.TimeForm;
import network.wcn.gateway.store.Value;

/** The commands that set or read the TTLs of fields. All end in {@code FIELDS count ...}. */
final class FieldExpiryCommands {
  private static final Reply MISSING = Reply.of(-2);
  private static final Reply NO_TTL = Reply.of(-1);
  private static final Reply CHANGED = Reply.of(1);
  private static final Reply DELETED = Reply.of(2);

  private FieldExpiryCommands() {}

  static Command.Handler hexpire(TimeForm form) {
    return (store, arguments) -> {
      int start = indexOfFields(arguments, 3);
      ExpiryCondition condition = ExpiryCondition.read(store, arguments, 3, start);

      List<Bytes> names = wordsAfterCount(arguments, start, 1);
      Expiration wanted = form.read(store, arguments, 2, 0);
      Reply done = store.isPast(wanted) ? DELETED : CHANGED;
      Hash hash = store.hash(arguments.key());
      return writeEach(
          store,
          hash,
          names,
          (name, hashExpiration) -> {
            Optional<Boolean> isAllowed =
                condition.expire(hash.field(name), wanted, hashExpiration);
            if (isAllowed.orElse(false)) {
              hash.markOwnTtl(name, wanted);
            }
            return isAllowed.map(allowed -> allowed ? done : Reply.of(0)).orElse(MISSING);
          });
    };
  }

  static Reply hpersist(Store store, Arguments arguments) {
    Expiration wanted = store.grant(Expiration.NEVER);
    Hash hash = store.hash(arguments.key());
    return writeEach(
        store,
        hash,
        onlyFields(arguments),
        (name, hashExpiration) ->
            ExpiryCondition.HAS_TTL
                .expire(hash.field(name), wanted, hashExpiration)
                .map(hadTtl -> hadTtl ? CHANGED : NO_TTL)
                .orElse(MISSING));
  }

  static Reply hgetex(Store store, Arguments arguments) {
    int start = indexOfFields(arguments, 2);
    List<Bytes> names = wordsAfterCount(arguments, start, 1);
    Optional<Expiration> wanted =
        WriteOptions.read(store, arguments, 2, start, Set.of("persist"), 0).expiration();
    Hash hash = store.hash(arguments.key());
    return writeEach(
        store,
        hash,
        names,
        (name, hashExpiration) -> {
          Optional<Bytes> value = hash.field(name).bytes();
          if (value.isPresent() && wanted.isPresent()) {
            hash.field(name).expire(MapTtl.limit(wanted.get(), hashExpiration));
            hash.markOwnTtl(name, wanted.get());
          }
          return store.reply(value);
        });
  }

  static Reply hgetdel(Store store, Arguments arguments) {
    Hash hash = store.hash(arguments.key());
    return forEach(
        store, onlyFields(arguments), name -> store.reply(hash.field(name).atomically(Cell::take)));
  }

  static Reply hsetex(Store store, Arguments arguments) {
    int start = indexOfFields(arguments, 2);
    var _ = wordsAfterCount(arguments, start, 2);
    WriteOptions options =
        WriteOptions.read(
            store, arguments, 2, start, Set.of("nx", "xx", "fnx", "fxx", "keepttl"), 0);
    Map<Bytes, Bytes> fields = arguments.pairs(start + 2);
    Hash hash = store.hash(arguments.key());
    if (!allowsAll(hash, fields.keySet(), options)) {
      return Reply.of(false);
    }
    return hash.write(
        fields.keySet(),
        hashExpiration -> {
          Expiration wanted =
              MapTtl.limit(
                  options.expiration().orElseGet(store::defaultExpiration), hashExpiration);
          List<Boolean> stored =
              store.each(
                  fields.entrySet(),
                  pair -> set(hash, pair.getKey(), new Value(pair.getValue(), wanted), options));
          return Reply.of(stored.contains(true));
        });
  }

  /** Checks the conditions that concern the whole hash, or several fields together. */
  private static boolean allowsAll(Hash hash, Set<Bytes> names, WriteOptions options) {
    boolean hasKeyCondition = options.has("nx") || options.has("xx");
    if (!hasKeyCondition && (names.size() == 1 || !(options.has("fnx") || options.has("fxx")))) {
      return true;
    }
    if (!(hash instanceof DraftHash(MapDraft map, _))) {
      throw Unsupported.NO_ATOMIC_KEYS.refusalOf("this condition");
    }
    return !(hasKeyCondition && options.has(map.exists() ? "nx" : "xx"))
        && names.stream().noneMatch(name -> options.has(map.field(name).exists() ? "fnx" : "fxx"));
  }

  /** Sets a field if the options' conditions hold, and returns whether they do. */
  private static boolean set(Hash hash, Bytes name, Value value, WriteOptions options) {
    Cell field = hash.field(name);
    if (options.flags().isEmpty()) {
      field.set(value);
    } else if (!field.atomically(
        draft -> options.ofField().set(draft, value.bytes(), value.expiration()))) {
      return false;
    }
    options.expiration().ifPresent(wanted -> hash.markOwnTtl(name, wanted));
    return true;
  }

  static Command.Handler httl(TimeForm form) {
    return (store, arguments) -> {
      List<Bytes> names = onlyFields(arguments);
      Hash hash = store.hash(arguments.key());
      Expiration hashExpiration = hash.ownExpiration();
      return forEach(
          store,
          names,
          name ->
              form.toReply(
                  hash.field(name)
                      .expiration()
                      .map(stored -> MapTtl.ownExpiration(stored, hashExpiration)),
                  store));
    };
  }

  /** Runs {@code step} for each field, passing its name and the expiration of the whole hash. */
  private static Reply writeEach(
      Store store, Hash hash, List<Bytes> names, BiFunction<Bytes, Expiration, Reply> step) {
    return hash.write(
        names, hashExpiration -> forEach(store, names, name -> step.apply(name, hashExpiration)));
  }

  /**
   * Returns an array of each field's reply. If a field is named twice, the fields run sequentially.
   */
  private static Reply forEach(Store store, List<Bytes> names, Function<Bytes, Reply> replyOf) {
    return new Reply.Array(
        Set.copyOf(names).size() == names.size()
            ? store.each(names, replyOf)
            : names.stream().map(replyOf).toList());
  }

  private static List<Bytes> onlyFields(Arguments arguments) {
    if (arguments.integer(3) != arguments.count() - 4 || !arguments.option(2).equals("fields")) {
      throw ErrorReplyException.syntax();
    }
    return arguments.from(4);
  }

  private static int indexOfFields(Arguments arguments, int from) {
    return arguments.findOption("fields", from).orElseThrow(FieldExpiryCommands::wrongCount);
  }

  private static List<Bytes> wordsAfterCount(Arguments arguments, int start, int wordsPerField) {
    long count = arguments.integer(start + 1);
    List<Bytes> words = arguments.from(start + 2);
    if (count < 1 || count > words.size() || count * wordsPerField != words.size()) {
      throw wrongCount();
    }
    return words;
  }

  private static ErrorReplyException wrongCount() {
    return new ErrorReplyException(
        "ERR numfields should be greater than 0 and match the provided number of fields");
  }
}
