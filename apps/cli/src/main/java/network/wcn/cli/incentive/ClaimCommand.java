package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.rewards.Payout;
import network.wcn.app.rewards.RewardSummary;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.port.incentive.PerformanceReader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn operator claim}: collects performance rewards and staking rewards. */
@Command(
    name = "claim",
    description =
        "Collects all rewards that are due, for performance, as a backer and for staking.")
public final class ClaimCommand implements Runnable {
  /**
   * The gas assumed for one staking claim. Claiming 52 weeks at WalletConnect's distributor takes
   * 3,000,000 gas, and more on a chain with many stakers.
   */
  private static final long STAKING_CLAIM_GAS = 6_000_000;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private IncentiveOptions incentives = new IncentiveOptions();

  @Option(names = "--epoch", description = "Claim only the performance reward for this epoch.")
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

  private void claimOne(IncentiveSession session, Epoch claimedEpoch) {
    OperatorId account = session.account();
    PerformanceReader rewards = session.performance();
    Optional<OpenNetworkReader> openNetwork = session.contracts().open();
    Payout ownPayout =
        Payout.read(
            openNetwork, rewards.claims(account, claimedEpoch, claimedEpoch.plus(1)).getFirst());
    Optional<Payout> backerPayout =
        openNetwork.flatMap(network -> Payout.asBacker(network, rewards, account, claimedEpoch));
    long now = session.contracts().now();
    List<Payout> due =
        Stream.concat(Stream.of(ownPayout), backerPayout.stream())
            .filter(each -> each.isDue(now))
            .toList();
    // If neither is due, try the likelier claim, so that the contract's refusal explains why.
    boolean ownsNoOperator = ownPayout.claim().id() == 0;
    Payout likelier = backerPayout.filter(_ -> ownsNoOperator).orElse(ownPayout);
    var claims = new PerformanceClaims(account, due.isEmpty() ? List.of(likelier) : due);
    Transactions transactions = new Transactions(session, change);
    claims.calls().forEach(transactions::add);
    transactions.send(
        String.join("\n", claims.lines(rewards)), claims.json().put("staking_wei", "0"));
  }

  private void claimAll(IncentiveSession session) {
    OperatorId account = session.account();
    RewardSummary summary = RewardSummary.read(session.contracts(), account, Optional.empty());
    if (!summary.account().equals(account)) {
      throw new CommandException(
          account
              + " is the node's account; claim rewards with its staking account "
              + summary.account());
    }
    summary.problems().forEach(change.output()::note);
    Transactions transactions = new Transactions(session, change);
    List<String> lines = new ArrayList<>();
    boolean claimsStaking =
        summary.stakingRefusal().isEmpty() && summary.stakingClaimable().signum() > 0;
    if (claimsStaking) {
      lines.addAll(addStakingClaims(session, summary, transactions));
    }
    List<Payout> payouts = new ArrayList<>(summary.payouts());
    payouts.addAll(Payout.asBacker(session.contracts(), account, summary.now()));
    payouts.sort(Comparator.comparingLong(payout -> payout.claim().epoch().number()));
    List<Payout> due =
        payouts.stream()
            .filter(each -> each.isDue(summary.now()) && isWorthClaiming(each, account))
            .toList();
    var claims = new PerformanceClaims(account, payable(session, due, claimsStaking));
    claims.calls().forEach(transactions::add);
    session.contracts().performance().map(claims::lines).ifPresent(lines::addAll);
    if (lines.isEmpty()) {
      throw nothingDue(summary, payouts);
    }
    BigInteger staking = claimsStaking ? summary.stakingClaimable() : BigInteger.ZERO;
    transactions.send(
        String.join("\n", lines), claims.json().put("staking_wei", staking.toString()));
  }

  /**
   * Returns whether the account gains from a payout. A backer without a share should not pay the
   * fee for the others.
   */
  private static boolean isWorthClaiming(Payout payout, OperatorId account) {
    return payout.claim().account().equals(account) || payout.partOf(account).signum() > 0;
  }

  /** Adds as many staking claims as needed, and returns the lines of their preview. */
  private static List<String> addStakingClaims(
      IncentiveSession session, RewardSummary summary, Transactions transactions) {
    var call = new IncentiveCall.ClaimStakingRewards(summary.account());
    int count = summary.unpaidWeeks().claims(summary.now()).size();
    transactions.add(call);
    for (int i = 1; i < count; i++) {
      transactions.addDependent(call, STAKING_CLAIM_GAS);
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
          "Last week's staking rewards have not been funded. If they are funded after your"
              + " claim, you may miss your share.");
    }
    return lines;
  }

  /**
   * Returns the oldest claims that the contract can pay. If it can pay none, the command fails with
   * the reason, unless it has staking rewards to collect.
   */
  private List<Payout> payable(IncentiveSession session, List<Payout> due, boolean claimsStaking) {
    if (due.isEmpty()) {
      return due;
    }
    IncentiveCall first =
        new PerformanceClaims(session.account(), due.subList(0, 1)).calls().getFirst();
    Optional<IncentiveRefusal> refusal = session.contracts().refusal(session.account(), first);
    if (refusal.isPresent()) {
      if (!claimsStaking) {
        throw IncentiveSession.explain(refusal.get());
      }
      change.output().note("Performance rewards have to wait: " + refusal.get().message() + ".");
      return List.of();
    }
    BigInteger funds = session.staking().balance(session.address(IncentiveContract.REWARDS));
    int count = due.size();
    while (Payout.total(due.subList(0, count)).compareTo(funds) > 0) {
      count--;
    }
    if (count < due.size()) {
      change
          .output()
          .note(
              RewardText.tokens(Payout.total(due.subList(count, due.size())))
                  + " for performance have to wait until the network's owner funds the contract.");
    }
    return due.subList(0, count);
  }

  private static CommandException nothingDue(RewardSummary summary, List<Payout> payouts) {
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
        payouts.reversed().stream()
            .findFirst()
            .flatMap(payout -> payout.claim().refusal(summary.now()))
            .map(IncentiveRefusal::message)
            .orElse("no week that has ended holds unpaid rewards for " + summary.account());
    return new CommandException(
        ExitStatus.FAILED,
        IncentiveError.NOTHING_TO_CLAIM.solidityName(),
        "nothing to claim: " + cause,
        null);
  }
}
