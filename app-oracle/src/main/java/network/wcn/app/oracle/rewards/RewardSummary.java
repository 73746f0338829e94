package network.wcn.app.oracle.rewards;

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
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.RunningEpoch;
import network.wcn.domain.incentive.StakeLock;
import network.wcn.domain.incentive.UnpaidWeeks;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.incentive.PenaltyReader;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.incentive.StakingReader;

/**
 * Where one staking account stands at one moment.
 *
 * @param weightAtStart at the start of the running epoch, which decides whether it is paid
 * @param minStakeWeight that of the next epoch
 * @param vesting the part of the lock that stays in a vesting contract
 * @param unpaidWeeks at the distributor
 * @param stakingRefusal why the distributor pays nothing at present, such as a pause
 * @param claims of the epochs that have ended and in which the account owned an operator
 * @param week empty if the account owns no registered operator
 * @param penalties of that operator, in the last four epochs
 * @param problems what could not be read or cannot be claimed, in plain words
 */
public record RewardSummary(
    OperatorId account,
    long now,
    StakeLock lock,
    BigInteger weightAtStart,
    BigInteger minStakeWeight,
    BigInteger vesting,
    UnpaidWeeks unpaidWeeks,
    Optional<IncentiveRefusal> stakingRefusal,
    List<Claim> claims,
    Optional<RunningEpoch> week,
    List<Penalty> penalties,
    List<String> problems) {
  private static final int PENALTY_EPOCHS = 4;

  public RewardSummary {
    claims = List.copyOf(claims);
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
    BigInteger weightAtStart = staking.weightAt(account, epoch.start());
    return new RewardSummary(
        account,
        now,
        staking.lock(account),
        weightAtStart,
        minStakeWeight(contracts, epoch.plus(1)),
        staking.vesting(account),
        staking.unpaidWeeks(account),
        stakingRefusal,
        performance
            .map(reader -> reader.claims(account, reader.firstEpoch(), epoch))
            .orElse(List.of())
            .stream()
            .filter(claim -> claim.id() != 0)
            .toList(),
        operator.map(own ->
            week(
                performance.orElseThrow(),
                own,
                epoch,
                weightAtStart,
                oracle.flatMap(client -> samples(client, epoch, problems)))),
        operator
            .map(own -> penalties(performance.orElseThrow(), own.id(), epoch))
            .orElse(List.of()),
        problems);
  }

  private static RunningEpoch week(
      PerformanceReader chain,
      RegisteredOperator operator,
      Epoch epoch,
      BigInteger weightAtStart,
      Optional<EpochSamples> samples) {
    Optional<PenaltyReader> penalties = chain.penalties();
    return new RunningEpoch(
        epoch,
        operator,
        chain.parameters(epoch),
        weightAtStart,
        samples.map(seen -> new OperatorUptime(epoch, operator.id(), List.of(seen))),
        samples.map(seen -> seen.auditsOf(operator.id())).orElse(AuditTally.NONE),
        penalties.map(reader -> reader.rules(epoch)).orElse(PenaltyRules.OFF),
        penalties.filter(reader -> reader.suspension(operator.id()).isSuspended()).isPresent());
  }

  private static List<Penalty> penalties(PerformanceReader chain, long id, Epoch running) {
    return chain.penalties().stream()
        .flatMap(reader ->
            IntStream.rangeClosed(1, PENALTY_EPOCHS)
                .mapToObj(weeks -> reader.penalty(running.plus(-weeks), id)))
        .filter(penalty -> penalty.failedAuditsBps() > 0)
        .toList();
  }

  /** Returns an epoch's minimum, or the whitepaper's on a network without performance rewards. */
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
   * Returns the first epoch to come that starts with too little stake, if the lock stays as it is.
   */
  public Optional<Epoch> firstEpochBelowMinimum() {
    return lock.firstEpochBelow(minStakeWeight, epoch().plus(1));
  }

  /** Returns all that the distributor owes, however many claims that takes. */
  public BigInteger stakingClaimable() {
    return unpaidWeeks.owed(now);
  }

  /** Returns the claims that are due, oldest first. */
  public List<Claim> due() {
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

  /** Returns the summary for programs. Amounts are strings of wei, too large for JSON's numbers. */
  public JsonObject json() {
    return new JsonObject()
        .put("account", account)
        .put("time", now)
        .put("epoch", epoch().number())
        .put("epoch_start", epoch().start())
        .put("epoch_end", epoch().end())
        .put(
            "stake",
            json(lock, vesting, now)
                .put("reward_wei", unpaidWeeks.running(now).toString())
                .put("weight_at_epoch_start_wei", weightAtStart.toString())
                .put("min_weight_wei", minStakeWeight.toString())
                .put("below_minimum_from_epoch", firstEpochBelowMinimum().map(Epoch::number))
                .put("below_minimum_from", firstEpochBelowMinimum().map(Epoch::start)))
        .put("operator", week.map(this::json))
        .put(
            "claimable",
            new JsonObject()
                .put("performance_wei", Claim.total(due()).toString())
                .put("staking_wei", stakingClaimable().toString())
                .put("staking_claims", unpaidWeeks.claims(now).size())
                .put(
                    "staking_refusal",
                    stakingRefusal.map(refusal -> refusal.error().solidityName())))
        .put("epochs", claims.stream().map(this::json).toList())
        .put(
            "penalties",
            penalties.stream()
                .map(penalty ->
                    PenaltyJson.of(penalty).put("contestable_until", contestableUntil(penalty)))
                .toList())
        .put("problems", problems);
  }

  /** Returns a lock for programs. */
  public static JsonObject json(StakeLock lock, BigInteger vesting, long now) {
    return new JsonObject()
        .put("amount_wei", lock.amount().toString())
        .put("transferred_wei", lock.amount().subtract(vesting).toString())
        .put("vesting_wei", vesting.toString())
        .put("end", lock.end())
        .put("permanent_weeks", lock.permanentWeeks())
        .put("weight_wei", lock.weightAt(now).toString());
  }

  private JsonObject json(RunningEpoch running) {
    JsonObject json =
        new JsonObject()
            .put("id", running.operator().id())
            .put("cluster_address", running.operator().clusterAddress())
            .put("network_key", running.operator().key())
            .put("paid_for_epoch", running.isPaid())
            .put("max_reward_wei", running.parameters().maxReward().toString())
            .put("reward_wei", running.reward().map(BigInteger::toString))
            .put("score_bps", running.scoreBps())
            .put("suspended", running.isSuspended())
            .put("audits", PenaltyJson.of(running.audits()));
    running
        .uptime()
        .ifPresent(uptime ->
            json.put("seconds_missed", uptime.unitsDown() * Epoch.UNIT_SECONDS)
                .put("seconds_observed", uptime.unitsObserved() * Epoch.UNIT_SECONDS)
                .put(
                    "outages",
                    uptime.outages().stream()
                        .map(outage ->
                            new JsonObject().put("start", outage.start()).put("end", outage.end()))
                        .toList())
                .put(
                    "hours",
                    IntStream.range(0, Epoch.HOURS)
                        .boxed()
                        .flatMap(hour ->
                            uptime.shareUp(hour).stream()
                                .mapToObj(up -> new JsonObject().put("hour", hour).put("up", up)))
                        .toList()));
    return json;
  }

  private JsonObject json(Claim claim) {
    return new JsonObject()
        .put("epoch", claim.epoch().number())
        .put("start", claim.epoch().start())
        .put("claimable_at", Optional.of(claim.claimableAt()).filter(time -> time != 0))
        .put("score_bps", claim.scoreBps())
        .put("amount_wei", claim.amount().toString())
        .put(
            "state",
            claim.refusal(now).map(refusal -> refusal.error().solidityName()).orElse("Claimable"));
  }
}
