package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.wcn.client.KeyPage;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.gateway.resp.Reply;

/** The commands that concern all keys of a database. Each passes every record of the network. */
final class ListingCommands {
  private static final int PAGE_KEYS = 1000;
  private static final Glob ANY = new Glob(Bytes.utf8("*"));

  private ListingCommands() {}

  static Reply scan(Store store, Arguments arguments) {
    long cursor = arguments.findInteger(1).orElse(-1);
    if (cursor < 0 || cursor >= ShardId.COUNT) {
      throw new ErrorReplyException("ERR invalid cursor");
    }
    ScanOptions options = ScanOptions.read(arguments, 2);
    KeyPage page = page(store, options.match(), options.count(), (int) cursor);
    Stream<KeyPage.Entry> wanted =
        page.keys().stream()
            .filter(entry ->
                options.type().stream().allMatch((entry.isMap() ? "hash" : "string")::equals));
    return Reply.array(
        Reply.of(Integer.toString(page.cursor())),
        new Reply.Array(names(wanted).map(store::reply).toList()));
  }

  static Reply keys(Store store, Arguments arguments) {
    List<Reply> found = new ArrayList<>();
    forEachPage(
        store,
        new Glob(arguments.at(1)),
        page -> names(page.stream()).map(store::reply).forEach(found::add));
    return new Reply.Array(found);
  }

  static Reply dbsize(Store store, Arguments arguments) {
    AtomicLong count = new AtomicLong();
    forEachPage(store, ANY, page -> count.addAndGet(names(page.stream()).count()));
    return Reply.of(count.get());
  }

  static Reply flushdb(Store store, Arguments arguments) {
    if (arguments.count() > 2
        || (arguments.count() == 2 && !Set.of("sync", "async").contains(arguments.option(1)))) {
      throw ErrorReplyException.syntax();
    }
    forEachPage(store, ANY, page -> Store.forEach(page, entry -> delete(store, entry)));
    return Reply.OK;
  }

  static Reply flushall(Store store, Arguments arguments) {
    for (int index = 0; index < Database.COUNT; index++) {
      Reply _ = flushdb(store.in(new Database(index)), arguments);
    }
    return Reply.OK;
  }

  private static void delete(Store store, KeyPage.Entry entry) {
    if (entry.isMap()) {
      store.hash(entry.key()).delete();
    } else if (store.string(entry.key()).findsToChange()) {
      store.string(entry.key()).delete();
    }
  }

  /** A string and a hash of one name are on the same page. */
  private static Stream<Bytes> names(Stream<KeyPage.Entry> page) {
    return page.map(KeyPage.Entry::key).distinct();
  }

  private static void forEachPage(Store store, Glob match, Consumer<List<KeyPage.Entry>> consumer) {
    int cursor = 0;
    do {
      KeyPage page = page(store, match, PAGE_KEYS, cursor);
      consumer.accept(page.keys());
      cursor = page.cursor();
    } while (cursor != 0);
  }

  private static KeyPage page(Store store, Glob match, int count, int cursor) {
    Database database = store.database();
    KeyPage stored = store.records().listKeys(database.stored(match.prefix()), count, cursor);
    return new KeyPage(
        stored.keys().stream()
            .flatMap(entry ->
                database
                    .keyOf(entry.key())
                    .filter(match::matches)
                    .map(key -> new KeyPage.Entry(key, entry.isMap()))
                    .stream())
            .toList(),
        stored.cursor());
  }
}
