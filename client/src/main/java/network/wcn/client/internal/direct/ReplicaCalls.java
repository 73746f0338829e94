package network.wcn.client.internal.direct;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.listener.ClientListener;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.direct.DirectRequest;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.routing.ForwarderChoice;
import network.wcn.domain.routing.ForwardingRoutes;
import network.wcn.domain.routing.OperatorRoute;
import network.wcn.domain.routing.ReplicaCall;
import network.wcn.domain.routing.ReplicaCall.Step;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.StorageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Sends a client's direct calls to replicas. {@link ReplicaCall} decides the target node and the
 * timeout of each attempt. Thread-safe.
 */
public final class ReplicaCalls {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final Ticker ticker;
  private final boolean usesForwarders;
  private final AtomicInteger writesInFlight = new AtomicInteger();
  private final LongAdder forwarded = new LongAdder();

  @GuardedBy("itself")
  private final ForwarderChoice<Integer> forwarders = new ForwarderChoice<>();

  /**
   * @param usesForwarders false if each answer has to come from the replica's own operator
   */
  public ReplicaCalls(Ticker ticker, boolean usesForwarders) {
    this.usesForwarders = usesForwarders;
    this.ticker = ticker;
  }

  long forwardedCount() {
    return forwarded.sum();
  }

  /**
   * Calls the replica in {@code slot}, and passes the reply to {@code whenEnded} once. Never
   * blocks.
   */
  public void call(
      DirectReplicas replicas,
      int slot,
      StorageRequest request,
      Deadline deadline,
      ClientListener listener,
      Consumer<ReplicaReply> whenEnded) {
    if (request.operation() instanceof Operation.Write) {
      writesInFlight.incrementAndGet();
    }
    new Call(replicas, slot, request, deadline, listener, whenEnded).begin();
  }

  /** Waits until no write is in flight, at most until {@code deadline}. */
  public void awaitWrites(Deadline deadline) {
    boolean unused = deadline.await(ticker, POLL_INTERVAL, () -> writesInFlight.get() == 0);
  }

  /**
   * The replicas of one operation, combined with the forwarder history that all operations share.
   */
  private final class Forwarding implements ForwardingRoutes<DirectLink> {
    private final DirectReplicas replicas;

    Forwarding(DirectReplicas replicas) {
      this.replicas = replicas;
    }

    @Override
    public OperatorRoute<DirectLink> operator(int slot) {
      return replicas.operator(slot);
    }

    @Override
    public OptionalInt ownSlot() {
      return replicas.ownSlot();
    }

    @Override
    public IntStream slots() {
      return replicas.operators().keySet().stream().mapToInt(Integer::intValue);
    }

    @Override
    public boolean mayForwardTo(int replica) {
      // A forwarded call cannot be served by the wrong operator, because a direct request names its
      // replica, and each node checks that name.
      return usesForwarders;
    }

    @Override
    public Optional<Integer> chooseForwarder(int replica, List<Integer> candidates, long nowNanos) {
      Optional<Integer> chosen;
      synchronized (forwarders) {
        chosen = forwarders.choose(replica, candidates, nowNanos);
      }
      chosen.ifPresent(unused -> forwarded.increment());
      return chosen;
    }

    @Override
    public void forwarderWorked(int replica, int forwarder) {
      synchronized (forwarders) {
        forwarders.onSuccess(replica, forwarder);
      }
    }

    @Override
    public void forwarderFailed(int replica, int forwarder, long nowNanos) {
      synchronized (forwarders) {
        forwarders.onFailure(replica, forwarder, nowNanos);
      }
    }
  }

  /** Runs one {@link ReplicaCall}. A forwarder gets the same request, which names its replica. */
  private final class Call {
    private final OperatorRoute<DirectLink> replica;
    private final Operation operation;
    private final Bytes payload;
    private final ReplicaCall<DirectLink> machine;
    private final ClientListener listener;
    private final Consumer<ReplicaReply> whenEnded;
    private final long begunNanos = ticker.nanos();

    Call(
        DirectReplicas replicas,
        int slot,
        StorageRequest request,
        Deadline deadline,
        ClientListener listener,
        Consumer<ReplicaReply> whenEnded) {
      long migrationId = replicas.view().contract().migration().id();
      this.replica = replicas.operator(slot);
      this.operation = request.operation();
      this.payload =
          DirectCodec.encodeRequest(new DirectRequest(replicas.id(slot), migrationId, request));
      this.machine =
          ReplicaCall.ofClient(
              new Forwarding(replicas), slot, deadline.tickNanos(), payload.size());
      this.listener = listener;
      this.whenEnded = whenEnded;
    }

    void begin() {
      carryOut(machine.begin(begunNanos), null);
    }

    private void carryOut(Step<DirectLink> step, @Nullable ReplicaReply answer) {
      switch (step) {
        case Step.Send<DirectLink>(DirectLink link, var unused, long deadlineNanos) ->
            link.call(
                StorageCodec.method(operation),
                payload,
                new Deadline(deadlineNanos),
                new Attempt(link));
        case Step.Deliver<DirectLink> unused -> end(Objects.requireNonNull(answer));
        case Step.Fail<DirectLink>(ReplicaReply.Reason reason) ->
            end(new ReplicaReply.Failed(reason));
      }
    }

    private void end(ReplicaReply reply) {
      replica.replied(operation, reply, ticker.nanos() - begunNanos);
      if (operation instanceof Operation.Write) {
        writesInFlight.decrementAndGet();
      }
      whenEnded.accept(reply);
    }

    /** The request to one node. */
    private final class Attempt implements CallOutcome {
      private final DirectLink link;
      private final long sentNanos = ticker.nanos();

      Attempt(DirectLink link) {
        this.link = link;
      }

      @Override
      public void answered(Bytes bytes) {
        StorageResponse response;
        try {
          response = StorageCodec.decodeResponse(StorageCodec.method(operation), bytes);
        } catch (MalformedMessageException e) {
          fail(new AttemptFailure.Unreadable(String.valueOf(e.getMessage())));
          return;
        }
        Optional<AttemptFailure> failure = Optional.empty();
        if (response instanceof StorageResponse.Refused(Refusal refusal)) {
          failure = Optional.of(new AttemptFailure.Refused(refusal));
          if (refusal.code() == Refusal.Code.UNAUTHORIZED) {
            link.tokenLost();
          }
        }
        report(failure);
        ReplicaReply answer = new ReplicaReply.Answered(response);
        carryOut(machine.answered(answer.isRefused(Refusal.Kind.NO_ROUTE), ticker.nanos()), answer);
      }

      @Override
      public void failed(LinkException fault) {
        fail(Failures.failureOf(fault));
      }

      private void fail(AttemptFailure failure) {
        report(Optional.of(failure));
        ReplicaReply.Reason reason =
            failure instanceof AttemptFailure.Unanswered
                ? ReplicaReply.Reason.TIMED_OUT
                : ReplicaReply.Reason.BROKEN;
        carryOut(machine.failed(reason, ticker.nanos()), null);
      }

      private void report(Optional<AttemptFailure> failure) {
        Duration took = Duration.ofNanos(ticker.nanos() - sentNanos);
        listener.attempted(link.node(), operation, took, failure);
      }
    }
  }
}
