package network.wcn.app.node.service.coordination;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import network.wcn.app.node.service.Timer;
import network.wcn.domain.Payload;
import network.wcn.domain.overload.AdmissionQueue;
import network.wcn.domain.overload.OperationCost;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.time.Ticker;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.StoragePayloads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, queues or refuses client operations of one {@link OperationCost}, as an {@link
 * AdmissionQueue} decides. The queue is bounded by the transport's limits on calls and memory.
 * Thread-safe.
 *
 * @see "docs/internals/design.md#overload"
 */
final class AdmissionControl {
  private static final Logger log = LoggerFactory.getLogger(AdmissionControl.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);
  private static final double NANOS_PER_SECOND = 1e9;

  /** Runs an operation. */
  interface Work {
    /**
     * Starts the operation without blocking.
     *
     * @param client receives the response, once
     * @param hasWaited whether the operation had to wait in the queue
     */
    void start(Consumer<StorageResponse> client, boolean hasWaited);
  }

  private record Pending(InboundCall call, Work work) {}

  private final Timer timer;
  private final Ticker ticker;
  private final Metrics.Counter refused;
  private final Metrics.Counter abandoned;
  private final Metrics.Summary waits;

  /**
   * Prevents recursion in {@link #drain}, since an operation may complete while it is being
   * started.
   */
  @SuppressWarnings("ThreadLocalUsage") // A node has only a few instances, and never discards them.
  private final ThreadLocal<Boolean> isDraining = ThreadLocal.withInitial(() -> false);

  @GuardedBy("this")
  private final AdmissionQueue<Object, Pending> queue;

  @GuardedBy("this")
  private boolean isCheckScheduled;

  AdmissionControl(OperationCost cost, Timer timer, Ticker ticker, Metrics metrics) {
    this.timer = timer;
    this.ticker = ticker;
    this.queue = new AdmissionQueue<>(cost, ticker.nanos());
    String[] labels = {"cost", cost.name().toLowerCase(Locale.ROOT)};
    this.refused = metrics.counter("wcn_node_overload_refusals", labels);
    this.abandoned = metrics.counter("wcn_node_abandoned_operations", labels);
    this.waits = metrics.summary("wcn_node_admission_wait_seconds", labels);
    metrics.gauge("wcn_node_admission_limit", this::limit, labels);
    metrics.gauge("wcn_node_admission_waiting", this::waitingCount, labels);
  }

  /** Runs {@code work} for {@code call} now or after a wait, or refuses the call. Never blocks. */
  void submit(InboundCall call, Work work) {
    Pending pending = new Pending(call, work);
    if (admitOrQueue(pending)) {
      start(pending, false);
    }
  }

  private synchronized boolean admitOrQueue(Pending pending) {
    boolean isAdmitted = queue.admit(pending.call.connection(), pending, ticker.nanos());
    scheduleCheckIfWaiting();
    return isAdmitted;
  }

  @GuardedBy("this")
  private void scheduleCheckIfWaiting() {
    if (!isCheckScheduled && queue.waitingCount() > 0) {
      isCheckScheduled = true;
      timer.after(CHECK_INTERVAL, this::check);
    }
  }

  private void check() {
    takeOverdue().forEach(this::carryOut);
    drain();
  }

  private synchronized List<AdmissionQueue.Decision<Pending>> takeOverdue() {
    List<AdmissionQueue.Decision<Pending>> overdue = queue.takeOverdue(ticker.nanos());
    isCheckScheduled = false;
    scheduleCheckIfWaiting();
    return overdue;
  }

  private void start(Pending pending, boolean hasWaited) {
    InboundCall call = pending.call;
    if (call.isAbandoned() || call.deadline().hasPassed(ticker)) {
      abandoned.increment();
      cancel(call);
      return;
    }
    long startNanos = ticker.nanos();
    AtomicBoolean hasEnded = new AtomicBoolean();
    try {
      pending.work.start(
          response -> {
            Payload payload = StoragePayloads.of(response);
            if (!hasEnded.getAndSet(true)) {
              answer(call, payload, startNanos);
            }
          },
          hasWaited);
    } catch (RuntimeException bug) {
      log.error("Starting an operation failed", bug);
      if (!hasEnded.getAndSet(true)) {
        cancel(call);
      }
    }
  }

  private void cancel(InboundCall call) {
    synchronized (this) {
      queue.cancelled(call.connection());
    }
    call.fail();
  }

  private void answer(InboundCall call, Payload response, long startNanos) {
    long answeredNanos = ticker.nanos();
    boolean isAnyWaiting;
    synchronized (this) {
      queue.answered(call.connection(), answeredNanos - startNanos, answeredNanos);
      isAnyWaiting = queue.waitingCount() > 0;
    }
    call.answer(response, () -> onSent(call, answeredNanos));
    if (isAnyWaiting) {
      drain();
    }
  }

  private void onSent(InboundCall call, long answeredNanos) {
    boolean isAnyWaiting;
    synchronized (this) {
      queue.sent(call.connection(), ticker.nanos() - answeredNanos);
      isAnyWaiting = queue.waitingCount() > 0;
    }
    if (isAnyWaiting) {
      drain();
    }
  }

  /** Starts waiting operations while there is room. */
  private void drain() {
    if (isDraining.get()) {
      return;
    }
    isDraining.set(true);
    try {
      for (var next = next(); next.isPresent(); next = next()) {
        carryOut(next.get());
      }
    } finally {
      isDraining.remove();
    }
  }

  private synchronized Optional<AdmissionQueue.Decision<Pending>> next() {
    return queue.next(ticker.nanos());
  }

  private void carryOut(AdmissionQueue.Decision<Pending> decision) {
    waits.observe(decision.waitedNanos() / NANOS_PER_SECOND);
    if (decision.isAdmitted()) {
      start(decision.operation(), true);
    } else {
      refused.increment();
      StorageResponse refusal = StorageResponse.of(AdmissionQueue.OVERLOADED);
      decision.operation().call.answer(StorageCodec.encodeResponse(refusal));
    }
  }

  private synchronized double limit() {
    return queue.limit();
  }

  private synchronized double waitingCount() {
    return queue.waitingCount();
  }
}
