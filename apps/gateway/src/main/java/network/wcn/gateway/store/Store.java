package network.wcn.gateway.store;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.draft.SortedSetDraft;
import network.wcn.domain.draft.StepTime;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.record.TtlPolicy;
import network.wcn.gateway.pubsub.Broker;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;

/**
 * One user's namespace, as commands see it. Thread-safe.
 *
 * <p>A store normally calls the network, and its methods block. Inside an atomic step, commands get
 * a derived store that works on an in-memory draft of one key, and never blocks.
 */
public final class Store {
  private static final int MAX_PARALLEL = 32;

  /** The memory overhead of each value in a reply. */
  private static final int VALUE_OVERHEAD_BYTES = 64;

  /**
   * The gateway's settings for TTLs, types and atomicity.
   *
   * @param defaultTtl the TTL of a key that is written without one. With {@link
   *     TimeToLive#UNLIMITED}, such a key stays, or is refused
   * @param shortensTtls whether a TTL above the network's maximum is capped instead of refused
   * @param allowsNonAtomic whether to run commands that are atomic in Redis but cannot be atomic
   *     here
   * @param separatesTypes whether a string and a hash may be written under one name. A native
   *     client can write both, and an import has to restore them.
   * @param hasNearestReads whether {@code READONLY} lets the nearest replica answer reads
   */
  public record Options(
      Duration defaultTtl,
      boolean shortensTtls,
      boolean allowsNonAtomic,
      boolean separatesTypes,
      boolean hasNearestReads) {
    /** Makes options without nearest reads. */
    public Options(
        Duration defaultTtl,
        boolean shortensTtls,
        boolean allowsNonAtomic,
        boolean separatesTypes) {
      this(defaultTtl, shortensTtls, allowsNonAtomic, separatesTypes, /* hasNearestReads= */ false);
    }
  }

  /** Finds the keys that are {@linkplain Database#isReserved reserved}. */
  @FunctionalInterface
  public interface ReservedKeys {
    /** Returns the network's key for {@code key}, after any conversion that it needs. May block. */
    Bytes locate(Store store, Bytes key);
  }

  /** Where commands read and write: the network, or an in-memory draft. */
  private sealed interface Scope {}

  private record Network(Records records) implements Scope {}

  /** An atomic step on one key. */
  private record OneKey(KeyDraft draft, RandomGenerator random) implements Scope {}

  /** A compare-and-set of one string, in a network without atomic keys. */
  private record OneString(PerRecordDraft draft) implements Scope {}

  /**
   * What all commands of a user share.
   *
   * @param stepClock follows the replicas' time, which can differ from that of {@code ownClock}
   * @param hadAtomicKeys the last result of {@link Records#hasAtomicKeys}, which may block until a
   *     node has responded
   */
  private record Shared(
      Records records,
      Records nearestRecords,
      Options options,
      ReservedKeys reservedKeys,
      InstantSource clock,
      UniqueClock ownClock,
      UniqueClock stepClock,
      ScanCursors cursors,
      KeyCounts counts,
      LargeMaps largeMaps,
      Broker broker,
      AtomicBoolean hadAtomicKeys) {
    Shared with(Options other) {
      return new Shared(
          records,
          nearestRecords,
          other,
          reservedKeys,
          clock,
          ownClock,
          stepClock,
          cursors,
          counts,
          largeMaps,
          broker,
          hadAtomicKeys);
    }
  }

  private final Shared shared;
  private final Database database;
  private final long seed;
  private final LongConsumer reserve;
  private final Scope scope;

  /** Makes the store of a namespace that has nothing to convert. */
  public Store(Records records, InstantSource clock, Options options) {
    this(records, clock, options, (_, key) -> Database.FIRST.stored(key));
  }

  /** Makes the store of a namespace; {@code clock} has the time of the network. */
  public Store(Records records, InstantSource clock, Options options, ReservedKeys reservedKeys) {
    this(
        new Shared(
            records,
            options.hasNearestReads ? records.nearest() : records,
            options,
            reservedKeys,
            clock,
            new UniqueClock(clock),
            new UniqueClock(clock),
            new ScanCursors(),
            new KeyCounts(records, clock),
            new LargeMaps(),
            new Broker(records),
            new AtomicBoolean()),
        Database.FIRST,
        /* seed= */ 0,
        _ -> {},
        new Network(records));
  }

