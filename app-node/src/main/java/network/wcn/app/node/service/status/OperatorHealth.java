package network.wcn.app.node.service.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import network.wcn.app.base.health.HealthCheck;
import network.wcn.app.base.http.Unready;
import network.wcn.domain.keyspace.FaultTolerance.Health;

/**
 * Derives an operator's health from the {@link ServerMetrics} of its database and nodes. One
 * working node is enough. What a server does not report, as with the reference, is assumed to be
 * fine.
 */
final class OperatorHealth {
  private static final Set<String> REBUILD_REASONS =
      Set.of(Unready.REFILLING.text(), Unready.UNFILLED.text());

  private OperatorHealth() {}

  /** Returns the health of an operator that is listed in {@code /status/cluster}. */
  static Health of(JsonNode operator) {
    JsonNode database = operator.path("database");
    if (operator.path("nodes").valueStream().noneMatch(OperatorHealth::answers)) {
      return Health.UNREACHABLE;
    }
    List<JsonNode> nodes =
        operator.path("nodes").valueStream().filter(OperatorHealth::works).toList();
    if (nodes.isEmpty() || !works(database)) {
      return Health.NOT_READY;
    }
    if (database.path("missing_shards").asInt() > 0
        || isUnready(database)
        || nodes.stream().anyMatch(OperatorHealth::isUnready)) {
      return Health.REBUILDING;
    }
    return nodes.stream().allMatch(node -> node.path("caught_up").asBoolean(true))
        ? Health.READY
        : Health.CATCHING_UP;
  }

  private static boolean answers(JsonNode server) {
    return server.path("answers").asBoolean();
  }

  private static boolean isUnready(JsonNode server) {
    return !server.path("reasons").isEmpty();
  }

  /** Returns whether the server is ready, or only waits for a rebuild. */
  private static boolean works(JsonNode server) {
    if (server
        .path("problems")
        .findValuesAsText("check")
        .contains(HealthCheck.RELEASE_TOO_OLD.id())) {
      return false;
    }
    return isUnready(server)
        ? server
            .path("reasons")
            .valueStream()
            .map(JsonNode::asText)
            .allMatch(REBUILD_REASONS::contains)
        : answers(server) && server.path("ready").asBoolean(true);
  }
}
