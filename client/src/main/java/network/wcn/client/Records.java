package network.wcn.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.TimeToLive;
import network.wcn.wire.encryption.UnreadableValueException;

/**
 * Reads and writes the records of one namespace. Safe for use by many threads.
 *
 * <p>A namespace holds single records, each under a key, and maps of fields, each map under a key
 * of its own kind. Every record has a time to live of 1 second to {@link #maxTtl}, and its end is
 * rounded up to a whole second. Of two writes the one with the greater version wins, whatever the
 * order of arrival, and a successful read sees every write acknowledged before it began.
 *
 * <p>Keys, fields and values are {@link Bytes}, strings or arrays. Strings are stored as UTF-8; one
 * with half of a surrogate pair is an {@link IllegalArgumentException}. Arrays are copied.
 *
 * <p>{@code mget}, {@code mset}, {@code mdel} and their forms for maps run one operation for each
 * key, 64 at once. They are not atomic: after a failure some writes may have taken effect. If one
 * operation breaks a limit, none is sent.
 *
 * <p>Methods block until a majority of the replicas answered. They throw {@link OperationException}
 * when the operation breaks a limit or was given up, {@link UnreadableValueException} when a value
 * cannot be decrypted, and {@link java.util.concurrent.CancellationException} (with the thread's
 * interrupt flag set) when interrupted.
 */
public final class Records {
  /** The time to live of a record that never expires, where {@link #maxTtl} allows that. */
  public static final Duration UNLIMITED = TimeToLive.UNLIMITED;

  private static final int KEYS_PER_PAGE = 1_000;

  private final NamespaceOperations operations;
  private final AsyncRecords async;

  Records(NamespaceOperations operations) {
    this.operations = operations;
    this.async = new AsyncRecords(operations, () -> false);
  }

  /** Returns the same operations without waiting. */
  public AsyncRecords async() {
    return async;
  }

  /**
   * Reads and writes several records at once, each with its own result. {@code calls} names them,
   * and returns the futures that it needs. Waiting for one there is an {@link
   * IllegalStateException}: nothing is sent until it returns, and nothing at all if it throws.
   *
   * <p>The operations run in any order, 64 at once, and are not atomic. One that fails stops no
   * other. This method returns when the network has answered each, and does not throw for them.
   *
   * @param <T> holds the futures
   */
  public <T> T batch(Function<? super AsyncRecords, T> calls) {
    ScopedValue<Boolean> inside = ScopedValue.newInstance();
    return operations.batch(queued ->
        ScopedValue.where(inside, true)
            .call(() -> calls.apply(new AsyncRecords(queued, inside::isBound))));
  }

  /**
   * Returns the same records, but {@code scan}, {@code hscan}, {@code mget} and {@code hmget} leave
   * out values that cannot be decrypted, and tell {@code listener} of each. Reads of one record
   * still throw. The listener may block and use the client, for example to delete the record; what
   * it throws fails the read.
   */
  public Records skippingUnreadable(Consumer<? super UnreadableValueException> listener) {
    return new Records(operations.skippingUnreadable(listener));
  }

  /**
   * Returns the longest time to live here: 30 days, or what the network's owner has set. A change
   * shows within about a minute.
   */
  public Duration maxTtl() {
    return operations.clock().maxTtl();
  }

  /** Returns the conditional writes of a single record. */
  public RecordHandle at(Bytes key) {
    return new RecordHandle(operations, operations.single(key));
  }

  /** As {@link #at(Bytes)}, with a string. */
  public RecordHandle at(String key) {
    return at(Utf8.encode(key));
  }

  /** Returns the conditional writes of a field of a map. */
  public RecordHandle at(Bytes key, Bytes field) {
    return new RecordHandle(operations, operations.field(key, field));
  }

  /** As {@link #at(Bytes, Bytes)}, with strings. */
  public RecordHandle at(String key, String field) {
    return at(Utf8.encode(key), Utf8.encode(field));
  }

  /**
   * Returns a page of the keys that begin with {@code prefix}, in no useful order. A key that lives
   * during the whole listing is on exactly one page, and one that was deleted before is on none.
   *
   * @param count about how many keys at most
   * @param cursor 0, or that of the page before
   * @see "docs/internals/consistency.md#listing"
   */
  public KeyPage listKeys(Bytes prefix, int count, int cursor) {
    return Futures.await(operations.listKeys(prefix, count, cursor));
  }

