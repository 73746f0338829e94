package com.example.chain;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.ChainProvider;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ContractDeployment;
import network.wcn.port.metrics.Metrics;

/**
 * Keeps the cluster view in a shared folder, for URLs like {@code folder://localhost/srv/chain}.
 */
public final class FolderChainProvider implements ChainProvider {
  @Override
  public String scheme() {
    return "folder";
  }

  @Override
  public ClusterContract connect(
      List<URI> urls, OperatorId network, Optional<AccountSigner> signer, Metrics metrics) {
    return new FolderContract(new Blocks(root(urls), network), signer.map(AccountSigner::account));
  }

  @Override
  public ContractDeployment deployment(List<URI> urls, AccountSigner owner) {
    return new FolderDeployment(root(urls), owner.account());
  }

  private static Path root(List<URI> urls) {
    if (urls.size() != 1 || !urls.getFirst().toString().startsWith("folder://localhost/")) {
      throw new IllegalArgumentException(
          "expected one URL like folder://localhost/srv/chain, got " + urls);
    }
    return Path.of(urls.getFirst().getPath());
  }
}
