package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.oracle.rewards.RewardSummary;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Claim;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn operator claim}: collects the rewards of performance and of staking. */
@Command(
    name = "claim",
    description = "Collects all rewards that are due, for performance and for staking.")
public final class ClaimCommand implements Runnable {
  /**
   * 52 weeks at WalletConnect's distributor take 3,000,000, and more on a chain with many stakers.
   */
  private static final long STAKING_CLAIM_GAS = 6_000_000;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private IncentiveOptions incentives = new IncentiveOptions();

  @Option(names = "--epoch", description = "Only the performance reward of this epoch.")
  private @Nullable Integer epoch;

  @Override
  public void run() {
    incentives.run(
        change,
        session -> {
          if (epoch == null) {
            claimAll(session);
          } else {
            claimOne(
                session, change.output().checked(() -> new Epoch(Objects.requireNonNull(epoch))));
          }
        });
  }

  private void claimOne(IncentiveSession session, Epoch only) {
    List<Claim> claims = session.performance().claims(session.account(), only, only.plus(1));
    new Transactions(session, change)
        .add(new IncentiveCall.ClaimMany(List.of(only)))
        .send(text(session, claims), json(claims, BigInteger.ZERO));
  }

  private void claimAll(IncentiveSession session) {
    OperatorId account = session.account();
    RewardSummary summary = RewardSummary.read(session.contracts(), account, Optional.empty());
    if (!summary.account().equals(account)) {
      throw new CommandException(
          account
              + " is the node's account; rewards are claimed by its staking account "
              + summary.account());
    }
    summary.problems().forEach(change.output()::note);
    Transactions transactions = new Transactions(session, change);
    List<String> lines = new ArrayList<>();
    boolean claimsStaking =
        summary.stakingRefusal().isEmpty() && summary.stakingClaimable().signum() > 0;
    if (claimsStaking) {
      lines.addAll(claimStaking(session, summary, transactions));
    }
    List<Claim> due = payable(session, summary.due(), claimsStaking);
    for (List<Claim> batch :
        due.stream().gather(Gatherers.windowFixed(Claim.MAX_EPOCHS_PER_CALL)).toList()) {
      transactions.add(call(batch));
    }
    if (!due.isEmpty()) {
      lines.add(text(session, due));
    }
    if (lines.isEmpty()) {
      throw nothingDue(summary);
    }
    transactions.send(
        String.join("\n", lines),
        json(due, claimsStaking ? summary.stakingClaimable() : BigInteger.ZERO));
  }

  /** Adds as many claims as it takes, and returns what to tell about them. */
  private static List<String> claimStaking(
      IncentiveSession session, RewardSummary summary, Transactions transactions) {
    var call = new IncentiveCall.ClaimStakingRewards(summary.account());
    int count = summary.unpaidWeeks().claims(summary.now()).size();
    transactions.add(call);
    for (int i = 1; i < count; i++) {
      transactions.addFollowing(call, STAKING_CLAIM_GAS);
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "Claims "
            + RewardText.tokens(summary.stakingClaimable())
            + " for staking, to "
            + session.staking().recipient(summary.account())
            + (count == 1 ? "." : ". That takes " + count + " claims, since one covers 52 weeks."));
    if (summary.unpaidWeeks().isLastWeekUnfunded(summary.now())) {
      lines.add(
          "Nothing was paid in for last week. If that happens after your claim, you may get no part of it.");
    }
    return lines;
  }

  /**
   * Returns the oldest claims that the contract can pay. If that is none, the command fails with
   * the reason, unless it has staking rewards to collect.
   */
  private List<Claim> payable(IncentiveSession session, List<Claim> due, boolean claimsStaking) {
    if (due.isEmpty()) {
      return due;
    }
    Optional<IncentiveRefusal> refusal =
        session.contracts().refusal(session.account(), call(due.subList(0, 1)));
    if (refusal.isPresent()) {
      if (!claimsStaking) {
        throw IncentiveSession.explain(refusal.get());
      }
      change.output().note("Performance rewards have to wait: " + refusal.get().message() + ".");
      return List.of();
    }
    BigInteger funds = session.staking().balance(session.address(IncentiveContract.REWARDS));
    int count = due.size();
    while (Claim.total(due.subList(0, count)).compareTo(funds) > 0) {
      count--;
    }
    if (count < due.size()) {
      change
          .output()
          .note(
              RewardText.tokens(Claim.total(due.subList(count, due.size())))
                  + " for performance have to wait until the network's owner funds the contract.");
    }
    return due.subList(0, count);
  }

  private static IncentiveCall call(List<Claim> claims) {
    return new IncentiveCall.ClaimMany(claims.stream().map(Claim::epoch).toList());
  }

  private static CommandException nothingDue(RewardSummary summary) {
    if (summary.stakingRefusal().isPresent() && summary.stakingClaimable().signum() > 0) {
      IncentiveRefusal refusal = summary.stakingRefusal().get();
      return new CommandException(
          ExitStatus.FAILED,
          refusal.error().solidityName(),
          RewardText.tokens(summary.stakingClaimable())
              + " are owed for staking, but "
              + RewardSummary.text(refusal),
          null);
    }
    String cause =
        summary.claims().reversed().stream()
            .findFirst()
            .flatMap(claim -> claim.refusal(summary.now()))
            .map(IncentiveRefusal::message)
            .orElse("no week that has ended holds unpaid rewards for " + summary.account());
    return new CommandException(
        ExitStatus.FAILED,
        IncentiveError.NOTHING_TO_CLAIM.solidityName(),
        "nothing to claim: " + cause,
        null);
  }

  private static String text(IncentiveSession session, List<Claim> claims) {
    return "Claims "
        + RewardText.tokens(Claim.total(claims))
        + " for the performance in epoch "
        + claims.stream().map(claim -> claim.epoch().toString()).collect(Collectors.joining(", "))
        + ", to "
        + session.performance().recipient(session.account())
        + ".";
  }

  private static JsonObject json(List<Claim> claims, BigInteger staking) {
    return new JsonObject()
        .put("epochs", claims.stream().map(claim -> claim.epoch().number()).toList())
        .put("performance_wei", Claim.total(claims).toString())
        .put("staking_wei", staking.toString());
  }
}