  /**
   * Returns all keys of {@link #listKeys}, read page by page. That passes every record of the
   * network.
   */
  public Stream<KeyPage.Entry> keys(Bytes prefix) {
    return Stream.iterate(
            Optional.of(listKeys(prefix, KEYS_PER_PAGE, 0)),
            Optional::isPresent,
            page ->
                page.filter(KeyPage::hasNext)
                    .map(last -> listKeys(prefix, KEYS_PER_PAGE, last.cursor())))
        .flatMap(page -> page.orElseThrow().keys().stream());
  }

  /** As {@link #keys(Bytes)}, with a string. */
  public Stream<KeyPage.Entry> keys(String prefix) {
    return keys(Utf8.encode(prefix));
  }

  /** Returns the single record under {@code key}, if it is alive. */
  public Optional<LiveRecord> get(Bytes key) {
    return Futures.await(operations.get(operations.single(key)));
  }

  /** As {@link #get(Bytes)}, with a string. */
  public Optional<LiveRecord> get(String key) {
    return get(Utf8.encode(key));
  }

  /** As {@link #get(Bytes)}, with an array. */
  public Optional<LiveRecord> get(byte[] key) {
    return get(Bytes.of(key));
  }

  /** Returns the value of a single record as UTF-8, malformed parts replaced, if it is alive. */
  public Optional<String> getString(String key) {
    return get(key).map(record -> record.value().toUtf8());
  }

  /** Stores a single record that lives for {@code ttl}. */
  public void set(Bytes key, Bytes value, Duration ttl) {
    Futures.await(operations.set(operations.single(key), value, ttl));
  }

  /** As {@link #set(Bytes, Bytes, Duration)}, with strings. */
  public void set(String key, String value, Duration ttl) {
    set(Utf8.encode(key), Utf8.encode(value), ttl);
  }

  /** As {@link #set(Bytes, Bytes, Duration)}, with a string and an array. */
  public void set(String key, byte[] value, Duration ttl) {
    set(Utf8.encode(key), Bytes.of(value), ttl);
  }

  /** As {@link #set(Bytes, Bytes, Duration)}, with arrays. */
  public void set(byte[] key, byte[] value, Duration ttl) {
    set(Bytes.of(key), Bytes.of(value), ttl);
  }

  /** Deletes a single record, whether there is one or not. */
  public void del(Bytes key) {
    Futures.await(operations.del(operations.single(key)));
  }

  /** As {@link #del(Bytes)}, with a string. */
  public void del(String key) {
    del(Utf8.encode(key));
  }

  /** As {@link #del(Bytes)}, with an array. */
  public void del(byte[] key) {
    del(Bytes.of(key));
  }

  /** Returns when the single record under {@code key} expires, if it is alive. */
  public Optional<Expiration> getExp(Bytes key) {
    return Futures.await(operations.getExp(operations.single(key)));
  }

  /** As {@link #getExp(Bytes)}, with a string. */
  public Optional<Expiration> getExp(String key) {
    return getExp(Utf8.encode(key));
  }

  /** As {@link #getExp(Bytes)}, with an array. */
  public Optional<Expiration> getExp(byte[] key) {
    return getExp(Bytes.of(key));
  }

  /** Lets a single record live for {@code ttl} from now; an expired one does not come back. */
  public void setExp(Bytes key, Duration ttl) {
    Futures.await(operations.setExp(operations.single(key), ttl));
  }

  /** As {@link #setExp(Bytes, Duration)}, with a string. */
  public void setExp(String key, Duration ttl) {
    setExp(Utf8.encode(key), ttl);
  }

  /** As {@link #setExp(Bytes, Duration)}, with an array. */
  public void setExp(byte[] key, Duration ttl) {
    setExp(Bytes.of(key), ttl);
  }

  /** Returns a field of the map under {@code key}, if it is alive. */
  public Optional<LiveRecord> hget(Bytes key, Bytes field) {
    return Futures.await(operations.get(operations.field(key, field)));
  }

