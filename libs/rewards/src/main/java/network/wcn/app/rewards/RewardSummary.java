package network.wcn.app.rewards;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.app.base.command.JsonObject;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Claim;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.incentive.OperatorUptime;
import network.wcn.domain.incentive.Penalty;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.RunningEpoch;
import network.wcn.domain.incentive.StakeLock;
import network.wcn.domain.incentive.UnpaidWeeks;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.port.incentive.PenaltyReader;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.incentive.StakingReader;

/**
 * A snapshot of one account's stake, rewards and penalties.
 *
 * @param weightAtStart the stake weight at the start of the current epoch, which determines whether
 *     that epoch is paid; includes backers' weight, and excludes weight delegated to others
 * @param nextLocks the locks whose weight counts for the account from the next epoch on
 * @param delegation empty unless the network is open
 * @param minStakeWeight the minimum weight for the next epoch
 * @param vesting the part of the lock that stays in a vesting contract
 * @param unpaidWeeks the weeks that the staking reward distributor has not paid yet
 * @param stakingRefusal why the distributor currently refuses to pay, for example because it is
 *     paused
 * @param claims the claims of the finished epochs in which the account owned an operator
 * @param payouts the payouts of those claims that are unpaid or among the last eight
 * @param currentEpoch the current epoch; empty if the account owns no registered operator
 * @param penalties that operator's penalties in the last four epochs
 * @param problems what could not be read or cannot be claimed, in plain words
 */
