package network.wcn.app.node.service;

import jakarta.inject.Provider;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** The adapters that a test gives to a node. */
public record TestAdapters(
    NodeSettings settings,
    Provider<RpcTransport> transports,
    Provider<ClusterContract> contracts,
    ContractDataReader onChainData,
    PrometheusMetrics metrics,
    WallClock clock,
    Ticker ticker)
    implements NodeAdapters {
  @Override
  public Provider<IncentiveContracts> incentives() {
    return () -> {
      throw new ChainException("this network has no rewards");
    };
  }

  @Override
  public NodeAddresses addresses() {
    return new NodeAddresses(settings.addressCalledAtLoopback());
  }
}
