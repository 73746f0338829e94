package network.wcn.adapter.evm.incentive;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.Role;
import network.wcn.port.incentive.IncentiveContracts;

/**
 * Works out the calls by which an owner gives its network to the admission contract and the
 * timelock. It looks at the chain, so after a failure only what is left is done.
 */
public final class Handover {
  private final EvmConnection chain;
  private final IncentiveContracts contracts;
  private final Governance governance;
  private final OperatorId owner;

  /**
   * @param contracts whose rewards name the admission contract already
   * @param owner of the cluster, and the admin of the other contracts
   */
  public Handover(EvmConnection chain, IncentiveContracts contracts, OperatorId owner) {
    this.chain = chain;
    this.contracts = contracts;
    this.governance = new Governance(chain, contracts);
    this.owner = owner;
  }

  /**
   * Returns the calls that are left, in their order. The owner gives up a contract last, and keeps
   * only the roles of an oracle and of paying stakers in.
   */
  public List<IncentiveCall> remainingCalls(OperatorId guardian) {
    CallAbi known = new CallAbi(contracts.addresses());
    OperatorId admission = known.address(IncentiveContract.ADMISSION);
    List<IncentiveCall> calls = new ArrayList<>();
    change(calls, IncentiveContract.REGISTRY, Role.REGISTRY_MANAGER, admission, true);
    ContractReader cluster = new ContractReader(chain, admission).follow("cluster()");
    if (cluster.account("owner()").equals(owner)) {
      Bytes offer = Abi.call("transferOwnership(address)", admission);
      calls.add(new OpenCall.Other(cluster.address(), BigInteger.ZERO, offer));
      calls.add(new OpenCall.TakeOver());
    }
    for (IncentiveContract contract : governance.ownContracts()) {
      if (governance.hasRole(contract, Role.ADMIN, owner)) {
        if (governance.pendingAdmin(contract).isPresent()) {
          calls.add(new IncentiveCall.ProposeAdmin(contract, OperatorId.ZERO));
        }
        change(calls, contract, Role.ADMIN, known.address(IncentiveContract.TIMELOCK), true);
        change(calls, contract, Role.PAUSER, guardian, true);
        change(calls, contract, Role.GUARDIAN, guardian, true);
        if (!owner.equals(guardian)) {
          change(calls, contract, Role.PAUSER, owner, false);
          change(calls, contract, Role.GUARDIAN, owner, false);
        }
        change(calls, contract, Role.REGISTRY_MANAGER, owner, false);
        change(calls, contract, Role.ADMIN, owner, false);
      }
    }
    return calls;
  }

  private void change(
      List<IncentiveCall> calls,
      IncentiveContract contract,
      Role role,
      OperatorId account,
      boolean isGranted) {
    if (role.existsIn(contract) && governance.hasRole(contract, role, account) != isGranted) {
      calls.add(new IncentiveCall.SetRole(contract, role, account, isGranted));
    }
  }
}