  /** As {@link #hget(Bytes, Bytes)}, with strings. */
  public Optional<LiveRecord> hget(String key, String field) {
    return hget(Utf8.encode(key), Utf8.encode(field));
  }

  /** As {@link #hget(Bytes, Bytes)}, with arrays. */
  public Optional<LiveRecord> hget(byte[] key, byte[] field) {
    return hget(Bytes.of(key), Bytes.of(field));
  }

  /** Returns the value of a field as UTF-8, malformed parts replaced, if it is alive. */
  public Optional<String> hgetString(String key, String field) {
    return hget(key, field).map(record -> record.value().toUtf8());
  }

  /** Stores a field that lives for {@code ttl}; the first field makes the map. */
  public void hset(Bytes key, Bytes field, Bytes value, Duration ttl) {
    Futures.await(operations.set(operations.field(key, field), value, ttl));
  }

  /** As {@link #hset(Bytes, Bytes, Bytes, Duration)}, with strings. */
  public void hset(String key, String field, String value, Duration ttl) {
    hset(Utf8.encode(key), Utf8.encode(field), Utf8.encode(value), ttl);
  }

  /** As {@link #hset(Bytes, Bytes, Bytes, Duration)}, with strings and an array. */
  public void hset(String key, String field, byte[] value, Duration ttl) {
    hset(Utf8.encode(key), Utf8.encode(field), Bytes.of(value), ttl);
  }

  /** As {@link #hset(Bytes, Bytes, Bytes, Duration)}, with arrays. */
  public void hset(byte[] key, byte[] field, byte[] value, Duration ttl) {
    hset(Bytes.of(key), Bytes.of(field), Bytes.of(value), ttl);
  }

  /** Deletes a field, whether there is one or not. */
  public void hdel(Bytes key, Bytes field) {
    Futures.await(operations.del(operations.field(key, field)));
  }

  /** As {@link #hdel(Bytes, Bytes)}, with strings. */
  public void hdel(String key, String field) {
    hdel(Utf8.encode(key), Utf8.encode(field));
  }

  /** As {@link #hdel(Bytes, Bytes)}, with arrays. */
  public void hdel(byte[] key, byte[] field) {
    hdel(Bytes.of(key), Bytes.of(field));
  }

  /** Returns when a field expires, if it is alive. */
  public Optional<Expiration> hgetExp(Bytes key, Bytes field) {
    return Futures.await(operations.getExp(operations.field(key, field)));
  }

  /** As {@link #hgetExp(Bytes, Bytes)}, with strings. */
  public Optional<Expiration> hgetExp(String key, String field) {
    return hgetExp(Utf8.encode(key), Utf8.encode(field));
  }

  /** As {@link #hgetExp(Bytes, Bytes)}, with arrays. */
  public Optional<Expiration> hgetExp(byte[] key, byte[] field) {
    return hgetExp(Bytes.of(key), Bytes.of(field));
  }

  /** Lets a field live for {@code ttl} from now; an expired one does not come back. */
  public void hsetExp(Bytes key, Bytes field, Duration ttl) {
    Futures.await(operations.setExp(operations.field(key, field), ttl));
  }

  /** As {@link #hsetExp(Bytes, Bytes, Duration)}, with strings. */
  public void hsetExp(String key, String field, Duration ttl) {
    hsetExp(Utf8.encode(key), Utf8.encode(field), ttl);
  }

  /** As {@link #hsetExp(Bytes, Bytes, Duration)}, with arrays. */
  public void hsetExp(byte[] key, byte[] field, Duration ttl) {
    hsetExp(Bytes.of(key), Bytes.of(field), ttl);
  }

  /** Returns how many live fields the map under {@code key} has, unsigned. */
  public long hcard(Bytes key) {
    return Futures.await(operations.hcard(key));
  }

  /** As {@link #hcard(Bytes)}, with a string. */
  public long hcard(String key) {
    return hcard(Utf8.encode(key));
  }

  /** As {@link #hcard(Bytes)}, with an array. */
  public long hcard(byte[] key) {
    return hcard(Bytes.of(key));
  }

  /**
   * Returns a page of the map under {@code key}: shorter fields first, then by their bytes (fields
   * of more than 127 bytes follow in another fixed order).
   *
   * @param count how many entries at most, 1 or more
   * @param cursor the last field of the page before, or none for the first page
   */
  public MapPage hscan(Bytes key, int count, Optional<Bytes> cursor) {
    return Futures.await(operations.hscan(key, count, cursor));
  }

