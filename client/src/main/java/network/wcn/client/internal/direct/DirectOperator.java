package network.wcn.client.internal.direct;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.direct.DirectRouting.Reach;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.routing.OperatorNodes;
import network.wcn.domain.routing.OperatorRoute;
import network.wcn.domain.routing.ReadLatency;

/** A client's direct links to the nodes of one operator. Thread-safe. */
final class DirectOperator {
  private final OperatorId id;
  private final List<DirectLink> links;
  private final ReadLatency readLatency = new ReadLatency();
  private final Route withoutToken = new Route(Optional.empty());

  @GuardedBy("itself")
  private final OperatorNodes<DirectLink> nodes;

  /**
   * @param links none if the client ignores the operator
   */
  DirectOperator(OperatorId id, List<DirectLink> links) {
    this.id = id;
    this.links = List.copyOf(links);
    this.nodes = new OperatorNodes<>(this.links);
  }

  OperatorId id() {
    return id;
  }

  Reach reach(Optional<Namespace> privateNamespace) {
    Reach reach = Reach.UNREACHABLE;
    for (DirectLink link : links) {
      if (link.isReady(privateNamespace)) {
        return Reach.READY;
      }
      if (link.isUnsupported()) {
        reach = Reach.UNSUPPORTED;
      }
    }
    return reach;
  }

  /**
   * Returns the route to this operator for one operation.
   *
   * @param privateNamespace the namespace for which the operation needs a token, if any
   */
  OperatorRoute<DirectLink> route(Optional<Namespace> privateNamespace) {
    return privateNamespace.isEmpty() ? withoutToken : new Route(privateNamespace);
  }

  /** The links that are ready for one namespace. */
  private final class Route implements OperatorRoute<DirectLink> {
    private final Optional<Namespace> privateNamespace;

    Route(Optional<Namespace> privateNamespace) {
      this.privateNamespace = privateNamespace;
    }

    @Override
    public boolean isReachable() {
      return reach(privateNamespace) == Reach.READY;
    }

    @Override
    public long roundTripNanos() {
      long nanos = 0;
      for (DirectLink link : links) {
        nanos = Math.max(nanos, link.roundTripNanos());
      }
      return nanos;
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
    public Optional<DirectLink> begin(Set<DirectLink> tried, long nowNanos) {
      synchronized (nodes) {
        return nodes.begin(tried, link -> link.isReady(privateNamespace), nowNanos);
      }
    }

    @Override
    public void end(DirectLink link, OperatorNodes.Outcome outcome, long nowNanos) {
      synchronized (nodes) {
        nodes.end(link, outcome, nowNanos);
      }
    }
  }
}
