package network.wcn.app.node.service;

import jakarta.inject.Provider;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.NodeSettings;
import network.wcn.app.node.service.membership.OwnClusterKey;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** A node's settings, and the adapters that it works with. Tests use others than production. */
public interface NodeAdapters {
  NodeSettings settings();

  Provider<RpcTransport> transports();

  Provider<ClusterContract> contracts();

  /** Returns a new connection each time; it is asked only if the settings name such contracts. */
  Provider<IncentiveContracts> incentives();

  ContractDataReader onChainData();

  /** Returns the check of the key with which {@link #onChainData} decrypts. */
  default OwnClusterKey ownClusterKey() {
    return new OwnClusterKey(
        onChainData(), settings().common().secretKey().peerId(), settings().publicAddress());
  }

  PrometheusMetrics metrics();

  WallClock clock();

  Ticker ticker();
}
