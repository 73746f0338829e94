package network.wcn.app.node.service.coordination;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.membership.RunningCall;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.routing.ForwarderChoice;
import network.wcn.domain.routing.ForwardingRoutes;
import network.wcn.domain.routing.ReplicaCall;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.storage.StorageCodec;

/**
 * Calls replicas for a coordinator, and asks a node of another operator to forward the call if no
 * node of the replica is connected. {@link ReplicaCall} decides when. Safe for use by many threads.
 *
 * @see "docs/internals/protocol.md#forwarding"
 */
public final class ForwardingLinks implements OperatorLinks, ForwardingRoutes<RpcLink> {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

  /** A read of a record that nobody writes. */
  private static final Operation PROBE = new Operation.GetExp(Namespace.OF_NODES, Bytes.empty());

  private static final OperatorLink.Listener IGNORE_RESULT =
      new OperatorLink.Listener() {
        @Override
        public void answered(Payload response) {}

        @Override
        public void failed(ReplicaReply.Reason reason) {}
      };

  private final OperatorLinks links;
  private final ViewSource views;
  private final WallClock clock;
  private final Ticker ticker;
  private final Metrics.Counter answeredCalls;
  private final Metrics.Counter failedCalls;

  @GuardedBy("itself")
  private final ForwarderChoice<Integer> forwarders = new ForwarderChoice<>();

  public ForwardingLinks(
      OperatorLinks links, ViewSource views, WallClock clock, Ticker ticker, Metrics metrics) {
    this.links = links;
    this.views = views;
    this.clock = clock;
    this.ticker = ticker;
    this.answeredCalls = metrics.counter("wcn_node_detour_calls", "outcome", "answered");
    this.failedCalls = metrics.counter("wcn_node_detour_calls", "outcome", "failed");
    metrics.gauge(
        "wcn_node_detoured_operators",
        () -> (double) otherSlots().filter(this::isReachedByForwarder).count());
  }

  @Override
  public OperatorLink operator(int slot) {
    return links.operator(slot);
  }

  @Override
  public OptionalInt ownSlot() {
    return links.ownSlot();
  }

  @Override
  public boolean isReachedByForwarder(int slot) {
    if (operator(slot).isReachable()) {
      return false;
    }
    synchronized (forwarders) {
      return forwarders
          .working(slot, ticker.nanos())
          .filter(forwarder -> operator(forwarder).isReachable())
          .isPresent();
    }
  }

  @Override
  public void call(
      int slot,
      RpcMethod method,
      Payload request,
      Deadline deadline,
      OperatorLink.Listener listener) {
    Optional<ClusterOperator> replica = views.view().operator(slot);
    if (replica.isEmpty()) {
      // The operation uses an older view. A forwarder would not know the replica either.
      operator(slot).call(method, request, deadline, listener);
      return;
    }
    ReplicaCall<RpcLink> machine = ReplicaCall.ofCoordinator(this, slot, deadline.tickNanos());
    OperatorLink.Listener intercepted =
        operator(slot).interceptor().intercept(method, request, listener);
    new RunningCall(machine, replica.get().id(), method, request, intercepted, ticker).begin();
  }

  /**
   * Probes for a forwarder to each disconnected operator, so that a route is known even without
   * traffic.
   */
  public void probe() {
    ClusterView view = views.view();
    long version = view.schedule().effectiveVersion(KeyspaceSchedule.unixNanos(clock.unixMicros()));
    Bytes request =
        StorageCodec.encodeRequest(
            new StorageRequest(PROBE, OptionalLong.of(version), Optional.empty()));
    Deadline deadline = Deadline.after(ticker, PROBE_TIMEOUT);
    otherSlots()
        .filter(slot -> !operator(slot).isReachable())
        .forEach(slot -> call(slot, StorageCodec.method(PROBE), request, deadline, IGNORE_RESULT));
  }

  private IntStream otherSlots() {
    int ownSlot = ownSlot().orElse(-1);
    return slots().filter(slot -> slot != ownSlot);
  }

  @Override
  public IntStream slots() {
    ClusterView view = views.view();
    return IntStream.range(0, view.operators().size())
        .filter(slot -> view.operator(slot).isPresent());
  }

  @Override
  public Optional<Integer> chooseForwarder(int replica, List<Integer> candidates, long nowNanos) {
    synchronized (forwarders) {
      return forwarders.choose(replica, candidates, nowNanos);
    }
  }

  @Override
  public void forwarderWorked(int replica, int forwarder) {
    answeredCalls.increment();
    synchronized (forwarders) {
      forwarders.onSuccess(replica, forwarder);
    }
  }

  @Override
  public void forwarderFailed(int replica, int forwarder, long nowNanos) {
    failedCalls.increment();
    synchronized (forwarders) {
      forwarders.onFailure(replica, forwarder, nowNanos);
    }
  }
}
