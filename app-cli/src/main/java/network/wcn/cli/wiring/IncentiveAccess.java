package network.wcn.cli.wiring;

import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.EvmIncentiveContracts;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.incentive.IncentiveContracts;

/** Finds the contracts of stake and rewards on a chain. */
public final class IncentiveAccess {
  private IncentiveAccess() {}

  /** Returns all contracts, which that of performance rewards names. */
  public static IncentiveContracts ofRewards(EvmConnection chain, OperatorId rewards) {
    return EvmIncentiveContracts.ofRewards(chain, rewards);
  }

  /** Returns those of staking alone, which the distributor names. */
  public static IncentiveContracts ofDistributor(EvmConnection chain, OperatorId distributor) {
    return EvmIncentiveContracts.ofDistributor(chain, distributor);
  }
}
