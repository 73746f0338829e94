package network.wcn.gateway.command;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.wire.encryption.UnreadableValueException;

/**
 * A hash, which is a map of the network. There only fields expire. So a lifetime of the whole hash
 * is given to each field, and noted in a record of its own for those that are written later. Its
 * methods block.
 */
final class Hash {
  private static final int PAGE_FIELDS = 1000;

  private final Store store;
  private final Bytes stored;
  private final Cell ownEnd;

  Hash(Store store, Bytes key) {
    this.store = store;
    this.stored = store.database().stored(key);
    this.ownEnd = new StoredCell(store.records().at(store.database().endOfHash(key)), store.ends());
  }

  Cell field(Bytes name) {
    return new StoredCell(store.records().at(stored, name), store.ends());
  }

  void set(Map<Bytes, Bytes> fields, long endUnixMillis) {
    Store.forEach(
        fields.entrySet(),
        pair -> field(pair.getKey()).set(new Value(pair.getValue(), endUnixMillis)));
  }

  long size() {
    return store.records().hcard(stored);
  }

  MapPage page(int count, Optional<Bytes> after) {
    return store.records().hscan(stored, count, after);
  }

  boolean exists() {
    try {
      return !page(1, Optional.empty()).entries().isEmpty();
    } catch (UnreadableValueException _) {
      return true;
    }
  }

  /** Gives all fields to {@code consumer}, page by page; returns whether there are any. */
  @CanIgnoreReturnValue
  boolean forEachPage(Consumer<List<MapEntry>> consumer) {
    return forEachPage(store.records(), consumer);
  }

  private boolean forEachPage(Records records, Consumer<List<MapEntry>> consumer) {
    Optional<Bytes> cursor = Optional.empty();
    MapPage page;
    do {
      page = records.hscan(stored, PAGE_FIELDS, cursor);
      if (page.entries().isEmpty()) {
        break;
      }
      consumer.accept(page.entries());
      cursor = Optional.of(page.entries().getLast().field());
    } while (page.hasNext());
    return cursor.isPresent();
  }

  /** Returns the end that the whole hash was given, if any. */
  Optional<Long> ownEnd() {
    return ownEnd.end();
  }

  /** Returns the same before a write: a hash that has lost its last field begins anew. */
  Optional<Long> ownEndForWrite() {
    Optional<Long> end = ownEnd();
    if (end.isEmpty() || exists()) {
      return end;
    }
    forgetOwnEnd();
    return Optional.empty();
  }

  private void forgetOwnEnd() {
    if (ownEnd.findsToChange()) {
      ownEnd.delete();
    }
  }

  /** Returns the end of a field that is written without a lifetime now. */
  long defaultEnd() {
    return ownEndForWrite().orElseGet(store::defaultEnd);
  }

  /** Returns when it ends, if it exists: without an end of its own, with its last field. */
  Optional<Long> end() {
    if (!exists()) {
      return Optional.empty();
    }
    return ownEnd()
        .or(() -> {
          List<Long> endsOfPages = new ArrayList<>();
          forEachPage(
              page -> endsOfPages.add(page.stream().mapToLong(Hash::endOf).max().orElseThrow()));
          return endsOfPages.stream().max(Comparator.naturalOrder());
        });
  }

  private static long endOf(MapEntry entry) {
    return entry.record().expiration().unixSeconds() * 1000;
  }

  /** Gives a hash that exists another end. */
  void expire(long endUnixMillis) {
    setOwnEnd(endUnixMillis);
    forEachPage(page -> Store.forEach(page, entry -> field(entry.field()).expire(endUnixMillis)));
  }

  private void setOwnEnd(long endUnixMillis) {
    if (endUnixMillis == Value.NEVER) {
      forgetOwnEnd();
    } else {
      boolean _ = ownEnd.findsToChange();
      ownEnd.set(new Value(Bytes.empty(), endUnixMillis));
    }
  }

  /** Copies all fields with their lifetimes into a hash that has none. */
  void copyTo(Hash other) {
    forEachPage(page ->
        Store.forEach(
            page,
            entry ->
                other.field(entry.field()).set(new Value(entry.record().value(), endOf(entry)))));
    other.setOwnEnd(ownEnd().orElse(Value.NEVER));
  }

  /** Deletes all fields, also unreadable ones, and returns whether there were any. */
  @CanIgnoreReturnValue
  boolean delete() {
    Records records = store.records();
    List<Bytes> unreadable = new CopyOnWriteArrayList<>();
    boolean hadReadable =
        forEachPage(
            records.skippingUnreadable(e -> e.field().ifPresent(unreadable::add)),
            page -> records.hmdel(stored, page.stream().map(MapEntry::field).toList()));
    if (!hadReadable && unreadable.isEmpty()) {
      return false;
    }
    records.hmdel(stored, unreadable);
    forgetOwnEnd();
    return true;
  }
}