public record RewardSummary(
    OperatorId account,
    long now,
    StakeLock lock,
    BigInteger weightAtStart,
    List<StakeLock> nextLocks,
    Optional<DelegationSummary> delegation,
    BigInteger minStakeWeight,
    BigInteger vesting,
    UnpaidWeeks unpaidWeeks,
    Optional<IncentiveRefusal> stakingRefusal,
    List<Claim> claims,
    List<Payout> payouts,
    Optional<RunningEpoch> currentEpoch,
    List<Penalty> penalties,
    List<String> problems) {
  private static final int PENALTY_EPOCHS = 4;

  /**
   * How many recent claims have their payout read even if paid. Each payout costs a contract call,
   * and nodes read the summary every few minutes.
   */
  private static final int MAX_PAID_PAYOUTS = 8;

  public RewardSummary {
    nextLocks = List.copyOf(nextLocks);
    claims = List.copyOf(claims);
    payouts = List.copyOf(payouts);
    penalties = List.copyOf(penalties);
    problems = List.copyOf(problems);
  }

  /**
   * Reads the chain and asks the oracle.
   *
   * @param address a staking account, or the address of a registered operator in the cluster
   * @throws ChainException if the chain does not answer
   */
  public static RewardSummary read(
      IncentiveContracts contracts, OperatorId address, Optional<OracleClient> oracle) {
    long now = contracts.now();
    Epoch epoch = Epoch.at(now);
    List<String> problems = new ArrayList<>();
    Optional<PerformanceReader> performance = contracts.performance();
    OperatorRegistry registry =
        performance.map(PerformanceReader::registry).orElse(OperatorRegistry.EMPTY);
    Optional<RegisteredOperator> operator =
        registry.ownedBy(address).or(() -> registry.withClusterAddress(address));
    OperatorId account = operator.map(RegisteredOperator::owner).orElse(address);
    StakingReader staking = contracts.staking();
    Optional<IncentiveRefusal> stakingRefusal = stakingRefusal(staking, account);
    stakingRefusal.ifPresent(
        refusal -> problems.add("Staking rewards cannot be claimed: " + text(refusal) + "."));
    if (performance.filter(reader -> reader.isPaused(IncentiveContract.REWARDS)).isPresent()) {
      problems.add("Performance rewards cannot be claimed: their contract is paused.");
    }
    Optional<OpenNetworkReader> openNetwork = contracts.open();
    Optional<DelegationSummary> delegation =
        openNetwork.map(network -> DelegationSummary.read(network, account, now));
    BigInteger weightAtStart =
        delegation
            .map(summary -> summary.atStart().weight())
            .orElseGet(() -> staking.weightAt(account, epoch.start()));
    StakeLock lock = staking.lock(account);
    List<Claim> claims =
        performance.stream()
            .flatMap(reader -> reader.claims(account, reader.firstEpoch(), epoch).stream())
            .filter(claim -> claim.id() != 0)
            .toList();
    return new RewardSummary(
        account,
        now,
        lock,
        weightAtStart,
        delegation.map(summary -> summary.nextLocks(staking, lock)).orElse(List.of(lock)),
        delegation,
        minStakeWeight(contracts, epoch.plus(1)),
        staking.vesting(account),
        staking.unpaidWeeks(account),
        stakingRefusal,
        claims,
        payouts(openNetwork, claims),
        operator.map(ownOperator ->
            currentEpoch(
                performance.orElseThrow(),
                ownOperator,
                epoch,
                weightAtStart,
                openNetwork.isPresent() && isNewcomer(performance.orElseThrow(), account, epoch),
                oracle.flatMap(client -> samples(client, epoch, problems)))),
        operator
            .map(ownOperator -> penalties(performance.orElseThrow(), ownOperator.id(), epoch))
            .orElse(List.of()),
        problems);
  }

  private static List<Payout> payouts(Optional<OpenNetworkReader> openNetwork, List<Claim> claims) {
    return IntStream.range(0, claims.size())
        .filter(i -> !claims.get(i).isPaid() || i >= claims.size() - MAX_PAID_PAYOUTS)
        .mapToObj(i -> Payout.read(openNetwork, claims.get(i)))
        .toList();
  }

  /**
   * Returns whether the operator was still a candidate when the epoch began. Its claim then has no
   * operator ID.
   */
  private static boolean isNewcomer(PerformanceReader chain, OperatorId owner, Epoch epoch) {
    return chain.claims(owner, epoch, epoch.plus(1)).getFirst().id() == 0;
  }

  private static RunningEpoch currentEpoch(
      PerformanceReader chain,
      RegisteredOperator operator,
      Epoch epoch,
      BigInteger weightAtStart,
      boolean isNewcomer,
      Optional<EpochSamples> samples) {
    PenaltyReader penalties = chain.penalties();
    return new RunningEpoch(
        epoch,
        operator,
        chain.parameters(epoch),
        weightAtStart,
        samples.map(
            epochSamples -> new OperatorUptime(epoch, operator.id(), List.of(epochSamples))),
        samples.map(epochSamples -> epochSamples.auditsOf(operator.id())).orElse(AuditTally.NONE),
        penalties.rules(epoch),
        penalties.suspension(operator.id()).isSuspended(),
        isNewcomer);
  }

  private static List<Penalty> penalties(PerformanceReader chain, long id, Epoch running) {
    return IntStream.rangeClosed(1, PENALTY_EPOCHS)
        .mapToObj(weeks -> chain.penalties().penalty(running.plus(-weeks), id))
        .filter(penalty -> penalty.failedAuditsBps() > 0)
        .toList();
  }

  /**
   * Returns an epoch's minimum stake weight, or the default on a network without performance
   * rewards.
   */
  public static BigInteger minStakeWeight(IncentiveContracts contracts, Epoch epoch) {
    return contracts
        .performance()
        .map(reader -> reader.parameters(epoch).minStakeWeight())
        .orElse(RewardParameters.DEFAULT_MIN_STAKE_WEIGHT);
  }

  private static Optional<IncentiveRefusal> stakingRefusal(
      StakingReader staking, OperatorId account) {
    try {
      BigInteger _ = staking.claimable(account);
      return Optional.empty();
    } catch (IncentiveRefusedException refused) {
      return Optional.of(refused.refusal());
    }
  }

  /** Returns a refusal of the distributor in plain words. */
  public static String text(IncentiveRefusal refusal) {
    return refusal.error() == IncentiveError.PAUSED
        ? "the distributor is paused"
        : refusal.message();
  }

  private static Optional<EpochSamples> samples(
      OracleClient oracle, Epoch epoch, List<String> problems) {
    try {
      return Optional.of(oracle.samples(epoch));
    } catch (IOException e) {
      problems.add("This week's uptime is unknown: " + e.getMessage() + ".");
      return Optional.empty();
    }
  }

  public Epoch epoch() {
    return Epoch.at(now);
  }

  /**
   * Returns the first future epoch that starts with too little stake, assuming that locks and
   * backers do not change.
   */
  public Optional<Epoch> firstEpochBelowMinimum() {
    return StakeLock.firstEpochBelow(nextLocks, minStakeWeight, epoch().plus(1));
  }

  /** Returns the weight that counts for the account now. */
  public BigInteger weight() {
    return delegation
        .map(summary -> summary.current().weight())
        .orElseGet(() -> lock.weightAt(now));
  }

  /** Returns the account's share of a reward for the current epoch, after its backers' shares. */
  public BigInteger ownPartThisWeek(BigInteger reward) {
    return delegation.map(summary -> summary.atStart().ownersPart(reward)).orElse(reward);
  }

  /** Returns the account's share of a claim, if the claim is among the {@link #payouts}. */
  public Optional<BigInteger> ownPart(Claim claim) {
    return payouts.stream()
        .filter(payout -> payout.claim().equals(claim))
        .map(payout -> payout.partOf(account))
        .findFirst();
  }

  /** Returns the account's share of the claims that are due. */
  public BigInteger ownClaimable() {
    return Payout.partOf(account, payouts.stream().filter(payout -> payout.isDue(now)).toList());
  }

  /** Returns the total that the distributor owes, which may take several claims to collect. */
  public BigInteger stakingClaimable() {
    return unpaidWeeks.owed(now);
  }

  /** Returns the claims that are due, oldest first. */
  public List<Claim> dueClaims() {
    return claims.stream().filter(claim -> claim.refusal(now).isEmpty()).toList();
  }

  /** Returns when a penalty becomes final, if it can still be contested. */
  public Optional<Long> contestableUntil(Penalty penalty) {
    return claims.stream()
        .filter(claim -> claim.epoch().equals(penalty.epoch()))
        .map(Claim::claimableAt)
        .filter(end -> penalty.reviewRefusal(end, now).isEmpty())
        .findFirst();
  }

  /** Returns the summary as JSON. Amounts are strings of wei, being too large for JSON numbers. */
  public JsonObject json() {
    return new RewardJson(this).json();
  }

  /** Returns a lock as JSON. */
  public static JsonObject json(StakeLock lock, BigInteger vesting, long now) {
    return new JsonObject()
        .put("amount_wei", lock.amount().toString())
        .put("transferred_wei", lock.amount().subtract(vesting).toString())
        .put("vesting_wei", vesting.toString())
        .put("end", lock.end())
        .put("permanent_weeks", lock.permanentWeeks())
        .put("weight_wei", lock.weightAt(now).toString());
  }
}