  private Store(Shared shared, Database database, long seed, LongConsumer reserve, Scope scope) {
    this.shared = shared;
    this.database = database;
    this.seed = seed;
    this.reserve = reserve;
    this.scope = scope;
  }

  /** Returns whether {@code other} is the same database of the same user. */
  public boolean isSameAs(Store other) {
    return shared.equals(other.shared) && database.equals(other.database);
  }

  /** Returns the store for a read of a {@code READONLY} connection. */
  public Store withNearestReads() {
    return new Store(shared, database, seed, reserve, new Network(shared.nearestRecords));
  }

  /** Returns the store for one command, whose random numbers all derive from {@code ofCommand}. */
  public Store withSeed(long ofCommand) {
    return new Store(shared, database, ofCommand, reserve, scope);
  }

  public long seed() {
    return seed;
  }

  /** Returns random numbers that are the same in each run of an atomic step. */
  public RandomGenerator random() {
    return scope instanceof OneKey(_, RandomGenerator random) ? random : new SplittableRandom(seed);
  }

  public Store in(Database selected) {
    return new Store(shared, selected, seed, reserve, scope);
  }

  /**
   * Returns a view of this store for one command, which charges its reply's memory to {@code
   * meter}.
   */
  public Store metered(LongConsumer meter) {
    return new Store(shared, database, seed, meter, scope);
  }

  /**
   * Returns a non-blocking store over the draft of one key. It charges no memory until it is {@link
   * #metered}.
   */
  public Store inStep(KeyDraft draft) {
    return new Store(
        shared, database, seed, _ -> {}, new OneKey(draft, new SplittableRandom(seed)));
  }

  /**
   * Returns a non-blocking store over the draft of one string, for a network without atomic keys.
   */
  public Store inRecordStep(PerRecordDraft string) {
    return new Store(shared, database, seed, reserve, new OneString(string));
  }

  /** Returns a non-blocking store for a transaction that uses no key. */
  public Store inStepWithoutKey() {
    return inRecordStep(
        new PerRecordDraft(
            Optional.empty(), Optional.empty(), /* isHash= */ false, nowUnixMillis()));
  }

  /** Returns the draft that was passed to {@link #inRecordStep}, or empty for any other store. */
  public Optional<PerRecordDraft> recordDraft() {
    return scope instanceof OneString(var draft) ? Optional.of(draft) : Optional.empty();
  }

  public boolean isInStep() {
    return !(scope instanceof Network);
  }

  /** Returns the mode of this step, or else of the network, which changes when it is finalized. */
  public KeyMode mode() {
    if (isInStep()) {
      return scope instanceof OneKey ? AtomicMode.INSTANCE : PerRecordMode.INSTANCE;
    }
    boolean hasAtomicKeys = records().hasAtomicKeys();
    shared.hadAtomicKeys.set(hasAtomicKeys);
    return hasAtomicKeys ? AtomicMode.INSTANCE : PerRecordMode.INSTANCE;
  }

  /** Returns whether the network is already known to have atomic keys. Never blocks. */
  public boolean isKnownToHaveAtomicKeys() {
    return shared.hadAtomicKeys.get() && mode().coversWholeKeys();
  }

  /** Runs {@code steps} on a snapshot of {@code key}, if the network has atomic keys. */
  public <T> T read(Bytes key, Wanted wanted, Function<Store, T> steps) {
    return isInStep() ? continueStep(wanted, steps) : mode().read(this, key, wanted, steps);
  }

  /** Runs {@code steps} as one atomic update of {@code key}, if the network has atomic keys. */
  public <T> T update(Bytes key, Wanted wanted, Function<Store, T> steps) {
    return isInStep() ? continueStep(wanted, steps) : mode().update(this, key, wanted, steps);
  }

  private <T> T continueStep(Wanted wanted, Function<Store, T> steps) {
    if (scope instanceof OneKey(KeyDraft draft, _) && !wanted.fields().isEmpty()) {
      draft.map().load(wanted.fields());
    }
    return steps.apply(this);
  }

  /** Runs {@code steps} on a snapshot of a stored key, as returned by {@link #location}. */
  public <T> T readAt(Bytes stored, Wanted wanted, Function<KeyDraft, T> steps) {
    return records().key(stored).loading(wanted).read(steps);
  }

