package network.wcn.cli.incentive;

import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.EvmIncentiveContracts;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.LenientAddress;
import network.wcn.cli.wiring.ChainAccess;
import network.wcn.cli.wiring.IncentiveAccess;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveRefusedException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that name the staking and rewards contracts, and the account that a command is about. */
public final class IncentiveOptions {
  private static final String REWARDS_VARIABLE = "REWARDS_CONTRACT_ADDRESS";
  private static final String DISTRIBUTOR_VARIABLE = "STAKING_DISTRIBUTOR_ADDRESS";

  @Option(
      names = "--rewards-address",
      paramLabel = "ADDRESS",
      description =
          "Address of the NodePerformanceRewards contract, through which all other"
              + " contracts are found (default: "
              + REWARDS_VARIABLE
              + ").")
  private @Nullable String rewards;

  @Option(
      names = "--distributor-address",
      paramLabel = "ADDRESS",
      description =
          "Address of the staking distributor, for staking without performance rewards (default: "
              + DISTRIBUTOR_VARIABLE
              + ", then the distributor on OP Mainnet).")
  private @Nullable String distributor;

  @Option(
      names = "--account",
      paramLabel = "ADDRESS",
      converter = LenientAddress.class,
      description = "Account to use for read-only commands and --dry-run. Needs no key.")
  private @Nullable OperatorId account;

  /** Connects to the contracts and runs {@code task}. */
  public void run(ContractOptions options, Consumer<IncentiveSession> task) {
    if (rewards != null && distributor != null) {
      throw options
          .output()
          .wrongUsage("pass only one of --rewards-address or --distributor-address");
    }
    ChainAccess access = options.stakingAccess();
    Optional<OperatorId> signer = access.signer().map(ChainSigner::account);
    if (account != null
        && signer.isPresent()
        && !signer.get().equals(account)
        && options instanceof ChangeOptions change
        && !change.isDryRun()) {
      throw options
          .output()
          .wrongUsage("the key belongs to " + signer.get() + ", not to " + account);
    }
    try (EvmConnection chain = access.connect()) {
      task.accept(
          new IncentiveSession(
              chain,
              contracts(options, chain),
              access.signer(),
              Optional.ofNullable(account).or(() -> signer),
              options));
    } catch (IncentiveRefusedException refused) {
      throw IncentiveSession.explain(refused.refusal());
    }
  }

  private IncentiveContracts contracts(ContractOptions options, EvmConnection chain) {
    Optional<String> rewardsAddress =
        distributor != null
            ? Optional.empty()
            : options.find(rewards, "/incentives/rewards_address", REWARDS_VARIABLE);
    if (rewardsAddress.isPresent()) {
      return IncentiveAccess.ofRewards(chain, options.parseAddressLeniently(rewardsAddress.get()));
    }
    return IncentiveAccess.ofDistributor(
        chain,
        distributor(options, distributor, chain)
            .orElseThrow(() ->
                options
                    .output()
                    .wrongUsage(
                        "no staking contracts are known on chain "
                            + chain.chainId()
                            + ": pass --rewards-address or --distributor-address; a devnet has them with --incentives")));
  }

  /** Returns the distributor that is named, or the published one if the chain is OP Mainnet. */
  static Optional<OperatorId> distributor(
      ContractOptions options, @Nullable String option, EvmConnection chain) {
    return options
        .find(option, "/incentives/distributor_address", DISTRIBUTOR_VARIABLE)
        .map(options::parseAddressLeniently)
        .or(() ->
            Optional.of(EvmIncentiveContracts.OP_MAINNET_DISTRIBUTOR)
                .filter(_ -> chain.chainId() == EvmIncentiveContracts.OP_MAINNET));
  }
}
