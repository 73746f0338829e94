package network.wcn.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import network.wcn.client.internal.CallbackFuture;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.client.internal.operation.NamespaceOperations;
import network.wcn.client.internal.operation.OperationSender;
import network.wcn.client.internal.operation.UpdateRounds;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.CombinedUpdate;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.CountedTtls;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Compare-and-set operations on one record or map field, for example for locks and counters.
 * Thread-safe. Methods block and fail as those of {@link Records} do.
 *
 * <pre>{@code
 * RecordHandle lock = records.at("lock");
 * Optional<RecordVersion> held = lock.setIfAbsent(Bytes.utf8("mine"), Duration.ofSeconds(30));
 * held.ifPresent(lock::delIfVersion);
 * }</pre>
 *
 * <p>A compare-and-set that fails with {@link OperationException.Kind#UNKNOWN_OUTCOME} or {@link
 * OperationException.Kind#CLOSED} may still take effect, at most once. After any other kind it
 * never does. An interrupt does not stop the write, so it results in {@code UNKNOWN_OUTCOME}, and
 * the thread's interrupt flag stays set. This client's next read of the record completes or cancels
 * such a write, unless the write was interrupted. Other clients use {@link #getSettled}.
 *
 * @see "docs/use/compare-and-set.md"
 */
public final class RecordHandle {
  private final NamespaceOperations operations;
  private final RecordKey key;
  private final Optional<RequestId> requestId;

  RecordHandle(NamespaceOperations operations, RecordKey key) {
    this(operations, key, Optional.empty());
  }

  private RecordHandle(
      NamespaceOperations operations, RecordKey key, Optional<RequestId> requestId) {
    this.requestId = requestId;
    this.operations = operations;
    this.key = key;
  }

  public RecordKey key() {
    return key;
  }

  /** Returns the record with its version, or empty if it is absent or expired. */
  public Optional<LiveRecord> get() {
    return Futures.await(operations.get(key));
  }

  /**
   * Returns the record after completing any compare-and-set that replicas have accepted but not
   * committed. It costs as much as a compare-and-set.
   */
  public Optional<LiveRecord> getSettled() {
    var unused = Futures.await(operations.sender().settle(key, newRequestId().random()));
    return Futures.await(operations.withMajorityReads().get(key));
  }

  /** Returns a new ID for {@link #withRequestId}. */
  public RequestId newRequestId() {
    return operations.clock().nextRequestId(key);
  }

  /**
   * Returns a handle for one call of {@link #setIfAbsent}, {@link #setIfVersion} or {@link
   * #delIfVersion}. Any client can repeat that call with the same ID: it is applied at most once,
   * and returns the same outcome. If the repetition fails, the outcome stays unknown.
   */
  public RecordHandle withRequestId(RequestId id) {
    return new RecordHandle(operations, key, Optional.of(id));
  }

  /** Returns when the record expires, or empty if it is absent or expired. */
  public Optional<Expiration> getExp() {
    return Futures.await(operations.getExp(key));
  }

  /**
   * Stores a value if the record is absent or expired. Returns the new version, or empty if the
   * record exists.
   */
  public Optional<RecordVersion> setIfAbsent(Bytes value, Duration ttl) {
    return versionWritten(writeIf(Optional.empty(), new Change.Set(value, ttl)));
  }

  /**
   * Stores a value if the record exists and has {@code version}. Returns the new version, or empty
   * on a conflict.
   */
  public Optional<RecordVersion> setIfVersion(RecordVersion version, Bytes value, Duration ttl) {
    return versionWritten(writeIf(Optional.of(version), new Change.Set(value, ttl)));
  }

  /** Deletes the record if it exists and has {@code version}, and returns whether it did. */
  public boolean delIfVersion(RecordVersion version) {
    return writeIf(Optional.of(version), Change.DELETE).hasChanged();
  }

  private static Optional<RecordVersion> versionWritten(Updated updated) {
    return updated.after().filter(unused -> updated.hasChanged()).map(LiveRecord::version);
  }

  private Updated writeIf(Optional<RecordVersion> expected, Change change) {
    if (expected.filter(RecordVersion::isNone).isPresent()) {
      throw Failures.of(OperationException.Kind.INVALID, "no stored record has the version 0");
    }
    if (requestId.isPresent()) {
      return await(
          CompletableFuture.supplyAsync(
              () -> writeOnce(expected, change, requestId.get()), Futures.CALLBACKS));
    }
    CombinedUpdate.UpdateFunction nextRecord =
        (stored, unused, ttls) ->
            stored.map(LiveRecord::version).equals(expected) ? apply(change, stored, ttls) : stored;
    CombinedUpdate.Applied applied =
        await(
            operations.update(
                key,
                new CombinedUpdate.Step(
                    nextRecord, expected, /* needsOwnVersion= */ true, /* isOptimistic= */ false)));
    return new Updated(applied.before(), applied.after());
  }

  private Updated writeOnce(Optional<RecordVersion> expected, Change change, RequestId id) {
    if (operations.clock().unixMillis() / 1_000 - id.time().unixSeconds()
        >= RequestLimits.MAX_COMPARE_AND_SET_AGE_SECONDS) {
      throw Failures.unknownOutcome("its request ID is more than ten minutes old", 0);
    }
    Optional<LiveRecord> before =
        expected.map(version -> new LiveRecord(Bytes.empty(), Expiration.NEVER, version));
    CountedTtls.Collector collector = new CountedTtls.Collector();
    Optional<LiveRecord> after = apply(change, Optional.empty(), collector);
    CountedTtls ttls = collector.toTtls();
    Condition condition = new Condition(expected.orElse(RecordVersion.NONE), Optional.empty());
    return new Updated(
        before,
        operations
            .sender()
            .decide(
                new Operation.Update(
                    UpdateRounds.writeOf(key, after, id),
                    condition,
                    id.random(),
                    new Turn(id.time(), /* holdMillis= */ 0),
                    /* acknowledgedId= */ 0,
                    ttls))
            .map(applied -> after.map(record -> ttls.storedAs(applied, record)))
            .orElse(before));
  }

  static <T> T await(CompletableFuture<T> update) {
    try {
      return Futures.await(update);
    } catch (CancellationException e) {
      if (!Thread.currentThread().isInterrupted()) {
        throw e; // Thrown by the program's function.
      }
      throw Failures.unknownOutcome("interrupted while waiting", 0);
    }
  }

  /**
   * Atomically reads and modifies the record. This client's updates of the same record run one
   * after another, and queued updates are combined into one write.
   *
   * @param function computes the change from the current record. It is called again after each
   *     conflict, so it must be fast and free of side effects. If it throws, only this update fails
   */
  public Updated update(Function<Optional<LiveRecord>, Change> function) {
    return await(
        startUpdate((record, unused) -> function.apply(record), /* isOptimistic= */ false));
  }

  /** Asynchronous form of {@link #update}; callbacks run as those of {@link AsyncRecords} do. */
  public CompletableFuture<Updated> updateAsync(Function<Optional<LiveRecord>, Change> function) {
    return CallbackFuture.of(
        startUpdate((record, unused) -> function.apply(record), /* isOptimistic= */ false),
        () -> false);
  }

  /**
   * Updates the record as {@link #update} does, but saves the read if this client can guess the
   * record: absent, or as it last saw it. So {@code function} may first be called with a wrong
   * guess. Only its last call counts, even if an earlier one throws.
   *
   * @param function its second argument is true if the record is absent and the key holds a map.
   *     That check is not atomic with the write
   */
  public Updated updateOptimistically(BiFunction<Optional<LiveRecord>, Boolean, Change> function) {
    return await(startUpdate(function, /* isOptimistic= */ true));
  }

  private CompletableFuture<Updated> startUpdate(
      BiFunction<Optional<LiveRecord>, Boolean, Change> function, boolean isOptimistic) {
    if (requestId.isPresent()) {
      throw new IllegalStateException(
          "an update may take several requests; use setIfVersion with a request ID");
    }
    CombinedUpdate.UpdateFunction nextRecord =
        (stored, isMap, ttls) ->
            apply(
                Objects.requireNonNull(
                    function.apply(decrypt(stored), isMap),
                    "the function returned null; Change.NONE changes nothing"),
                stored,
                ttls);
    return operations
        .update(
            key,
            new CombinedUpdate.Step(
                nextRecord, Optional.empty(), /* needsOwnVersion= */ false, isOptimistic))
        .thenApply(stored -> new Updated(decrypt(stored.before()), decrypt(stored.after())));
  }

  private Optional<LiveRecord> decrypt(Optional<LiveRecord> stored) {
    return stored.map(record -> operations.decrypt(key, record));
  }

  private Optional<LiveRecord> apply(
      Change change, Optional<LiveRecord> stored, CountedTtls.Collector ttls) {
    return switch (change) {
      case Change.None unused -> stored;
      case Change.Delete unused -> Optional.empty();
      case Change.Set(Bytes value, Duration ttl) -> {
        Expiration end = operations.clock().expiration(ttl);
        long ttlMillis = new TimeToLive(ttl, operations.clock().maxTtl()).millis();
        yield apply(new Change.SetUntil(value, ttls.add(end, ttlMillis)), stored, ttls);
      }
      case Change.SetUntil(Bytes value, Expiration expiration) -> {
        Operation.Set set = operations.newSet(key, value, expiration);
        // Validate now, so that an oversized value cannot fail other queued updates.
        Operation unused =
            OperationSender.checked(new Operation.Conditional(set, Condition.ABSENT, 0));
        yield Optional.of(new LiveRecord(set.value(), set.expiration(), RecordVersion.NONE));
      }
    };
  }

  /** Stores a value unconditionally, and returns its version. */
  @CanIgnoreReturnValue
  public RecordVersion set(Bytes value, Expiration expiration) {
    return write(operations.newSet(key, value, expiration));
  }

  /** Changes the expiration of a live record unconditionally, and returns that write's version. */
  @CanIgnoreReturnValue
  public RecordVersion setExp(Expiration expiration) {
    return write(new Operation.SetExp(key, expiration, operations.clock().nextVersion(key)));
  }

  /**
   * Lets the record expire {@code ttl} from now, as {@link Records#setExp} does, and returns
   * whether it exists afterwards. That costs one more read.
   */
  public boolean renew(Duration ttl) {
    Futures.await(operations.setExp(key, ttl));
    return getExp().isPresent();
  }

  /** Deletes the record unconditionally. */
  public void del() {
    RecordVersion unused = write(operations.newDel(key));
  }

  /**
   * Expires the value that was written with {@code version}, without affecting any later write. It
   * costs as much as {@link #setExp}, and does nothing in a verified namespace or on replicas of
   * the reference implementation.
   */
  public void expire(RecordVersion version) {
    // Of two expirations with the same version, replicas keep the earlier one.
    long past =
        Math.min(version.unixSeconds(), operations.clock().nextVersion(key).unixSeconds()) - 1;
    RecordVersion unused = write(new Operation.SetExp(key, new Expiration(past), version));
  }

  private RecordVersion write(Operation.Write write) {
    Answer unused = Futures.await(operations.sender().run(() -> write));
    operations.sender().onWritten(write);
    return write.version();
  }
}
