package network.wcn.app.node.service.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.membership.NodeInspector;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.MetricsJson;

/**
 * Shows the metrics of all nodes and databases of the cluster on one page. Each line has labels
 * that name its server. Servers that do not answer within 5 s are left out.
 *
 * @see "docs/internals/protocol.md#metrics-api"
 */
public final class ClusterMetricsPage {
  private static final Duration TIMEOUT_AND_CACHE_TTL = Duration.ofSeconds(5);

  private final PeerId self;
  private final int ownPort;
  private final ViewSource views;
  private final PrometheusMetrics own;
  private final NodeInspector inspector;
  private final Ticker ticker;

  @GuardedBy("this")
  private Sample sample = new Sample(0, List.of());

  @GuardedBy("this")
  private Deadline cacheExpiry;

  /**
   * @param ownPort this node's primary port, which distinguishes it from other nodes with the same
   *     key
   */
  public ClusterMetricsPage(
      PeerId self,
      int ownPort,
      ViewSource views,
      PrometheusMetrics own,
      NodeInspector inspector,
      Ticker ticker) {
    this.self = self;
    this.ownPort = ownPort;
    this.views = views;
    this.own = own;
    this.inspector = inspector;
    this.ticker = ticker;
    this.cacheExpiry = Deadline.after(ticker, Duration.ZERO);
  }

  /**
   * One server's metrics. {@code node} is the node's index within its operator, or empty for the
   * database.
   */
  record Server(int slot, OptionalInt node, ApiResult<String> metrics) {
    private String labelled(String operator) {
      String labels =
          "operator=\"%s\",service_kind=\"%s\""
              .formatted(operator, node.isPresent() ? "node" : "db");
      return switch (metrics) {
        case ApiResult.Ok<String>(String text) ->
            MetricLines.labelled(
                text, node.isPresent() ? labels + ",node_idx=\"" + node.getAsInt() + "\"" : labels);
        case ApiResult.Err<String> _ -> "";
      };
    }
  }

  /**
   * The metrics of all servers, and the time on the monotonic clock at which they were requested.
   */
  record Sample(long startNanos, List<Server> servers) {}

  /** Returns the page; takes up to 5 s. */
  String text() {
    ClusterView view = views.view();
    return sample().servers().stream()
        .map(server ->
            server.labelled(view.operator(server.slot()).map(o -> o.id().toString()).orElse("")))
        .collect(Collectors.joining());
  }

  /**
   * Returns all servers, grouped by operator with the nodes first; takes up to 5 s. The result is
   * cached for 5 s, because fetching it calls every node of the network.
   */
  synchronized Sample sample() {
    if (cacheExpiry.hasPassed(ticker)) {
      sample = new Sample(ticker.nanos(), fetch());
      cacheExpiry = Deadline.after(ticker, TIMEOUT_AND_CACHE_TTL);
    }
    return sample;
  }

  private List<Server> fetch() {
    ClusterView view = views.view();
    Deadline deadline = inspector.deadlineAfter(TIMEOUT_AND_CACHE_TTL);
    return IntStream.range(0, view.operators().size())
        .boxed()
        .filter(slot -> !view.nodes(slot).isEmpty())
        .flatMap(slot -> requests(slot, view.nodes(slot), deadline))
        .gather(Gatherers.mapConcurrent(NodeInspector.MAX_CONCURRENT, Supplier::get))
        .toList();
  }

  /** Returns one blocking task for each of an operator's servers. */
  private Stream<Supplier<Server>> requests(int slot, List<NodeEndpoint> nodes, Deadline deadline) {
    Stream<Supplier<Server>> toNodes =
        IntStream.range(0, nodes.size())
            .mapToObj(index ->
                () ->
                    new Server(
                        slot, OptionalInt.of(index), nodeMetrics(nodes.get(index), deadline)));
    return Stream.concat(
        toNodes, Stream.of(() -> new Server(slot, OptionalInt.empty(), databaseMetrics(nodes))));
  }

  private ApiResult<String> nodeMetrics(NodeEndpoint node, Deadline deadline) {
    return node.peerId().equals(self) && node.primaryPort() == ownPort
        ? new ApiResult.Ok<>(own.textForPeers())
        : inspector.ask(node, MetricsJson.NODE, deadline);
  }

  /**
   * Requests the database's metrics from each of the operator's nodes in turn, until one replies.
   * Each node gets an equal share of the timeout, so that a dead node does not hide the database.
   */
  private ApiResult<String> databaseMetrics(List<NodeEndpoint> nodes) {
    ApiResult<String> last = new ApiResult.Ok<>("");
    for (NodeEndpoint node : nodes) {
      Deadline deadline = inspector.deadlineAfter(TIMEOUT_AND_CACHE_TTL.dividedBy(nodes.size()));
      last =
          node.peerId().equals(self)
              ? inspector.askDatabase(deadline)
              : inspector.ask(node, MetricsJson.DATABASE, deadline);
      if (last instanceof ApiResult.Ok<String>) {
        return last;
      }
    }
    return last;
  }
}
