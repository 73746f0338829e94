package network.wcn.client.internal.operation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.client.KeyPage;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.client.internal.time.WriteClock;
import network.wcn.client.internal.watch.WatchQueue;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.client.CombinedUpdate;
import network.wcn.domain.client.update.ClientTime;
import network.wcn.domain.client.update.CombinedSteps;
import network.wcn.domain.client.update.KeyLoad;
import network.wcn.domain.client.update.LoadEffect;
import network.wcn.domain.draft.DamagedSortedSetException;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.ValueCodec;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.watch.Watch;
import network.wcn.wire.encryption.RecordCipher;
import network.wcn.wire.encryption.UnreadableValueException;

/**
 * Turns calls for one namespace into operations: gives them versions, encrypts them, and reads
 * their answers. Its futures complete on threads of the transport.
 */
public final class NamespaceOperations {
  private final OperationRunner runner;
  private final OperationSender sender;
  private final WriteClock clock;
  private final Namespace namespace;

  private final Optional<RecordCipher> cipher;
  private final ValueCodec codec;
  private final SharedReads sharedReads = new SharedReads(this::snapshotOf);
  private final Optional<Consumer<? super UnreadableValueException>> whenSkipped;

  /**
   * The same operations with majority reads; present only if this object reads the nearest replica.
   */
  private final Optional<NamespaceOperations> majority;

  /**
   * @param whenSkipped receives the unreadable values that multi-record reads skip; if empty, those
   *     reads fail
   */
  public NamespaceOperations(
      OperationRunner runner,
      WriteClock clock,
      Namespace namespace,
      Optional<RecordCipher> cipher,
      Optional<Consumer<? super UnreadableValueException>> whenSkipped) {
    this(runner, clock, namespace, cipher, whenSkipped, Optional.empty());
  }

  private NamespaceOperations(
      OperationRunner runner,
      WriteClock clock,
      Namespace namespace,
      Optional<RecordCipher> cipher,
      Optional<Consumer<? super UnreadableValueException>> whenSkipped,
      Optional<NamespaceOperations> majority) {
    this.majority = majority;
    this.runner = runner;
    this.sender = new OperationSender(runner, clock);
    this.clock = clock;
    this.namespace = namespace;
    this.cipher = cipher;
    this.codec = cipher.<ValueCodec>map(Sealing::new).orElse(ValueCodec.PLAIN);
    this.whenSkipped = whenSkipped;
  }

  public NamespaceOperations skippingUnreadable(
      Consumer<? super UnreadableValueException> listener) {
    return new NamespaceOperations(
        runner, clock, namespace, cipher, Optional.of(listener), majority);
  }

  public NamespaceOperations withNearestReads() {
    return new NamespaceOperations(
        runner.withNearestReads(),
        clock,
        namespace,
        cipher,
        whenSkipped,
        Optional.of(withMajorityReads()));
  }

  /** Returns the operations for reads on which a write or a lock depends. */
  public NamespaceOperations withMajorityReads() {
    return majority.orElse(this);
  }

  boolean readsNearest() {
    return majority.isPresent();
  }

  /** See {@code Records.batch}; blocks. */
  public <T> T batch(Function<NamespaceOperations, T> calls) {
    CallQueue queue = new CallQueue(runner);
    T results;
    try {
      results =
          calls.apply(
              new NamespaceOperations(
                  queue.runner(), clock, namespace, cipher, whenSkipped, majority));
    } catch (RuntimeException e) {
      queue.discard(e);
      throw e;
    }
    Futures.await(queue.send());
    return results;
  }

  public Namespace namespace() {
    return namespace;
  }

  public OperationSender sender() {
    return sender;
  }

  public WriteClock clock() {
    return clock;
  }

  public RecordKey single(Bytes key) {
    return new RecordKey.Single(namespace, key);
  }

  public RecordKey field(Bytes key, Bytes field) {
    return new RecordKey.Field(namespace, key, field);
  }

  public CompletableFuture<Optional<LiveRecord>> get(RecordKey key) {
    return sender.run(() -> new Operation.Get(key)).thenApply(answer -> found(key, answer));
  }

  public CompletableFuture<Void> set(RecordKey key, Bytes value, Duration ttl) {
    return sender.run(() -> newSet(key, value, clock.expiration(ttl))).thenAccept(unused -> {});
  }

  public CompletableFuture<Void> del(RecordKey key) {
    return sender.run(() -> newDel(key)).thenAccept(unused -> {});
  }

