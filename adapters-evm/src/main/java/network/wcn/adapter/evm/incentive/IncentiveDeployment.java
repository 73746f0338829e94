package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.Tuple;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.abi.ContractArtifact;
import network.wcn.adapter.evm.provider.Receipt;
import network.wcn.adapter.evm.rpc.RevertException;
import network.wcn.adapter.evm.transaction.PlannedTransaction;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.incentive.IncentiveContracts;

/**
 * Deploys the staking, rewards and governance contracts. Each contract except the test token and
 * the governor takes two transactions: its code, and an ERC-1967 proxy that initializes it.
 *
 * <p>Methods throw {@link ChainException} if the chain fails; contracts that were already deployed
 * remain on the chain.
 */
public final class IncentiveDeployment {
  /** The most gas that creating and initializing one of our proxies takes, rounded up. */
  private static final long PROXY_GAS = 400_000;

  private final EvmConnection chain;
  private final OperatorId admin;
  private final Listener listener;
  private final Function<String, Bytes> artifacts;

  /** Is notified of each contract as soon as it is on the chain. */
  @FunctionalInterface
  public interface Listener {
    void deployed(IncentiveContract contract, OperatorId address, long gasUsed);
  }

  /**
   * Prepares to deploy the contracts of this release.
   *
   * @param chain a connection with the key that pays
   * @param admin gets the admin's roles at once
   */
  public IncentiveDeployment(EvmConnection chain, OperatorId admin, Listener listener) {
    this(chain, admin, listener, ContractArtifact::creationCode);
  }

  /**
   * Deploys other code, such as that of an earlier release.
   *
   * @param artifacts returns the creation code of the contract with a name
   */
  public IncentiveDeployment(
      EvmConnection chain, OperatorId admin, Listener listener, Function<String, Bytes> artifacts) {
    this.artifacts = artifacts;
    this.chain = chain;
    this.admin = admin;
    this.listener = listener;
  }

  /**
   * Deploys a test token and its staking contracts, gives all tokens to the admin, and returns the
   * distributor.
   */
  public OperatorId deployTestStaking() {
    return deployTestStaking(admin);
  }

  /** Like {@link #deployTestStaking()}, but gives all tokens to {@code holder}. */
  public OperatorId deployTestStaking(OperatorId holder) {
    Receipt receipt = create(tokenCode(holder));
    OperatorId token = receipt.createdContract().orElseThrow();
    listener.deployed(IncentiveContract.TOKEN, token, receipt.gasUsed());
    OperatorId stakeWeight =
        deployBehindProxy(
            IncentiveContract.STAKE_WEIGHT, Abi.call("initialize(address,address)", admin, token));
    return deployBehindProxy(
        IncentiveContract.DISTRIBUTOR, Abi.call("initialize(address,address)", admin, stakeWeight));
  }

  /**
   * Deploys the registry, the performance manager and the rewards contract, and returns the address
   * of the last of these.
   *
   * @param distributor the staking reward distributor, from which the token and stake contracts are
   *     found
   * @param oracle the account that may send reports
   */
  public OperatorId deployRewards(
      OperatorId distributor, OperatorId oracle, RewardParameters parameters) {
    CallAbi staking =
        new CallAbi(EvmIncentiveContracts.ofDistributor(chain, distributor).addresses());
    OperatorId registry =
        deployBehindProxy(IncentiveContract.REGISTRY, Abi.call("initialize(address)", admin));
    OperatorId manager =
        deployBehindProxy(
            IncentiveContract.PERFORMANCE_MANAGER,
            Abi.call(
                "initialize(address,address,address," + CallAbi.PARAMETERS + ")",
                admin,
                oracle,
                registry,
                CallAbi.tuple(parameters)));
    return deployBehindProxy(
        IncentiveContract.REWARDS,
        Abi.call(
            "initialize(address,address,address,address,address)",
            admin,
            staking.address(IncentiveContract.TOKEN),
            staking.address(IncentiveContract.STAKE_WEIGHT),
            distributor,
            manager));
  }

  /**
   * Deploys the governor, timelock, delegation and admission contracts, and returns the address of
   * the last of these. They have no authority until a {@link Handover}.
   *
   * @param guardian the account that may pause the contracts
   */
  public OperatorId deployOpen(
      IncentiveContracts rewards,
      OperatorId cluster,
      OperatorId guardian,
      AdmissionRules admission,
      VotingRules voting) {
    CallAbi abi = new CallAbi(rewards.addresses());
    OperatorId stakeWeight = abi.address(IncentiveContract.STAKE_WEIGHT);
    OperatorId governor = deployGovernor(stakeWeight, voting);
    OperatorId timelock = new ContractReader(chain, governor).readAddress("timelock()");
    OperatorId delegation =
        deployBehindProxy(
            IncentiveContract.DELEGATION,
            Abi.call("initialize(address,address,address)", timelock, guardian, stakeWeight));
    OperatorId manager = abi.address(IncentiveContract.PERFORMANCE_MANAGER);
    return deployBehindProxy(
        IncentiveContract.ADMISSION,
        Abi.call(
            "initialize((address,address,address,address,address,address),"
                + OpenCallAbi.ADMISSION_RULES
                + ")",
            Abi.tuple(timelock, guardian, governor, cluster, manager, delegation),
            OpenCallAbi.tuple(admission)));
  }

