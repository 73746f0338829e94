package network.wcn.wire.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOwners;

/**
 * Reads a node's answer to {@link MetricsJson#OWNERS}: its operator, and who listed other nodes
 * first.
 *
 * @see "docs/protocol.md#metrics-api"
 */
public final class OwnersJson {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private OwnersJson() {}

  /**
   * Passes what {@code node} has answered to {@code owners}.
   *
   * @throws IllegalArgumentException if the answer is no JSON, or names what is no ID
   */
  public static void apply(String json, ClusterView view, NodeEndpoint node, NodeOwners owners) {
    JsonNode answer;
    try {
      answer = MAPPER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("the answer is no JSON", e);
    }
    List<Integer> listers = view.slotsOfNode(node.peerId());
    if (listers.size() > 1 && answer.has("operator")) {
      owners.nodeSaid(node, OperatorId.parse(answer.get("operator").asText()));
    }
    Map<PeerId, OperatorId> remembered = new HashMap<>();
    answer
        .path("first_listers")
        .properties()
        .forEach(entry ->
            remembered.put(
                PeerId.parse(entry.getKey()), OperatorId.parse(entry.getValue().asText())));
    if (listers.size() == 1 && !remembered.isEmpty()) {
      owners.witnessSaid(view.operator(listers.getFirst()).orElseThrow().id(), remembered);
    }
  }
}
