package network.wcn.app.node.service.membership;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.CallHandler;
import network.wcn.port.rpc.InboundCall;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.storage.StorageCodec;

/**
 * Tells what this node can do that not every node can. For some of it, its database has to be
 * asked.
 */
public final class NodeFeatures implements CallHandler {
  /** A database that knows listings also keeps long lifetimes. */
  private static final Bytes PROBE =
      StorageCodec.encodeRequest(
          new StorageRequest(
              new Operation.ListKeys(Namespace.OF_NODES, Bytes.empty(), new ShardId(0), 1),
              OptionalLong.empty(),
              Optional.of(new RequestTrailer.Read(RequestTrailer.Detail.HEADERS, 0))));

  private static final Bytes KNOWN =
      StorageCodec.encodeResponse(StorageResponse.of(new Answer.Keys(List.of(), ShardId.COUNT)));
  private static final Bytes OF_NODE =
      ClusterJson.FEATURES.encode(List.of(ClusterMethod.PLACEMENT_FEATURE));
  private static final Bytes OF_BOTH =
      ClusterJson.FEATURES.encode(
          List.of(ClusterMethod.PLACEMENT_FEATURE, ClusterMethod.LONG_LIFETIMES_FEATURE));

  private final OperatorLink database;

  public NodeFeatures(OperatorLink database) {
    this.database = database;
  }

  @Override
  public void serve(InboundCall call) {
    database.call(
        StorageMethod.GET_EXP,
        PROBE,
        call.deadline(),
        new OperatorLink.Listener() {
          @Override
          public void answered(Bytes response) {
            call.answer(response.equals(KNOWN) ? OF_BOTH : OF_NODE);
          }

          @Override
          public void failed(ReplicaReply.Reason reason) {
            call.answer(OF_NODE);
          }
        });
  }
}
