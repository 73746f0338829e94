package network.wcn.app.node.wiring;

import dagger.Module;
import dagger.Provides;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.evm.ComparingContract;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.EvmIncentiveContracts;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.rpc.ProxyVariables;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.environment.SystemTrust;
import network.wcn.app.base.lifecycle.CommonSettings;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.settings.ChainSettings;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.node.settings.RewardsSettings;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ChainProvider;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.onchain.OnChainData;

/** Provides a node's production adapters. */
@Module
final class NodeModule {
  private NodeModule() {}

  @Provides
  static CommonSettings commonSettings(NodeSettings settings) {
    return settings.common();
  }

  @Provides
  @Singleton
  static ContractDataReader onChainData(NodeSettings settings) {
    return new OnChainData(settings.encryptionKey());
  }

  @Provides
  @Singleton
  static NodeAddresses addresses(NodeSettings settings) {
    return new NodeAddresses(settings.addressCalledAtLoopback());
  }

  @Provides
  static IncentiveContracts incentives(NodeSettings settings) {
    RewardsSettings rewards = settings.rewards();
    return EvmIncentiveContracts.connect(
        new EvmConnection(evmSettings(settings), Optional.empty(), Metrics.none()),
        connection ->
            rewards
                .rewards()
                .map(address -> EvmIncentiveContracts.ofRewards(connection, address))
                .orElseGet(() ->
                    EvmIncentiveContracts.ofDistributor(
                        connection, rewards.distributor().orElseThrow())));
  }

  @Provides
  @Singleton
  static ClusterContract contract(NodeSettings settings, PrometheusMetrics metrics) {
    ChainSettings chain = settings.chain();
    try {
      Optional<ChainSigner> signer =
          chain
              .signerKey()
              .map(ChainSigner::of)
              .or(() -> chain.signerUrl().map(NodeModule::remoteSigner));
      return ChainProvider.of(chain.providers().getFirst())
          .map(provider -> connect(provider, chain, signer, metrics))
          .orElseGet(() -> connectToEvm(evmSettings(settings), chain, signer, metrics));
    } catch (ChainException e) {
      throw new StartException("Failed to reach the signer", e);
    }
  }

  private static ClusterContract connectToEvm(
      EvmSettings evm, ChainSettings chain, Optional<ChainSigner> signer, Metrics metrics) {
    ClusterContract anyProvider =
        new EvmClusterContract(evm, chain.contract(), signer, chain.finalityBlocks(), metrics);
    return chain.agreeingProviders() == 1
        ? anyProvider
        : ComparingContract.of(
            anyProvider,
            evm,
            chain.contract(),
            chain.distinctProviders(),
            chain.agreeingProviders(),
            chain.finalityBlocks(),
            metrics);
  }

  private static ClusterContract connect(
      ChainProvider provider, ChainSettings chain, Optional<ChainSigner> signer, Metrics metrics) {
    // Other nodes recognize a node with the operator's account by its balance metric. Non-EVM
    // providers have no balance, so export this gauge instead.
    signer.ifPresent(_ -> metrics.gauge("wcn_chain_signer_present", () -> 1));
    try {
      return provider.connect(
          chain.providers(), chain.contract(), signer.map(AccountSigner.class::cast), metrics);
    } catch (IllegalArgumentException e) {
      throw new StartException("Failed to read RPC_PROVIDER_URL and its fallbacks", e);
    }
  }

  private static ChainSigner remoteSigner(URI service) {
    SystemTrust.install();
    return ChainSigner.remote(service);
  }

  private static EvmSettings evmSettings(NodeSettings settings) {
    SystemTrust.install();

    ChainSettings chain = settings.chain();
    Duration intervalWhileSubscribed =
        Collections.max(List.of(chain.pollInterval(), settings.viewPollInterval()));
    try {
      return EvmSettings.of(chain.providers(), chain.chainId(), chain.maxGasPriceGwei())
          .withPollIntervals(chain.pollInterval(), intervalWhileSubscribed)
          .withJournal(GivenVariables::lookUp)
          .withProxies(new ProxyVariables(GivenVariables::lookUp));
    } catch (IllegalArgumentException e) {
      throw new StartException("Failed to read the settings of the chain", e);
    }
  }
}
