package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ADMIN;
import static network.wcn.adapter.evm.incentive.IncentiveChain.FIRST;
import static network.wcn.adapter.evm.incentive.IncentiveChain.ORACLE;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.Claim;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.RegistryMessage;
import network.wcn.domain.incentive.RegistryRules;
import network.wcn.domain.incentive.ReportRules;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.StakeLock;
import network.wcn.domain.incentive.StakeRules;
import network.wcn.domain.incentive.StakingRewards;

/**
 * Keeps the books of all contracts in memory. Verdicts and amounts come from the domain's rules.
 */
final class IncentiveModel {
  private final RegistryMessage.Verifier verifier;
  private final Map<OperatorId, BigInteger> balances = new HashMap<>();
  private final Map<OperatorId, NavigableMap<Long, StakeLock>> locks = new HashMap<>();
  private final NavigableMap<Long, OperatorRegistry> registries = new TreeMap<>();
  private final NavigableMap<Long, RewardParameters> parameters = new TreeMap<>();
  private final Map<Epoch, EpochReport> reports = new HashMap<>();
  private final Map<Epoch, AcceptedReport> accepted = new HashMap<>();
  private final Set<Epoch> voided = new HashSet<>();
  private final Set<List<Long>> paid = new HashSet<>();
  private final Map<Epoch, BigInteger> weeklyRewards = new HashMap<>();
  private final Map<OperatorId, Epoch> firstUnpaidWeeks = new HashMap<>();
  private BigInteger pool = BigInteger.ZERO;
  private Epoch next = FIRST;

  IncentiveModel(RegistryMessage.Verifier verifier) {
    this.verifier = verifier;
    registries.put(0L, OperatorRegistry.EMPTY);
    parameters.put(0L, IncentiveChain.PARAMETERS);
  }

  BigInteger balance(OperatorId account) {
    return balances.getOrDefault(account, BigInteger.ZERO);
  }

  void credit(OperatorId account, BigInteger amount) {
    balances.merge(account, amount, BigInteger::add);
  }

  void fund(BigInteger amount) {
    pool = pool.add(amount);
  }

  void inject(Epoch week, BigInteger amount) {
    weeklyRewards.merge(week, amount, BigInteger::add);
  }

  StakeLock lockAt(OperatorId account, long time) {
    var entry = locks.getOrDefault(account, new TreeMap<>()).floorEntry(time);
    return entry == null ? StakeLock.NONE : entry.getValue();
  }

  BigInteger weightAt(OperatorId account, long time) {
    return lockAt(account, time).weightAt(time);
  }

