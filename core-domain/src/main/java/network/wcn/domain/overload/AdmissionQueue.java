package network.wcn.domain.overload;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import network.wcn.domain.operation.Refusal;

/**
 * Decides when a coordinator starts the operations of one {@link OperationCost}, and which it
 * refuses.
 *
 * <p>An operation starts if both the replicas ({@link ConcurrencyLimit}) and its connection ({@link
 * SendWindow}) have capacity. Otherwise it waits here, where it costs nothing. Connections are
 * served round-robin, and each in FIFO order. After {@link #MAX_WAIT_NANOS}, an operation is
 * refused if there is overload, and otherwise started beyond the limits.
 *
 * <p>There is overload if more than a few operations wait, and either their connection is too slow,
 * or the replicas were recently too slow or have shown no spare capacity during the wait. A process
 * that is still warming up refuses nothing.
 *
 * <p>Under overload, the newest operation goes first once the oldest has waited half of its time
 * (adaptive LIFO). Not all can be served then, and the newest leaves the most time for its answer.
 *
 * <p>Operations wait before they are refused because the reference's client retries without a
 * backoff. Immediate refusals would keep the nodes busy with its retries.
 *
 * <pre>
 * admit -> [waiting -> next, takeOverdue] -> started -> answered -> sent
 *                                  \-> refused     \-> cancelled
 * </pre>
 *
 * <p>The caller bounds the number of operations. Not thread-safe.
 *
 * @param <C> the identifier of a client's connection; compared by {@code equals}
 * @param <T> an operation
 */
public final class AdmissionQueue<C, T> {
  /** Half of the time after which the reference's client gives up. */
  public static final long MAX_WAIT_NANOS = 1_000_000_000;

  /** The error for a refused operation. */
  public static final Refusal OVERLOADED =
      Refusal.network("overloaded: the operation was not started; try again later");

  /** Up to this many waiting operations indicate a slow machine rather than too many callers. */
  static final int MAX_WAITING_WITHOUT_OVERLOAD = 16;

  /** How long the replicas count as overloaded after a slow round of operations. */
  private static final long OVERLOAD_NANOS = 10_000_000_000L;

  /**
   * What to do with an operation that leaves the queue.
   *
   * @param isAdmitted whether to start it, or to refuse it with {@link #OVERLOADED}
   * @param waitedNanos how long it has waited
   */
  public record Decision<T>(T operation, boolean isAdmitted, long waitedNanos) {}

  private record Waiting<T>(T operation, long sinceNanos) {}

  /** A connection with operations that wait, run or are not sent yet. */
  private final class Flow {
    private final C connection;
    private final SendWindow window = new SendWindow(cost);
    private final Deque<Waiting<T>> waiting = new ArrayDeque<>(0);

    Flow(C connection) {
      this.connection = connection;
    }
  }

  private final OperationCost cost;
  private final ConcurrencyLimit limit;
  private final Map<C, Flow> flows = new HashMap<>();

  /** The flows with waiting operations; the first has its turn. */
  private final Queue<Flow> waitingFlows = new ArrayDeque<>();

  private int runningCount;
  private int waitingCount;
  private long overloadedUntilNanos;

  /**
   * Creates an empty queue. {@code nowNanos} is from the monotonic clock that all later calls use.
   */
  public AdmissionQueue(OperationCost cost, long nowNanos) {
    this.cost = cost;
    this.limit = new ConcurrencyLimit(cost, nowNanos);
    this.overloadedUntilNanos = nowNanos;
  }

  /** Returns whether a new operation may start now. If not, it waits. */
  public boolean admit(C connection, T operation, long nowNanos) {
    Flow flow = flows.computeIfAbsent(connection, Flow::new);
    if (flow.waiting.isEmpty()) {
      if (runningCount < limit.limit() && flow.window.hasRoom()) {
        start(flow);
        return true;
      }
      waitingFlows.add(flow);
    }
    flow.waiting.add(new Waiting<>(operation, nowNanos));
    waitingCount++;
    return false;
  }

  private void start(Flow flow) {
    runningCount++;
    flow.window.started();
  }

