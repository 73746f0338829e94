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
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;

/**
 * One record or field, with the operations that go by its version: conditional writes, for locks
 * and counters. Safe for use by many threads. Methods block and fail as those of {@link Records}
 * do.
 *
 * <pre>{@code
 * RecordHandle lock = records.at("lock");
 * Optional<RecordVersion> held = lock.setIfAbsent(Bytes.utf8("mine"), Duration.ofSeconds(30));
 * held.ifPresent(lock::delIfVersion);
 * }</pre>
 *
 * <p>A conditional write that fails with {@link OperationException.Kind#UNKNOWN_OUTCOME} or {@link
 * OperationException.Kind#CLOSED} may take effect, once. After any other kind it never does. An
 * interrupt does not stop the write, so it gives {@code UNKNOWN_OUTCOME}, and the flag stays set.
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

  /** Returns the record with its version, if it is alive. */
  public Optional<LiveRecord> get() {
    return Futures.await(operations.get(key));
  }

  /** Returns when the record expires, if it is alive. */
  public Optional<Expiration> getExp() {
    return Futures.await(operations.getExp(key));
  }

  /** Stores a value unless there is a live one, and returns its version if it did. */
  public Optional<RecordVersion> setIfAbsent(Bytes value, Duration ttl) {
    return versionWritten(writeIf(Optional.empty(), new Change.Set(value, ttl)));
  }

  /**
   * Stores a value if the record lives and has {@code version}, and returns the new one if it did.
   */
  public Optional<RecordVersion> setIfVersion(RecordVersion version, Bytes value, Duration ttl) {
    return versionWritten(writeIf(Optional.of(version), new Change.Set(value, ttl)));
  }

  /** Deletes the record if it lives and has {@code version}, and returns whether it did. */
  public boolean delIfVersion(RecordVersion version) {
    return writeIf(Optional.of(version), Change.DELETE).hasChanged();
  }

  private static Optional<RecordVersion> versionWritten(Updated updated) {
    return updated.after().filter(_ -> updated.hasChanged()).map(LiveRecord::version);
  }

  private Updated writeIf(Optional<RecordVersion> expected, Change change) {
    if (expected.filter(RecordVersion::isNone).isPresent()) {
      throw OperationException.of(
          OperationException.Kind.INVALID, "no stored record has the version 0");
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
      throw OperationException.unknownOutcome("interrupted while waiting", 0);
    }
  }

  /**
   * Reads the record and changes it in one atomic step. This client's updates of one record take
   * turns, and those that wait together cost one write.
   *
   * @param function is called again whenever another client was faster, so it has to be quick and
   *     without effects. What it throws fails this update alone
   */
  public Updated update(Function<Optional<LiveRecord>, Change> function) {
    return await(begin(function));
  }

  /** Begins {@link #update}; callbacks run as those of {@link AsyncRecords} do. */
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

  /** Stores a value by a plain write, and returns its version. */
  @CanIgnoreReturnValue
  public RecordVersion set(Bytes value, Expiration expiration) {
    return write(operations.newSet(key, value, expiration));
  }

  /** Changes the expiration of a live record by a plain write, and returns that write's version. */
  @CanIgnoreReturnValue
  public RecordVersion setExp(Expiration expiration) {
    return write(new Operation.SetExp(key, expiration, operations.clock().nextVersion(key)));
  }

  /** Deletes the record by a plain write. */
  public void del() {
    Futures.await(operations.del(key));
  }

  /**
   * Lets the write of {@code version} expire now, and leaves any later one alone. It costs as much
   * as {@link #setExp}, and does nothing in a verified namespace or on replicas of the reference.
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
