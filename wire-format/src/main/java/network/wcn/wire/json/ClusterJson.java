package network.wcn.wire.json;

import java.util.List;
import java.util.Map;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractView;

/**
 * Reads and writes the JSON messages by which clients learn from a node who belongs to the network.
 * Operator data and network settings stay the bytes that the contract stores.
 *
 * @see "docs/internals/protocol.md#cluster-api"
 */
public final class ClusterJson {
  /** Asks for the view or the features; its text means nothing. */
  public static final JsonMessage<String> VIEW_REQUEST = new JsonMessage<>(JsonType.unit(""));

  /**
   * The answer to a request for the view. It does not tell the least number of operators, which
   * reads as 5, nor when an earlier migration was aborted, which reads as 0.
   */
  public static final JsonMessage<ApiResult<ContractView>> VIEW =
      new JsonMessage<>(ApiResultJson.of(ClusterTypes.VIEW));

  /** The names of what a node can do that not every node can. */
  public static final JsonMessage<List<String>> FEATURES =
      new JsonMessage<>(JsonType.STRING.list());

  private static final JsonType<ApiResult<String>> ACK = ApiResultJson.of(JsonType.unit(""));
  private static final JsonType<ApiResult<ContractEvent>> EVENT =
      ApiResultJson.of(ClusterTypes.EVENT);

  /** A frame of the event stream. If one cannot be read, its event is unknown: fetch the view. */
  public static final JsonMessage<ClusterStreamItem> STREAM_ITEM =
      new JsonMessage<>(
          JsonType.of(
              json ->
                  json.variant(
                      Map.of(
                          "Ack", payload -> new ClusterStreamItem.Ack(ACK.read(payload)),
                          "Event", payload -> new ClusterStreamItem.Event(EVENT.read(payload)))),
              ClusterJson::writeItem));

  private ClusterJson() {}

  private static void writeItem(JsonWriter json, ClusterStreamItem item) {
    switch (item) {
      case ClusterStreamItem.Ack(var result) ->
          json.variant("Ack", payload -> ACK.write(payload, result));
      case ClusterStreamItem.Event(var result) ->
          json.variant("Event", payload -> EVENT.write(payload, result));
    }
  }
}
