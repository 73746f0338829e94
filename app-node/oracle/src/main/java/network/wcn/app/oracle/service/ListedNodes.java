package network.wcn.app.oracle.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import network.wcn.app.base.input.Host;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.base.peer.NodeCaller;
import network.wcn.app.base.peer.OwnerInquiry;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Usage;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.peers.NodeOwners;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.MetricsJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves which of the listed nodes belong to an operator, using {@link NodeOwners}, and at which
 * addresses to call them. Also queries them through the metrics API. Thread-safe.
 */
final class ListedNodes {
  /**
   * A forwarder, or a replica of every shard, gets calls for all operators at once. Attempts that
   * lost a race keep running, so each operator may have several.
   */
  private static final int MAX_CALLS_PER_LINK = 4 * Keyspace.MAX_OPERATORS;

  static final LinkSettings LINKS =
      new LinkSettings(
          Duration.ofSeconds(2),
          Duration.ofSeconds(1),
          MAX_CALLS_PER_LINK,
          Duration.ofSeconds(5),
          Priority.HIGH);

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_USAGE_NODES = 4;
  private static final Logger log = LoggerFactory.getLogger(ListedNodes.class);

  private final NodeCaller caller;
  private final OwnerInquiry inquiry;
  private final Ticker ticker;

  /**
   * @param publicAddress this machine's public address; nodes listed at it are called at 127.0.0.1
   */
  ListedNodes(RpcTransport transport, Optional<Host> publicAddress, Ticker ticker) {
    this.caller = new NodeCaller(transport, LINKS, new NodeAddresses(publicAddress));
    this.inquiry = new OwnerInquiry(caller, ticker);
    this.ticker = ticker;
  }

  /** Returns the nodes that are attributed to an operator of the view. */
  synchronized List<NodeEndpoint> of(ClusterView view, OperatorId operator) {
    inquiry.follow(view);
    return inquiry.withOwners(owners -> owners.nodesOf(view, view.slotOf(operator).orElseThrow()));
  }

  /**
   * Returns the nodes that an operator lists, except those known to belong to another operator.
   * Nodes that run the reference do not report their operator, so after a restart {@link #of} may
   * omit a disputed node even for its real owner.
   */
  synchronized List<NodeEndpoint> unlessBorrowed(ClusterView view, ClusterOperator operator) {
    inquiry.follow(view);
    return inquiry.withOwners(owners ->
        operator.nodes().stream()
            .filter(node -> owners.ownerOf(view, node).stream().allMatch(operator.id()::equals))
            .toList());
  }

  LinkTarget target(NodeEndpoint node, Api api) {
    return api == Api.METRICS
        ? caller.addresses().secondary(node, api)
        : caller.addresses().primary(node, api);
  }

  /**
   * Returns the cluster's owner according to a node's view, or empty if the node does not answer in
   * time.
   */
  Optional<OperatorId> clusterOwner(NodeEndpoint node, Duration timeout) {
    return caller.view(node, Deadline.after(ticker, timeout)).map(ContractView::owner);
  }

  /** Determines the owner of each node that several operators list. Blocks for a few seconds. */
  void settleDisputes(ClusterView view) {
    inquiry.follow(view);
    inquiry.resolveDisputes(view);
  }

  /**
   * Returns the usage that an operator reports for its database. All its nodes share that database,
   * so the first valid reply is used. Blocks for a few seconds.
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
      return caller.metrics(node, MetricsJson.USAGE, deadline)
              instanceof ApiResult.Ok<String>(String text)
          ? Optional.of(MetricsJson.USAGE_ANSWER.decode(Bytes.utf8(text)))
          : Optional.empty();
    } catch (MalformedMessageException e) {
      log.atDebug()
          .addKeyValue("node", node.peerId())
          .setCause(e)
          .log("A node's usage is malformed");
      return Optional.empty();
    }
  }
}
