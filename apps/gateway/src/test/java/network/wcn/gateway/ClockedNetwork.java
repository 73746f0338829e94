package network.wcn.gateway;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.client.Records;
import network.wcn.clientapp.AppNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.harness.Waiting;
import network.wcn.port.time.WallClock;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;
import network.wcn.wire.storage.StorageCodec;

/** Three real nodes and databases and a gateway in this process, which all use one given clock. */
final class ClockedNetwork implements AutoCloseable {
  private static final int REPLICAS = 3;

  final Records records;
  final RespClient redis;

  private final LocalNetwork servers;
  private final ClockedGateway gateway;

  /** The databases are {@code db0} to {@code db2} in {@code directory}. */
  ClockedNetwork(Path directory, String engine, WallClock clock, NetworkReleases releases)
      throws IOException {
    NetworkSettings unlimited = NetworkSettings.DEFAULTS.withMaxTtl(TimeToLive.UNLIMITED);
    ContractSettings contract =
        ReleaseSettings.appliedTo(SettingsCodec.encode(unlimited), releases);
    servers = new LocalNetwork(directory, REPLICAS, clock, contract, engine);
    gateway = new ClockedGateway(AppNetwork.variablesOf(servers, REPLICAS), clock);
    records = gateway.records;
    redis = gateway.redis;
  }

  /** Finalizes a release, and waits until all nodes know. */
  void finalizeRelease(Release release) {
    ContractView view = servers.view().contract();
    servers.call(
        view.owner(),
        new ContractCall.UpdateSettings(
            ReleaseSettings.appliedTo(view.settings(), NetworkReleases.NONE.finalizing(release))));
    Waiting.await()
        .until(
            () -> (long) sumOf("wcn_node_finalized_release") == (long) REPLICAS * release.number());
  }

  /** Sends a request to the first database, past its node. */
  ReplicaReply askDatabase(ReplicaRequest request) throws InterruptedException {
    StorageRequest message = ReplicaMessages.toWire(request, /* keyspaceVersion= */ 0);
    RpcMethod method = StorageCodec.method(message.operation());
    Bytes response =
        servers
            .database(0)
            .callAndWait(method, StorageCodec.encodeRequest(message), TestNetwork.soon());
    return new ReplicaReply.Answered(StorageCodec.decodeResponse(method, response));
  }

  double sumOf(String metric) {
    return IntStream.range(0, REPLICAS).mapToDouble(slot -> servers.metric(slot, metric)).sum();
  }

  @Override
  public void close() throws IOException {
    gateway.close();
    servers.close();
  }
}
