package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.Function;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveContract;

/** An external function of a deployed contract, as the compiler's ABI lists it. */
record ContractFunction(
    String contract, OperatorId address, Function abi, List<String> parameters, boolean isView) {
  private static final Map<String, IncentiveContract> ARTIFACTS =
      Map.of(
          "Admission", IncentiveContract.ADMISSION,
          "Delegation", IncentiveContract.DELEGATION,
          "NodePerformanceRewards", IncentiveContract.REWARDS,
          "OperatorRegistry", IncentiveContract.REGISTRY,
          "PerformanceManager", IncentiveContract.PERFORMANCE_MANAGER,
          "StakeGovernor", IncentiveContract.GOVERNOR,
          "StakeWeight", IncentiveContract.STAKE_WEIGHT,
          "StakingRewardDistributor", IncentiveContract.DISTRIBUTOR,
          "TestToken", IncentiveContract.TOKEN,
          "TimelockController", IncentiveContract.TIMELOCK);

  /** Returns the functions of all contracts of a network. */
  static List<ContractFunction> allOf(OpenChain open) {
    List<ContractFunction> all = new ArrayList<>(read("Cluster", open.cluster));
    new TreeMap<>(ARTIFACTS)
        .forEach((name, contract) -> all.addAll(read(name, open.chain.address(contract))));
    return all;
  }

  String name() {
    return abi.getName();
  }

  @Override
  public String toString() {
    return contract + "." + abi.getCanonicalSignature();
  }

  private static List<ContractFunction> read(String contract, OperatorId address) {
    try {
      return new ObjectMapper()
          .readTree(Path.of("contracts/artifacts", contract + ".json").toFile())
          .path("abi")
          .valueStream()
          .filter(entry -> entry.path("type").asText().equals("function"))
          .map(entry -> of(contract, address, entry))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ContractFunction of(String contract, OperatorId address, JsonNode entry) {
    JsonNode inputs = entry.path("inputs");
    return new ContractFunction(
        contract,
        address,
        Function.parse(entry.path("name").asText() + types(inputs)),
        inputs.valueStream().map(input -> input.path("name").asText()).toList(),
        !entry.path("stateMutability").asText().endsWith("payable"));
  }

  private static String types(JsonNode inputs) {
    return inputs
        .valueStream()
        .map(input -> input.path("type").asText().replace("tuple", types(input.path("components"))))
        .collect(Collectors.joining(",", "(", ")"));
  }
}
