package network.wcn.app.node.service.repair;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import network.wcn.app.node.service.Timer;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.repair.CatchUp;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairReply;
import network.wcn.port.metrics.Metrics;

/** Shows the state of repair and tombstone GC in a node's metrics, and on its status page. */
public final class RepairPage {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final RepairService service;
  private final Supplier<ClusterView> views;
  private final BiFunction<ClusterView, Integer, ObjectNode> operators;

  /** Creates the page; {@code operators} returns the JSON description of the operator in a slot. */
  public RepairPage(
      RepairService service,
      Supplier<ClusterView> views,
      BiFunction<ClusterView, Integer, ObjectNode> operators) {
    this.service = service;
    this.views = views;
    this.operators = operators;
  }

  /** Registers the gauges. A peer's time series is added when the peer first becomes overdue. */
  public void export(Metrics metrics, Timer timer) {
    metrics.gauge(
        "wcn_node_caught_up",
        () ->
            isCaughtUp(service.catchUp())
                .map(isComplete -> isComplete ? 1.0 : 0.0)
                .orElse(Double.NaN));
    for (CatchUp state : CatchUp.values()) {
      unknownReason(state)
          .ifPresent(reason ->
              metrics.gauge(
                  "wcn_node_catch_up_unknown",
                  () -> service.catchUp() == state ? 1 : 0,
                  "reason",
                  reason));
    }
    metrics.gauge("wcn_node_catch_up_compared_records", () -> (double) progress().compared());
    metrics.gauge("wcn_node_catch_up_fetched_records", () -> (double) progress().fetched());
    metrics.gauge("wcn_node_missed_shards", this::missedShards);
    metrics.gauge("wcn_node_gc_held_bytes", () -> (double) heldBytes());
    timer.every(
        POLL_INTERVAL,
        () ->
            peers()
                .forEach((slot, peer) -> {
                  if (peer.isOverdue()) {
                    JsonNode operator = operators.apply(views.get(), slot);
                    String id = operator.path("id").asText();
                    metrics.gauge(
                        "wcn_node_repair_missed_rounds",
                        () -> missedRounds(slot),
                        "operator",
                        id,
                        "name",
                        operator.path("name").asText(id));
                  }
                }));
  }

  private static Optional<Boolean> isCaughtUp(CatchUp state) {
    return unknownReason(state).isPresent()
        ? Optional.empty()
        : Optional.of(state == CatchUp.COMPLETE);
  }

  private static Optional<String> unknownReason(CatchUp state) {
    return switch (state) {
      case COMPLETE, RUNNING -> Optional.empty();
      case UNKNOWN_BESIDE_REFERENCE_PEERS -> Optional.of(RepairAdvice.REFERENCE_PEERS);
      case UNKNOWN_IN_REFERENCE_DATABASE -> Optional.of(RepairAdvice.REFERENCE_DATABASE);
    };
  }

  private int missedRounds(int slot) {
    RepairHistory.Peer peer = peers().get(slot);
    return peer == null ? 0 : peer.missedRounds();
  }

  private Map<Integer, RepairHistory.Peer> peers() {
    return service.status().map(status -> status.history().peers()).orElseGet(TreeMap::new);
  }

  private RepairProgress progress() {
    return service.status().map(RepairReply.Status::progress).orElse(RepairProgress.NONE);
  }

  private int missedShards() {
    return service.status().map(status -> status.missed().shards().count()).orElse(0);
  }

  private long heldBytes() {
    return service.status().map(status -> status.history().heldBytes()).orElse(0L);
  }

  /** Returns the section of the status page that {@link RepairAdvice} reads. */
  public ObjectNode json() {
    RepairProgress progress = progress();
    CatchUp state = service.catchUp();
    ObjectNode page =
        JsonNodeFactory.instance
            .objectNode()
            .put("caught_up", isCaughtUp(state).orElse(null))
            .put("unknown_reason", unknownReason(state).orElse(null))
            .put("compared_records", progress.compared())
            .put("fetched_records", progress.fetched())
            .put("held_bytes", heldBytes());
    ArrayNode list = page.putArray("peers");
    peers()
        .forEach((slot, peer) ->
            list.add(
                operators
                    .apply(views.get(), slot)
                    .put("state", stateOf(peer))
                    .put("missed_rounds", peer.missedRounds())
                    .put("problem", service.problem(slot).orElse(null))));
    return page;
  }

  private static String stateOf(RepairHistory.Peer peer) {
    if (peer.isOverdue()) {
      return RepairAdvice.OVERDUE;
    }
    return peer.isReference() ? RepairAdvice.REFERENCE : "ok";
  }
}
