package network.wcn.adapter.evm.incentive;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.Role;
import network.wcn.port.incentive.IncentiveContracts;

/** Reads versions and roles of our contracts ({@code Governed.sol}). */
public final class Governance {
  /** The version of the contracts that this release deploys. */
  public static final long VERSION = 3;

  private final EvmConnection chain;
  private final CallAbi contracts;
  private final Set<IncentiveContract> present;

  public Governance(EvmConnection chain, IncentiveContracts contracts) {
    this.chain = chain;
    this.contracts = new CallAbi(contracts.addresses());
    this.present = contracts.addresses().keySet();
  }

  /** Returns the contracts that run our code: not the token, and not those of WalletConnect. */
  public List<IncentiveContract> ownContracts() {
    return present.stream()
        .filter(Role.ADMIN::existsIn)
        .filter(contract -> reader(contract).answers("paused()"))
        .toList();
  }

  /** Returns whether one of our contracts runs the code of an earlier release. */
  public boolean isOutdated(IncentiveContract contract) {
    ContractReader reader = reader(contract);
    return !reader.answers("VERSION()") || reader.smallNumber("VERSION()") < VERSION;
  }

  public boolean hasRole(IncentiveContract contract, Role role, OperatorId account) {
    return reader(contract).flag("hasRole(bytes32,address)", role.id(), account);
  }

  /** Returns the account that may accept the admin's roles in one of our contracts. */
  public Optional<OperatorId> pendingAdmin(IncentiveContract contract) {
    return isOutdated(contract)
        ? Optional.empty()
        : Optional.of(reader(contract).account("pendingAdmin()")).filter(id -> !id.isZero());
  }

  private ContractReader reader(IncentiveContract contract) {
    return new ContractReader(chain, contracts.address(contract));
  }
}
