package network.wcn.client.internal.operation;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import network.wcn.client.OperationException.Kind;
import network.wcn.client.Updated;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Runs a client's updates, for each record in the order of their arrival. A round reads the record,
 * applies all updates that wait, and stores the result by one conditional write. So a client's own
 * callers never compete. Each record that has updates has a virtual thread. Safe for use by many
 * threads.
 */
public final class UpdateQueues {
  private static final SecureRandom IDS = new SecureRandom();

  /**
   * One update, of records as they are stored.
   *
   * @param rule returns its argument, nothing, or a record without a version
   * @param expected the only version of which it changes the record, whatever its value
   * @param needsOwnVersion whether its write must not be combined with later ones
   */
  public record Step(
      UnaryOperator<Optional<LiveRecord>> rule,
      Optional<RecordVersion> expected,
      boolean needsOwnVersion) {}

  private record Waiting(Step step, Deadline deadline, CompletableFuture<Updated> outcome) {}

  private final Map<RecordKey, Deque<Waiting>> arrived = new ConcurrentHashMap<>();
  private final Semaphore room;
  private final Duration timeout;
  private final Ticker ticker;

  public UpdateQueues(int maxWaiting, Duration timeout, Ticker ticker) {
    this.room = new Semaphore(maxWaiting);
    this.timeout = timeout;
    this.ticker = ticker;
  }

  CompletableFuture<Updated> submit(NamespaceOperations operations, RecordKey key, Step step) {
    if (!room.tryAcquire()) {
      return CompletableFuture.failedFuture(
          Failures.of(Kind.OVERLOADED, "too many updates are queued; retry later"));
    }
    Waiting update = new Waiting(step, Deadline.after(ticker, timeout), new CompletableFuture<>());
    AtomicBoolean isFirst = new AtomicBoolean();
    arrived.compute(
        key,
        (_, queue) -> {
          isFirst.set(queue == null);
          Deque<Waiting> next = queue == null ? new ArrayDeque<>() : queue;
          next.add(update);
          return next;
        });
    if (isFirst.get()) {
      Futures.CALLBACKS.execute(new Worker(operations, key));
    } else {
      var _ =
          update
              .outcome
              .copy()
              .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
              .whenComplete((_, _) -> giveUpUnlessTaken(key, update));
    }
    return update.outcome.whenComplete((_, _) -> room.release());
  }

  /** The worker may never come for it: an earlier update's function may be waiting for this one. */
  private void giveUpUnlessTaken(RecordKey key, Waiting update) {
    if (update.outcome.isDone()) {
      return;
    }
    AtomicBoolean isRemoved = new AtomicBoolean();
    arrived.computeIfPresent(
        key,
        (_, queue) -> {
          isRemoved.set(queue.remove(update));
          return queue;
        });
    if (isRemoved.get()) {
      update.outcome.completeExceptionally(
          Failures.of(
              Kind.TIMEOUT,
              "an earlier update of the record, or its function, is still running; this update was not applied"));
    }
  }

  private final class Worker implements Runnable {
    private final NamespaceOperations operations;
    private final RecordKey key;
    private final List<Waiting> waiting = new ArrayList<>();
    private boolean hasConflicted;

    Worker(NamespaceOperations operations, RecordKey key) {
      this.operations = operations;
      this.key = key;
    }

    @Override
    public void run() {
      while (takeArrived()) {
        try {
          runRound();
        } catch (RuntimeException failure) {
          waiting.forEach(update -> update.outcome.completeExceptionally(failure));
        }
        waiting.stream()
            .filter(update -> update.deadline.hasPassed(ticker))
            .forEach(update ->
                update.outcome.completeExceptionally(
                    Failures.of(
                        Kind.TIMEOUT,
                        "concurrent writers kept changing the record; this update was not applied")));
        waiting.removeIf(update -> update.outcome.isDone());
      }
    }

    /** Returns whether there is work; otherwise the next update starts another thread. */
    private boolean takeArrived() {
      arrived.computeIfPresent(
          key,
          (_, queue) -> {
            waiting.addAll(queue);
            queue.clear();
            return waiting.isEmpty() ? null : queue;
          });
      return !waiting.isEmpty();
    }

    private void runRound() {
      Optional<RecordVersion> expected = waiting.getFirst().step.expected;
      if (waiting.size() == 1 && expected.isPresent() && !hasConflicted) {
        apply(
            Optional.of(new LiveRecord(Bytes.empty(), Expiration.NEVER, expected.get())),
            new Condition(expected.get(), Optional.empty()));
        return;
      }
      Optional<LiveRecord> read = ((Answer.Found) ask(new Operation.Get(key))).record();
      apply(
          read,
          read.map(record ->
                  new Condition(
                      record.version(), Optional.of(ReplicaMetadata.hash(record.value()))))
              .orElse(Condition.ABSENT));
    }

    /** Ends the first updates, unless the record is no longer {@code read}. */
    private void apply(Optional<LiveRecord> read, Condition condition) {
      List<CompletableFuture<Updated>> results = new ArrayList<>();
      Optional<LiveRecord> state = read;
      int lastWriter = -1;
      for (Waiting update : waiting) {
        CompletableFuture<Updated> result =
            CompletableFuture.completedFuture(state)
                .thenApply(before -> new Updated(before, update.step.rule.apply(before)));
        results.add(result);
        if (!result.isCompletedExceptionally() && result.resultNow().hasChanged()) {
          state = result.resultNow().after();
          lastWriter = results.size() - 1;
          if (update.step.needsOwnVersion) {
            break;
          }
        }
      }
      if (lastWriter >= 0) {
        Optional<RecordVersion> written = write(state, condition);
        hasConflicted = written.isEmpty();
        if (hasConflicted) {
          return;
        }
        Optional<LiveRecord> stored =
            state.map(record -> new LiveRecord(record.value(), record.expiration(), written.get()));
        results.set(
            lastWriter,
            results.get(lastWriter).thenApply(last -> new Updated(last.before(), stored)));
      }
      for (int i = 0; i < results.size(); i++) {
        var _ = waiting.get(i).outcome.completeAsync(results.get(i)::join, Runnable::run);
      }
    }

    private Optional<RecordVersion> write(Optional<LiveRecord> next, Condition condition) {
      RecordVersion now = operations.clock().nextVersion(key);
      Operation.Write write =
          next.<Operation.Write>map(
                  record -> new Operation.Set(key, record.value(), record.expiration(), now))
              .orElseGet(() -> new Operation.Del(key, now));
      Answer.Decided decided =
          (Answer.Decided) ask(new Operation.Conditional(write, condition, IDS.nextLong()));
      return switch (decided.outcome()) {
        case APPLIED -> Optional.of(decided.version());
        case CONFLICT -> Optional.empty();
        case UNKNOWN ->
            throw Failures.unknownOutcome(
                "too many later writes of the record were decided first", 1);
      };
    }

    private Answer ask(Operation operation) {
      return Futures.await(operations.run(() -> operation));
    }
  }
}
