package network.wcn.domain.open;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.membership.ContractView;

/**
 * The members and candidates of an open network at one moment, and the rules by which they join and
 * leave. {@code Admission.sol} and {@code Enrolment.sol} follow the same rules.
 *
 * <p>Example: one of five members is suspended. It must stay, because five is the minimum. Once a
 * candidate has passed its probation, one migration moves the suspended member's shards to it.
 *
 * @param members in the order of their slots
 * @param candidates in the order of their applications; the cluster lists those that are joining
 * @param minWeight the current epoch's minimum stake weight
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
  /** Five replicas need five members, whatever the cluster's settings say. */
  public static final int MIN_MEMBERS = 5;

  public static final int MAX_DATA_BYTES = 1_024;

  /** The extra time after a probation in which oracles may still vouch for the candidate. */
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

  /**
   * Returns the exit reason that follows from the operator's current state, regardless of the
   * recorded one.
   */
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

  /** Returns the operators whose recorded exit reason is out of date. */
  public List<Standing> dueReviews() {
    return everyone().stream().filter(each -> !isPaused && isReviewDue(each)).toList();
  }

  /**
   * Like {@link #dueReviews()}, for a caller that last saw the contract paused at {@code pausedAt}.
   * No oracle can vouch during a pause, and lifting one takes longer than the {@link #GRACE}, so
   * the grace period restarts afterwards. Contracts from version 5 on enforce this themselves.
   */
  public List<Standing> dueReviews(long pausedAt) {
    boolean isGraceOver = now >= pausedAt + GRACE.toSeconds();
    return dueReviews().stream()
        .filter(each -> isGraceOver || dueExit(each) != Exit.PROBATION)
        .toList();
  }

  boolean isReviewDue(Standing operator) {
    return !operator.exit().isFinal() && operator.exit() != dueExit(operator);
  }

  /** Returns whether a migration is taking a member's shards, or has just done so. */
  public boolean isBeingRemoved(Standing member) {
    return cluster.slotOf(member.address()).stream()
        .noneMatch(cluster.newestKeyspace().operators()::contains);
  }

  /** Returns the one step that is due. Migrations run one at a time. */
  public Step nextStep(Holders holders) {
    return new StepRules(this, holders).next();
  }
}
