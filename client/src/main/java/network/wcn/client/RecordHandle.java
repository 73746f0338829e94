package network.wcn.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.wcn.client.internal.CallbackFuture;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.client.internal.operation.NamespaceOperations;
import network.wcn.client.internal.operation.UpdateQueues;
import network.wcn.client.internal.time.WriteClock;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;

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
 * the thread's interrupt flag stays set.
 *
 * @see "docs/use/compare-and-set.md"
 */
public final class RecordHandle {
  private final NamespaceOperations operations;
  private final RecordKey key;

  RecordHandle(NamespaceOperations operations, RecordKey key) {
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
    return updated.after().filter(_ -> updated.hasChanged()).map(LiveRecord::version);
  }

  private Updated writeIf(Optional<RecordVersion> expected, Change change) {
    if (expected.filter(RecordVersion::isNone).isPresent()) {
      throw Failures.of(OperationException.Kind.INVALID, "no stored record has the version 0");
    }
    UnaryOperator<Optional<LiveRecord>> rule =
        stored -> stored.map(LiveRecord::version).equals(expected) ? apply(change, stored) : stored;
    return await(
        operations.update(key, new UpdateQueues.Step(rule, expected, /* needsOwnVersion= */ true)));
  }

  private static Updated await(CompletableFuture<Updated> update) {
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
    return await(begin(function));
  }

  /** Asynchronous form of {@link #update}; callbacks run as those of {@link AsyncRecords} do. */
  public CompletableFuture<Updated> updateAsync(Function<Optional<LiveRecord>, Change> function) {
    return CallbackFuture.of(begin(function), () -> false);
  }

  private CompletableFuture<Updated> begin(Function<Optional<LiveRecord>, Change> function) {
    UnaryOperator<Optional<LiveRecord>> rule =
        stored ->
            apply(
                Objects.requireNonNull(
                    function.apply(decrypt(stored)),
                    "the function returned null; Change.NONE changes nothing"),
                stored);
    return operations
        .update(key, new UpdateQueues.Step(rule, Optional.empty(), /* needsOwnVersion= */ false))
        .thenApply(stored -> new Updated(decrypt(stored.before()), decrypt(stored.after())));
  }

  private Optional<LiveRecord> decrypt(Optional<LiveRecord> stored) {
    return stored.map(record -> operations.decrypt(key, record));
  }

  private Optional<LiveRecord> apply(Change change, Optional<LiveRecord> stored) {
    return switch (change) {
      case Change.None _ -> stored;
      case Change.Delete _ -> Optional.empty();
      case Change.Set(Bytes value, Duration ttl) ->
          apply(new Change.SetUntil(value, operations.clock().expiration(ttl)), stored);
      case Change.SetUntil(Bytes value, Expiration expiration) -> {
        Operation.Set set = operations.newSet(key, value, allowed(expiration, stored));
        // Here, so that a value that is too large fails no other update.
        Operation _ =
            NamespaceOperations.checked(new Operation.Conditional(set, Condition.ABSENT, 0));
        yield Optional.of(new LiveRecord(set.value(), set.expiration(), RecordVersion.NONE));
      }
    };
  }

  /** An expiration that is kept is shortened if the network's owner has lowered the limit since. */
  private Expiration allowed(Expiration wanted, Optional<LiveRecord> stored) {
    WriteClock clock = operations.clock();
    return stored.filter(old -> old.expiration().equals(wanted)).isPresent()
        ? Collections.min(List.of(wanted, clock.expiration(clock.maxTtl())))
        : wanted;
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

  /** Deletes the record unconditionally. */
  public void del() {
    Futures.await(operations.del(key));
  }

  /**
   * Expires the value that was written with {@code version}, without affecting any later write. It
   * costs as much as {@link #setExp}, and does nothing in a verified namespace or on replicas of
   * the reference implementation.
   */
  public void expire(RecordVersion version) {
    // Of two expirations with one version, replicas keep the earlier.
    long past =
        Math.min(version.unixSeconds(), operations.clock().nextVersion(key).unixSeconds()) - 1;
    RecordVersion _ = write(new Operation.SetExp(key, new Expiration(past), version));
  }

  private RecordVersion write(Operation.Write write) {
    return Futures.await(operations.run(() -> write).thenApply(_ -> write.version()));
  }
}