  /** As {@link #hscan(Bytes, int, Optional)}, with a string. */
  public MapPage hscan(String key, int count, Optional<Bytes> cursor) {
    return hscan(Utf8.encode(key), count, cursor);
  }

  /** As {@link #hscan(Bytes, int, Optional)}, with an array. */
  public MapPage hscan(byte[] key, int count, Optional<Bytes> cursor) {
    return hscan(Bytes.of(key), count, cursor);
  }

  /** Returns those of several single records that are alive, in the order of {@code keys}. */
  public Map<Bytes, LiveRecord> mget(Collection<Bytes> keys) {
    return Futures.await(operations.getAll(List.copyOf(keys), operations::single));
  }

  /** As {@link #mget(Collection)}, with strings. */
  public Map<String, LiveRecord> mget(String... keys) {
    return Futures.await(
        operations.getAll(List.of(keys), key -> operations.single(Utf8.encode(key))));
  }

  /** Stores several single records that live for {@code ttl}. */
  public void mset(Map<Bytes, Bytes> values, Duration ttl) {
    Futures.await(operations.setAll(values, operations::single, ttl));
  }

  /** As {@link #mset}, with strings. */
  public void msetStrings(Map<String, String> values, Duration ttl) {
    mset(Utf8.encode(values), ttl);
  }

  /** Deletes several single records. */
  public void mdel(Collection<Bytes> keys) {
    Futures.await(operations.delAll(List.copyOf(keys), operations::single));
  }

  /** As {@link #mdel(Collection)}, with strings. */
  public void mdel(String... keys) {
    Futures.await(operations.delAll(List.of(keys), key -> operations.single(Utf8.encode(key))));
  }

  /** Returns those of several fields of a map that are alive, in the order of {@code fields}. */
  public Map<Bytes, LiveRecord> hmget(Bytes key, Collection<Bytes> fields) {
    return Futures.await(
        operations.getAll(List.copyOf(fields), field -> operations.field(key, field)));
  }

  /** As {@link #hmget(Bytes, Collection)}, with strings. */
  public Map<String, LiveRecord> hmget(String key, String... fields) {
    return Futures.await(
        operations.getAll(
            List.of(fields), field -> operations.field(Utf8.encode(key), Utf8.encode(field))));
  }

  /** Stores several fields of a map that live for {@code ttl}. */
  public void hmset(Bytes key, Map<Bytes, Bytes> values, Duration ttl) {
    Futures.await(operations.setAll(values, field -> operations.field(key, field), ttl));
  }

  /** As {@link #hmset(Bytes, Map, Duration)}, with strings. */
  public void hmset(String key, Map<String, String> values, Duration ttl) {
    hmset(Utf8.encode(key), Utf8.encode(values), ttl);
  }

  /** Deletes several fields of a map. */
  public void hmdel(Bytes key, Collection<Bytes> fields) {
    Futures.await(operations.delAll(List.copyOf(fields), field -> operations.field(key, field)));
  }

  /** As {@link #hmdel(Bytes, Collection)}, with strings. */
  public void hmdel(String key, String... fields) {
    Futures.await(
        operations.delAll(
            List.of(fields), field -> operations.field(Utf8.encode(key), Utf8.encode(field))));
  }

  /**
   * Returns all live fields of the map under {@code key}, read page by page as the caller goes on.
   *
   * <p>A field that is alive during the whole scan is met exactly once; one that is written or
   * deleted meanwhile may be met or not. If fields cannot be decrypted, all others are met first.
   * Then the iterator throws the {@link UnreadableValueException} of the first, with up to 100 more
   * as suppressed ones.
   */
  public Iterable<MapEntry> scan(Bytes key) {
    return () -> new MapScan(operations, key);
  }

  /** As {@link #scan(Bytes)}, with a string. */
  public Iterable<MapEntry> scan(String key) {
    return scan(Utf8.encode(key));
  }

  /** As {@link #scan(Bytes)}, with an array. */
  public Iterable<MapEntry> scan(byte[] key) {
    return scan(Bytes.of(key));
  }
}
