package network.wcn.gateway.command;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.record.TtlPolicy;
import network.wcn.gateway.resp.Reply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One user's namespace, as a command uses it. Its methods block. Safe for use by many threads. */
public final class Store {
  private static final Logger log = LoggerFactory.getLogger(Store.class);
  private static final int MAX_PARALLEL = 32;

  /** The memory of a value in a reply beside its bytes. */
  private static final int VALUE_OVERHEAD_BYTES = 64;

  /**
   * What the gateway's operator has chosen.
   *
   * @param defaultTtl the TTL of a key that is written without one
   * @param shortensTtls whether a TTL above the network's maximum is capped instead of refused
   * @param allowsNonAtomic whether commands run that are atomic in Redis and cannot be here
   * @param separatesTypes whether a string and a hash may share a name, without {@code WRONGTYPE}
   */
  public record Options(
      Duration defaultTtl, boolean shortensTtls, boolean allowsNonAtomic, boolean separatesTypes) {}

  /** What all commands of a user share. */
  private record Shared(
      Records records,
      Options options,
      InstantSource clock,
      ScanCursors cursors,
      KeyCounts counts,
      AtomicBoolean hasLoggedWrongType) {}

  private final Shared shared;
  private final Database database;
  private final LongConsumer reserve;

  /** In an atomic transaction: its one string. */
  private final Optional<Draft> only;

  /** Makes the store of a namespace; {@code clock} has the time of the network. */
  public Store(Records records, InstantSource clock, Options options) {
    this(
        new Shared(
            records,
            options,
            clock,
            new ScanCursors(),
            new KeyCounts(records, clock),
            new AtomicBoolean()),
        Database.FIRST,
        _ -> {},
        Optional.empty());
  }

  private Store(Shared shared, Database database, LongConsumer reserve, Optional<Draft> only) {
    this.shared = shared;
    this.database = database;
    this.reserve = reserve;
    this.only = only;
  }

  /** Returns whether {@code other} is the same database of the same user. */
  boolean isSameAs(Store other) {
    return shared.equals(other.shared) && database.equals(other.database);
  }

  Store in(Database selected) {
    return new Store(shared, selected, reserve, only);
  }

  /** Returns this store for one command, which counts the memory of its reply in {@code meter}. */
  Store metered(LongConsumer meter) {
    return new Store(shared, database, meter, only);
  }

  /** Returns a store that has one string and no hash, and never blocks. */
  Store ofOnly(Draft string) {
    return new Store(shared, database, reserve, Optional.of(string));
  }

  /** Returns the argument of {@link #ofOnly}, if this is such a store. */
  Optional<Draft> only() {
    return only;
  }

  /** Counts memory that the reply holds. */
  void reserve(long bytes) {
    reserve.accept(bytes);
  }

  /** Returns {@code value} as a part of the reply, and counts it. */
  Reply reply(Bytes value) {
    reserve.accept(value.size() + VALUE_OVERHEAD_BYTES);
    return Reply.of(value);
  }

  Reply reply(Optional<Bytes> value) {
    return value.map(this::reply).orElse(Reply.Nil.INSTANCE);
  }

  Records records() {
    return shared.records;
  }

  Database database() {
    return database;
  }

  ScanCursors cursors() {
    return shared.cursors;
  }

  KeyCounts counts() {
    return shared.counts;
  }

  /** Time stands still during an atomic step, as in Redis. */
  long nowUnixMillis() {
    return only.isPresent() ? only.get().nowUnixMillis() : shared.clock.millis();
  }

  Cell string(Bytes key) {
    return only.isPresent() ? only.get() : storedString(key);
  }

  /** Returns the string for a command that answers {@code WRONGTYPE} if the key holds a hash. */
  Cell checkedString(Bytes key) {
    return only.isPresent() ? only.get() : storedString(key).typeChecked();
  }

  StoredCell storedString(Bytes key) {
    return stringAt(location(key));
  }

  /** Returns the string under a key of the network, whichever database is selected. */
  StoredCell stringAt(Bytes stored) {
    return new StoredCell(this, records().at(stored), /* refusesHash= */ false);
  }

  Hash hash(Bytes key) {
    return new Hash(this, location(key));
  }

  /** Returns the network's key for {@code key}. Only a {@link ReservedKey} costs reads. */
  Bytes location(Bytes key) {
    return database.isReserved(key) ? new ReservedKey(this, key).location() : database.stored(key);
  }

  /** Must be called before {@code key} is changed. An atomic transaction has done so already. */
  void prepareWrite(Bytes key) {
    if (only.isEmpty() && database.isReserved(key)) {
      new ReservedKey(this, key).prepareWrite();
    }
  }

  /** Returns the monitor that keeps a user's commands from copying a {@link ReservedKey} twice. */
  Object copyLock() {
    return shared;
  }

  boolean separatesTypes() {
    return shared.options.separatesTypes;
  }

  /** Returns the error, and tells the operator about the setting once per user. */
  ErrorReplyException wrongType() {
    if (!shared.hasLoggedWrongType.getAndSet(true)) {
      log.warn(
          "A command was refused because its key has the other type (WRONGTYPE). If a program uses one name for both a string and a hash, as 0.4.0 allowed, set GATEWAY_SEPARATE_TYPES=true");
    }
    return ErrorReplyException.wrongType();
  }

  /** Returns the hash that a command for any type has to look at, too. */
  Optional<Hash> possibleHash(Bytes key) {
    return only.isPresent() ? Optional.empty() : Optional.of(hash(key));
  }

  boolean isPast(Expiration expiration) {
    return expiration.unixMillis() <= nowUnixMillis();
  }

  private TtlPolicy ttlPolicy() {
    return new TtlPolicy(
        shared.options.defaultTtl, records().maxTtl(), shared.options.shortensTtls);
  }

  /** Returns the expiration of what is written without a TTL now. */
  Expiration defaultExpiration() {
    return ttlPolicy().defaultExpiration(nowUnixMillis());
  }

  Expiration latestExpiration() {
    return ttlPolicy().latest(nowUnixMillis());
  }

  /**
   * Returns the expiration that a client asks for, as far as the network allows it.
   *
   * @throws ErrorReplyException if it is too late, and may not be shortened
   */
  Expiration grant(Expiration wanted) {
    return ttlPolicy()
        .grant(wanted, nowUnixMillis())
        .orElseThrow(() ->
            Unsupported.LONG_TTL.refusalSaying(
                "this TTL is not supported: the network's maximum is "
                    + TimeToLive.describe(records().maxTtl())));
  }

  /** Refuses {@code subject} unless what is not atomic here is allowed. */
  void requireNonAtomic(String subject) {
    if (!shared.options.allowsNonAtomic) {
      throw Unsupported.NON_ATOMIC.refusalOf(subject);
    }
  }

  /** Returns what a blocking call gives for each name, in their order. */
  static <N, T> List<T> inParallel(Collection<N> names, Function<N, T> call) {
    return names.size() == 1
        ? List.of(call.apply(names.iterator().next()))
        : names.stream().gather(Gatherers.mapConcurrent(MAX_PARALLEL, call)).toList();
  }

  /** Makes a blocking call for each name. */
  static <N> void forEach(Collection<N> names, Consumer<N> call) {
    var _ =
        inParallel(
            names,
            name -> {
              call.accept(name);
              return name;
            });
  }

  /** Returns for how many names a blocking call is true. */
  static int count(Collection<Bytes> names, Predicate<Bytes> call) {
    return Collections.frequency(inParallel(names, call::test), true);
  }
}
