package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/** The commands that set or read the lifetimes of fields. All end in {@code FIELDS count ...}. */
final class FieldExpiryCommands {
  private static final Reply CHANGED = Reply.of(1);
  private static final Reply DELETED = Reply.of(2);
  private static final Map<String, Unsupported> REFUSED_OF_HSETEX =
      Map.of(
          "nx", Unsupported.CONDITION,
          "xx", Unsupported.CONDITION,
          "fnx", Unsupported.CONDITION,
          "fxx", Unsupported.CONDITION,
          "keepttl", Unsupported.UPDATE);
  private static final Map<String, Unsupported> REFUSED_OF_HGETEX =
      Map.of("persist", Unsupported.LIFETIME);

  private FieldExpiryCommands() {}

  static Command.Handler hexpire(TimeForm form) {
    return (store, arguments) -> {
      int start = indexOfFields(arguments, 3);
      if (start > 3) {
        throw WriteOptions.conditionOfExpiry(arguments, 3);
      }
      List<Bytes> fields = wordsBehindCount(arguments, start, 1);
      Lifetime lifetime = form.read(arguments, 2, 0, store.nowUnixMillis());
      Bytes key = arguments.key();
      Reply done = store.timeToLive(lifetime).isPresent() ? CHANGED : DELETED;
      List<Optional<Reply>> found =
          Store.inParallel(
              fields, field -> Optional.of(done).filter(_ -> store.findsToChange(key, field)));
      return expireFound(store, key, fields, found, lifetime, KeyCommands.MISSING);
    };
  }

  static Reply hgetex(Store store, Arguments arguments) {
    int start = indexOfFields(arguments, 2);
    List<Bytes> fields = wordsBehindCount(arguments, start, 1);
    Optional<Lifetime> lifetime =
        WriteOptions.lifetime(store, arguments, 2, start, REFUSED_OF_HGETEX, 0);
    Bytes key = arguments.key();
    List<Optional<Reply>> found =
        Store.inParallel(fields, field -> store.get(key, field).map(Reply::of));
    return lifetime.isPresent()
        ? expireFound(store, key, fields, found, lifetime.get(), Reply.Nil.INSTANCE)
        : new Reply.Array(found.stream().map(reply -> reply.orElse(Reply.Nil.INSTANCE)).toList());
  }

  /** A field that is named twice is missing the second time, if the first has deleted it. */
  private static Reply expireFound(
      Store store,
      Bytes key,
      List<Bytes> fields,
      List<Optional<Reply>> found,
      Lifetime lifetime,
      Reply missing) {
    boolean deletes = store.timeToLive(lifetime).isEmpty();
    Set<Bytes> changed = new HashSet<>();
    List<Reply> replies = new ArrayList<>();
    for (int i = 0; i < fields.size(); i++) {
      boolean isPresent = found.get(i).isPresent() && (changed.add(fields.get(i)) || !deletes);
      replies.add(isPresent ? found.get(i).orElseThrow() : missing);
    }
    store.expire(key, List.copyOf(changed), lifetime);
    return new Reply.Array(replies);
  }

  static Reply hsetex(Store store, Arguments arguments) {
    int start = indexOfFields(arguments, 2);
    var _ = wordsBehindCount(arguments, start, 2);
    Lifetime lifetime =
        WriteOptions.lifetime(store, arguments, 2, start, REFUSED_OF_HSETEX, 0)
            .orElse(store.defaultLifetime());
    store.set(arguments.key(), arguments.pairs(start + 2), lifetime);
    return CHANGED;
  }

  static Command.Handler httl(TimeForm form) {
    return (store, arguments) -> {
      if (arguments.integer(3) != arguments.count() - 4 || !arguments.option(2).equals("fields")) {
        throw ErrorReplyException.syntax();
      }
      return new Reply.Array(
          Store.inParallel(
              arguments.from(4),
              field ->
                  store
                      .records()
                      .hgetExp(arguments.key(), field)
                      .map(end -> Reply.of(form.show(end, store.nowUnixMillis())))
                      .orElse(KeyCommands.MISSING)));
    };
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
