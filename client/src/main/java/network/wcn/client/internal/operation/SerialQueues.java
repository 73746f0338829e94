package network.wcn.client.internal.operation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import network.wcn.client.OperationException.Kind;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Runs a client's updates, for each key in the order of their arrival. A round applies all updates
 * that wait, and stores the result by one conditional write. So a client's own callers never
 * compete. Each key that has updates has a virtual thread. Safe for use by many threads.
 *
 * @param <K> what is updated
 * @param <S> one update
 * @param <R> its result
 */
final class SerialQueues<K, S, R> {
  /** The attempts for one key. Used by one thread. */
  @FunctionalInterface
  interface Rounds<S, R> {
    /**
     * Makes one attempt, and returns the completed results of the first steps; none after a
     * conflict.
     */
    List<CompletableFuture<R>> run(List<S> steps);
  }

  private record Waiting<S, R>(S step, Deadline deadline, CompletableFuture<R> outcome) {}

  private final Map<K, Deque<Waiting<S, R>>> arrived = new ConcurrentHashMap<>();
  private final Semaphore room;
  private final Duration timeout;
  private final Ticker ticker;

  SerialQueues(Semaphore room, Duration timeout, Ticker ticker) {
    this.room = room;
    this.timeout = timeout;
    this.ticker = ticker;
  }

  CompletableFuture<R> submit(K key, S step, Supplier<Rounds<S, R>> rounds) {
    if (!room.tryAcquire()) {
      return CompletableFuture.failedFuture(
          Failures.of(Kind.OVERLOADED, "too many updates are queued; retry later"));
    }
    Waiting<S, R> update =
        new Waiting<>(step, Deadline.after(ticker, timeout), new CompletableFuture<>());
    AtomicBoolean isFirst = new AtomicBoolean();
    arrived.compute(
        key,
        (_, queue) -> {
          isFirst.set(queue == null);
          Deque<Waiting<S, R>> next = queue == null ? new ArrayDeque<>() : queue;
          next.add(update);
          return next;
        });
    if (isFirst.get()) {
      Futures.CALLBACKS.execute(new Worker(key, rounds.get()));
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
  private void giveUpUnlessTaken(K key, Waiting<S, R> update) {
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
    private final Rounds<S, R> rounds;
    private final K key;
    private final List<Waiting<S, R>> waiting = new ArrayList<>();

    Worker(K key, Rounds<S, R> rounds) {
      this.rounds = rounds;
      this.key = key;
    }

    @Override
    public void run() {
      while (takeArrived()) {
        try {
          List<CompletableFuture<R>> results =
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
