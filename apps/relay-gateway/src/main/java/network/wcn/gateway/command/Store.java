package network.wcn.gateway.command;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.wire.encryption.UnreadableValueException;

/** One user's namespace, as commands use it. Its methods block. Safe for use by many threads. */
public final class Store {
  private static final int PAGE_FIELDS = 1000;
  private static final int MAX_PARALLEL = 32;

  /** The memory of a value in a reply beside its bytes. */
  private static final int VALUE_OVERHEAD_BYTES = 64;

  private final Records records;
  private final InstantSource clock;
  private final Lifetime defaultLifetime;
  private final ScanCursors cursors;
  private final LongConsumer reserve;

  /**
   * Makes the store of a namespace.
   *
   * @param clock the time of the network
   * @param defaultTtl of what is written without a lifetime
   */
  public Store(Records records, InstantSource clock, Duration defaultTtl) {
    this(records, clock, new Lifetime.For(defaultTtl.toMillis()), new ScanCursors(), _ -> {});
  }

  private Store(
      Records records,
      InstantSource clock,
      Lifetime defaultLifetime,
      ScanCursors cursors,
      LongConsumer reserve) {
    this.records = records;
    this.clock = clock;
    this.defaultLifetime = defaultLifetime;
    this.cursors = cursors;
    this.reserve = reserve;
  }

  /** Returns this store for one command, which counts the memory of its reply in {@code meter}. */
  Store metered(LongConsumer meter) {
    return new Store(records, clock, defaultLifetime, cursors, meter);
  }

  /** Returns {@code value}, and counts it as a part of the reply. */
  Bytes kept(Bytes value) {
    reserve.accept(value.size() + VALUE_OVERHEAD_BYTES);
    return value;
  }

  Records records() {
    return records;
  }

  ScanCursors cursors() {
    return cursors;
  }

  long nowUnixMillis() {
    return clock.millis();
  }

  Lifetime defaultLifetime() {
    return defaultLifetime;
  }

  Optional<Duration> timeToLive(Lifetime lifetime) {
    return lifetime.timeToLive(nowUnixMillis());
  }

  Optional<Bytes> get(Bytes key) {
    return records.get(key).map(record -> kept(record.value()));
  }

  Optional<Bytes> get(Bytes key, Bytes field) {
    return records.hget(key, field).map(record -> kept(record.value()));
  }

  /**
   * Returns whether there is a string, so that the next write replaces it even if its writer's
   * clock is ahead. That takes its version, which only a read of the value tells.
   */
  boolean findsToChange(Bytes key) {
    return isFound(() -> records.get(key));
  }

  /** Returns the same of a field. */
  boolean findsToChange(Bytes key, Bytes field) {
    return isFound(() -> records.hget(key, field));
  }

  private static boolean isFound(Supplier<Optional<?>> read) {
    try {
      return read.get().isPresent();
    } catch (UnreadableValueException _) {
      return true;
    }
  }

  /** Writes a string; with a lifetime that is over, deletes it. */
  void set(Bytes key, Bytes value, Lifetime lifetime) {
    timeToLive(lifetime)
        .ifPresentOrElse(ttl -> records.set(key, value, ttl), () -> records.del(key));
  }

  /** Writes fields; with a lifetime that is over, deletes them. */
  void set(Bytes key, Map<Bytes, Bytes> fields, Lifetime lifetime) {
    timeToLive(lifetime)
        .ifPresentOrElse(
            ttl -> records.hmset(key, fields, ttl), () -> records.hmdel(key, fields.keySet()));
  }

  /** Gives fields a new lifetime; with one that is over, deletes them. */
  void expire(Bytes key, List<Bytes> fields, Lifetime lifetime) {
    var _ =
        inParallel(
            fields,
            field -> {
              timeToLive(lifetime)
                  .ifPresentOrElse(
                      ttl -> records.hsetExp(key, field, ttl), () -> records.hdel(key, field));
              return field;
            });
  }

  /** Gives all fields of a hash to {@code consumer}, page by page; returns whether it has any. */
  boolean forEachPage(Bytes key, Consumer<List<MapEntry>> consumer) {
    return forEachPage(records, key, consumer);
  }

  static boolean forEachPage(Records records, Bytes key, Consumer<List<MapEntry>> consumer) {
    Optional<Bytes> cursor = Optional.empty();
    MapPage page;
    do {
      page = records.hscan(key, PAGE_FIELDS, cursor);
      if (page.entries().isEmpty()) {
        break;
      }
      consumer.accept(page.entries());
      cursor = Optional.of(page.entries().getLast().field());
    } while (page.hasNext());
    return cursor.isPresent();
  }

  /** Returns what a blocking call gives for each name, in their order. */
  static <T> List<T> inParallel(List<Bytes> names, Function<Bytes, T> call) {
    return names.size() == 1
        ? List.of(call.apply(names.getFirst()))
        : names.stream().gather(Gatherers.mapConcurrent(MAX_PARALLEL, call)).toList();
  }
}
