package network.wcn.gateway.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/** The commands that set or read the lifetimes of fields. All end in {@code FIELDS count ...}. */
final class FieldExpiryCommands {
  private static final Reply MISSING = Reply.of(-2);
  private static final Reply NO_LIFETIME = Reply.of(-1);
  private static final Reply CHANGED = Reply.of(1);
  private static final Reply DELETED = Reply.of(2);

  private FieldExpiryCommands() {}

  static Command.Handler hexpire(TimeForm form) {
    return (store, arguments) -> {
      int start = indexOfFields(arguments, 3);
      ExpiryCondition condition = ExpiryCondition.read(arguments, 3, start);
      condition.requireDecidable(store);
      List<Bytes> names = wordsBehindCount(arguments, start, 1);
      long end = form.read(store, arguments, 2, 0);
      Reply done = end > store.nowUnixMillis() ? CHANGED : DELETED;
      return forEach(
          store.hash(arguments.key()),
          names,
          (field, noEnd) ->
              condition
                  .expire(field, end, noEnd)
                  .map(isAllowed -> isAllowed ? done : Reply.of(0))
                  .orElse(MISSING));
    };
  }

  static Reply hpersist(Store store, Arguments arguments) {
    long end = store.allowedEnd(Value.NEVER);
    return forEach(
        store.hash(arguments.key()),
        onlyFields(arguments),
        (field, noEnd) ->
            ExpiryCondition.HAS_LIFETIME
                .expire(field, end, noEnd)
                .map(had -> had ? CHANGED : NO_LIFETIME)
                .orElse(MISSING));
  }

  static Reply hgetex(Store store, Arguments arguments) {
    int start = indexOfFields(arguments, 2);
    List<Bytes> names = wordsBehindCount(arguments, start, 1);
    Optional<Long> end = WriteOptions.read(store, arguments, 2, start, Set.of("persist"), 0).end();
    return forEach(
        store.hash(arguments.key()),
        names,
        (field, noEnd) -> {
          Optional<Bytes> value = field.bytes();
          value.flatMap(_ -> end).ifPresent(wanted -> field.expire(Math.min(wanted, noEnd)));
          return store.reply(value);
        });
  }

  static Reply hgetdel(Store store, Arguments arguments) {
    return forEach(
        store.hash(arguments.key()),
        onlyFields(arguments),
        (field, _) -> store.reply(field.atomically(Draft::take)));
  }

  static Reply hsetex(Store store, Arguments arguments) {
    int start = indexOfFields(arguments, 2);
    var _ = wordsBehindCount(arguments, start, 2);
    WriteOptions options =
        WriteOptions.read(
            store, arguments, 2, start, Set.of("nx", "xx", "fnx", "fxx", "keepttl"), 0);
    Map<Bytes, Bytes> fields = arguments.pairs(start + 2);
    if (options.has("nx")
        || options.has("xx")
        || (fields.size() > 1 && (options.has("fnx") || options.has("fxx")))) {
      throw Unsupported.CONDITION.refusalOf("this condition");
    }
    Hash hash = store.hash(arguments.key());
    long end =
        options
            .end()
            .map(wanted -> Math.min(wanted, hash.ownEndForWrite().orElse(Value.NEVER)))
            .orElseGet(hash::defaultEnd);
    if (options.flags().isEmpty()) {
      hash.set(fields, end);
      return CHANGED;
    }
    List<Boolean> stored =
        Store.inParallel(
            fields.entrySet(),
            pair ->
                hash.field(pair.getKey())
                    .atomically(draft -> options.set(draft, pair.getValue(), end)));
    return Reply.of(stored.contains(true));
  }

  static Command.Handler httl(TimeForm form) {
    return (store, arguments) ->
        forEach(
            store.hash(arguments.key()),
            onlyFields(arguments),
            (field, noEnd) ->
                form.show(
                    field.end().map(end -> end.equals(noEnd) ? Value.NEVER : end),
                    store.nowUnixMillis()));
  }

  /**
   * Returns the reply for each field. If one is named twice, they take turns.
   *
   * @param step also gets the end of the whole hash, which no field outlives
   */
  private static Reply forEach(Hash hash, List<Bytes> names, BiFunction<Cell, Long, Reply> step) {
    long noEnd = hash.ownEnd().orElse(Value.NEVER);
    Function<Bytes, Reply> replyOf = name -> step.apply(hash.field(name), noEnd);
    return new Reply.Array(
        Set.copyOf(names).size() == names.size()
            ? Store.inParallel(names, replyOf)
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

  private static List<Bytes> wordsBehindCount(Arguments arguments, int start, int wordsPerField) {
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
