package network.wcn.app.node.service.coordination;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.Detours;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.storage.ForwardRequest;
import network.wcn.wire.storage.StorageCodec;

/**
 * Calls replicas for a coordinator, and asks a node of another operator to forward the call if no
 * node of the replica is connected. {@link Detours} decides which. Safe for use by many threads.
 *
 * @see "docs/protocol.md#forwarding"
 */
public final class ForwardingLinks implements OperatorLinks {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

  /** A read of a record that nobody writes. */
  private static final Operation PROBE = new Operation.GetExp(Namespace.OF_NODES, Bytes.empty());

  private static final Bytes NO_ROUTE =
      StorageCodec.encodeResponse(StorageResponse.of(Refusal.noRoute()));

  private static final OperatorLink.Listener IGNORING =
      new OperatorLink.Listener() {
        @Override
        public void answered(Bytes response) {}

        @Override
        public void failed(ReplicaReply.Reason reason) {}
      };

  private final OperatorLinks links;
  private final ViewSource views;
  private final WallClock clock;
  private final Ticker ticker;
  private final Metrics.Counter answered;
  private final Metrics.Counter failed;

  @GuardedBy("itself")
  private final Detours<Integer> detours = new Detours<>();

  public ForwardingLinks(
      OperatorLinks links, ViewSource views, WallClock clock, Ticker ticker, Metrics metrics) {
    this.links = links;
    this.views = views;
    this.clock = clock;
    this.ticker = ticker;
    this.answered = metrics.counter("wcn_node_detour_calls", "outcome", "answered");
    this.failed = metrics.counter("wcn_node_detour_calls", "outcome", "failed");
    metrics.gauge(
        "wcn_node_detoured_operators",
        () -> (double) otherSlots(views.view()).filter(this::isReachedByDetour).count());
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
  public boolean isReachedByDetour(int slot) {
    if (operator(slot).isReachable() || links.listsForeignNodes(slot)) {
      return false;
    }
    synchronized (detours) {
      return detours
          .working(slot, ticker.nanos())
          .filter(forwarder -> operator(forwarder).isReachable())
          .isPresent();
    }
  }

  @Override
  public void call(
      int slot,
      RpcMethod method,
      Bytes request,
      Deadline deadline,
      OperatorLink.Listener listener) {
    operator(slot)
        .call(method, request, deadline, new Call(slot, method, request, deadline, listener));
  }

  /** Looks for a detour to each operator that is not connected, so that one is known when idle. */
  public void probe() {
    ClusterView view = views.view();
    long version = view.schedule().effectiveVersion(KeyspaceSchedule.unixNanos(clock.unixMicros()));
    Bytes request =
        StorageCodec.encodeRequest(
            new StorageRequest(PROBE, OptionalLong.of(version), Optional.empty()));
    Deadline deadline = Deadline.after(ticker, PROBE_TIMEOUT);
    otherSlots(view)
        .filter(slot -> !operator(slot).isReachable())
        .forEach(slot -> call(slot, StorageCodec.method(PROBE), request, deadline, IGNORING));
  }

  private IntStream otherSlots(ClusterView view) {
    int own = ownSlot().orElse(-1);
    return IntStream.range(0, view.operators().size())
        .filter(slot -> slot != own && view.operator(slot).isPresent());
  }

  /** One call to a replica: first over our own connections, then through forwarders. */
  private final class Call implements OperatorLink.Listener {
    private final int slot;
    private final RpcMethod method;
    private final Bytes request;
    private final Deadline deadline;
    private final OperatorLink.Listener listener;

    /** The forwarders that were asked, the current one last. */
    private final List<Integer> tried = new ArrayList<>(0);

    Call(
        int slot,
        RpcMethod method,
        Bytes request,
        Deadline deadline,
        OperatorLink.Listener listener) {
      this.slot = slot;
      this.method = method;
      this.request = request;
      this.deadline = deadline;
      this.listener = listener;
    }

    @Override
    public void answered(Bytes response) {
      if (!tried.isEmpty()) {
        if (response.equals(NO_ROUTE)) {
          failed(ReplicaReply.Reason.UNREACHABLE);
          return;
        }
        answered.increment();
        synchronized (detours) {
          detours.worked(slot, tried.getLast());
        }
      }
      listener.answered(response);
    }

    @Override
    public void failed(ReplicaReply.Reason reason) {
      if (!tried.isEmpty()) {
        failed.increment();
        synchronized (detours) {
          detours.failed(slot, tried.getLast(), ticker.nanos());
        }
      }
      boolean mayForward =
          reason != ReplicaReply.Reason.TIMED_OUT
              && tried.size() < Detours.MAX_FORWARDERS_PER_CALL
              && !operator(slot).isReachable()
              && !ownSlot().equals(OptionalInt.of(slot));
      if (!mayForward || !tryForward()) {
        listener.failed(reason);
      }
    }

    private boolean tryForward() {
      ClusterView view = views.view();
      Optional<ClusterOperator> replica = view.operator(slot);
      // A forwarder of an earlier release would call the foreign nodes.
      if (replica.isEmpty() || links.listsForeignNodes(slot)) {
        return false;
      }
      List<Integer> forwarders =
          Detours.nearestFirst(
              otherSlots(view)
                  .filter(other -> operator(other).isReachable() && !tried.contains(other))
                  .filter(other -> other != slot)
                  .boxed()
                  .toList(),
              other -> operator(other).roundTripNanos());
      Optional<Integer> forwarder;
      synchronized (detours) {
        forwarder = detours.choose(slot, forwarders, ticker.nanos());
      }
      if (forwarder.isEmpty()) {
        return false;
      }
      tried.add(forwarder.get());
      Bytes payload = new ForwardRequest(replica.get().id(), method, request).encode();
      operator(forwarder.get()).call(StorageMethod.FORWARD, payload, deadline, this);
      return true;
    }
  }
}
