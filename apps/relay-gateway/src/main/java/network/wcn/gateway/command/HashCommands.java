package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.gateway.resp.Reply;

/** The commands of hashes, which are the network's maps; but for {@link FieldExpiryCommands}. */
final class HashCommands {
  /** Redis answers a small hash at once, whatever {@code COUNT} says, and so saves round trips. */
  private static final int MIN_SCAN_FIELDS = 128;

  private HashCommands() {}

  static Reply hget(Store store, Arguments arguments) {
    return Reply.orNil(store.get(arguments.key(), arguments.at(2)));
  }

  static Reply hmget(Store store, Arguments arguments) {
    return new Reply.Array(
        Store.inParallel(
            arguments.from(2), field -> Reply.orNil(store.get(arguments.key(), field))));
  }

  static Reply hstrlen(Store store, Arguments arguments) {
    return Reply.of(store.get(arguments.key(), arguments.at(2)).map(Bytes::size).orElse(0));
  }

  static Reply hexists(Store store, Arguments arguments) {
    return Reply.of(store.records().hgetExp(arguments.key(), arguments.at(2)).isPresent());
  }

  static Reply hlen(Store store, Arguments arguments) {
    return Reply.of(store.records().hcard(arguments.key()));
  }

  static Reply hset(Store store, Arguments arguments) {
    Map<Bytes, Bytes> fields = arguments.pairs(2);
    int present = countPresent(store, arguments.key(), fields.keySet());
    store.set(arguments.key(), fields, store.defaultLifetime());
    return Reply.of(fields.size() - present);
  }

  static Reply hmset(Store store, Arguments arguments) {
    store.set(arguments.key(), arguments.pairs(2), store.defaultLifetime());
    return Reply.OK;
  }

  static Reply hdel(Store store, Arguments arguments) {
    List<Bytes> fields = arguments.from(2).stream().distinct().toList();
    int present = countPresent(store, arguments.key(), fields);
    store.records().hmdel(arguments.key(), fields);
    return Reply.of(present);
  }

  private static int countPresent(Store store, Bytes key, Collection<Bytes> fields) {
    return Collections.frequency(
        Store.inParallel(List.copyOf(fields), field -> store.findsToChange(key, field)), true);
  }

  static Reply hgetall(Store store, Arguments arguments) {
    return new Reply.Pairs(all(store, arguments.key(), HashCommands::fieldAndValue));
  }

  static Reply hkeys(Store store, Arguments arguments) {
    return new Reply.Array(all(store, arguments.key(), entry -> List.of(entry.field())));
  }

  static Reply hvals(Store store, Arguments arguments) {
    return new Reply.Array(all(store, arguments.key(), entry -> List.of(entry.record().value())));
  }

  private static List<Bytes> fieldAndValue(MapEntry entry) {
    return List.of(entry.field(), entry.record().value());
  }

  private static List<Reply> all(Store store, Bytes key, Function<MapEntry, List<Bytes>> parts) {
    List<Reply> replies = new ArrayList<>();
    boolean _ = store.forEachPage(key, page -> replies.addAll(replies(store, page, parts)));
    return replies;
  }

  private static List<Reply> replies(
      Store store, List<MapEntry> entries, Function<MapEntry, List<Bytes>> parts) {
    return entries.stream()
        .flatMap(entry -> parts.apply(entry).stream())
        .map(part -> Reply.of(store.kept(part)))
        .toList();
  }

  static Reply hscan(Store store, Arguments arguments) {
    Optional<Bytes> after = position(store, arguments);
    ScanOptions options = ScanOptions.read(arguments);
    Bytes key = arguments.key();
    MapPage page = store.records().hscan(key, options.count(), after);
    long cursor = page.hasNext() ? store.cursors().add(key, page.entries().getLast().field()) : 0;
    List<MapEntry> matching =
        page.entries().stream().filter(entry -> options.match().matches(entry.field())).toList();
    return Reply.array(
        Reply.of(Long.toString(cursor)),
        new Reply.Array(
            replies(
                store,
                matching,
                entry -> options.hasValues() ? fieldAndValue(entry) : List.of(entry.field()))));
  }

  private static Optional<Bytes> position(Store store, Arguments arguments) {
    long cursor = arguments.findInteger(2).orElse(-1);
    if (cursor < 0) {
      throw new ErrorReplyException("ERR invalid cursor");
    }
    Optional<Bytes> field = store.cursors().find(arguments.key(), cursor);
    if (cursor != 0 && field.isEmpty()) {
      throw new ErrorReplyException(
          "ERR invalid cursor: it is too old, or of another hash or gateway; begin again with 0");
    }
    return field;
  }

  private record ScanOptions(Glob match, int count, boolean hasValues) {
    private static final int MAX_PATTERN_BYTES = 1024;

    static ScanOptions read(Arguments arguments) {
      Bytes pattern = Bytes.utf8("*");
      long count = MIN_SCAN_FIELDS;
      boolean hasValues = true;
      for (int i = 3; i < arguments.count(); i++) {
        boolean isLast = i + 1 == arguments.count();
        switch (arguments.option(i)) {
          case "novalues" -> hasValues = false;
          case String option when option.equals("match") && !isLast -> pattern = arguments.at(++i);
          case String option when option.equals("count") && !isLast ->
              count = arguments.integer(++i);
          default -> throw ErrorReplyException.syntax();
        }
        if (count < 1) {
          throw ErrorReplyException.syntax();
        }
      }
      if (pattern.size() > MAX_PATTERN_BYTES) {
        throw new ErrorReplyException("ERR a pattern has at most " + MAX_PATTERN_BYTES + " bytes");
      }
      return new ScanOptions(
          new Glob(pattern), Math.clamp(count, MIN_SCAN_FIELDS, Integer.MAX_VALUE), hasValues);
    }
  }
}
