package network.wcn.app.node.service.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.release.FeatureList;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.port.rpc.CallHandler;
import network.wcn.port.rpc.InboundCall;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.storage.RepairCodec;

/** Answers {@code get_features} with the {@link FeatureList} of this node and its database. */
public final class NodeFeatures implements CallHandler {
  private static final Bytes GET_STATUS = RepairCodec.encodeRequest(new RepairRequest.GetStatus());

  private final Release installed;
  private final OperatorLink database;

  public NodeFeatures(Release installed, OperatorLink database) {
    this.installed = installed;
    this.database = database;
  }

  @Override
  public void serve(InboundCall call) {
    database.call(
        StorageMethod.REPAIR_DATABASE,
        GET_STATUS,
        call.deadline(),
        new OperatorLink.Listener() {
          @Override
          public void answered(Payload response) {
            answer(call, statusIn(response.encoded()));
          }

          @Override
          public void failed(ReplicaReply.Reason reason) {
            answer(call, Optional.empty());
          }
        });
  }

  private static Optional<RepairReply.Status> statusIn(Bytes reply) {
    try {
      return RepairCodec.decodeReply(reply) instanceof RepairReply.Status status
          ? Optional.of(status)
          : Optional.empty();
    } catch (MalformedMessageException _) {
      return Optional.empty();
    }
  }

  private void answer(InboundCall call, Optional<RepairReply.Status> status) {
    List<String> features =
        new ArrayList<>(
            FeatureList.of(
                installed,
                status.flatMap(RepairReply.Status::releases).map(ServerReleases::installed)));
    if (status.filter(RepairReply.Status::isSettled).isEmpty()) {
      features.add(FeatureList.UNSETTLED);
    }
    call.answer(ClusterJson.FEATURES.encode(features));
  }
}
