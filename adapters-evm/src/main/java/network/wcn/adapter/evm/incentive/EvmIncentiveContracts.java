package network.wcn.adapter.evm.incentive;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.provider.Receipt;
import network.wcn.adapter.evm.rpc.RevertException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveContracts.EncodedCall;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.incentive.StakingReader;

/**
 * The staking and rewards contracts on an EVM chain. One address is enough to find them all, since
 * the contracts store each other's addresses. An instance owns the connection that it is given.
 */
public final class EvmIncentiveContracts implements IncentiveContracts {
  public static final long OP_MAINNET = 10;

  /** The proxy of the staking reward distributor that WalletConnect runs on OP Mainnet. */
  public static final OperatorId OP_MAINNET_DISTRIBUTOR =
      OperatorId.parse("0xF368F535e329c6d08DFf0d4b2dA961C4e7F3fCAF");

  private final EvmConnection chain;

  /**
   * Holds the contracts' addresses. Replaced when the contracts of an open network are discovered,
   * or its governor changes.
   */
  private volatile CallAbi calls;

  EvmIncentiveContracts(EvmConnection chain, Map<IncentiveContract, OperatorId> addresses) {
    this.chain = chain;
    this.calls = new CallAbi(Collections.unmodifiableMap(new EnumMap<>(addresses)));
  }

  /** Returns the contracts that {@code finder} finds, and closes the connection if it fails. */
  public static IncentiveContracts connect(
      EvmConnection chain, Function<EvmConnection, IncentiveContracts> finder) {
    try {
      return finder.apply(chain);
    } catch (RuntimeException e) {
      chain.close();
      throw e;
    }
  }

  /**
   * Finds all contracts from the address of the NodePerformanceRewards contract.
   *
   * @throws ChainException if the chain does not answer, or has no such contract at that address
   */
  public static IncentiveContracts ofRewards(EvmConnection chain, OperatorId address) {
    ContractReader rewards = new ContractReader(chain, address);
    ContractReader manager = rewards.follow("manager()");
    var contracts =
        new EvmIncentiveContracts(
            chain,
            Map.of(
                IncentiveContract.TOKEN, rewards.readAddress("token()"),
                IncentiveContract.STAKE_WEIGHT, rewards.readAddress("stakeWeight()"),
                IncentiveContract.DISTRIBUTOR, rewards.readAddress("distributor()"),
                IncentiveContract.REGISTRY, manager.readAddress("registry()"),
                IncentiveContract.PERFORMANCE_MANAGER, manager.address(),
                IncentiveContract.REWARDS, address));
    contracts.findOpenNetworkContracts();
    return contracts;
  }

  private void findOpenNetworkContracts() {
    ContractReader rewards = new ContractReader(chain, calls.address(IncentiveContract.REWARDS));
    if (!rewards.supports("admission()")) {
      return;
    }
    ContractReader admission = rewards.follow("admission()");
    if (admission.address().isZero()) {
      return;
    }
    ContractReader governor = admission.follow("governor()");
    Map<IncentiveContract, OperatorId> all = new EnumMap<>(addresses());
    all.put(IncentiveContract.ADMISSION, admission.address());
    all.put(IncentiveContract.DELEGATION, admission.readAddress("delegation()"));
    all.put(IncentiveContract.GOVERNOR, governor.address());
    all.put(IncentiveContract.TIMELOCK, governor.readAddress("timelock()"));
    calls = new CallAbi(Collections.unmodifiableMap(all));
  }

  /**
   * Finds the staking contracts from the address of the reward distributor.
   *
   * @throws ChainException if the chain does not answer, or has no such contract at that address
   */
  public static IncentiveContracts ofDistributor(EvmConnection chain, OperatorId address) {
    ContractReader config = new ContractReader(chain, address).follow("config()");
    return new EvmIncentiveContracts(
        chain,
        Map.of(
            IncentiveContract.TOKEN, config.readAddress("getL2wct()"),
            IncentiveContract.STAKE_WEIGHT, config.readAddress("getStakeWeight()"),
            IncentiveContract.DISTRIBUTOR, address));
  }

  @Override
  public long chainId() {
    return chain.chainId();
  }

  @Override
  public long now() {
    return chain.head().timeSeconds();
  }

  @Override
  public Map<IncentiveContract, OperatorId> addresses() {
    return calls.addresses();
  }

  @Override
  public StakingReader staking() {
    return new EvmStakingReader(chain, calls);
  }

  @Override
  public Optional<PerformanceReader> performance() {
    return has(IncentiveContract.REWARDS)
        ? Optional.of(new EvmPerformanceReader(chain, calls))
        : Optional.empty();
  }

  @Override
  public Optional<OpenNetworkReader> open() {
    if (has(IncentiveContract.REWARDS) && !isGovernorCurrent()) {
      findOpenNetworkContracts();
    }
    return has(IncentiveContract.ADMISSION)
        ? Optional.of(new EvmOpenNetworkReader(chain, calls))
        : Optional.empty();
  }

  private boolean isGovernorCurrent() {
    return has(IncentiveContract.ADMISSION)
        && new ContractReader(chain, calls.address(IncentiveContract.ADMISSION))
            .readAddress("governor()")
            .equals(calls.address(IncentiveContract.GOVERNOR));
  }

  private boolean has(IncentiveContract contract) {
    return addresses().containsKey(contract);
  }

  @Override
  public EncodedCall encode(IncentiveCall call) {
    return calls.encode(call);
  }

  @Override
  public Optional<IncentiveRefusal> refusal(OperatorId sender, IncentiveCall call) {
    EncodedCall encoded = encode(call);
    try {
      Bytes _ = chain.callAs(sender, encoded.to(), encoded.data());
      return Optional.empty();
    } catch (RevertException reverted) {
      return Optional.of(Abi.refusal(reverted.data()).orElseThrow(() -> Abi.toException(reverted)));
    }
  }

  @Override
  public CallReceipt submit(IncentiveCall call) {
    EncodedCall encoded = encode(call);
    try {
      Receipt receipt = chain.send(encoded.to(), encoded.data());
      return new CallReceipt(receipt.transaction(), receipt.gasUsed());
    } catch (RevertException reverted) {
      throw Abi.toException(reverted);
    }
  }

  @Override
  public void close() {
    chain.close();
  }
}