  /** Like {@link #readAt}, and stores the changes. */
  public <T> T updateAt(Bytes stored, Wanted wanted, Function<KeyDraft, T> steps) {
    try {
      return records()
          .key(stored)
          .loading(wanted)
          .update(draft -> requireTtl(draft, steps.apply(draft)));
    } catch (OperationException e) {
      throw ErrorReplyException.ofAtomicWrite(e);
    }
  }

  /**
   * Ends an atomic step, and returns its {@code result}.
   *
   * @throws ErrorReplyException if the step leaves a key that would expire unasked
   */
  public <T> T requireTtl(KeyDraft step, T result) {
    if (!ttlPolicy().acceptsRecordsWithoutTtl() && step.writesWithoutTtl()) {
      throw noTtl();
    }
    return result;
  }

  /** Like {@link #requireTtl(KeyDraft, Object)}, for a write outside an atomic step. */
  void requireTtl(Expiration written) {
    if (!written.isExplicit() && !ttlPolicy().acceptsRecordsWithoutTtl()) {
      throw noTtl();
    }
  }

  private ErrorReplyException noTtl() {
    return Unsupported.NO_TTL.refusalSaying(
        "a key without a TTL is not supported: the network's maximum is "
            + TimeToLive.describe(records().maxTtl()));
  }

  /**
   * Returns a store whose default TTL is the network's maximum, for values that already have such a
   * TTL, or get their own in a later write.
   */
  public Store withMaxTtlAsDefault() {
    Options options = shared.options;
    return new Store(
        shared.with(
            new Options(
                records().maxTtl(),
                options.shortensTtls,
                options.allowsNonAtomic,
                options.separatesTypes,
                options.hasNearestReads)),
        database,
        seed,
        reserve,
        scope);
  }

  /** Rethrows inside an atomic step, where a command cannot be split into smaller steps. */
  public void rethrowInStep(KeyTooLargeException e) {
    if (isInStep()) {
      throw e;
    }
  }

  /**
   * Stores a string in place of whatever the key holds. {@code value} gets the store of that step.
   */
  public Value setString(Bytes key, Function<Store, Value> value) {
    return update(
        key,
        Wanted.NOTHING,
        step -> {
          Value written = value.apply(step);
          if (step.scope instanceof OneKey(KeyDraft draft, _) && !separatesTypes()) {
            draft.replace(written.bytes(), written.expiration());
          } else {
            step.string(key).set(written);
          }
          return written;
        });
  }

  /** Returns an estimate of the memory that the draft of this step holds. */
  public long draftBytes() {
    return switch (scope) {
      case Network _ -> 0;
      case OneKey(KeyDraft draft, _) -> draft.heapBytes();
      case OneString(PerRecordDraft draft) -> draft.bytes().map(Bytes::size).orElse(0);
    };
  }

  /** Charges memory that the reply holds. */
  public void reserve(long bytes) {
    reserve.accept(bytes);
  }

  /** Returns {@code value} as a part of the reply, and charges its memory. */
  public Reply reply(Bytes value) {
    reserve.accept(value.size() + VALUE_OVERHEAD_BYTES);
    return Reply.of(value);
  }

  public Reply reply(Optional<Bytes> value) {
    return value.map(this::reply).orElse(Reply.Nil.INSTANCE);
  }

  public Records records() {
    return scope instanceof Network(Records records) ? records : shared.records;
  }

  public Database database() {
    return database;
  }

  public ScanCursors cursors() {
    return shared.cursors;
  }

  public Broker broker() {
    return shared.broker;
  }

  public LargeMaps largeMaps() {
    return shared.largeMaps;
  }

  public KeyCounts counts() {
    return shared.counts;
  }

  /** Returns the network's time. As in Redis, it does not advance during an atomic step. */
  public long nowUnixMillis() {
    return switch (scope) {
      case Network _ -> shared.clock.millis();
      case OneKey(KeyDraft draft, _) -> draft.roughUnixMillis();
      case OneString(PerRecordDraft draft) -> draft.nowUnixMillis();
    };
  }

  long millisUntil(Expiration end) {
    return scope instanceof OneKey(KeyDraft draft, _)
        ? draft.millisUntil(end)
        : end.unixMillis() - nowUnixMillis();
  }