  public CompletableFuture<Optional<Expiration>> getExp(RecordKey key) {
    return sender
        .run(() -> new Operation.GetExp(key))
        .thenCompose(answer -> expirationIn(key, answer));
  }

  /**
   * Returns the expiration in {@code answer}. Some servers drop an expiration's {@linkplain
   * Expiration#detail detail}. If this client may have cached the detail, it also reads the record,
   * because the cache entry is matched by the record's version.
   */
  private CompletableFuture<Optional<Expiration>> expirationIn(RecordKey key, Answer answer) {
    Optional<Expiration> read = ((Answer.Expires) answer).expiration();
    return read.filter(second -> clock.expirations().mayRefine(key, second)).isEmpty()
        ? CompletableFuture.completedFuture(read)
        : sender
            .run(() -> new Operation.Get(key))
            .thenApply(found ->
                withOwnExpiration(key, ((Answer.Found) found).record())
                    .map(LiveRecord::expiration));
  }

  public CompletableFuture<Void> setExp(RecordKey key, Duration ttl) {
    return sender
        .run(() -> new Operation.SetExp(key, clock.expiration(ttl), clock.nextVersion(key)))
        .thenAccept(unused -> {});
  }

  public CompletableFuture<CombinedUpdate.Applied> update(RecordKey key, CombinedUpdate.Step step) {
    return runner
        .updates()
        .map(queues -> queues.submit(withMajorityReads(), key, step))
        .orElseGet(() -> CompletableFuture.failedFuture(OperationSender.notVerifiable()));
  }

  /** Runs {@code function} on a draft of a key, and stores its changes atomically. */
  public CompletableFuture<DraftRun.Outcome> updateKey(
      Bytes key, Wanted wanted, Consumer<KeyDraft> function) {
    KeyRounds.Queued update =
        new KeyRounds.Queued(withMajorityReads(), new CombinedSteps.Step(wanted, codec, function));
    return runner
        .updates()
        .map(queues -> queues.submit(new MapKey(namespace, key), update))
        .orElseGet(() -> CompletableFuture.failedFuture(OperationSender.notVerifiable()));
  }

  /** Runs {@code function} on a snapshot of a key; blocks. */
  public DraftRun readKey(Bytes key, Wanted wanted, Consumer<KeyDraft> function) {
    MapKey mapKey = new MapKey(namespace, key);
    CombinedSteps steps = combine(wanted, function);
    KeyLoad load = new KeyLoad(mapKey, steps, wanted, updates().keyGuesses());
    LoadEffect first = SharedReads.canShare(wanted) ? load.startShared() : load.start();
    DraftRun run = new KeyLoader(this, updates(), mapKey, load).runFrom(first).run();
    // One replica may have missed a step, so that its pages of a sorted set do not fit together.
    return readsNearest()
            && run.outcomes().getFirst().failure().orElse(null) instanceof DamagedSortedSetException
        ? majority.get().readKey(key, wanted, function)
        : run;
  }

  /** Runs {@code reads} while this client has the key's {@link Turn}, if it gets that. Blocks. */
  public <T> T pausingUpdates(Bytes key, Supplier<T> reads) {
    RecordVersion since = clock().nextVersion(single(key));
    claimTurn(key, new Turn(since, Turn.MAX_HOLD_MILLIS));
    try {
      return reads.get();
    } finally {
      claimTurn(key, new Turn(since, /* holdMillis= */ 1));
    }
  }

  private void claimTurn(Bytes key, Turn turn) {
    UpdateId id = updates().nextClaimId(clock().nextVersion(single(key)));
    Operation claim = Operation.UpdateKey.claiming(new MapKey(namespace, key), id, turn);
    // A turn only delays others, so nothing depends on its success.
    Futures.await(sender().run(() -> claim).handle((answer, failure) -> true));
  }

  /** Returns a new sender of ordered updates. */
  public OrderedUpdates orderedUpdates() {
    return new OrderedUpdates(withMajorityReads(), updates());
  }

  CombinedSteps combine(Wanted wanted, Consumer<KeyDraft> function) {
    return combine(List.of(new CombinedSteps.Step(wanted, codec, function)));
  }

  SharedReads sharedReads() {
    return sharedReads;
  }

  /** Combines as many of the first steps as can share an update. */
  CombinedSteps combine(List<CombinedSteps.Step> steps) {
    return CombinedSteps.prefixOf(steps, clock.maxTtl(), updates().limits());
  }

