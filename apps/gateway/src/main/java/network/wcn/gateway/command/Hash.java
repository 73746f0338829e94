package network.wcn.gateway.command;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import network.wcn.client.Pipeline;
import network.wcn.client.RecordHandle;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.Expiration;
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
    return new StoredCell(store, at(name), /* refusesHash= */ false);
  }

  RecordHandle at(Bytes name) {
    return store.records().at(stored, name);
  }

  /** Returns the string of the same name. */
  RecordHandle string() {
    return store.records().at(stored);
  }

  /** Fails with {@code WRONGTYPE} if the key holds only a string. */
  void requireType() {
    runWithTypeCheck(store.records().pipeline());
  }

  void runWithTypeCheck(Pipeline call) {
    Supplier<Optional<Expiration>> string =
        store.separatesTypes() ? Optional::empty : call.getExp(string());
    call.run();
    if (string.get().isPresent() && !exists()) {
      throw store.wrongType();
    }
  }

  /**
   * Stores fields that have no TTL of their own, and returns how many of {@code counted} existed.
   */
  int setAll(Map<Bytes, Bytes> fields, Set<Bytes> counted) {
    Pipeline reads = store.records().pipeline();
    IntSupplier existing = count(reads, counted);
    long end = lifetime().endForWrite(reads);
    Expiration expiration = Value.expirationOf(store.orDefault(end));
    Pipeline writes = store.records().pipeline();
    fields.forEach((name, value) -> writes.set(at(name), value, expiration));
    lifetime().finishWrite(writes, fields.keySet(), end);
    return existing.getAsInt();
  }

  /** Deletes fields, and returns how many existed. */
  int deleteAll(Set<Bytes> names) {
    Pipeline reads = store.records().pipeline();
    IntSupplier existing = count(reads, names);
    reads.run();
    Pipeline writes = store.records().pipeline();
    names.forEach(name -> writes.del(at(name)));
    var _ = lifetime().unlessEmpty(lifetime().endAfter(writes));
    return existing.getAsInt();
  }

  private IntSupplier count(Pipeline call, Set<Bytes> names) {
    List<Supplier<Boolean>> found = names.stream().map(name -> call.exists(at(name))).toList();
    return () -> (int) found.stream().filter(Supplier::get).count();
  }

  Supplier<Boolean> exists(Pipeline call) {
    Supplier<MapPage> first = call.fields(stored, 1, Optional.empty());
    return () -> !first.get().entries().isEmpty();
  }

  /**
   * Runs {@code call}, and lets {@code change} add the writes for each page of fields to a further
   * call. Their values are left out.
   *
   * @return the call for the last page, which has not run
   */
  Pipeline changeAll(Pipeline call, BiConsumer<List<MapEntry>, Pipeline> change) {
    Pipeline next = call;
    Optional<Bytes> cursor = Optional.empty();
    do {
      Supplier<MapPage> read = next.fields(stored, PAGE_FIELDS, cursor);
      next.run();
      MapPage page = read.get();
      next = store.records().pipeline();
      change.accept(page.entries(), next);
      cursor =
          page.hasNext() && !page.entries().isEmpty()
              ? Optional.of(page.entries().getLast().field())
              : Optional.empty();
    } while (cursor.isPresent());
    return next;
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
    return Value.endOf(entry.record().expiration());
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

  /** Deletes all fields, also unreadable ones. */
  void delete() {
    var _ = delete(/* withString= */ false);
  }

  /** Returns whether there was anything to delete. */
  boolean delete(boolean withString) {
    Pipeline reads = store.records().pipeline();
    Supplier<Boolean> wasString = withString ? reads.exists(string()) : () -> false;
    AtomicBoolean hadFields = new AtomicBoolean();
    Pipeline last =
        changeAll(
            reads,
            (page, writes) ->
                page.forEach(entry -> {
                  hadFields.set(true);
                  writes.del(at(entry.field()));
                }));
    if (withString) {
      last.del(string()); // Also if there is none: a failed write could still take effect.
    }
    if (hadFields.get()) {
      lifetime().setEnd(last, Value.NEVER);
    } else {
      last.run();
    }
    return hadFields.get() || wasString.get();
  }
}
