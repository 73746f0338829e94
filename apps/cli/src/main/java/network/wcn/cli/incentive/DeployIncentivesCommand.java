package network.wcn.cli.incentive;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.IncentiveDeployment;
import network.wcn.adapter.evm.transaction.PlannedTransaction;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.rewards.PenaltyJson;
import network.wcn.app.rewards.RulesText;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.FeeCheck;
import network.wcn.cli.wiring.ChainAccess;
import network.wcn.cli.wiring.IncentiveAccess;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.incentive.IncentiveContracts;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code wcn admin incentives deploy}: previews the cost, deploys the rewards contracts, and sets
 * their penalties and roles.
 */
@Command(
    name = "deploy",
    description = "Deploys the registry, the performance manager and the rewards.")
final class DeployIncentivesCommand implements Runnable {
  /** The gas assumed for setting the penalties, granting a role or proposing an admin. */
  private static final long SETUP_GAS = 75_000;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private ParameterOptions parameterOptions = new ParameterOptions();

  @Option(
      names = "--oracle",
      required = true,
      paramLabel = "ADDRESS",
      description = "Account that is allowed to submit reports.")
  private OperatorId oracle = OperatorId.ZERO;

  @Option(
      names = "--admin",
      paramLabel = "ADDRESS",
      description =
          "Admin account, which may be a timelock. The deployer remains admin until this"
              + " account runs accept-admin.")
  private @Nullable OperatorId admin;

  @Option(
      names = "--guardian",
      paramLabel = "ADDRESS",
      description = "Account that can void a report during its review period.")
  private List<OperatorId> guardians = List.of();

  @Option(
      names = "--pauser",
      paramLabel = "ADDRESS",
      description = "Account that can pause the contracts, but not resume them.")
  private List<OperatorId> pausers = List.of();

  @Option(
      names = "--registry-manager",
      paramLabel = "ADDRESS",
      description = "Account that can register and remove operators.")
  private List<OperatorId> registryManagers = List.of();

  @Option(
      names = "--distributor-address",
      paramLabel = "ADDRESS",
      description =
          "Use this distributor's token and stake. Default on OP Mainnet: WalletConnect's.")
  private @Nullable String distributor;

  @Option(
      names = "--test-token",
      description = "Deploy a token, StakeWeight and a distributor too.")
  private boolean hasTestToken;

  @Override
  public void run() {
    RewardParameters parameters = parameterOptions.initial(change.output());
    if (hasTestToken && distributor != null) {
      throw change.output().wrongUsage("pass only one of --test-token or --distributor-address");
    }
    IncentiveSession.requireNonZero(
        change.output(),
        Stream.concat(
            Stream.of(oracle, admin).filter(Objects::nonNull),
            roleHolders().values().stream().flatMap(List::stream)));
    ChainAccess access = change.stakingAccess();
    OperatorId sender = access.signer().orElseThrow(change::noAccount).account();
    try (EvmConnection chain = access.connect()) {
      deploy(chain, sender, parameters);
    }
  }

  private void deploy(EvmConnection chain, OperatorId sender, RewardParameters parameters) {
    OperatorId finalAdmin = Objects.requireNonNullElse(admin, sender);
    Optional<OperatorId> existingDistributor =
        hasTestToken
            ? Optional.empty()
            : Optional.of(
                IncentiveOptions.distributor(change, distributor, chain)
                    .orElseThrow(() ->
                        change
                            .output()
                            .wrongUsage(
                                "no staking contracts are known on chain "
                                    + chain.chainId()
                                    + ": pass --distributor-address or --test-token")));
    String stakeText =
        existingDistributor
            .map(address ->
                "the token "
                    + IncentiveAccess.ofDistributor(chain, address)
                        .addresses()
                        .get(IncentiveContract.TOKEN)
                    + " and the stake of the distributor "
                    + address)
            .orElse("a new test token, all of which the admin gets, with its own stake");
    JsonObject json =
        new JsonObject()
            .put("chain_id", chain.chainId())
            .put("admin", finalAdmin)
            .put("admin_must_accept", !finalAdmin.equals(sender))
            .put("oracle", oracle)
            .put("parameters", ParameterOptions.json(parameters))
            .put("penalty_rules", PenaltyJson.of(PenaltyRules.DEFAULT));
    var deployment = new IncentiveDeployment(chain, sender, progress(json));
    List<IncentiveCall> setupCalls = setupCalls(sender);
    String text =
        String.join(
            "\n",
            "Deploys performance rewards on chain "
                + chain.chainId()
                + ", paid for by "
                + sender
                + ".",
            "  They use " + stakeText + ".",
            "  " + describeRoles(sender),
            "  From the next epoch on: " + RulesText.of(parameters) + ".",
            "  Penalties: " + RulesText.of(PenaltyRules.DEFAULT) + ".",
            FeeCheck.check(chain, sender, plan(deployment, sender, setupCalls.size()), json));
    if (!Transactions.previewAndConfirm(change, text, json)) {
      return;
    }
    OperatorId rewards =
        change.send(
            sender,
            () ->
                deployment.deployRewards(
                    existingDistributor.orElseGet(() -> deployment.deployTestStaking(finalAdmin)),
                    oracle,
                    parameters));
    change.output().printText("REWARDS_CONTRACT_ADDRESS=" + rewards);
    setUp(chain, rewards, setupCalls);
    change.finish(
        json,
        "done",
        "Next: wcn admin incentives register for each operator, then wcn admin incentives fund."
            + (finalAdmin.equals(sender)
                ? ""
                : "\nYou are the admin until "
                    + finalAdmin
                    + " runs wcn admin incentives accept-admin."));
  }

