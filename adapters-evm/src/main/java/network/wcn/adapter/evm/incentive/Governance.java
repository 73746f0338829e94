package network.wcn.adapter.evm.incentive;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.Role;
import network.wcn.port.incentive.IncentiveContracts;

/** Reads versions and roles of our contracts ({@code Governed.sol}). */
public final class Governance {
  /** The version of the contracts that this release deploys. */
  public static final long VERSION = 6;

  /**
   * The last version that changed the staking and rewards contracts. Later versions have changed
   * only the contracts of an open network.
   */
  private static final long VERSION_OF_REWARDS = 3;

  /** The last version that changed how backing works. */
  private static final long VERSION_OF_DELEGATION = 4;

  /** The last version that changed how votes work. */
  private static final long VERSION_OF_GOVERNOR = 5;

  private final EvmConnection chain;
  private final CallAbi contracts;
  private final Set<IncentiveContract> deployedContracts;

  public Governance(EvmConnection chain, IncentiveContracts contracts) {
    this.chain = chain;
    this.contracts = new CallAbi(contracts.addresses());
    this.deployedContracts = contracts.addresses().keySet();
  }

  /** Returns the contracts that run our code: not the token, and not those of WalletConnect. */
  public List<IncentiveContract> ownContracts() {
    return deployedContracts.stream()
        .filter(Role.ADMIN::existsIn)
        .filter(contract -> reader(contract).supports("paused()"))
        .toList();
  }

  /** Returns whether one of our contracts runs the code of an earlier release. */
  public boolean isOutdated(IncentiveContract contract) {
    ContractReader reader = reader(contract);
    return switch (contract) {
      case ADMISSION -> version(reader) < VERSION;
      case GOVERNOR -> version(reader) < VERSION_OF_GOVERNOR;
      case DELEGATION -> version(reader) < VERSION_OF_DELEGATION;
      default -> version(reader) < VERSION_OF_REWARDS;
    };
  }

  private static long version(ContractReader reader) {
    return reader.supports("VERSION()") ? reader.readLong("VERSION()") : 1;
  }

  /** Returns those of our contracts that are paused. */
  public List<IncentiveContract> paused() {
    return ownContracts().stream()
        .filter(contract -> reader(contract).readBoolean("paused()"))
        .toList();
  }

  /** Returns whether our distributor has no stakers to pay a week's tokens to. */
  public boolean lacksStakers(Epoch week) {
    return ownContracts().contains(IncentiveContract.DISTRIBUTOR)
        && reader(IncentiveContract.STAKE_WEIGHT)
                .readBigInteger("totalSupplyAtTime(uint256)", Abi.big(week.start()))
                .signum()
            == 0;
  }

  public boolean hasRole(IncentiveContract contract, Role role, OperatorId account) {
    return reader(contract).readBoolean("hasRole(bytes32,address)", role.id(), account);
  }

  /** Returns the account that may accept the admin's roles in one of our contracts. */
  public Optional<OperatorId> pendingAdmin(IncentiveContract contract) {
    return version(reader(contract)) < VERSION_OF_REWARDS
        ? Optional.empty()
        : Optional.of(reader(contract).readAddress("pendingAdmin()")).filter(id -> !id.isZero());
  }

  /**
   * Returns the calls by which the timelock hands all its roles and tokens to the timelock of
   * another governor.
   */
  public List<IncentiveCall> successionCalls(OperatorId governor) {
    OperatorId from = contracts.address(IncentiveContract.TIMELOCK);
    OperatorId to = new ContractReader(chain, governor).readAddress("timelock()");
    List<IncentiveCall> calls = new ArrayList<>(List.of(new OpenCall.SetGovernor(governor)));
    BigInteger tokens = reader(IncentiveContract.TOKEN).readBigInteger("balanceOf(address)", from);
    if (tokens.signum() > 0) {
      calls.add(new IncentiveCall.Transfer(to, tokens));
    }
    for (IncentiveContract contract : ownContracts()) {
      // Move the admin role last, because moving the other roles requires it.
      for (Role role : List.of(Role.values()).reversed()) {
        if (role.existsIn(contract) && hasRole(contract, role, from)) {
          calls.add(new IncentiveCall.SetRole(contract, role, to, true));
          calls.add(new IncentiveCall.SetRole(contract, role, from, false));
        }
      }
    }
    return calls;
  }

  private ContractReader reader(IncentiveContract contract) {
    return new ContractReader(chain, contracts.address(contract));
  }
}
