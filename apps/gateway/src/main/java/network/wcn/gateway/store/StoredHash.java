package network.wcn.gateway.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import network.wcn.client.Pipeline;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.SortedSetDraft;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.Scores;

/**
 * A hash, set or sorted set of any size in the network. It is read and copied page by page, so
 * these operations are not atomic. Its methods block.
 */
public record StoredHash(Store store, Bytes stored) implements HashContent {
  static final int PAGE_FIELDS = 1000;

  /** A key's type and expiration, which is {@link Expiration#NEVER} if the key has no TTL. */
  public record Head(KeyType type, Expiration expiration) {}

  /**
   * Returns a field of a sorted set as its member, with the score's text as its value. Returns
   * empty for a field that holds no member.
   */
  public static Optional<MapEntry> asScoredMember(MapEntry field) {
    LiveRecord stored = field.record();
    return SortedSetDraft.memberIn(field)
        .map(found ->
            new MapEntry(
                found.member(),
                new LiveRecord(
                    Scores.format(found.score()), stored.expiration(), stored.version())));
  }

  public Head head() {
    return store.mode().head(this);
  }

  /**
   * Returns the head, unless the key is known to be gone. Read it before the pages: they can show a
   * hash for a moment after it has expired, when its TTL and type are gone.
   */
  public Optional<Head> liveHead() {
    return store.mode().liveHead(this);
  }

  Supplier<Boolean> exists(Pipeline call) {
    Supplier<MapPage> first = call.fields(stored, 1, Optional.empty());
    return () -> !first.get().entries().isEmpty();
  }

  public boolean exists() {
    Pipeline call = store.records().pipeline();
    Supplier<Boolean> exists = exists(call);
    call.run();
    return exists.get();
  }

  @Override
  public long size() {
    return store.records().hcard(stored);
  }

  @Override
  public MapPage page(int count, Optional<Bytes> after) {
    return store.records().hscan(stored, count, after);
  }

  @Override
  public void forEach(BiConsumer<Bytes, Bytes> consumer) {
    forEachPage(
        page -> page.forEach(entry -> consumer.accept(entry.field(), entry.record().value())));
  }

  /** Gives all fields to {@code consumer}, page by page; returns whether there are any. */
  @CanIgnoreReturnValue
  boolean forEachPage(Consumer<List<MapEntry>> consumer) {
    return forEachPage(store.records(), consumer);
  }

  public boolean forEachPage(Records records, Consumer<List<MapEntry>> consumer) {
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

  /** Returns any field with the same probability, and reads only the pages up to it. */
  public Optional<MapEntry> randomField(RandomGenerator random) {
    Optional<MapEntry> last = Optional.empty();
    for (long left = 1 + random.nextLong(Math.max(1, size())); left > 0; ) {
      MapPage page = page((int) Math.min(left, PAGE_FIELDS), last.map(MapEntry::field));
      if (!page.entries().isEmpty()) {
        last = Optional.of(page.entries().getLast());
      }
      left = page.hasNext() && !page.entries().isEmpty() ? left - page.entries().size() : 0;
    }
    return last;
  }

  /** Returns when its last field expires. */
  public Optional<Expiration> lastExpiration() {
    List<Expiration> lastPerPage = new ArrayList<>();
    forEachPage(page ->
        last(page.stream().map(entry -> entry.record().expiration())).ifPresent(lastPerPage::add));
    return last(lastPerPage.stream());
  }

  static Optional<Expiration> last(Stream<Expiration> expirations) {
    return expirations.reduce((one, other) -> other.isLaterThan(one) ? other : one);
  }

  /** Copies all fields with their TTLs into an empty hash. */
  public void copyTo(StoredHash other) {
    store.mode().copy(this, other);
  }

  /**
   * Returns fields with their own expirations, or {@link Expiration#NEVER} where they follow the
   * hash's TTL. A plain read shows only the earlier of the two.
   */
  public List<MapEntry> withOwnTtls(Head head, List<MapEntry> page) {
    if (!head.expiration.isExplicit()) {
      return page;
    }
    Predicate<MapEntry> isCapped =
        entry -> !head.expiration.isLaterThan(entry.record().expiration());
    List<Bytes> capped = page.stream().filter(isCapped).map(MapEntry::field).toList();
    Map<Bytes, Expiration> own =
        head.type != KeyType.HASH || capped.isEmpty()
            ? Map.of()
            : store.mode().ownTtlsOf(this, capped);
    return page.stream()
        .map(entry ->
            isCapped.test(entry)
                ? new MapEntry(
                    entry.field(),
                    new LiveRecord(
                        entry.record().value(),
                        own.getOrDefault(entry.field(), Expiration.NEVER),
                        entry.record().version()))
                : entry)
        .toList();
  }

  /**
   * Changes the TTL if the hash exists. Only then is {@code expiration} called, which may throw a
   * refusal.
   */
  public void expire(Supplier<Expiration> expiration) {
    store.mode().expire(this, expiration);
  }

  /** Deletes all fields, also unreadable ones. */
  public void delete() {
    store.mode().delete(this);
  }
}
