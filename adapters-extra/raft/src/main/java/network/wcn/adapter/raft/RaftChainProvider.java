package network.wcn.adapter.raft;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.ChainProvider;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ContractDeployment;
import network.wcn.port.metrics.Metrics;

/** Serves the URLs that begin with {@code raft://}. */
public final class RaftChainProvider implements ChainProvider {
  @Override
  public String scheme() {
    return VoterAddress.SCHEME;
  }

  @Override
  public ClusterContract connect(
      List<URI> urls, OperatorId network, Optional<AccountSigner> signer, Metrics metrics) {
    return new RaftClusterContract(
        urls.stream().map(VoterAddress::of).toList(), network, signer, metrics);
  }

  @Override
  public ContractDeployment deployment(List<URI> urls, AccountSigner owner) {
    return new RaftDeployment(urls.stream().map(VoterAddress::of).toList(), owner);
  }
}
