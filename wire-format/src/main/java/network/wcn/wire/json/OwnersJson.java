package network.wcn.wire.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.peers.NodeOwners;

/**
 * Reads a node's answer to {@link MetricsJson#OWNERS}: its operator, and who listed other nodes
 * first.
 *
 * @see "docs/internals/protocol.md#metrics-api"
 */
public final class OwnersJson {
  private static final JsonFactory FACTORY = new JsonFactory();

  record Answer(Optional<OperatorId> operator, Map<PeerId, OperatorId> firstListers) {}

  private OwnersJson() {}

  /**
   * Passes what {@code node} has answered to {@code owners}.
   *
   * @throws IllegalArgumentException if the answer is no JSON, or names what is no ID
   */
  public static void apply(String json, ClusterView view, NodeEndpoint node, NodeOwners owners) {
    Answer answer = parse(json);
    List<Integer> listers = view.slotsOfNode(node.peerId());
    if (listers.size() > 1) {
      answer.operator().ifPresent(id -> owners.nodeSaid(node, id));
    }
    if (listers.size() == 1 && !answer.firstListers().isEmpty()) {
      owners.witnessSaid(
          view.operator(listers.getFirst()).orElseThrow().id(), answer.firstListers());
    }
  }

  static Answer parse(String json) {
    Optional<OperatorId> operator = Optional.empty();
    Map<PeerId, OperatorId> remembered = new HashMap<>();
    try (JsonParser parser = FACTORY.createParser(json)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        JsonStreamContext place = parser.getParsingContext();
        if (!token.isScalarValue() || !place.inObject()) {
          continue;
        }
        int depth = place.getNestingDepth();
        if (depth == 1 && "operator".equals(place.getCurrentName())) {
          operator = Optional.of(OperatorId.parse(parser.getText()));
        } else if (depth == 2 && "first_listers".equals(place.getParent().getCurrentName())) {
          remembered.put(PeerId.parse(place.getCurrentName()), OperatorId.parse(parser.getText()));
        }
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("the answer is not valid JSON", e);
    }
    return new Answer(operator, remembered);
  }
}
