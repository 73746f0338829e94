package network.wcn.gateway.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.resp.Reply;

/**
 * The commands that take a key of any type. The network keeps a string and a hash of one name
 * apart: these commands take the string if there is one, and deletions take both.
 */
final class KeyCommands {
  /** What Redis answers for the lifetime of something that is not there. */
  static final Reply MISSING = Reply.of(-2);

  private KeyCommands() {}

  static Reply del(Store store, Arguments arguments) {
    List<Bytes> keys = arguments.from(1).stream().distinct().toList();
    return Reply.of(Collections.frequency(Store.inParallel(keys, key -> delete(store, key)), true));
  }

  /** Returns whether there was anything. */
  private static boolean delete(Store store, Bytes key) {
    boolean wasString = store.findsToChange(key);
    // Also if there is none: a write that has failed could still take effect.
    store.records().del(key);
    return deleteHash(store.records(), key) || wasString;
  }

  private static boolean deleteHash(Records records, Bytes key) {
    List<Bytes> unreadable = new CopyOnWriteArrayList<>();
    Records lenient = records.skippingUnreadable(e -> e.field().ifPresent(unreadable::add));
    boolean wasHash = Store.forEachPage(lenient, key, page -> records.hmdel(key, fields(page)));
    if (unreadable.isEmpty()) {
      return wasHash;
    }
    records.hmdel(key, unreadable);
    return true;
  }

  private static List<Bytes> fields(List<MapEntry> page) {
    return page.stream().map(MapEntry::field).toList();
  }

  static Reply exists(Store store, Arguments arguments) {
    List<Boolean> found =
        Store.inParallel(arguments.from(1), key -> hasString(store, key) || hasHash(store, key));
    return Reply.of(Collections.frequency(found, true));
  }

  static Reply type(Store store, Arguments arguments) {
    if (hasString(store, arguments.key())) {
      return new Reply.Status("string");
    }
    return new Reply.Status(hasHash(store, arguments.key()) ? "hash" : "none");
  }

  private static boolean hasString(Store store, Bytes key) {
    return store.records().getExp(key).isPresent();
  }

  private static boolean hasHash(Store store, Bytes key) {
    return !store.records().hscan(key, 1, Optional.empty()).entries().isEmpty();
  }

  static Command.Handler expire(TimeForm form) {
    return (store, arguments) -> {
      if (arguments.count() > 3) {
        throw WriteOptions.conditionOfExpiry(arguments, 3);
      }
      Lifetime lifetime = form.read(arguments, 2, Long.MIN_VALUE, store.nowUnixMillis());
      return Reply.of(expire(store, arguments.key(), lifetime));
    };
  }

  private static boolean expire(Store store, Bytes key, Lifetime lifetime) {
    if (!store.findsToChange(key)) {
      return store.forEachPage(key, page -> store.expire(key, fields(page), lifetime));
    }
    Optional<Duration> ttl = store.timeToLive(lifetime);
    if (ttl.isEmpty()) {
      boolean _ = delete(store, key);
    } else {
      store.records().setExp(key, ttl.get());
    }
    return true;
  }

  static Command.Handler ttl(TimeForm form) {
    return (store, arguments) ->
        store
            .records()
            .getExp(arguments.key())
            .or(() -> endOfHash(store, arguments.key()))
            .map(end -> Reply.of(form.show(end, store.nowUnixMillis())))
            .orElse(MISSING);
  }

  /** A hash ends with its last field. */
  private static Optional<Expiration> endOfHash(Store store, Bytes key) {
    List<Expiration> endsOfPages = new ArrayList<>();
    boolean _ =
        store.forEachPage(
            key,
            page ->
                page.stream()
                    .map(entry -> entry.record().expiration())
                    .max(Comparator.naturalOrder())
                    .ifPresent(endsOfPages::add));
    return endsOfPages.stream().max(Comparator.naturalOrder());
  }
}