  /** Returns {@code end}, which was counted from {@link #nowUnixMillis}, as a TTL of this step. */
  Expiration asTtl(Expiration end) {
    return scope instanceof OneKey(KeyDraft draft, _) ? draft.asTtl(end) : end;
  }

  /**
   * Makes this step's TTLs final, because a command returns or compares the times of their ends.
   */
  void fixTtls() {
    if (scope instanceof OneKey(KeyDraft draft, _)) {
      draft.dependOnTime();
    }
  }

  /** Returns the time for a {@code TIME} command, which is later with each call. */
  public long nextUnixMicros() {
    return shared.ownClock.nextUnixMicros();
  }

  /** Returns the time of a script that runs on this store. */
  public long unixMicrosOf(StepTime script) {
    return switch (scope) {
      case Network _ -> script.withoutKey(this::nextUnixMicros);
      case OneKey(KeyDraft draft, _) ->
          script.on(draft, () -> shared.stepClock.nextUnixMicrosNear(draft.nowUnixMillis()));
      case OneString(PerRecordDraft draft) -> draft.unixMicrosOf(script, this::nextUnixMicros);
    };
  }

  public Key key(Bytes key) {
    return switch (scope) {
      case Network _ ->
          new PerRecordKey(
              this, storedString(key), Optional.of(new PerRecordHash(this, location(key))));
      case OneKey(KeyDraft draft, _) -> new DraftKey(draft);
      case OneString(PerRecordDraft draft) -> new PerRecordKey(this, draft, Optional.empty());
    };
  }

  public Cell string(Bytes key) {
    return switch (scope) {
      case Network _ -> storedString(key);
      case OneKey(KeyDraft draft, _) ->
          new DraftCell(draft.single(), Optional.of(draft.map()).filter(_ -> !separatesTypes()));
      case OneString(PerRecordDraft draft) -> draft;
    };
  }

  /**
   * Returns the string for a command that answers {@code WRONGTYPE} if the key has another type.
   */
  public Cell checkedString(Bytes key) {
    Cell string = string(key);
    if (scope instanceof OneKey && string.isOfOtherType()) {
      throw ErrorReplyException.wrongType();
    }
    return string instanceof StoredCell stored ? stored.typeChecked() : string;
  }

  public StoredCell storedString(Bytes key) {
    return stringAt(location(key));
  }

  /** Returns the string under a stored key, as returned by {@link #location}. */
  public StoredCell stringAt(Bytes stored) {
    return new StoredCell(this, records().at(stored), /* refusesHash= */ false);
  }

  public Hash hash(Bytes key) {
    return scope instanceof OneKey(KeyDraft draft, _)
        ? checkedMap(draft, KeyType.HASH)
        : new PerRecordHash(this, location(key));
  }

  /** Returns the command's key as a set. Sets are available only inside an atomic step. */
  public DraftHash set(Arguments arguments) {
    return checkedMap(draftFor(arguments), KeyType.SET);
  }

  /** Like {@link #set}, for a sorted set. */
  public SortedSetDraft sortedSet(Arguments arguments) {
    KeyDraft draft = draftFor(arguments);
    return draft.sortedSet(checkedMap(draft, KeyType.ZSET).defaultExpiration());
  }

  /** Returns the stored fields of the command's key, which must have this type. */
  public Hash map(Arguments arguments, KeyType type) {
    return type == KeyType.HASH ? hash(arguments.key()) : checkedMap(draftFor(arguments), type);
  }

  private KeyDraft draftFor(Arguments arguments) {
    if (scope instanceof OneKey(KeyDraft draft, _)) {
      return draft;
    }
    throw Unsupported.NO_ATOMIC_KEYS.refusal(arguments.name());
  }

  private DraftHash checkedMap(KeyDraft draft, KeyType type) {
    MapDraft map = draft.map();
    if (KeyType.of(map.type()) != type && map.exists()) {
      throw ErrorReplyException.wrongType();
    }
    if (!separatesTypes() && draft.single().exists() && !map.exists()) {
      throw ErrorReplyException.wrongType();
    }
    return new DraftHash(map, defaultExpiration());
  }

  public StoredHash storedHash(Bytes key) {
    return new StoredHash(this, location(key));
  }

