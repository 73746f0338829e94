package network.wcn.port.cluster;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.metrics.Metrics;

/**
 * Adds a backend that stores the cluster view, through a jar on the class path.
 *
 * <p>Nodes and commands find providers with {@link ServiceLoader}, and choose by the scheme of
 * {@code RPC_PROVIDER_URL}. Every provider that is found is instantiated and asked for its scheme,
 * so both steps must be cheap. EVM chains are built in: {@code http}, {@code https}, {@code ws} and
 * {@code wss}.
 *
 * @see "docs/develop/adapters.md#a-chain-adapter"
 */
public interface ChainProvider {
  /** Returns the scheme of this provider's URLs, in lower case. */
  String scheme();

  /**
   * Returns a connection to a network; nothing is sent yet.
   *
   * @param urls at least one, to be asked in this order
   * @param network the 20 bytes that name the network: {@code SMART_CONTRACT_ADDRESS}
   * @param signer signs calls; without it the connection only reads
   * @throws IllegalArgumentException if a URL is malformed, or has another scheme
   */
  ClusterContract connect(
      List<URI> urls, OperatorId network, Optional<AccountSigner> signer, Metrics metrics);

  /**
   * Returns a deployer for a new network, for {@code wcn admin deploy}; nothing is sent yet.
   *
   * @throws IllegalArgumentException if a URL is malformed, or has another scheme
   */
  ContractDeployment deployment(List<URI> urls, AccountSigner owner);

  /** Returns the providers on the class path. */
  static List<ChainProvider> installed() {
    return ServiceLoader.load(ChainProvider.class).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /** Returns the provider of {@code url}; none for an EVM chain. */
  static Optional<ChainProvider> of(URI url) {
    return installed().stream().filter(each -> each.scheme().equals(url.getScheme())).findFirst();
  }
}
