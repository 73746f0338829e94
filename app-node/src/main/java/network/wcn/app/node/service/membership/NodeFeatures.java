package network.wcn.app.node.service.membership;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.release.FeatureList;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseRequirement;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.CallHandler;
import network.wcn.port.rpc.InboundCall;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.storage.RepairCodec;
import network.wcn.wire.storage.StorageCodec;

/** Answers {@code get_features} with the {@link FeatureList} of this node and its database. */
public final class NodeFeatures implements CallHandler {
  /**
   * A key listing, which shows whether the database runs 0.5.0 or later. Databases report their
   * release only since 0.7.0.
   */
  private static final Bytes PROBE =
      StorageCodec.encodeRequest(
          new StorageRequest(
              new Operation.ListKeys(Namespace.OF_NODES, Bytes.empty(), new ShardId(0), 1),
              OptionalLong.empty(),
              Optional.of(new RequestTrailer.Read(RequestTrailer.Detail.HEADERS, 0))));

  private static final Bytes EXPECTED_PROBE_RESPONSE =
      StorageCodec.encodeResponse(StorageResponse.of(new Answer.Keys(List.of(), ShardId.COUNT)));
  private static final Bytes GET_STATUS = RepairCodec.encodeRequest(new RepairRequest.GetStatus());

  private final Release installed;
  private final OperatorLink database;

  public NodeFeatures(Release installed, OperatorLink database) {
    this.installed = installed;
    this.database = database;
  }

  @Override
  public void serve(InboundCall call) {
    ask(
        call,
        StorageMethod.GET_EXP,
        PROBE,
        listing -> {
          if (listing.filter(EXPECTED_PROBE_RESPONSE::equals).isPresent()) {
            askForRelease(call);
          } else {
            answer(call, Optional.empty());
          }
        });
  }

  private void askForRelease(InboundCall call) {
    Release minimum = ReleaseRequirement.LONG_TTLS.release();
    ask(
        call,
        StorageMethod.REPAIR_DATABASE,
        GET_STATUS,
        status ->
            answer(call, Optional.of(status.flatMap(NodeFeatures::releaseIn).orElse(minimum))));
  }

  private static Optional<Release> releaseIn(Bytes reply) {
    try {
      return RepairCodec.decodeReply(reply) instanceof RepairReply.Status status
          ? status.releases().map(ServerReleases::installed)
          : Optional.empty();
    } catch (MalformedMessageException _) {
      return Optional.empty();
    }
  }

  private void answer(InboundCall call, Optional<Release> databaseRelease) {
    call.answer(ClusterJson.FEATURES.encode(FeatureList.of(installed, databaseRelease)));
  }

  /** Calls the database, and passes {@code callback} the response, or empty if the call fails. */
  private void ask(
      InboundCall call, RpcMethod method, Bytes request, Consumer<Optional<Bytes>> callback) {
    database.call(
        method,
        request,
        call.deadline(),
        new OperatorLink.Listener() {
          @Override
          public void answered(Payload response) {
            callback.accept(Optional.of(response.encoded()));
          }

          @Override
          public void failed(ReplicaReply.Reason reason) {
            callback.accept(Optional.empty());
          }
        });
  }
}
