package network.wcn.app.node.service.membership;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.base.peer.NodeCaller;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.MetricsJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries other nodes and our own database for their metrics, views and reachability. Used by
 * status pages and checks, and to learn of changes while the chain is unavailable. Each request
 * opens its own connection. The methods block, so call them on virtual threads.
 */
public final class NodeInspector {
  /** The maximum number of concurrent requests. */
  public static final int MAX_CONCURRENT = NodeCaller.MAX_CONCURRENT;

  private static final Logger log = LoggerFactory.getLogger(NodeInspector.class);
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(10);
  private static final String BALANCE_METRIC = "wcn_chain_signer_balance_ether";
  private static final String SIGNER_METRIC = "wcn_chain_signer_present";
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final LinkSettings SETTINGS =
      new LinkSettings(SHORT_TIMEOUT, Duration.ofSeconds(1), 16, LONG_TIMEOUT, Priority.LOW);

  private final RpcTransport transport;
  private final NodeAddresses addresses;
  private final NodeCaller caller;
  private final Optional<LinkTarget> database;
  private final Ticker ticker;

  public NodeInspector(
      RpcTransport transport, NodeAddresses addresses, LinkTarget database, Ticker ticker) {
    this(transport, addresses, Optional.of(database), ticker);
  }

  /** Creates an inspector for a process without a database. */
  public NodeInspector(RpcTransport transport, NodeAddresses addresses, Ticker ticker) {
    this(transport, addresses, Optional.empty(), ticker);
  }

  private NodeInspector(
      RpcTransport transport,
      NodeAddresses addresses,
      Optional<LinkTarget> database,
      Ticker ticker) {
    this.transport = transport;
    this.addresses = addresses;
    this.caller = new NodeCaller(transport, SETTINGS, addresses);
    this.database = database;
    this.ticker = ticker;
  }

  public Deadline deadlineAfter(Duration time) {
    return Deadline.after(ticker, time);
  }

  public ApiResult<String> askDatabase(Deadline deadline) {
    return caller.metrics(database.orElseThrow(), MetricsJson.DATABASE, deadline);
  }

  /** Returns our database's reply to {@link MetricsJson#USAGE}, within 2 s. */
  public ApiResult<String> askUsage() {
    return caller.metrics(database.orElseThrow(), MetricsJson.USAGE, deadlineAfter(SHORT_TIMEOUT));
  }

  /** Returns a node's reply for {@code topic}, one of the names in {@link MetricsJson}. */
  public ApiResult<String> ask(NodeEndpoint node, String topic, Deadline deadline) {
    return caller.metrics(node, topic, deadline);
  }

  NodeCaller caller() {
    return caller;
  }

  /** Returns a node's reply as JSON, or a {@link MissingNode} if there is no valid reply. */
  public JsonNode askForJson(NodeEndpoint node, String topic, Deadline deadline) {
    if (ask(node, topic, deadline) instanceof ApiResult.Ok<String>(String text)) {
      try {
        return MAPPER.readTree(text);
      } catch (JsonProcessingException _) {
        log.debug("A node of another version said what is not valid JSON");
      }
    }
    return MissingNode.getInstance();
  }

  /** Returns those of {@code nodes} that can be reached and sign with the operator's account. */
  public List<NodeEndpoint> signers(List<NodeEndpoint> nodes) {
    return nodes.stream()
        .filter(node ->
            // Only nodes with an account have one of these metrics.
            ask(node, MetricsJson.NODE, deadlineAfter(LONG_TIMEOUT))
                    instanceof ApiResult.Ok<String>(String metrics)
                && (metrics.contains(BALANCE_METRIC) || metrics.contains(SIGNER_METRIC)))
        .toList();
  }

  /** Returns whether a node's replica API accepts a connection within 2 s. */
  public boolean isReachable(NodeEndpoint node) {
    return isReachable(addresses.primary(node, Api.REPLICA));
  }

  /** Returns whether a node's port for bulk data answers, within 2 s. */
  public boolean isSecondaryReachable(NodeEndpoint node) {
    return isReachable(addresses.secondary(node, Api.METRICS));
  }

  /** Returns whether {@code target} accepts a connection and proves its peer ID within 2 s. */
  public boolean isReachable(LinkTarget target) {
    try (RpcLink link = transport.dial(target, SETTINGS)) {
      return link.awaitOpen(deadlineAfter(SHORT_TIMEOUT));
    }
  }

  /** Returns those of a node's published ports that cannot be reached within 2 s. */
  public List<Integer> closedPorts(ClusterView view, PeerId peer) {
    return view.slotsOfNode(peer).stream()
        .flatMap(slot -> view.nodes(slot).stream())
        .filter(node -> node.peerId().equals(peer))
        .flatMap(node ->
            Stream.of(addresses.primary(node, Api.REPLICA), addresses.secondary(node, Api.METRICS)))
        .gather(
            Gatherers.mapConcurrent(
                MAX_CONCURRENT,
                port -> isReachable(port) ? List.<Integer>of() : List.of(port.address().getPort())))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Fetches the other operators' cluster views, for use while the chain is unavailable. Returns one
   * view for each operator that replies within 2 s.
   *
   * @see "docs/internals/protocol.md#cluster-api"
   */
  public Collection<ContractView> fetchViews(
      ClusterView view, BiFunction<ClusterView, Integer, List<NodeEndpoint>> nodesOfSlot) {
    Deadline deadline = deadlineAfter(SHORT_TIMEOUT);
    Map<Integer, ContractView> bySlot = new HashMap<>();
    IntStream.range(0, view.operators().size())
        .boxed()
        .flatMap(slot -> nodesOfSlot.apply(view, slot).stream().map(node -> Map.entry(slot, node)))
        .gather(
            Gatherers.mapConcurrent(
                MAX_CONCURRENT,
                node -> Map.entry(node.getKey(), caller.view(node.getValue(), deadline))))
        .forEach(reply -> reply.getValue().ifPresent(known -> bySlot.put(reply.getKey(), known)));
    return bySlot.values();
  }

  /** Returns the host name of {@code node}, or its listed address if it has none. */
  public String hostOf(NodeEndpoint node) {
    return addresses.hostOf(node);
  }
}
