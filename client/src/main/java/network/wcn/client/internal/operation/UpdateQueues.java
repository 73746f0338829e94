package network.wcn.client.internal.operation;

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
import network.wcn.client.OperationException.Kind;
import network.wcn.client.Updated;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Runs a client's updates, for each record in the order of their arrival. A round reads or guesses
 * the record, applies all updates that wait, and stores the result by one conditional write. So a
 * client's own callers never compete. Each record that has updates has a virtual thread. Safe for
 * use by many threads.
 */
public final class UpdateQueues {

  /**
   * One update, of records as they are stored.
   *
   * @param rule returns its argument, nothing, or a record without a version
   * @param expected the only version of which it changes the record, whatever its value
   * @param needsOwnVersion whether its write must not be combined with later ones
   * @param isOptimistic whether its rule may be tried on a guess, and wants to know about a map
   */
  public record Step(
      Rule rule, Optional<RecordVersion> expected, boolean needsOwnVersion, boolean isOptimistic) {}

  @FunctionalInterface
  public interface Rule {
    Optional<LiveRecord> apply(Optional<LiveRecord> stored, boolean isMap);
  }

  private record Waiting(Step step, Deadline deadline, CompletableFuture<Updated> outcome) {}

  private final Map<RecordKey, Deque<Waiting>> arrived = new ConcurrentHashMap<>();
  private final RecentUpdates recent = new RecentUpdates();
  private final UnknownOutcomes unknown = new UnknownOutcomes();
  private final Semaphore room;
  private final Duration timeout;
  private final Ticker ticker;

  public UpdateQueues(int maxWaiting, Duration timeout, Ticker ticker) {
    this.room = new Semaphore(maxWaiting);
    this.timeout = timeout;
    this.ticker = ticker;
  }

  RecentUpdates recent() {
    return recent;
  }

  UnknownOutcomes unknown() {
    return unknown;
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
    private final UpdateRounds rounds;
    private final RecordKey key;
    private final List<Waiting> waiting = new ArrayList<>();

    Worker(NamespaceOperations operations, RecordKey key) {
      this.rounds = new UpdateRounds(operations, key, recent, ticker);
      this.key = key;
    }

    @Override
    public void run() {
      while (takeArrived()) {
        try {
          List<CompletableFuture<Updated>> results =
              rounds.run(waiting.stream().map(Waiting::step).toList());
          for (int i = 0; i < results.size(); i++) {
            var _ = waiting.get(i).outcome.completeAsync(results.get(i)::join, Runnable::run);
          }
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
  }
}