  /** Deploys a governor, which creates its own timelock. */
  public OperatorId deployGovernor(OperatorId stakeWeight, VotingRules voting) {
    Receipt receipt = create(governorCode(stakeWeight, voting));
    OperatorId governor = receipt.createdContract().orElseThrow();
    listener.deployed(IncentiveContract.GOVERNOR, governor, receipt.gasUsed());
    return governor;
  }

  /** Returns the transaction of {@link #deployGovernor}, to estimate its cost. */
  public PlannedTransaction planGovernor(VotingRules voting) {
    return PlannedTransaction.creation(governorCode(admin, voting));
  }

  /** Returns the transactions of {@link #deployOpen}, to estimate their cost. */
  public List<PlannedTransaction> planOpen(VotingRules voting) {
    return Stream.of(
            List.of(planGovernor(voting)),
            plan(IncentiveContract.DELEGATION),
            plan(IncentiveContract.ADMISSION))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Points a cluster on a test chain to {@code DevnetCluster.sol}. The key must own the cluster.
   */
  public void useDevnetCode(OperatorId cluster) {
    OperatorId code = create(artifacts.apply("DevnetCluster")).createdContract().orElseThrow();
    Receipt _ =
        chain.send(cluster, Abi.call("upgradeToAndCall(address,bytes)", code, Bytes.empty()));
  }

  private Bytes governorCode(OperatorId stakeWeight, VotingRules rules) {
    Tuple voting =
        Abi.tuple(
            rules.delay(),
            rules.period(),
            rules.timelockDelay(),
            rules.quorumBps(),
            rules.threshold());
    return code(IncentiveContract.GOVERNOR)
        .concat(Abi.encode("(address,(uint48,uint32,uint32,uint16,uint256))", stakeWeight, voting));
  }

  /** Deploys only a contract's code, to which its proxy can be upgraded. Returns its address. */
  public OperatorId deployCode(IncentiveContract contract) {
    Receipt receipt = create(code(contract));
    OperatorId address = receipt.createdContract().orElseThrow();
    listener.deployed(contract, address, receipt.gasUsed());
    return address;
  }

  /** Returns the transaction of {@link #deployCode}, to estimate its cost. */
  public PlannedTransaction planCode(IncentiveContract contract) {
    return PlannedTransaction.creation(
        contract == IncentiveContract.TOKEN ? tokenCode(admin) : code(contract));
  }

  /** Returns the transactions that deploy a contract, to estimate their cost. */
  public List<PlannedTransaction> plan(IncentiveContract contract) {
    if (contract == IncentiveContract.TOKEN) {
      return List.of(planCode(contract));
    }
    Bytes proxy = ContractArtifact.proxy(admin, Bytes.empty());
    return List.of(planCode(contract), PlannedTransaction.creation(proxy).assuming(PROXY_GAS));
  }

  private Bytes tokenCode(OperatorId holder) {
    return code(IncentiveContract.TOKEN).concat(Abi.encode("(address)", holder));
  }

  private Bytes code(IncentiveContract contract) {
    return artifacts.apply(
        switch (contract) {
          case TOKEN -> "TestToken";
          case STAKE_WEIGHT -> "StakeWeight";
          case DISTRIBUTOR -> "StakingRewardDistributor";
          case REGISTRY -> "OperatorRegistry";
          case PERFORMANCE_MANAGER -> "PerformanceManager";
          case REWARDS -> "NodePerformanceRewards";
          case ADMISSION -> "Admission";
          case DELEGATION -> "Delegation";
          case GOVERNOR, TIMELOCK -> "StakeGovernor";
        });
  }

  private OperatorId deployBehindProxy(IncentiveContract contract, Bytes initialization) {
    Receipt code = create(code(contract));
    Receipt proxy =
        create(ContractArtifact.proxy(code.createdContract().orElseThrow(), initialization));
    OperatorId address = proxy.createdContract().orElseThrow();
    listener.deployed(contract, address, code.gasUsed() + proxy.gasUsed());
    return address;
  }

  private Receipt create(Bytes creationCode) {
    try {
      return chain.create(creationCode);
    } catch (RevertException reverted) {
      throw Abi.toException(reverted);
    }
  }
}