  CompletableFuture<LoadedKey> snapshotOf(MapKey key, Wanted wanted) {
    KeySelection selection = wanted.selectionOf(key);
    return sender
        .run(() -> new Operation.ReadKey(selection))
        .thenApply(answer ->
            new LoadedKey(
                selection,
                ((Answer.Snapshot) answer).snapshot(),
                /* isConverted= */ false,
                /* isGuess= */ false));
  }

  /** Starts a watch that reports to {@code queue}, and returns the action that ends it. */
  public Runnable watch(Bytes key, boolean includesMap, WatchQueue queue) {
    if (!hasAtomicKeys()) {
      throw Failures.of(
          OperationException.Kind.INVALID,
          "a watch needs a network in native mode, and a namespace that is not verified");
    }
    MapKey watched = new MapKey(namespace, key);
    RequestLimits.checkSize(new Operation.HCard(watched))
        .ifPresent(tooLarge -> {
          throw Failures.of(new AttemptFailure.Refused(tooLarge), /* attempts= */ 0);
        });
    return updates()
        .watches()
        .start(
            namespace, new Watch(watched, includesMap), queue, withMajorityReads().runner.begin());
  }

  public boolean hasAtomicKeys() {
    return runner.updates().isPresent() && clock.hasAtomicKeys();
  }

  private UpdateQueues updates() {
    return runner.updates().orElseThrow(OperationSender::notVerifiable);
  }

  ClientTime now() {
    return clock.now(updates().ticker());
  }

  private record Sealing(RecordCipher cipher) implements ValueCodec {
    @Override
    public Bytes seal(RecordKey key, Bytes value) {
      return cipher.seal(key, value);
    }

    @Override
    public Bytes open(RecordKey key, Bytes stored) {
      return cipher.open(key, stored);
    }
  }

  public CompletableFuture<KeyPage> listKeys(Bytes prefix, int count, int cursor) {
    if (count < 1 || cursor < 0 || cursor >= ShardId.COUNT) {
      return CompletableFuture.failedFuture(
          Failures.of(
              OperationException.Kind.INVALID,
              "the page size must be at least 1 and the cursor 0 to 65535, got %d and %d"
                  .formatted(count, cursor)));
    }
    return sender
        .run(() -> new Operation.ListKeys(namespace, prefix, new ShardId(cursor), count))
        .thenCompose(answer -> withoutDeadKeys((Answer.Keys) answer));
  }

  /** Reads the keys on which the replicas disagreed, and removes those that do not exist. */
  private CompletableFuture<KeyPage> withoutDeadKeys(Answer.Keys page) {
    List<ListedKey> unsure = page.keys().stream().filter(key -> !key.isSure()).toList();
    return sender
        .runAll(unsure, key -> key.check(namespace))
        .thenApply(answers -> {
          Iterator<Answer> checked = answers.iterator();
          List<KeyPage.Entry> live = new ArrayList<>();
          for (ListedKey key : page.keys()) {
            if (key.isSure() || ListedKey.lives(checked.next())) {
              live.add(new KeyPage.Entry(key.key(), key.isMap()));
            }
          }
          return new KeyPage(live, page.endShard() % ShardId.COUNT);
        });
  }

  public CompletableFuture<Long> hcard(Bytes key) {
    return sender
        .run(() -> new Operation.HCard(new MapKey(namespace, key)))
        .thenApply(answer -> ((Answer.Cardinality) answer).count());
  }

  public CompletableFuture<MapPage> hscan(Bytes key, int count, Optional<Bytes> cursor) {
    return storedPage(key, count, cursor)
        .thenComposeAsync(stored -> readablePage(key, count, stored), listenerThread());
  }

  /** Returns a page with its values as they are stored. */
  CompletableFuture<MapPage> storedPage(Bytes key, int count, Optional<Bytes> cursor) {
    return sender
        .run(() -> new Operation.HScan(new MapKey(namespace, key), count, cursor))
        .thenApply(answer -> ((Answer.Page) answer).page());
  }

  /**
   * Decrypts a page. If nothing on it is readable, continues with the next page, because the caller
   * would have no cursor.
   */
  private CompletableFuture<MapPage> readablePage(Bytes key, int count, MapPage stored) {
    List<MapEntry> readable = new ArrayList<>();
    List<UnreadableValueException> trailing = new ArrayList<>();
    for (MapEntry entry : stored.entries()) {
      decrypt(key, entry, trailing::add)
          .ifPresent(opened -> {
            trailing.forEach(this::skipOrThrow);
            trailing.clear();
            readable.add(opened);
          });
    }
    // The caller's next page starts after the last readable field, so trailing
    // unreadable fields are reported then, not twice.
    if (whenSkipped.isEmpty() || readable.isEmpty() || !stored.hasNext()) {
      trailing.forEach(this::skipOrThrow);
    }
    return readable.isEmpty() && !trailing.isEmpty() && stored.hasNext()
        ? hscan(key, count, Optional.of(stored.entries().getLast().field()))
        : CompletableFuture.completedFuture(new MapPage(readable, stored.hasNext()));
  }