  /**
   * Takes a waiting operation that can start now. Call this until it returns empty, whenever an
   * operation was answered, sent or cancelled.
   */
  public Optional<Decision<T>> next(long nowNanos) {
    for (int left = waitingFlows.size(); left > 0 && runningCount < limit.limit(); left--) {
      Flow flow = waitingFlows.remove();
      Optional<Decision<T>> next =
          flow.window.hasRoom() ? Optional.of(startNext(flow, nowNanos)) : Optional.empty();
      if (!flow.waiting.isEmpty()) {
        waitingFlows.add(flow);
      }
      if (next.isPresent()) {
        return next;
      }
    }
    return Optional.empty();
  }

  /** Takes the operations that have waited too long. Call this regularly while any are waiting. */
  public List<Decision<T>> takeOverdue(long nowNanos) {
    List<Decision<T>> overdue = new ArrayList<>();
    for (Flow flow : waitingFlows) {
      while (!flow.waiting.isEmpty()
          && nowNanos - flow.waiting.element().sinceNanos >= MAX_WAIT_NANOS) {
        boolean isAdmitted = !isOverloaded(flow, nowNanos);
        overdue.add(dequeue(flow, flow.waiting.removeFirst(), isAdmitted, nowNanos));
      }
      removeIfIdle(flow);
    }
    waitingFlows.removeIf(flow -> flow.waiting.isEmpty());
    return overdue;
  }

  private Decision<T> startNext(Flow flow, long nowNanos) {
    boolean isNewestFirst =
        nowNanos - flow.waiting.getFirst().sinceNanos >= MAX_WAIT_NANOS / 2
            && isOverloaded(flow, nowNanos);
    Waiting<T> next = isNewestFirst ? flow.waiting.removeLast() : flow.waiting.removeFirst();
    return dequeue(flow, next, /* isAdmitted= */ true, nowNanos);
  }

  private Decision<T> dequeue(Flow flow, Waiting<T> taken, boolean isAdmitted, long nowNanos) {
    waitingCount--;
    if (isAdmitted) {
      start(flow);
    }
    return new Decision<>(taken.operation, isAdmitted, nowNanos - taken.sinceNanos);
  }

  /**
   * Returns whether there is overload from the point of view of the oldest operation of {@code
   * flow}.
   */
  private boolean isOverloaded(Flow flow, long nowNanos) {
    boolean areReplicasBusy =
        nowNanos - overloadedUntilNanos < 0
            || !limit.hasSeenSpareCapacitySince(flow.waiting.getFirst().sinceNanos);
    // Operations that were started beyond a limit count as waiting too, because they queue at the
    // replicas or the connection.
    int waitingForReplicas = waitingCount + Math.max(0, runningCount - limit.limit());
    int waitingForConnection = flow.waiting.size() + flow.window.excess();
    boolean isReplicaOverload =
        areReplicasBusy && waitingForReplicas > MAX_WAITING_WITHOUT_OVERLOAD;
    boolean isConnectionOverload =
        flow.window.isCongested() && waitingForConnection > MAX_WAITING_WITHOUT_OVERLOAD;
    return !limit.isCold() && (isReplicaOverload || isConnectionOverload);
  }

  /** Records that an operation has its answer, {@code durationNanos} after its start. */
  public void answered(C connection, long durationNanos, long nowNanos) {
    flow(connection).window.answered();
    if (limit.ended(durationNanos, runningCount--, nowNanos)) {
      overloadedUntilNanos = nowNanos + OVERLOAD_NANOS;
    }
  }

  /** Records that an answer was sent or abandoned, {@code delayNanos} after it was ready. */
  public void sent(C connection, long delayNanos) {
    Flow flow = flow(connection);
    flow.window.sent(delayNanos);
    removeIfIdle(flow);
  }

  /** Records that an admitted operation was not run after all. */
  public void cancelled(C connection) {
    runningCount--;
    Flow flow = flow(connection);
    flow.window.cancelled();
    removeIfIdle(flow);
  }

  private Flow flow(C connection) {
    return Objects.requireNonNull(flows.get(connection), "no operation of it was started");
  }

  private void removeIfIdle(Flow flow) {
    if (flow.window.isIdle() && flow.waiting.isEmpty()) {
      flows.remove(flow.connection);
    }
  }

  /** Returns how many operations may run at once now. */
  public int limit() {
    return limit.limit();
  }

  public int waitingCount() {
    return waitingCount;
  }
}
