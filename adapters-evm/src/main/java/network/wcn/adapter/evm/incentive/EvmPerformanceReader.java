package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.Claim;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.NetworkKey;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.RegistryMessage;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;
import network.wcn.port.incentive.PenaltyReader;
import network.wcn.port.incentive.PerformanceReader;

/** Reads the registry, the performance manager and the rewards contract. */
final class EvmPerformanceReader implements PerformanceReader {
  private static final int OPERATORS_PER_PAGE = 256;

  /**
   * Small, because each epoch reads the weights of all backers, and providers limit the gas of a
   * call.
   */
  private static final int OPEN_NETWORK_EPOCHS_PER_PAGE = 13;

  private static final String OPERATORS_ABI_TYPE =
      "((address,uint256,uint256,address,uint256,bytes32)[])";
  private static final String CLAIMS_ABI_TYPE =
      "((uint256,uint256,bool,uint256,uint16," + CallAbi.PARAMETERS + ")[])";

  private final EvmConnection chain;
  private final CallAbi contracts;
  private final ContractReader registry;
  private final ContractReader manager;
  private final ContractReader rewards;

  EvmPerformanceReader(EvmConnection chain, CallAbi contracts) {
    this.chain = chain;
    this.contracts = contracts;
    this.registry = reader(IncentiveContract.REGISTRY);
    this.manager = reader(IncentiveContract.PERFORMANCE_MANAGER);
    this.rewards = reader(IncentiveContract.REWARDS);
  }

  private ContractReader reader(IncentiveContract contract) {
    return new ContractReader(chain, contracts.address(contract));
  }

  @Override
  public OperatorRegistry registry() {
    List<RegisteredOperator> all = new ArrayList<>();
    List<RegisteredOperator> page;
    do {
      int offset = all.size();
      page =
          registry.read(
              OPERATORS_ABI_TYPE,
              answer -> elements(answer, (tuple, i) -> operator(offset + i + 1L, tuple)),
              "operators(uint64,uint64)",
              Abi.big(offset),
              Abi.big(OPERATORS_PER_PAGE));
      all.addAll(page);
    } while (page.size() == OPERATORS_PER_PAGE);
    return new OperatorRegistry(all, Set.of());
  }

  private static <T> List<T> elements(Tuple answer, BiFunction<Tuple, Integer, T> convert) {
    Tuple[] array = answer.get(0);
    return IntStream.range(0, array.length).mapToObj(i -> convert.apply(array[i], i)).toList();
  }

  private static RegisteredOperator operator(long id, Tuple operator) {
    return new RegisteredOperator(
        id,
        Abi.account(operator, 0),
        Abi.account(operator, 3),
        new NetworkKey(Bytes.wrap(operator.get(5))),
        Abi.number(operator, 4),
        Abi.number(operator, 1),
        Abi.number(operator, 2));
  }

  @Override
  public OperatorId ownerAt(long id, Epoch epoch) {
    return registry.readAddress("ownerAt(uint64,uint48)", Abi.big(id), epoch.start());
  }

  @Override
  public Epoch firstEpoch() {
    return new Epoch(manager.readLong("firstEpoch()"));
  }

  @Override
  public Epoch nextEpoch() {
    return new Epoch(manager.readLong("nextEpoch()"));
  }

  @Override
  public Optional<AcceptedReport> accepted(Epoch epoch) {
    AcceptedReport report =
        manager.read(
            "(uint256,uint256,bytes32)",
            answer ->
                new AcceptedReport(
                    epoch, Abi.number(answer, 0), Abi.number(answer, 1), Bytes.wrap(answer.get(2))),
            "accepted(uint64)",
            epoch);
    return report.revision() == 0 ? Optional.empty() : Optional.of(report);
  }

  @Override
  public long claimableAt(Epoch epoch) {
    return manager.readLong("claimableAt(uint64)", epoch);
  }

  @Override
  public boolean isPaidByHand(long id, Epoch epoch) {
    return rewards.readBoolean("isPaidByHand(uint64,uint64)", epoch, Abi.big(id));
  }

  @Override
  public RewardParameters parameters(Epoch epoch) {
    return manager.read(
        CallAbi.PARAMETERS, EvmPerformanceReader::decodeParameters, "parametersOf(uint64)", epoch);
  }

  static RewardParameters decodeParameters(Tuple tuple) {
    return new RewardParameters(
        tuple.<Integer>get(0), tuple.<Long>get(2), tuple.<Long>get(3), tuple.get(4), tuple.get(5));
  }

  @Override
  public List<Claim> claims(OperatorId account, Epoch first, Epoch end) {
    List<Claim> claims = new ArrayList<>();
    boolean isOpenNetwork = contracts.addresses().containsKey(IncentiveContract.ADMISSION);
    int pageSize = isOpenNetwork ? OPEN_NETWORK_EPOCHS_PER_PAGE : Claim.MAX_EPOCHS_PER_CALL;
    for (long number = first.number(); number < end.number(); number += pageSize) {
      Epoch from = new Epoch(number);
      long count = Math.min(pageSize, end.number() - number);
      claims.addAll(
          rewards.read(
              CLAIMS_ABI_TYPE,
              answer -> elements(answer, (tuple, i) -> claim(account, from.plus(i), tuple)),
              "claimsOf(address,uint64,uint64)",
              account,
              from,
              Abi.big(count)));
    }
    return claims;
  }

  private static Claim claim(OperatorId account, Epoch epoch, Tuple tuple) {
    return new Claim(
        account,
        epoch,
        Abi.number(tuple, 0),
        Abi.number(tuple, 1),
        tuple.<Boolean>get(2),
        tuple.get(3),
        tuple.<Integer>get(4),
        decodeParameters(tuple.get(5)));
  }

  @Override
  public OperatorId recipient(OperatorId owner) {
    return rewards.recipient(owner);
  }

  @Override
  public boolean isPaused(IncentiveContract contract) {
    return reader(contract).readBoolean("paused()");
  }

  @Override
  public boolean hasRole(IncentiveContract contract, Role role, OperatorId account) {
    return reader(contract).readBoolean("hasRole(bytes32,address)", role.id(), account);
  }

  @Override
  public Bytes digest(RegistryMessage message) {
    return Digests.of(message, chain.chainId(), registry.address());
  }

  @Override
  public PenaltyReader penalties() {
    return new EvmPenaltyReader(chain, manager);
  }
}
