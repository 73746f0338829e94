package network.wcn.app.oracle.wiring;

import java.util.Optional;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.EvmIncentiveContracts;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.rpc.ProxyVariables;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.environment.SystemTrust;
import network.wcn.app.base.wiring.CallerTransport;
import network.wcn.app.oracle.settings.OracleSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcTransport;

/** Makes an oracle's adapters from its settings. The caller closes them. */
public final class OracleAdapters {
  private OracleAdapters() {}

  /**
   * Connects to the contracts of the incentive layer.
   *
   * @throws ChainException if the chain or the signer does not answer, or the address is wrong
   */
  public static IncentiveContracts incentives(OracleSettings settings, Metrics metrics) {
    SystemTrust.install();
    Optional<ChainSigner> signer =
        settings
            .signerKey()
            .map(ChainSigner::of)
            .or(() -> settings.signerUrl().map(ChainSigner::remote));
    return EvmIncentiveContracts.connect(
        new EvmConnection(chain(settings), signer, metrics),
        connection -> EvmIncentiveContracts.ofRewards(connection, settings.rewards()));
  }

  /**
   * Returns the signer of reports that other oracles submit. Empty for a remote signer, which
   * cannot sign them.
   */
  public static Optional<AccountSigner> reportSigner(OracleSettings settings) {
    return settings.signerKey().map(ChainSigner::of);
  }

  /** Returns whether the chain's newest block can be old although the provider is in sync. */
  public static boolean minesOnDemand(IncentiveContracts contracts) {
    return Providers.isDevelopmentChain(contracts.chainId());
  }

  public static ClusterContract cluster(OracleSettings settings, ProbeSettings probe) {
    return new EvmClusterContract(
        chain(settings), probe.cluster(), Optional.empty(), Metrics.none());
  }

  public static RpcTransport transport(ProbeSettings probe) {
    return CallerTransport.open(probe.secretKey());
  }

  private static EvmSettings chain(OracleSettings settings) {
    SystemTrust.install();

    return EvmSettings.of(settings.providers(), settings.chainId(), settings.maxGasPriceGwei())
        .withJournal(GivenVariables::lookUp)
        .withProxies(new ProxyVariables(GivenVariables::lookUp));
  }
}
