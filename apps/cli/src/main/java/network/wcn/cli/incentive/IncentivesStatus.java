package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.adapter.evm.incentive.Governance;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.rewards.PenaltyJson;
import network.wcn.app.rewards.RulesText;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Claim;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.Penalty;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.StakingRewards;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.incentive.UtcTime;
import network.wcn.domain.open.Backing;
import network.wcn.domain.open.Standing;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.port.incentive.PenaltyReader;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.incentive.StakingReader;

/**
 * The report of {@code wcn admin incentives status}. The constructor reads all data from the chain.
 */
final class IncentivesStatus {
  private final List<String> lines = new ArrayList<>();
  private final JsonObject json = new JsonObject();

  IncentivesStatus(IncentiveSession session) {
    long now = session.contracts().now();
    Epoch currentEpoch = Epoch.at(now);
    lines.add(
        "Chain "
            + session.contracts().chainId()
            + ", epoch "
            + currentEpoch
            + " until "
            + UtcTime.text(currentEpoch.end()));
    json.put("chain_id", session.contracts().chainId()).put("epoch", currentEpoch.number());
    session
        .contracts()
        .addresses()
        .forEach((contract, address) -> {
          lines.add(String.format(Locale.ROOT, "  %-20s %s", contract.label(), address));
          json.put(contract.label() + "_address", address);
        });
    addGovernance(session);
    addStaking(session.staking(), currentEpoch);
    session
        .contracts()
        .performance()
        .ifPresent(performance -> {
          addReports(performance, currentEpoch);
          addReviews(performance, now);
          addPenalties(performance, currentEpoch);
          addFunds(session, performance, now);
          addOperators(session, performance, now);
        });
  }

  private void addGovernance(IncentiveSession session) {
    Governance governance = session.governance();
    List<IncentiveContract> ownContracts = governance.ownContracts();
    List<IncentiveContract> outdated =
        ownContracts.stream().filter(governance::isOutdated).toList();
    if (!outdated.isEmpty()) {
      lines.add(
          "Waiting for " + session.upgradeCommand() + ": " + RewardText.labels(outdated) + ".");
    }
    List<String> pendingAdmins =
        ownContracts.stream()
            .flatMap(contract -> governance.pendingAdmin(contract).stream())
            .map(OperatorId::toString)
            .distinct()
            .toList();
    pendingAdmins.forEach(
        account -> lines.add(account + " is offered the admin's roles, and has not accepted yet."));
    json.put("outdated", outdated.stream().map(IncentiveContract::label).toList())
        .put("pending_admins", pendingAdmins);
  }

  private void addStaking(StakingReader staking, Epoch currentEpoch) {
    BigInteger weight = staking.totalWeight();
    BigInteger rewards = staking.weeklyRewards(currentEpoch);
    BigInteger emission = StakingRewards.weeklyEmission(weight);
    lines.add(
        "Stakers have a total weight of "
            + Tokens.rounded(weight)
            + " and share "
            + Tokens.rounded(rewards)
            + " WCT this week; the emission curve gives "
            + Tokens.rounded(emission)
            + " WCT, a yield of "
            + Tokens.rounded(StakingRewards.yearlyYield(weight))
            + " %.");
    json.put("total_weight_wei", weight.toString())
        .put("staking_rewards_wei", rewards.toString())
        .put("emission_wei", emission.toString());
  }

  private void addReports(PerformanceReader performance, Epoch currentEpoch) {
    RewardParameters current = performance.parameters(currentEpoch);
    RewardParameters scheduled = performance.parameters(currentEpoch.plus(1));
    Epoch next = performance.nextEpoch();
    List<String> paused =
        Stream.of(
                IncentiveContract.REGISTRY,
                IncentiveContract.PERFORMANCE_MANAGER,
                IncentiveContract.REWARDS)
            .filter(performance::isPaused)
            .map(IncentiveContract::label)
            .toList();
    lines.add("This epoch: " + RulesText.of(current) + ".");
    if (!scheduled.equals(current)) {
      lines.add("From the next on: " + RulesText.of(scheduled) + ".");
    }
    lines.add(
        "The next report is that of epoch "
            + next
            + (next.number() < currentEpoch.number() ? ", due since " : ", due after ")
            + UtcTime.text(next.end())
            + ".");
    if (!paused.isEmpty()) {
      lines.add("Paused: " + String.join(", ", paused));
    }
    json.put("parameters", ParameterOptions.json(current))
        .put("next_parameters", ParameterOptions.json(scheduled))
        .put("next_report_epoch", next.number())
        .put("paused", paused);
  }

  private void addReviews(PerformanceReader performance, long now) {
    List<JsonObject> inReview = new ArrayList<>();
    List<Long> voided = new ArrayList<>();
    // Claims show when each epoch becomes claimable, whichever account is queried. One request
    // covers a year of epochs.
    for (Claim claim :
        performance.claims(OperatorId.ZERO, performance.firstEpoch(), performance.nextEpoch())) {
      Epoch epoch = claim.epoch();
      if (claim.claimableAt() == 0) {
        lines.add("The report of epoch " + epoch + " was voided, and none has replaced it.");
        voided.add(epoch.number());
      } else if (now < claim.claimableAt()) {
        long revision = performance.accepted(epoch).orElseThrow().revision();
        lines.add(
            "In review until %s: revision %s of epoch %s."
                .formatted(UtcTime.text(claim.claimableAt()), revision, epoch));
        inReview.add(
            new JsonObject()
                .put("epoch", epoch.number())
                .put("revision", revision)
                .put("claimable_at", claim.claimableAt()));
      }
    }
    json.put("reports_in_review", inReview).put("voided_epochs", voided);
  }