  BigInteger totalWeightAt(long time) {
    return locks.keySet().stream()
        .map(account -> weightAt(account, time))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  OperatorRegistry registryAt(long time) {
    return Objects.requireNonNull(registries.floorEntry(time)).getValue();
  }

  RewardParameters parameters(Epoch epoch) {
    return Objects.requireNonNull(parameters.floorEntry(epoch.number())).getValue();
  }

  Epoch nextEpoch() {
    return next;
  }

  long revision(Epoch epoch) {
    return Optional.ofNullable(accepted.get(epoch)).map(AcceptedReport::revision).orElse(0L);
  }

  Optional<IncentiveRefusal> attempt(OperatorId sender, IncentiveCall call, long now) {
    return switch (call) {
      case IncentiveCall.StakeCall stake -> stake(sender, stake, now);
      case IncentiveCall.RegistryCall change -> change(sender, change, now);
      case IncentiveCall.SubmitReport(var report, long revision) ->
          report(sender, report, revision, now);
      case IncentiveCall.VoidReport(var epoch) -> voidReport(sender, epoch, now);
      case IncentiveCall.RecordPayments(var epoch, var owners) ->
          recordPayment(owners.getFirst(), epoch, now);
      case IncentiveCall.ClaimMany(var epochs) -> pay(sender, epochs, now);
      case IncentiveCall.ClaimStakingRewards(var staker) -> share(staker, now);
      case IncentiveCall.ScheduleParameters(var scheduled) -> {
        parameters.put(Epoch.at(now).number() + 1, scheduled);
        yield Optional.empty();
      }
      default -> throw new IllegalArgumentException("not in the model: " + call);
    };
  }

  private Optional<IncentiveRefusal> stake(
      OperatorId sender, IncentiveCall.StakeCall call, long now) {
    StakeLock before = lockAt(sender, now);
    StakeRules rules = new StakeRules(before, now, StakeLock.INITIAL_MAX_LOCK_SECONDS);
    Optional<IncentiveRefusal> refusal = rules.refusal(call);
    if (refusal.isEmpty()) {
      StakeLock after = rules.after(call);
      locks.computeIfAbsent(sender, _ -> new TreeMap<>()).put(now, after);
      firstUnpaidWeeks.putIfAbsent(sender, Epoch.at(now - 1).plus(1));
      credit(sender, before.amount().subtract(after.amount()));
    }
    return refusal;
  }

  private Optional<IncentiveRefusal> share(OperatorId staker, long now) {
    Epoch week = firstUnpaidWeeks.get(staker);
    for (int i = 0;
        week != null && i < StakingRewards.MAX_WEEKS_PER_CLAIM && week.end() <= now;
        i++) {
      credit(
          staker,
          StakingRewards.share(
              weightAt(staker, week.start()),
              totalWeightAt(week.start()),
              weeklyRewards.getOrDefault(week, BigInteger.ZERO)));
      week = week.plus(1);
      firstUnpaidWeeks.put(staker, week);
    }
    return Optional.empty();
  }

  private Optional<IncentiveRefusal> change(
      OperatorId sender, IncentiveCall.RegistryCall call, long now) {
    OperatorRegistry registry = registryAt(now);
    Optional<IncentiveRefusal> refusal =
        new RegistryRules(registry, verifier, EpochReport.MAX_OPERATORS, now)
            .refusal(call, sender, sender.equals(ADMIN));
    if (refusal.isEmpty()) {
      registries.put(now, registry.after(call, now));
    }
    return refusal;
  }

  private Optional<IncentiveRefusal> report(
      OperatorId sender, EpochReport report, long revision, long now) {
    if (!sender.equals(ORACLE)) {
      return Optional.of(IncentiveError.MISSING_ROLE.with(sender, Role.ORACLE));
    }
    Epoch epoch = report.epoch();
    var rules =
        new ReportRules(
            next, revision(next.plus(-1)), parameters(epoch), registryAt(now).eligible(epoch));
    Optional<IncentiveRefusal> refusal =
        voided.contains(epoch)
            ? rules.refusalAfterVoid(report, revision, revision(epoch))
            : rules.refusal(report, revision, now);
    if (refusal.isEmpty()) {
      reports.put(epoch, report);
      accepted.put(epoch, new AcceptedReport(epoch, revision, now, Digests.of(report)));
      voided.remove(epoch);
      next = epoch.equals(next) ? epoch.plus(1) : next;
    }
    return refusal;
  }

  private Optional<IncentiveRefusal> voidReport(OperatorId sender, Epoch epoch, long now) {
    if (!sender.equals(ADMIN)) {
      return Optional.of(IncentiveError.MISSING_ROLE.with(sender, Role.GUARDIAN));
    }
    Optional<IncentiveRefusal> refusal = ReportRules.voidRefusal(epoch, claimableAt(epoch), now);
    if (refusal.isEmpty()) {
      voided.add(epoch);
      reports.remove(epoch);
    }
    return refusal;
  }

  private long claimableAt(Epoch epoch) {
    AcceptedReport report = accepted.get(epoch);
    return report == null || voided.contains(epoch) ? 0 : report.claimableAt();
  }

  private Optional<IncentiveRefusal> recordPayment(OperatorId owner, Epoch epoch, long now) {
    Claim claim = claim(owner, epoch);
    Optional<IncentiveRefusal> refusal = claim.refusal(now);
    if (refusal.isEmpty()) {
      paid.add(List.of(epoch.number(), claim.id()));
    }
    return refusal;
  }

  private Optional<IncentiveRefusal> pay(OperatorId sender, List<Epoch> epochs, long now) {
    Set<List<Long>> nowPaid = new HashSet<>(paid);
    BigInteger left = pool;
    for (Epoch epoch : epochs) {
      Claim claim = claim(sender, epoch, nowPaid);
      Optional<IncentiveRefusal> refusal = claim.refusal(now);
      if (refusal.isPresent()) {
        return refusal;
      }
      if (left.compareTo(claim.amount()) < 0) {
        return Optional.of(IncentiveError.INSUFFICIENT_REWARD_BALANCE.with(left, claim.amount()));
      }
      left = left.subtract(claim.amount());
      nowPaid.add(List.of(epoch.number(), claim.id()));
    }
    credit(sender, pool.subtract(left));
    pool = left;
    paid.addAll(nowPaid);
    return Optional.empty();
  }

  Claim claim(OperatorId account, Epoch epoch) {
    return claim(account, epoch, paid);
  }

  private Claim claim(OperatorId account, Epoch epoch, Set<List<Long>> paidSoFar) {
    long id = registryAt(epoch.start()).ownedBy(account).map(RegisteredOperator::id).orElse(0L);
    int score =
        reports.getOrDefault(epoch, EpochReport.of(epoch, List.of())).entries().stream()
            .filter(entry -> entry.id() == id)
            .mapToInt(EpochReport.Entry::scoreBps)
            .sum();
    return new Claim(
        account,
        epoch,
        claimableAt(epoch),
        id,
        paidSoFar.contains(List.of(epoch.number(), id)),
        weightAt(account, epoch.start()),
        score,
        parameters(epoch));
  }
}