  /** Returns the live records among {@code names}, in their order. */
  public <N> CompletableFuture<Map<N, LiveRecord>> getAll(
      List<N> names, Function<N, RecordKey> keyOf) {
    return sender
        .runAll(names, name -> new Operation.Get(keyOf.apply(name)))
        .thenApplyAsync(
            answers -> {
              Map<N, LiveRecord> records = new LinkedHashMap<>();
              for (int i = 0; i < names.size(); i++) {
                N name = names.get(i);
                try {
                  found(keyOf.apply(name), answers.get(i))
                      .ifPresent(record -> records.put(name, record));
                } catch (UnreadableValueException e) {
                  skipOrThrow(e);
                }
              }
              return Collections.unmodifiableMap(records);
            },
            listenerThread());
  }

  /**
   * Returns the executor for steps that may call the application's listener, which must not run on
   * a transport thread.
   */
  private Executor listenerThread() {
    return whenSkipped.isPresent() ? Futures.CALLBACKS : Runnable::run;
  }

  /**
   * Reports an unreadable value to the application's listener. Returns false if there is no
   * listener.
   */
  boolean trySkip(UnreadableValueException unreadable) {
    whenSkipped.ifPresent(listener -> listener.accept(unreadable));
    return whenSkipped.isPresent();
  }

  private void skipOrThrow(UnreadableValueException unreadable) {
    if (!trySkip(unreadable)) {
      throw unreadable;
    }
  }

  public CompletableFuture<Void> setAll(
      Map<Bytes, Bytes> values, Function<Bytes, RecordKey> keyOf, Duration ttl) {
    return sender
        .runAll(
            List.copyOf(values.entrySet()),
            entry -> newSet(keyOf.apply(entry.getKey()), entry.getValue(), clock.expiration(ttl)))
        .thenAccept(unused -> {});
  }

  public <N> CompletableFuture<Void> delAll(List<N> names, Function<N, RecordKey> keyOf) {
    return sender.runAll(names, name -> newDel(keyOf.apply(name))).thenAccept(unused -> {});
  }

  public Operation.Set newSet(RecordKey key, Bytes value, Expiration expiration) {
    Bytes stored = cipher.map(present -> present.seal(key, value)).orElse(value);
    return new Operation.Set(key, stored, expiration, clock.nextVersion(key));
  }

  public Operation.Del newDel(RecordKey key) {
    return new Operation.Del(key, clock.nextVersion(key));
  }

  Optional<LiveRecord> withOwnExpiration(RecordKey key, Optional<LiveRecord> read) {
    return read.flatMap(record -> clock.expirations().restore(key, record, clock::unixMillis));
  }

  public CompletableFuture<Answer> withOwnExpiration(Operation asked, Answer answer) {
    return switch (asked) {
      case Operation.GetExp(var key) -> expirationIn(key, answer).thenApply(Answer.Expires::new);
      case Operation.Get(var key) ->
          CompletableFuture.completedFuture(
              new Answer.Found(withOwnExpiration(key, ((Answer.Found) answer).record())));
      case Operation unused -> CompletableFuture.completedFuture(answer);
    };
  }

  public Optional<LiveRecord> found(RecordKey key, Answer answer) {
    return withOwnExpiration(key, ((Answer.Found) answer).record())
        .map(stored -> decrypt(key, stored));
  }

  /**
   * Decrypts a field of the map under {@code key}, or passes the failure to {@code whenUnreadable}.
   */
  public Optional<MapEntry> decrypt(
      Bytes key, MapEntry stored, Consumer<UnreadableValueException> whenUnreadable) {
    try {
      return Optional.of(
          new MapEntry(stored.field(), decrypt(field(key, stored.field()), stored.record())));
    } catch (UnreadableValueException e) {
      whenUnreadable.accept(e);
      return Optional.empty();
    }
  }

  public LiveRecord decrypt(RecordKey key, LiveRecord stored) {
    return cipher
        .map(present ->
            new LiveRecord(
                present.open(key, stored.value()), stored.expiration(), stored.version()))
        .orElse(stored);
  }
}
