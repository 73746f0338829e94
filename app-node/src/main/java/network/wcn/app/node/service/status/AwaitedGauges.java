package network.wcn.app.node.service.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.membership.ClusterView;
import network.wcn.port.metrics.Metrics;

/** Keeps the metric that says for which operators the refill of a node's database waits. */
public final class AwaitedGauges {
  static final String NAME = "wcn_node_refill_awaits";

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final ViewSource views;
  private final Supplier<Set<Integer>> awaited;
  private final Metrics metrics;

  /** A series stays until the node ends, and keeps the name that its operator had at first. */
  private final Set<String> shown = new HashSet<>();

  public AwaitedGauges(ViewSource views, Supplier<Set<Integer>> awaited, Metrics metrics) {
    this.views = views;
    this.awaited = awaited;
    this.metrics = metrics;
  }

  /** Looks regularly for operators that have no series yet. */
  public void start(Timer timer) {
    timer.every(POLL_INTERVAL, this::addNewOperators);
  }

  synchronized void addNewOperators() {
    for (int slot : awaited.get()) {
      JsonNode operator = StatusPage.operator(views.view(), slot);
      String id = operator.path("id").asText();
      if (shown.add(id)) {
        metrics.gauge(
            NAME,
            () -> isAwaited(id) ? 1 : 0,
            "operator",
            id,
            "name",
            operator.path("name").asText(id));
      }
    }
  }

  private boolean isAwaited(String id) {
    ClusterView view = views.view();
    return awaited.get().stream()
        .flatMap(slot -> view.operator(slot).stream())
        .anyMatch(operator -> operator.id().toString().equals(id));
  }
}