  private IncentiveDeployment.Listener progress(JsonObject json) {
    return (contract, address, gasUsed) -> {
      change
          .output()
          .note(
              String.format(
                  Locale.ROOT, "%s is at %s, for %,d gas.", contract.label(), address, gasUsed));
      json.put(contract.label() + "_address", address);
    };
  }

  private List<IncentiveContract> contracts() {
    return hasTestToken
        ? List.copyOf(EnumSet.range(IncentiveContract.TOKEN, IncentiveContract.REWARDS))
        : List.of(
            IncentiveContract.REGISTRY,
            IncentiveContract.PERFORMANCE_MANAGER,
            IncentiveContract.REWARDS);
  }

  private Map<Role, List<OperatorId>> roleHolders() {
    return new EnumMap<>(
        Map.of(
            Role.GUARDIAN,
            guardians,
            Role.PAUSER,
            pausers,
            Role.REGISTRY_MANAGER,
            registryManagers));
  }

  private String describeRoles(OperatorId sender) {
    StringBuilder text = new StringBuilder("Admin: " + sender);
    if (admin != null && !admin.equals(sender)) {
      text.append(", until ").append(admin).append(" accepts");
    }
    text.append(". Oracle: ").append(oracle).append(".");
    roleHolders()
        .forEach((role, accounts) ->
            accounts.forEach(
                account -> text.append("\n  Role %s: %s.".formatted(role.label(), account))));
    return text.toString();
  }

  private List<IncentiveCall> setupCalls(OperatorId sender) {
    List<IncentiveCall> calls = new ArrayList<>();
    calls.add(new IncentiveCall.SchedulePenaltyRules(PenaltyRules.DEFAULT));
    for (IncentiveContract contract : contracts()) {
      roleHolders()
          .forEach((role, accounts) -> {
            if (role.existsIn(contract)) {
              accounts.forEach(id ->
                  calls.add(new IncentiveCall.SetRole(contract, role, id, /* isGranted= */ true)));
            }
          });
      if (admin != null && !admin.equals(sender) && Role.ADMIN.existsIn(contract)) {
        calls.add(new IncentiveCall.ProposeAdmin(contract, admin));
      }
    }
    return calls;
  }

  private List<PlannedTransaction> plan(
      IncentiveDeployment deployment, OperatorId sender, int setupCallCount) {
    List<PlannedTransaction> plan = new ArrayList<>();
    contracts().forEach(contract -> plan.addAll(deployment.plan(contract)));
    plan.addAll(
        Collections.nCopies(
            setupCallCount, PlannedTransaction.call(sender, Bytes.empty()).assuming(SETUP_GAS)));
    return plan;
  }

  private void setUp(EvmConnection chain, OperatorId rewards, List<IncentiveCall> calls) {
    try {
      IncentiveContracts contracts = IncentiveAccess.ofRewards(chain, rewards);
      List<CallReceipt> _ =
          change
              .output()
              .during(
                  "Setting the penalties and roles",
                  () -> calls.stream().map(contracts::submit).toList());
    } catch (ChainException e) {
      throw new CommandException(
          "the contracts are deployed at %s, but penalties or roles are missing (%s). Do not deploy again: set them with wcn admin incentives penalties, role and transfer-admin"
              .formatted(rewards, e.getMessage()),
          e);
    }
  }
}