  /** Returns the network's key for {@code key}. This blocks only for a reserved key. */
  public Bytes location(Bytes key) {
    return database.isReserved(key)
        ? shared.reservedKeys.locate(withMaxTtlAsDefault(), key)
        : database.stored(key);
  }

  public boolean shortensTtls() {
    return shared.options.shortensTtls;
  }

  boolean separatesTypes() {
    return shared.options.separatesTypes;
  }

  public boolean isPast(Expiration expiration) {
    return scope instanceof OneKey(KeyDraft draft, _)
        ? draft.isPast(expiration)
        : expiration.unixMillis() <= nowUnixMillis();
  }

  private TtlPolicy ttlPolicy() {
    return new TtlPolicy(
        shared.options.defaultTtl, records().maxTtl(), shared.options.shortensTtls);
  }

  /** Returns the expiration for a value that is written now without a TTL. */
  public Expiration defaultExpiration() {
    return ttlPolicy().defaultExpiration(nowUnixMillis());
  }

  /**
   * Caps an expiration from outside a step at the network's maximum. It may have been counted from
   * a clock that is ahead of the step's time.
   */
  Expiration cappedIn(KeyDraft step, Expiration granted) {
    return cappedAt(step.roughUnixMillis(), granted);
  }

  Expiration cappedAt(long nowUnixMillis, Expiration granted) {
    return new TtlPolicy(shared.options.defaultTtl, records().maxTtl(), /* shortensTtls= */ true)
        .grant(granted, nowUnixMillis)
        .orElseThrow();
  }

  /** Returns the expiration of a rewritten record. Its TTL may be from before a lower maximum. */
  Expiration kept(Expiration expiration) {
    return expiration.isExplicit() && TtlPolicy.isFarAfter(expiration, latestExpiration())
        ? grant(expiration)
        : cappedAt(nowUnixMillis(), expiration);
  }

  public Expiration latestExpiration() {
    return ttlPolicy().latest(nowUnixMillis());
  }

  /**
   * Returns the requested expiration, capped at the network's maximum if that is enabled.
   *
   * @throws ErrorReplyException if it exceeds the maximum and capping is disabled
   */
  public Expiration grant(Expiration wanted) {
    return ttlPolicy()
        .grant(wanted, nowUnixMillis())
        .orElseThrow(() ->
            Unsupported.LONG_TTL.refusalSaying(
                "this TTL is not supported: the network's maximum is "
                    + TimeToLive.describe(records().maxTtl())));
  }

  /** Throws {@code refusal} unless non-atomic execution is allowed. */
  public void requireNonAtomic(ErrorReplyException refusal) {
    if (!shared.options.allowsNonAtomic) {
      throw refusal;
    }
  }

  /** Makes a blocking call for each name in parallel, and returns the results in order. */
  public static <N, T> List<T> inParallel(Collection<N> names, Function<N, T> call) {
    return names.size() == 1
        ? List.of(call.apply(names.iterator().next()))
        : names.stream().gather(Gatherers.mapConcurrent(MAX_PARALLEL, call)).toList();
  }

  /** Makes a blocking call for each name. */
  public static <N> void forEach(Collection<N> names, Consumer<N> call) {
    var _ =
        inParallel(
            names,
            name -> {
              call.accept(name);
              return name;
            });
  }

  /**
   * Returns the result of a call for each name. The calls run in parallel, except inside an atomic
   * step.
   */
  public <N, T> List<T> each(Collection<N> names, Function<N, T> call) {
    return isInStep() ? names.stream().map(call).toList() : inParallel(names, call);
  }

  /**
   * Returns a result for the string of each key. Several keys share one call, which costs much less
   * than a thread and a call for each.
   */
  public <T> List<T> strings(List<Bytes> keys, Function<Optional<Bytes>, T> result) {
    if (isInStep() || !mode().coversWholeKeys()) {
      return each(keys, key -> result.apply(string(key).bytes()));
    }
    List<T> results = new ArrayList<>(keys.size());
    for (List<Bytes> part : keys.stream().gather(Gatherers.windowFixed(MAX_PARALLEL)).toList()) {
      StoredCell.getAll(this, part)
          .forEach(value -> results.add(result.apply(value.map(Value::bytes))));
    }
    return results;
  }

  /** Returns for how many names a call is true. */
  public int count(Collection<Bytes> names, Predicate<Bytes> call) {
    return Collections.frequency(each(names, call::test), true);
  }
}
