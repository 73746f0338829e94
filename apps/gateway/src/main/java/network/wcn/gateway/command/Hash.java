package network.wcn.gateway.command;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.gateway.resp.Reply;
import network.wcn.wire.encryption.UnreadableValueException;

/** A hash, which is a map of the network. Its methods block. */
final class Hash {
  private static final int PAGE_FIELDS = 1000;

  private final Store store;
  private final Bytes stored;

  Hash(Store store, Bytes stored) {
    this.store = store;
    this.stored = stored;
  }

  HashLifetime lifetime() {
    return new HashLifetime(store, this, Database.endOfHash(stored));
  }

  Cell field(Bytes name) {
    return new StoredCell(store.records().at(stored, name), store.ends());
  }

  /** Runs a write of fields, which gets the end of one that is given no lifetime. */
  Reply write(Collection<Bytes> names, LongFunction<Reply> write) {
    return lifetime().write(names, end -> write.apply(store.orDefault(end)));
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

  boolean forEachPage(Records records, Consumer<List<MapEntry>> consumer) {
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

  /** Returns when it ends, if it exists: without an end of its own, with its last field. */
  Optional<Long> end() {
    if (!exists()) {
      return Optional.empty();
    }
    return Optional.of(lifetime().end())
        .filter(end -> end != Value.NEVER)
        .or(() -> {
          List<Long> endsOfPages = new ArrayList<>();
          forEachPage(
              page -> endsOfPages.add(page.stream().mapToLong(Hash::endOf).max().orElseThrow()));
          return endsOfPages.stream().max(Comparator.naturalOrder());
        });
  }

  static long endOf(MapEntry entry) {
    return entry.record().expiration().unixSeconds() * 1000;
  }

  /** Copies all fields with their lifetimes into a hash that has none. */
  void copyTo(Hash other) {
    forEachPage(page -> Store.forEach(page, entry -> copy(entry, other)));
    other.lifetime().setEnd(lifetime().end());
  }

  private void copy(MapEntry entry, Hash other) {
    other.field(entry.field()).set(new Value(entry.record().value(), endOf(entry)));
    if (lifetime().isOwnEnd(entry.field(), endOf(entry))) {
      other.lifetime().markOwnEnd(entry.field(), endOf(entry));
    }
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
    lifetime().setEnd(Value.NEVER);
    return true;
  }
}
