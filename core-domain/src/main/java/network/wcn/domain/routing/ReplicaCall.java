package network.wcn.domain.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.wcn.domain.replication.ReplicaReply.Reason;
import network.wcn.domain.routing.OperatorNodes.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Routes one call to a replica, and decides when it has failed. Nodes, direct clients and the
 * simulator execute its steps, and report how each request ended.
 *
 * <ol>
 *   <li>The call goes to a connected node of the replica's operator. If that request fails, each of
 *       its other nodes is tried once. That is safe because operations carry versions.
 *   <li>If no node of that operator is connected, the call goes in the same way to another
 *       operator, which forwards it. Up to {@value #MAX_FORWARDERS} are tried.
 *   <li>Each operator gets its {@link OperatorRoute#timeout} and {@value #ROUND_TRIPS} round trips,
 *       but no time beyond the caller's deadline. A time-out ends the call. A forwarder that times
 *       out is marked as failed, but a node is not.
 * </ol>
 *
 * <pre>
 * new        ── begin ──────────────▶ requesting (Send), or ended (Fail)
 * requesting ── answered ───────────▶ ended (Deliver)
 * requesting ── failed, "no route" ─▶ requesting (Send), or ended (Fail)
 * </pre>
 *
 * <p>At most one request is in flight, so events come one after another and need no lock. Times are
 * those of a monotonic clock.
 *
 * @param <N> a connection to a node; compared by {@code equals}
 */
public final class ReplicaCall<N> {
  /** The timeout of a call to another operator, excluding network latency. */
  public static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The round trips that QUIC's slow start needs for the largest request or reply. */
  private static final int ROUND_TRIPS = 8;

  /** Extra time for a client, whose link may be slow and carries a value once for each replica. */
  private static final long CLIENT_NANOS_PER_BYTE = 1_000;

  private static final int MAX_FORWARDERS = 2;

  private static final int NO_SLOT = -1;

  /** What the caller has to do next. */
  public sealed interface Step<N> {
    /**
     * Send the request, and report its end to {@link #answered} or {@link #failed}.
     *
     * @param isForwarded whether {@code node} is of another operator, and has to forward the call
     * @param deadlineNanos when the request has timed out
     */
    record Send<N>(N node, boolean isForwarded, long deadlineNanos) implements Step<N> {}

    /** The call has ended: the answer that just came is its result. */
    record Deliver<N>() implements Step<N> {}

    /** The call has ended without an answer. */
    record Fail<N>(Reason reason) implements Step<N> {}
  }

  /** Null if the call must not be forwarded. */
  private final @Nullable ForwardingRoutes<N> routes;

  private final int replica;
  private final long deadlineNanos;
  private final long uploadNanos;

  /** The operator that is being asked: that of the replica, or a forwarder. */
  private OperatorRoute<N> operator;

  private long operatorDeadlineNanos;
  private Set<N> triedNodes = Set.of();

  /** The operators that were asked to forward the call, the current one last. */
  private List<Integer> forwarders = List.of();

  /** The node whose request is in flight. */
  private @Nullable N nodeInFlight;

  private boolean hasBegun;

  private ReplicaCall(
      OperatorRoute<N> operator,
      @Nullable ForwardingRoutes<N> routes,
      int replica,
      long deadlineNanos,
      long uploadNanos) {
    this.operator = operator;
    this.routes = routes;
    this.replica = replica;
    this.deadlineNanos = deadlineNanos;
    this.uploadNanos = uploadNanos;
  }

  /** Returns a coordinator's call to the replica of {@code slot}. */
  public static <N> ReplicaCall<N> ofCoordinator(
      ForwardingRoutes<N> routes, int slot, long deadlineNanos) {
    return new ReplicaCall<>(
        routes.operator(slot), routes, slot, deadlineNanos, /* uploadNanos= */ 0);
  }

  /** Returns a direct client's call, which gets more time for a large request. */
  public static <N> ReplicaCall<N> ofClient(
      ForwardingRoutes<N> routes, int slot, long deadlineNanos, int requestBytes) {
    long uploadNanos = requestBytes * CLIENT_NANOS_PER_BYTE;
    return new ReplicaCall<>(routes.operator(slot), routes, slot, deadlineNanos, uploadNanos);
  }

  /** Returns a call that is never forwarded, such as one that is made for another caller. */
  public static <N> ReplicaCall<N> withoutForwarding(
      OperatorRoute<N> operator, long deadlineNanos) {
    return new ReplicaCall<>(
        operator, /* routes= */ null, NO_SLOT, deadlineNanos, /* uploadNanos= */ 0);
  }

  /**
   * Returns the first step.
   *
   * @throws IllegalStateException if the call has begun before
   */
  public Step<N> begin(long nowNanos) {
    if (hasBegun) {
      throw new IllegalStateException("a call to a replica begins only once");
    }
    hasBegun = true;
    return nowNanos - deadlineNanos >= 0
        ? new Step.Fail<>(Reason.TIMED_OUT)
        : tryOperator(operator, nowNanos);
  }

  /**
   * Reports that the node has replied.
   *
   * @param isNoRoute whether the reply says that a forwarder could not reach the replica
   * @throws IllegalStateException if no request is in flight
   */
  public Step<N> answered(boolean isNoRoute, long nowNanos) {
    operator.end(takeNodeInFlight(), Outcome.ANSWERED, nowNanos);
    if (routes != null && !forwarders.isEmpty()) {
      if (isNoRoute) {
        return operatorFailed(Reason.UNREACHABLE, nowNanos);
      }
      routes.forwarderWorked(replica, forwarders.getLast());
    }
    return new Step.Deliver<>();
  }

  /**
   * Reports that the request has ended without a reply.
   *
   * @throws IllegalStateException if no request is in flight
   */
  public Step<N> failed(Reason reason, long nowNanos) {
    N node = takeNodeInFlight();
    if (reason == Reason.TIMED_OUT || nowNanos - operatorDeadlineNanos >= 0) {
      operator.end(node, Outcome.TIMED_OUT, nowNanos);
      return operatorFailed(Reason.TIMED_OUT, nowNanos);
    }
    operator.end(node, Outcome.FAILED, nowNanos);
    triedNodes = new HashSet<>(triedNodes);
    triedNodes.add(node);
    return tryNode(reason, nowNanos);
  }

  private N takeNodeInFlight() {
    N node = nodeInFlight;
    if (node == null) {
      throw new IllegalStateException("no request of this call to a replica is in flight");
    }
    nodeInFlight = null;
    return node;
  }

  private Step<N> tryOperator(OperatorRoute<N> next, long nowNanos) {
    long limitNanos = next.timeout().toNanos() + ROUND_TRIPS * next.roundTripNanos() + uploadNanos;
    operator = next;
    operatorDeadlineNanos = nowNanos + Math.min(limitNanos, deadlineNanos - nowNanos);
    triedNodes = Set.of();
    return tryNode(Reason.UNREACHABLE, nowNanos);
  }

  /** Tries the operator's next node. If there is none, the operator fails with {@code reason}. */
  private Step<N> tryNode(Reason reason, long nowNanos) {
    Optional<N> node = operator.begin(triedNodes, nowNanos);
    if (node.isEmpty()) {
      return operatorFailed(reason, nowNanos);
    }
    nodeInFlight = node.get();
    return new Step.Send<>(node.get(), !forwarders.isEmpty(), operatorDeadlineNanos);
  }

  private Step<N> operatorFailed(Reason reason, long nowNanos) {
    if (routes == null) {
      return new Step.Fail<>(reason);
    }
    if (!forwarders.isEmpty()) {
      routes.forwarderFailed(replica, forwarders.getLast(), nowNanos);
    }
    if (reason == Reason.TIMED_OUT || nowNanos - deadlineNanos >= 0) {
      return new Step.Fail<>(Reason.TIMED_OUT);
    }
    Optional<Integer> forwarder =
        mayForward(routes)
            ? routes.chooseForwarder(replica, forwarderCandidates(routes), nowNanos)
            : Optional.empty();
    if (forwarder.isEmpty()) {
      return new Step.Fail<>(reason);
    }
    forwarders = new ArrayList<>(forwarders);
    forwarders.add(forwarder.get());
    return tryOperator(routes.operator(forwarder.get()), nowNanos);
  }

  private boolean mayForward(ForwardingRoutes<N> routes) {
    return forwarders.size() < MAX_FORWARDERS
        && !routes.operator(replica).isReachable()
        && !routes.ownSlot().equals(OptionalInt.of(replica))
        && routes.mayForwardTo(replica);
  }

  /** Returns the connected operators that this call has not tried, nearest first. */
  private List<Integer> forwarderCandidates(ForwardingRoutes<N> routes) {
    int ownSlot = routes.ownSlot().orElse(NO_SLOT);
    // Each round trip is read once, because it may change during the sort.
    return routes
        .slots()
        .filter(slot -> slot != ownSlot && slot != replica && !forwarders.contains(slot))
        .filter(slot -> routes.operator(slot).isReachable())
        .mapToObj(slot -> Map.entry(slot, routes.operator(slot).roundTripNanos()))
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }
}