  private void addPenalties(PerformanceReader performance, Epoch currentEpoch) {
    PenaltyReader reader = performance.penalties();
    PenaltyRules current = reader.rules(currentEpoch);
    PenaltyRules scheduled = reader.rules(currentEpoch.plus(1));
    int oracles = reader.quorum().required();
    lines.add(
        "A report needs "
            + RewardText.count(oracles, "oracle")
            + ". This epoch, "
            + RulesText.of(current)
            + ".");
    if (!scheduled.equals(current)) {
      lines.add("From the next on, " + RulesText.of(scheduled) + ".");
    }
    List<JsonObject> announced = new ArrayList<>();
    List<String> suspended = new ArrayList<>();
    Epoch newest = performance.nextEpoch().plus(-1);
    for (RegisteredOperator operator : performance.registry().active()) {
      String name = "Operator " + operator.id() + " (" + operator.clusterAddress() + ")";
      Penalty penalty = reader.penalty(newest, operator.id());
      if (penalty.failedAuditsBps() > 0) {
        lines.add(name + ". " + PenaltyText.penalty(penalty));
        announced.add(PenaltyJson.of(penalty));
      }
      if (reader.suspension(operator.id()).isSuspended()) {
        lines.add(
            name + " is suspended. Remove it from the cluster by a migration, or reinstate it.");
        suspended.add(operator.clusterAddress().toString());
      }
    }
    json.put("required_oracles", oracles)
        .put("penalty_rules", PenaltyJson.of(current))
        .put("next_penalty_rules", PenaltyJson.of(scheduled))
        .put("penalties", announced)
        .put("suspended", suspended);
  }

  private void addFunds(IncentiveSession session, PerformanceReader performance, long now) {
    BigInteger balance = session.staking().balance(session.address(IncentiveContract.REWARDS));
    RewardDebts debts = RewardDebts.read(performance, now);
    BigInteger shortfall = debts.shortfall(balance);
    lines.add(
        "The rewards contract holds %s WCT and owes %s, of which %s can be claimed now.%s"
            .formatted(
                Tokens.rounded(balance),
                Tokens.rounded(debts.total()),
                Tokens.rounded(debts.due()),
                shortfall.signum() > 0 ? " It lacks " + RewardText.tokens(shortfall) + "." : ""));
    json.put("balance_wei", balance.toString())
        .put("owed_wei", debts.total().toString())
        .put("due_wei", debts.due().toString())
        .put("shortfall_wei", shortfall.toString());
  }

  private void addOperators(IncentiveSession session, PerformanceReader performance, long now) {
    List<RegisteredOperator> operators = performance.registry().active();
    RewardParameters nextParameters = performance.parameters(Epoch.at(now).plus(1));
    Optional<OpenNetworkReader> open = session.contracts().open();
    List<OperatorId> candidates =
        open.stream()
            .flatMap(network -> network.roster().candidates().stream())
            .map(Standing::address)
            .toList();
    BigInteger maxWeeklyCost =
        nextParameters.maxReward().multiply(BigInteger.valueOf(operators.size()));
    lines.add("A week costs at most " + Tokens.rounded(maxWeeklyCost) + " WCT.");
    lines.add(
        operators.size()
            + " operators are registered, with this stake weight at the next epoch's start:");
    List<JsonObject> rows = new ArrayList<>();
    for (RegisteredOperator operator : operators) {
      long start = Epoch.at(now).end();
      Optional<Backing> backing = open.map(network -> network.backing(operator.owner(), start));
      BigInteger weight =
          backing
              .map(Backing::weight)
              .orElseGet(() -> session.staking().weightAt(operator.owner(), start));
      boolean isCandidate = candidates.contains(operator.clusterAddress());
      lines.add(
          String.format(
              Locale.ROOT,
              "  %3d  %s  owner %s  %14s%s%s%s",
              operator.id(),
              operator.clusterAddress(),
              operator.owner(),
              Tokens.rounded(weight),
              backing
                  .filter(each -> !each.backers().isEmpty())
                  .map(each -> " (its own: " + Tokens.rounded(each.ownWeight()) + ")")
                  .orElse(""),
              nextParameters.isEnoughStake(weight) ? "" : "  too little",
              isCandidate ? "  candidate, not paid" : ""));
      rows.add(
          new JsonObject()
              .put("id", operator.id())
              .put("cluster_address", operator.clusterAddress())
              .put("owner", operator.owner())
              .put("network_key", operator.key())
              .put("next_weight_wei", weight.toString())
              .put("next_own_weight_wei", backing.map(each -> each.ownWeight().toString()))
              .put("candidate", open.map(_ -> isCandidate)));
    }
    json.put("max_weekly_cost_wei", maxWeeklyCost.toString()).put("operators", rows);
  }

  void print(Output output) {
    output.answer(String.join("\n", lines), json);
  }
}
