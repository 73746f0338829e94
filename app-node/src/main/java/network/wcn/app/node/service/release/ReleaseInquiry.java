package network.wcn.app.node.service.release;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import network.wcn.app.node.service.membership.NodeInspector;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.port.time.Deadline;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.MetricsJson;

/**
 * Tells 0.7.0 from earlier releases and from the reference, none of which announces itself. It uses
 * the metrics, because a node of 0.7.0 lists its release as a feature only while its database
 * serves.
 */
public record ReleaseInquiry(NodeInspector inspector, ViewSource views)
    implements OldPeerFence.Inquiry {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Nodes and databases have had a gauge with this suffix since 0.7.0. */
  private static final String GAUGE_SUFFIX = "_finalized_release";

  @Override
  public Optional<Boolean> isNewEnough(PeerId peer, Api api) {
    return metricsOf(peer, api)
        .flatMap(reply ->
            reply instanceof ApiResult.Ok<String>(String text) ? Stream.of(text) : Stream.empty())
        .map(metrics -> metrics.contains(GAUGE_SUFFIX))
        .reduce(Boolean::logicalAnd);
  }

  /** Several nodes may share a key, and all of them are asked. */
  private Stream<ApiResult<String>> metricsOf(PeerId peer, Api api) {
    if (api == Api.DATABASE) {
      return Stream.of(inspector.askDatabase(inspector.deadlineAfter(TIMEOUT)));
    }
    ClusterView view = views.view();
    Deadline deadline = inspector.deadlineAfter(TIMEOUT);
    return view.slotsOfNode(peer).stream()
        .flatMap(slot -> view.nodes(slot).stream())
        .filter(node -> node.peerId().equals(peer))
        .gather(
            Gatherers.mapConcurrent(
                NodeInspector.MAX_CONCURRENT,
                node -> inspector.ask(node, MetricsJson.NODE, deadline)));
  }
}
