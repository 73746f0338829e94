package network.wcn.app.node.service.coordination;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.domain.Payload;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.repair.WriteWatch;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.Coordination;
import network.wcn.domain.replication.coordination.CoordinatorEffect;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.StoragePayloads;
import org.jspecify.annotations.Nullable;

/**
 * Runs one client operation on its replicas. The {@link Coordination} state machine decides which
 * replicas to call; this class sends the requests and feeds the replies back to it.
 *
 * <p>The state machine handles one event at a time. If another thread is already processing events,
 * a new event is queued for that thread. So no thread blocks, and a reply may safely arrive while
 * its request is still being sent.
 */
final class RunningOperation {
  private final Coordination machine;
  private final WriteWatch writes;
  private final OperatorLinks replicas;
  private final Timer timer;
  private final Ticker ticker;
  private final Deadline deadline;
  private final Consumer<StorageResponse> client;
  private final Counters counters;

  @GuardedBy("this")
  private final Queue<Event> events = new ArrayDeque<>(2);

  @GuardedBy("this")
  private boolean isProcessingEvents;

  private final List<Alarm> alarms = new ArrayList<>(0);

  /** The most recently sent request, cached because it usually goes to several replicas. */
  private @Nullable Message lastSent;

  private record Message(ReplicaRequest request, Operation operation, Payload payload) {}

  /** The metrics that all operations of a node share. */
  record Counters(
      Metrics.Counter refusals,
      Metrics.Counter failedRepairs,
      Map<Outcome, Metrics.Counter> decisions) {
    static Counters in(Metrics metrics) {
      return new Counters(
          metrics.counter("wcn_replication_coordinator_inconsistent_results"),
          metrics.counter("wcn_replication_coordinator_read_repair_errors"),
          Stream.of(Outcome.values())
              .collect(
                  Collectors.toMap(
                      outcome -> outcome,
                      outcome ->
                          metrics.counter(
                              "wcn_node_conditional_writes",
                              "outcome",
                              outcome.name().toLowerCase(Locale.ROOT)))));
    }

    void count(StorageResponse response) {
      if (response instanceof StorageResponse.Refused) {
        refusals.increment();
      } else if (response instanceof StorageResponse.Succeeded(Answer.Decided decided, _)) {
        Objects.requireNonNull(decisions.get(decided.outcome())).increment();
      }
    }
  }

  private sealed interface Event {
    record Begin() implements Event {}

    record Reply(Call call, ReplicaReply reply) implements Event {}

    record Wake(int wake) implements Event {}
  }

  RunningOperation(
      Coordination machine,
      WriteWatch writes,
      OperatorLinks replicas,
      Timer timer,
      Ticker ticker,
      Deadline deadline,
      Consumer<StorageResponse> client,
      Counters counters) {
    this.machine = machine;
    this.writes = writes;
    this.replicas = replicas;
    this.timer = timer;
    this.ticker = ticker;
    this.deadline = deadline;
    this.client = client;
    this.counters = counters;
  }

  void begin() {
    dispatch(new Event.Begin());
  }

  private void dispatch(Event event) {
    synchronized (this) {
      events.add(event);
      if (isProcessingEvents) {
        return;
      }
      isProcessingEvents = true;
    }
    for (Event next = nextEvent(); next != null; next = nextEvent()) {
      List<CoordinatorEffect> effects =
          switch (next) {
            case Event.Begin _ -> machine.begin();
            case Event.Reply(Call call, ReplicaReply reply) -> {
              if (call.isWrite) {
                writes.onReply(call.slot, call.operation.key(), reply);
              }
              yield machine.onReply(call.callId, reply);
            }
            case Event.Wake(int wake) -> machine.onWake(wake);
          };
      effects.forEach(this::carryOut);
      if (deadline.hasPassed(ticker)) {
        machine.onDeadline().forEach(this::carryOut);
      }
    }
  }

  private synchronized @Nullable Event nextEvent() {
    Event next = events.poll();
    if (next == null) {
      isProcessingEvents = false;
    }
    return next;
  }

  private void carryOut(CoordinatorEffect effect) {
    switch (effect) {
      case CoordinatorEffect.Ask ask -> send(ask);
      case CoordinatorEffect.Answer(StorageResponse response) -> {
        counters.count(response);
        writes.onAnswered();
        alarms.forEach(Alarm::cancel);
        client.accept(response);
      }
      case CoordinatorEffect.WakeAfter(int wake, var delay) -> {
        alarms.add(new Alarm(this, wake));
        timer.after(delay, alarms.getLast());
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // fast: the same object goes to all replicas
  private void send(CoordinatorEffect.Ask ask) {
    if (lastSent == null || ask.request() != lastSent.request) {
      StorageRequest message = ask.message();
      lastSent = new Message(ask.request(), message.operation(), StoragePayloads.of(message));
    }
    Call call = new Call(ask, lastSent.operation, replicas.operator(ask.replica()));
    replicas.call(
        ask.replica(), StorageCodec.method(lastSent.operation), lastSent.payload, deadline, call);
  }

  /**
   * A timer task that wakes an operation. It is cancelled when the operation responds; otherwise it
   * would keep the operation's values and pages in memory until it fires, and the JVM's garbage
   * collector would keep copying them.
   */
  private static final class Alarm implements Runnable {
    private final int wake;
    private volatile @Nullable RunningOperation operation;

    Alarm(RunningOperation operation, int wake) {
      this.operation = operation;
      this.wake = wake;
    }

    void cancel() {
      operation = null;
    }

    @Override
    public void run() {
      RunningOperation waiting = operation;
      if (waiting != null) {
        waiting.dispatch(new Event.Wake(wake));
      }
    }
  }

  private final class Call implements OperatorLink.Listener {
    private final int callId;
    private final int slot;
    private final boolean isWrite;
    private final Operation operation;
    private final boolean isRepair;
    private final OperatorLink operator;
    private final long startNanos = ticker.nanos();

    Call(CoordinatorEffect.Ask ask, Operation operation, OperatorLink operator) {
      this.callId = ask.call();
      this.slot = ask.replica();
      this.isWrite = WriteWatch.appliesTo(ask.request());
      this.operation = operation;
      this.isRepair = ask.request() instanceof ReplicaRequest.Repair;
      this.operator = operator;
    }

    @Override
    public void answered(Payload response) {
      ReplicaReply reply;
      try {
        reply = new ReplicaReply.Answered(StoragePayloads.readResponse(operation, response));
      } catch (MalformedMessageException _) {
        reply = new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN);
      }
      onReply(reply);
    }

    @Override
    public void failed(ReplicaReply.Reason reason) {
      onReply(new ReplicaReply.Failed(reason));
    }

    private void onReply(ReplicaReply reply) {
      operator.replied(operation, reply, ticker.nanos() - startNanos);
      if (isRepair && !reply.isDone()) {
        counters.failedRepairs().increment();
      }
      dispatch(new Event.Reply(this, reply));
    }
  }
}
