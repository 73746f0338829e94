package network.wcn.app.oracle.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.direct.DirectRequest;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkPool;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.StorageCodec;

/**
 * Carries an auditing oracle's operations to one operator: to its database, or to its nodes as
 * coordinators. Safe for use by many threads.
 *
 * <p>Our nodes let a client call their database. Those of the reference let only nodes do so; a
 * client reaches them through a node of ours, which forwards the call.
 */
final class OperatorCalls implements AutoCloseable {
  /** Nodes of the reference never accept a direct link, so nobody waits long for one. */
  private static final Duration MAX_OPEN_WAIT = Duration.ofSeconds(1);

  private final ListedNodes nodes;
  private final PeerId self;
  private final WallClock clock;
  private final Ticker ticker;
  private final LinkPool<Door> links;

  /** One API of one node. */
  private record Door(NodeEndpoint node, Api api) {}

  /**
   * A way to an operator.
   *
   * @param forwarder the slot of the link's operator, if that is another one
   */
  record Route(RpcLink link, OperatorId operator, OptionalInt forwarder) {
    /** Returns whether the operator has a node of ours, which could forward calls to others. */
    boolean isDirect() {
      return forwarder.isEmpty() && link.target().api() == Api.DIRECT;
    }
  }

  OperatorCalls(
      RpcTransport transport, ListedNodes nodes, PeerId self, WallClock clock, Ticker ticker) {
    this.nodes = nodes;
    this.self = self;
    this.clock = clock;
    this.ticker = ticker;
    this.links =
        new LinkPool<>(transport, ListedNodes.LINKS, door -> nodes.target(door.node, door.api));
  }

  /** Connects to all nodes of the view. */
  void follow(ClusterView view) {
    List<Api> apis =
        view.isNode(self)
            ? List.of(Api.COORDINATOR, Api.DIRECT, Api.REPLICA)
            : List.of(Api.COORDINATOR, Api.DIRECT);
    links.keep(
        view.operators().stream()
            .flatMap(Optional::stream)
            .flatMap(operator -> operator.nodes().stream())
            .filter(node -> node.primaryPort() > 0)
            .flatMap(node -> apis.stream().map(api -> new Door(node, api)))
            .toList());
  }

  List<Route> toCoordinators(ClusterView view, ClusterOperator operator) {
    return routes(
            nodes.unlessBorrowed(view, operator), Api.COORDINATOR, operator, OptionalInt.empty())
        .toList();
  }

  /**
   * A direct call names its operator, so a borrowed node does not answer it from its own database.
   */
  List<Route> toDatabase(ClusterView view, ClusterOperator operator) {
    return Stream.concat(
            routes(operator.nodes(), Api.DIRECT, operator, OptionalInt.empty()),
            routes(nodes.of(view, operator.id()), Api.REPLICA, operator, OptionalInt.empty()))
        .toList();
  }

  /** Returns the ways to a database through the nodes of the operator in slot {@code forwarder}. */
  Stream<Route> toDatabaseThrough(ClusterView view, ClusterOperator operator, int forwarder) {
    return view.operator(forwarder).stream()
        .flatMap(other ->
            routes(nodes.of(view, other.id()), Api.DIRECT, operator, OptionalInt.of(forwarder)));
  }

  private Stream<Route> routes(
      List<NodeEndpoint> through, Api api, ClusterOperator operator, OptionalInt forwarder) {
    return through.stream()
        .flatMap(node -> links.link(new Door(node, api)).stream())
        .map(link -> new Route(link, operator.id(), forwarder));
  }

  /** Returns whether the write was acknowledged. */
  boolean write(ClusterView view, Route route, Operation.Set write, Deadline deadline) {
    return call(view, route, StorageMethod.SET, write, Optional.empty(), deadline).isPresent();
  }

  /** Returns the answer of a database; empty if there is none, or a refusal. */
  Optional<StorageResponse.Succeeded> read(
      ClusterView view, Route route, RecordKey key, Deadline deadline) {
    var withHeader =
        new RequestTrailer.Read(
            RequestTrailer.Detail.FULL, clock.unixSeconds(), RequestTrailer.Scope.LIVE);
    return call(
        view, route, StorageMethod.GET, new Operation.Get(key), Optional.of(withHeader), deadline);
  }

  private Optional<StorageResponse.Succeeded> call(
      ClusterView view,
      Route route,
      RpcMethod method,
      Operation operation,
      Optional<RequestTrailer> trailer,
      Deadline deadline) {
    if (!route.link.awaitOpen(deadline.earlier(Deadline.after(ticker, MAX_OPEN_WAIT)))) {
      return Optional.empty();
    }
    try {
      Bytes answer =
          route.link.callAndWait(method, encode(view, route, operation, trailer), deadline);
      return StorageCodec.decodeResponse(method, answer)
              instanceof StorageResponse.Succeeded succeeded
          ? Optional.of(succeeded)
          : Optional.empty();
    } catch (LinkException | MalformedMessageException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private Bytes encode(
      ClusterView view, Route route, Operation operation, Optional<RequestTrailer> trailer) {
    long version = view.schedule().effectiveVersion(KeyspaceSchedule.unixNanos(clock.unixMicros()));
    var ofReplica = new StorageRequest(operation, OptionalLong.of(version), trailer);
    return switch (route.link.target().api()) {
      case COORDINATOR -> StorageCodec.encodeRequest(StorageRequest.ofClient(operation));
      case DIRECT ->
          DirectCodec.encodeRequest(
              new DirectRequest(route.operator, view.contract().migration().id(), ofReplica));
      default -> StorageCodec.encodeRequest(ofReplica);
    };
  }

  /**
   * Tries all routes at once, and returns the first that works. The others end by their deadline.
   */
  static <T> Optional<T> first(List<Route> routes, Function<Route, Optional<T>> attempt) {
    BlockingQueue<Optional<T>> results = new LinkedBlockingQueue<>();
    for (Route route : routes) {
      Thread.ofVirtual()
          .name("probe")
          .start(() -> {
            Optional<T> result = Optional.empty();
            try {
              result = attempt.apply(route);
            } finally {
              results.add(result);
            }
          });
    }
    try {
      for (int i = 0; i < routes.size(); i++) {
        Optional<T> result = results.take();
        if (result.isPresent()) {
          return result;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    links.close();
  }
}
