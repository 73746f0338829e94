package network.wcn.app.node.service.membership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.routing.OperatorNodes;
import network.wcn.domain.routing.OperatorRoute;
import network.wcn.domain.routing.ReadLatency;
import network.wcn.domain.routing.ReplicaCall;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Calls one operator's database: through any of its nodes, or directly if it is our own.
 *
 * <p>{@link ReplicaCall} decides which node is asked, and for how long. Safe for use by many
 * threads.
 */
public final class OperatorLink implements OperatorRoute<RpcLink> {
  /** A link without nodes, which is never reachable. */
  public static final OperatorLink NOBODY =
      new OperatorLink(List.of(), Duration.ZERO, Ticker.system());

  private final List<RpcLink> links;
  private final Duration timeout;
  private final Interceptor interceptor;
  private final Ticker ticker;
  private final ReadLatency readLatency = new ReadLatency();

  @GuardedBy("itself")
  private final OperatorNodes<RpcLink> nodes;

  /**
   * @param timeout the limit for a call to a nearby node, even if the caller's deadline is later
   */
  public OperatorLink(List<RpcLink> links, Duration timeout, Ticker ticker) {
    this(links, timeout, (_, _, caller) -> caller, ticker);
  }

  /** Creates a link whose calls go through {@code interceptor}. */
  public OperatorLink(
      List<RpcLink> links, Duration timeout, Interceptor interceptor, Ticker ticker) {
    this.interceptor = interceptor;
    this.links = List.copyOf(links);
    this.timeout = timeout;
    this.ticker = ticker;
    this.nodes = new OperatorNodes<>(this.links);
  }

  /** Receives the result of a call, once. */
  public interface Listener {
    void answered(Payload response);

    void failed(ReplicaReply.Reason reason);
  }

  /** Sees the result of each call to an operator before its caller does. */
  @FunctionalInterface
  public interface Interceptor {
    /** Returns the listener to use in place of {@code caller}. */
    Listener intercept(RpcMethod method, Payload request, Listener caller);
  }

  /**
   * Returns the interceptor, which must also be applied to calls that reach this operator by
   * another route.
   */
  public Interceptor interceptor() {
    return interceptor;
  }

  @Override
  public boolean isReachable() {
    for (RpcLink node : links) {
      if (node.isOpen()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public Duration timeout() {
    return timeout;
  }

  @Override
  public boolean isCold() {
    synchronized (nodes) {
      return nodes.isCold();
    }
  }

  @Override
  public ReadLatency readLatency() {
    return readLatency;
  }

  @Override
  public long roundTripNanos() {
    long nanos = 0;
    for (RpcLink node : links) {
      nanos = Math.max(nanos, node.roundTrip().toNanos());
    }
    return nanos;
  }

  /** Waits until a node of the operator is connected, at most until {@code deadline}. */
  public void awaitReachable(Deadline deadline) {
    for (RpcLink node : links) {
      if (isReachable() || node.awaitOpen(deadline)) {
        return;
      }
    }
  }

  /** Calls any node; the call is not forwarded. Never blocks. */
  public void call(RpcMethod method, Payload request, Deadline deadline, Listener listener) {
    ReplicaCall<RpcLink> machine = ReplicaCall.withoutForwarding(this, deadline.tickNanos());
    Listener intercepted = interceptor.intercept(method, request, listener);
    new RunningCall(machine, null, method, request, intercepted, ticker).begin();
  }

  /** Returns the links to all connected nodes. */
  public List<RpcLink> allOpen() {
    return links.stream().filter(RpcLink::isOpen).toList();
  }

  /** Returns the next connected node in the rotation, if there is one. */
  public Optional<RpcLink> anyOpen() {
    synchronized (nodes) {
      return nodes.anyOpen(RpcLink::isOpen, ticker.nanos());
    }
  }

  @Override
  public Optional<RpcLink> begin(Set<RpcLink> tried, long nowNanos) {
    synchronized (nodes) {
      return nodes.begin(tried, RpcLink::isOpen, nowNanos);
    }
  }

  @Override
  public void end(RpcLink node, OperatorNodes.Outcome outcome, long nowNanos) {
    synchronized (nodes) {
      nodes.end(node, outcome, nowNanos);
    }
  }
}
