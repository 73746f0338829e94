package network.wcn.app.oracle.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import network.wcn.app.base.input.Host;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.api.MetricsMethod;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Usage;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOwners;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.json.MetricsJson;
import network.wcn.wire.json.OwnersJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which of the listed nodes count for an operator, by {@link NodeOwners}, and where they are
 * called, and asks them through the metrics API. Safe for use by many threads.
 */
final class ListedNodes {
  static final LinkSettings LINKS =
      new LinkSettings(
          Duration.ofSeconds(2), Duration.ofSeconds(1), 16, Duration.ofSeconds(5), Priority.HIGH);

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_CONCURRENT = 1_000;
  private static final int MAX_USAGE_NODES = 4;
  private static final Logger log = LoggerFactory.getLogger(ListedNodes.class);

  private final RpcTransport transport;
  private final Optional<Host> publicAddress;
  private final Ticker ticker;

  @GuardedBy("this")
  private final NodeOwners owners = new NodeOwners();

  /**
   * @param publicAddress of this machine; nodes listed there are called at 127.0.0.1
   */
  ListedNodes(RpcTransport transport, Optional<Host> publicAddress, Ticker ticker) {
    this.transport = transport;
    this.publicAddress = publicAddress;
    this.ticker = ticker;
  }

  /** Returns the nodes that count for an operator of the view. */
  synchronized List<NodeEndpoint> of(ClusterView view, OperatorId operator) {
    owners.follow(view);
    return owners.nodesOf(view, view.slotOf(operator).orElseThrow());
  }

  /**
   * Returns the nodes that an operator lists, without those that are known to be another's. Nodes
   * of the reference do not say whose they are, so after a restart {@link #of} may leave out a
   * lender's.
   */
  synchronized List<NodeEndpoint> unlessBorrowed(ClusterView view, ClusterOperator operator) {
    owners.follow(view);
    List<NodeEndpoint> own = new ArrayList<>();
    for (NodeEndpoint node : operator.nodes()) {
      if (owners.ownerOf(view, node).stream().allMatch(operator.id()::equals)) {
        own.add(node);
      }
    }
    return own;
  }

  LinkTarget target(NodeEndpoint node, Api api) {
    Inet4Address listed = Inet4Address.ofLiteral(node.address().toString());
    boolean isHere = publicAddress.filter(own -> own.has(listed)).isPresent();
    return new LinkTarget(
        node.peerId(),
        new InetSocketAddress(
            isHere ? InetAddress.getLoopbackAddress() : listed,
            api == Api.METRICS ? node.secondaryPort() : node.primaryPort()),
        api);
  }

  /** Returns the owner that a node's view names; nothing unless it answers in time. */
  Optional<OperatorId> clusterOwner(NodeEndpoint node, Duration timeout) {
    Deadline deadline = Deadline.after(ticker, timeout);
    try (RpcLink link = transport.dial(target(node, Api.CLUSTER), LINKS)) {
      if (link.awaitOpen(deadline)
          && ClusterJson.VIEW.decode(
                  link.callAndWait(
                      ClusterMethod.GET_CLUSTER_VIEW,
                      ClusterJson.VIEW_REQUEST.encode(""),
                      deadline))
              instanceof ApiResult.Ok<ContractView>(ContractView view)) {
        return Optional.of(view.owner());
      }
    } catch (LinkException | MalformedMessageException | IllegalArgumentException e) {
      log.atDebug().addKeyValue("node", node.peerId()).setCause(e).log("A node showed no view");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  /** If several operators list one node, asks all nodes whose it is. Blocks for some seconds. */
  void settleDisputes(ClusterView view) {
    if (NodeOwners.disputed(view).isEmpty()) {
      return;
    }
    Deadline deadline = Deadline.after(ticker, ANSWER_TIMEOUT);
    List<Boolean> _ =
        view.operators().stream()
            .flatMap(Optional::stream)
            .flatMap(operator -> operator.nodes().stream())
            .filter(node -> node.secondaryPort() > 0)
            .gather(
                Gatherers.mapConcurrent(MAX_CONCURRENT, node -> askOwners(view, node, deadline)))
            .toList();
  }

  /** Returns whether the node has answered. */
  private boolean askOwners(ClusterView view, NodeEndpoint node, Deadline deadline) {
    Optional<String> answer = ask(node, MetricsJson.OWNERS, deadline);
    try {
      if (answer.isPresent()) {
        synchronized (this) {
          owners.follow(view);
          OwnersJson.apply(answer.get(), view, node, owners);
        }
      }
    } catch (IllegalArgumentException e) {
      log.atDebug().addKeyValue("node", node.peerId()).setCause(e).log("A node named no operator");
    }
    return answer.isPresent();
  }

  /**
   * Returns what an operator says about its database. All its nodes have the same one, so the
   * answer of the first that has one counts. Blocks for some seconds.
   */
  Optional<Usage> askUsage(ClusterView view, OperatorId operator) {
    Deadline deadline = Deadline.after(ticker, ANSWER_TIMEOUT);
    return of(view, operator).stream()
        .filter(node -> node.secondaryPort() > 0)
        .limit(MAX_USAGE_NODES)
        .gather(Gatherers.mapConcurrent(MAX_USAGE_NODES, node -> askUsage(node, deadline)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<Usage> askUsage(NodeEndpoint node, Deadline deadline) {
    try {
      return ask(node, MetricsJson.USAGE, deadline)
          .map(text -> MetricsJson.USAGE_ANSWER.decode(Bytes.utf8(text)));
    } catch (MalformedMessageException e) {
      log.atDebug()
          .addKeyValue("node", node.peerId())
          .setCause(e)
          .log("A node's usage is malformed");
      return Optional.empty();
    }
  }

  /** Returns what a node says about {@code what}, a name of {@link MetricsJson}. */
  private Optional<String> ask(NodeEndpoint node, String what, Deadline deadline) {
    try (RpcLink link = transport.dial(target(node, Api.METRICS), LINKS)) {
      if (link.awaitOpen(deadline)
          && MetricsJson.RESPONSE.decode(
                  link.callAndWait(
                      MetricsMethod.GET_METRICS, MetricsJson.REQUEST.encode(what), deadline))
              instanceof ApiResult.Ok<String>(String answer)) {
        return Optional.of(answer);
      }
    } catch (LinkException | MalformedMessageException | IllegalArgumentException e) {
      log.atDebug().addKeyValue("node", node.peerId()).setCause(e).log("A node did not answer");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }
}
