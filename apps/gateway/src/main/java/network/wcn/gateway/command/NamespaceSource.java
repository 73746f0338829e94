package network.wcn.gateway.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.client.KeyPage;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.copy.CopyReport;
import network.wcn.gateway.copy.Item;
import network.wcn.gateway.copy.Source;
import network.wcn.gateway.store.Database;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.StoredHash;
import network.wcn.gateway.store.Value;
import network.wcn.wire.encryption.UnreadableValueException;

/** Reads a namespace as the gateway's clients see it, in one listing for all databases. */
public final class NamespaceSource implements Source {
  private static final int PAGE_KEYS = 2000;
  private static final int SMALL_HASH_FIELDS = 256;

  /** Depends on the heap size, because each read may return a value of the maximum size. */
  static final int MAX_PARALLEL_READS =
      Math.clamp(MemoryBudget.ofProcess().heapBytes() >> 24, 4, 128);

  private final Store store;
  private final Optional<Integer> onlyDatabase;
  private final CopyReport report;

  public NamespaceSource(Store store, Optional<Integer> onlyDatabase, CopyReport report) {
    this.store = store;
    this.onlyDatabase = onlyDatabase;
    this.report = report;
  }

  @Override
  public void read(Consumer<Item> consumer) {
    int cursor = 0;
    do {
      KeyPage page = store.records().listKeys(Bytes.empty(), PAGE_KEYS, cursor);
      for (int index = 0; index < Database.COUNT; index++) {
        if (onlyDatabase.orElse(index) == index) {
          readPage(store.in(new Database(index)), page, consumer);
        }
      }
      cursor = page.cursor();
      report.reached(page.hasNext() ? cursor : ShardId.COUNT, ShardId.COUNT);
    } while (cursor != 0);
  }

  /**
   * Reads the keys of one page, strings first. If a string and a hash share a name, a Redis target
   * then rejects the hash. In the other order, the string would silently replace the hash.
   */
  private void readPage(Store database, KeyPage page, Consumer<Item> consumer) {
    List<KeyPage.Entry> keys = ListingCommands.entriesOf(database, page.keys()).toList();
    keys.stream()
        .filter(entry -> !entry.isMap())
        .gather(
            Gatherers.mapConcurrent(MAX_PARALLEL_READS, entry -> readString(database, entry.key())))
        .forEachOrdered(item -> item.ifPresent(consumer));
    keys.stream()
        .filter(KeyPage.Entry::isMap)
        .gather(
            Gatherers.mapConcurrent(
                MAX_PARALLEL_READS, entry -> prefetchHash(database, entry.key())))
        .forEachOrdered(hash -> hash.read(consumer));
  }

  /** Reads a small hash or set now. Any other is read later, page by page. */
  private Source prefetchHash(Store database, Bytes key) {
    Source later = consumer -> readHash(database, key, consumer);
    StoredHash hash = database.storedHash(key);
    try {
      MapPage page = hash.page(SMALL_HASH_FIELDS, Optional.empty());
      if (page.hasNext() || page.entries().isEmpty()) {
        return later;
      }
      Item.Name name = new Item.Name(database.database().index(), key);
      StoredHash.Head head = hash.head();
      List<MapEntry> entries = hash.withOwnTtls(head, page.entries());
      return consumer -> entries.forEach(entry -> consumer.accept(itemOf(name, head, entry)));
    } catch (UnreadableValueException _) {
      return later;
    }
  }

  private Optional<Item> readString(Store database, Bytes key) {
    Item.Name name = new Item.Name(database.database().index(), key);
    try {
      Optional<Value> value = database.string(key).get();
      if (value.isEmpty()) {
        report.expired(name, Optional.empty());
      }
      return value.map(found -> Item.ofString(name, found.bytes(), expiry(found.expiration())));
    } catch (UnreadableValueException e) {
      reportUnreadable(name, e);
      return Optional.empty();
    }
  }

  private void readHash(Store database, Bytes key, Consumer<Item> consumer) {
    Item.Name name = new Item.Name(database.database().index(), key);
    StoredHash hash = database.storedHash(key);
    StoredHash.Head head = hash.head();
    boolean exists =
        hash.forEachPage(
            store.records().skippingUnreadable(e -> reportUnreadable(name, e)),
            page ->
                hash.withOwnTtls(head, page)
                    .forEach(entry -> consumer.accept(itemOf(name, head, entry))));
    if (!exists) {
      report.expired(name, Optional.empty());
    }
  }

  static Item itemOf(Item.Name name, StoredHash.Head head, MapEntry entry) {
    Optional<Long> keyExpiry = expiry(head.expiration());
    if (head.isSet()) {
      return Item.ofMember(name, entry.field(), keyExpiry);
    }
    Optional<Long> ownExpiry = expiry(entry.record().expiration());
    return Item.ofField(name, entry.field(), entry.record().value(), keyExpiry, ownExpiry);
  }

  private void reportUnreadable(Item.Name name, UnreadableValueException failure) {
    report.skipped(name, failure.field(), String.valueOf(failure.getMessage()));
  }

  static Optional<Long> expiry(Expiration expiration) {
    return Optional.of(expiration).filter(Expiration::isExplicit).map(Expiration::unixMillis);
  }
}
