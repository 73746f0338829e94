package network.wcn.domain.open;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.membership.ContractView;

/**
 * The members and candidates of an open network at one moment, and the rules by which they come and
 * go. {@code Admission.sol} and {@code Enrolment.sol} follow the same.
 *
 * <p>Example: five members, of which one is suspended. It has to stay, since five is the minimum.
 * When a candidate has passed its probation, one migration moves the shards from one to the other.
 *
 * @param members in the order of their slots
 * @param candidates in the order of their applications; the cluster lists those that are joining
 * @param minWeight that of the running epoch
 */
public record Roster(
    long now,
    ContractView cluster,
    AdmissionRules rules,
    Progress progress,
    List<Standing> members,
    List<Standing> candidates,
    BigInteger minWeight,
    OracleQuorum quorum,
    boolean isPaused) {
  /** Fewer cannot hold five replicas, whatever the cluster's settings say. */
  public static final int MIN_MEMBERS = 5;

  public static final int MAX_DATA_BYTES = 1_024;

  /** How long after its probation a candidate may still pass it. */
  public static final Duration GRACE = Duration.ofDays(7);

  public Roster {
    members = List.copyOf(members);
    candidates = List.copyOf(candidates);
  }

  public List<Standing> everyone() {
    return Stream.concat(members.stream(), candidates.stream()).toList();
  }

  public Optional<Standing> find(OperatorId address) {
    return everyone().stream().filter(each -> each.address().equals(address)).findFirst();
  }

  public int minimum() {
    return Math.max(MIN_MEMBERS, cluster.settings().minOperators());
  }

  public long probationEnd(Standing candidate) {
    return candidate.appliedAt() + rules.probation().toSeconds();
  }

  /** Returns whether enough oracles have vouched for a candidate. */
  public boolean hasPassed(Standing candidate) {
    return candidate.oracles().size() >= quorum.required();
  }

  /** Returns whether a migration is giving a candidate its shards, or has just done so. */
  public boolean isJoining(Standing candidate) {
    return cluster.slotOf(candidate.address()).isPresent();
  }

  /** Returns why the facts say that an operator has to go, whatever is recorded. */
  public Exit dueExit(Standing operator) {
    if (operator.isSuspended()) {
      return Exit.SUSPENSION;
    }
    if (operator.weight().compareTo(minWeight) < 0) {
      return Exit.STAKE;
    }
    if (operator.recentScoreBps() < rules.minScoreBps()) {
      return Exit.LOW_SCORE;
    }
    boolean isOverdue = operator.isCandidate() && now >= probationEnd(operator) + GRACE.toSeconds();
    return isOverdue && !hasPassed(operator) ? Exit.PROBATION : Exit.NONE;
  }

  /**
   * Returns {@link #dueExit} by its former name.
   *
   * @deprecated use that
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public Exit ground(Standing operator) {
    return dueExit(operator);
  }

  /** Returns those for whom the facts differ from what is recorded. */
  public List<Standing> dueReviews() {
    return everyone().stream()
        .filter(each -> !isPaused && !each.exit().isFinal() && each.exit() != dueExit(each))
        .toList();
  }

  /** Returns the one step that is due. Migrations run one at a time. */
  public Step nextStep() {
    if (isPaused) {
      return new Step.Wait(IncentiveError.PAUSED.with());
    }
    if (progress.deadline() == 0) {
      return now < progress.restsUntil()
          ? new Step.Wait(IncentiveError.RESTING.with(progress.restsUntil()))
          : start();
    }
    if (!cluster.migration().isRunning()) {
      return new Step.Settle();
    }
    return now < progress.deadline()
        ? new Step.Wait(IncentiveError.MIGRATION_RUNS.with(progress.deadline()))
        : new Step.Abort(addresses(stalled()));
  }

  /**
   * Those that must go come first, and alone if they can, so that no candidate can hold them back.
   * The limit of newcomers does not hold for those without which no migration could end.
   */
  private Step start() {
    List<Standing> dropped = members.stream().filter(each -> each.exit().isDropped()).toList();
    Optional<Standing> leaver =
        members.stream()
            .filter(each -> each.exit() != Exit.NONE && !each.exit().isDropped())
            .findFirst();
    int staying = members.size() - dropped.size();
    int needed = Math.max(0, minimum() - staying);
    boolean isOptional =
        needed == 0 && dropped.isEmpty() && (leaver.isEmpty() || staying == minimum());
    List<Standing> joining =
        candidates.stream()
            .filter(each -> hasPassed(each) && dueExit(each) == Exit.NONE)
            .limit(isOptional ? 1 : needed)
            .toList();
    if (joining.size() < needed) {
      return new Step.Wait(IncentiveError.TOO_FEW_CANDIDATES.with(joining.size(), needed));
    }
    if (isOptional && joining.isEmpty()) {
      return new Step.Wait(IncentiveError.NOTHING_TO_DO.with());
    }
    if (isOptional && progress.newcomersAt(now) >= rules.newcomersPerEpoch()) {
      return new Step.Wait(IncentiveError.NEWCOMER_LIMIT.with(Epoch.at(now).end()));
    }
    Stream<Standing> relieved = leaver.stream().filter(_ -> staying + joining.size() > minimum());
    List<Standing> leaving = Stream.concat(dropped.stream(), relieved).toList();
    return heldUp().orElseGet(() -> new Step.Start(addresses(joining), addresses(leaving)));
  }

  /** The cluster starts no migration during maintenance, so that may last only until a deadline. */
  private Optional<Step> heldUp() {
    long limit = rules.deadline().toSeconds();
    if (cluster.maintenance().isEmpty()) {
      return Optional.empty();
    }
    if (progress.heldUpSince() == 0) {
      return Optional.of(new Step.NoticeMaintenance(now + limit));
    }
    long until = progress.heldUpSince() + limit;
    return now < until
        ? Optional.of(new Step.Wait(IncentiveError.HELD_UP_BY_MAINTENANCE.with(until)))
        : Optional.empty();
  }

  /**
   * Candidates that have not finished are out. So is the youngest such member, unless nobody has
   * finished: one at a time, since the cause may lie elsewhere.
   */
  private List<Standing> stalled() {
    boolean hasAnyFinished =
        !cluster.migration().pulling().equals(cluster.newestKeyspace().operators());
    Optional<Standing> youngest =
        members.stream()
            .filter(member -> hasAnyFinished && isCopying(member))
            .reduce((first, later) -> later.joinedAt() >= first.joinedAt() ? later : first);
    return Stream.concat(candidates.stream().filter(this::isCopying), youngest.stream()).toList();
  }

  private boolean isCopying(Standing operator) {
    return cluster.slotOf(operator.address()).stream()
        .anyMatch(cluster.migration().pulling()::contains);
  }

  private static List<OperatorId> addresses(List<Standing> operators) {
    return operators.stream().map(Standing::address).toList();
  }
}
