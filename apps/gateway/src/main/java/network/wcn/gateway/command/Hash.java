package network.wcn.gateway.command;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.wcn.client.Pipeline;
import network.wcn.client.RecordHandle;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.resp.Reply;

/** A hash, which is a map of the network. Its methods block. */
final class Hash {
  private static final int PAGE_FIELDS = 1000;

  private final Store store;
  private final Bytes stored;

  Hash(Store store, Bytes stored) {
    this.store = store;
    this.stored = stored;
  }

  HashTtl ttl() {
    return new HashTtl(store, this, Database.ttlOfHash(stored));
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
    Expiration ofHash = ttl().readForWrite(reads);
    Expiration expiration = ttl().ofNewField(ofHash);
    Pipeline writes = store.records().pipeline();
    fields.forEach((name, value) -> writes.set(at(name), value, expiration));
    ttl().finishWrite(writes, fields.keySet(), ofHash);
    return existing.getAsInt();
  }

  /** Deletes fields, and returns how many existed. */
  int deleteAll(Set<Bytes> names) {
    Pipeline reads = store.records().pipeline();
    IntSupplier existing = count(reads, names);
    reads.run();
    Pipeline writes = store.records().pipeline();
    names.forEach(name -> writes.del(at(name)));
    var _ = ttl().unlessEmpty(ttl().readAfter(writes));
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

  /** Runs a write of fields, which gets the expiration for a field that is given no TTL. */
  Reply write(Collection<Bytes> names, Function<Expiration, Reply> write) {
    return ttl().write(names, ofHash -> write.apply(ttl().ofNewField(ofHash)));
  }

  long size() {
    return store.records().hcard(stored);
  }

  MapPage page(int count, Optional<Bytes> after) {
    return store.records().hscan(stored, count, after);
  }

  boolean exists() {
    Pipeline call = store.records().pipeline();
    Supplier<Boolean> exists = exists(call);
    call.run();
    return exists.get();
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

  /** Returns when it expires, if it exists: without a TTL of its own, with its last field. */
  Optional<Expiration> expiration() {
    if (!exists()) {
      return Optional.empty();
    }
    return Optional.of(ttl().read())
        .filter(Expiration::isExplicit)
        .or(() -> {
          List<Expiration> ofPages = new ArrayList<>();
          forEachPage(page ->
              last(page.stream().map(entry -> entry.record().expiration()))
                  .ifPresent(ofPages::add));
          return last(ofPages.stream());
        });
  }

  private static Optional<Expiration> last(Stream<Expiration> expirations) {
    return expirations.reduce((one, other) -> other.isLaterThan(one) ? other : one);
  }

  /** Copies all fields with their TTLs into a hash that has none. */
  void copyTo(Hash other) {
    forEachPage(page -> Store.forEach(page, entry -> copy(entry, other)));
    other.ttl().setNote(store.records().pipeline(), ttl().read());
  }

  private void copy(MapEntry entry, Hash other) {
    Value value = Value.of(entry.record());
    other.field(entry.field()).set(value);
    if (ttl().isOwnTtl(entry.field(), value.expiration())) {
      other.ttl().markOwnTtl(entry.field(), value.expiration());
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
      ttl().setNote(last, Expiration.NEVER);
    } else {
      last.run();
    }
    return hadFields.get() || wasString.get();
  }
}
