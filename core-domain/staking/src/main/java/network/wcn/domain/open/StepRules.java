package network.wcn.domain.open;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.membership.SlotMask;

/**
 * Chooses the next step of an open network, as {@code Admission.sol} and its planner do.
 *
 * <p>A member is <em>stalled</em> if it was blamed for an overdue migration. Stalled and expelled
 * members are <em>dropped</em>: removed without waiting for them. A member is <em>unproven</em>
 * until it has completed an epoch with the minimum score and no failed audit; see {@link Holders}.
 */
record StepRules(Roster roster, Holders holders) {
  /** More candidates would not fit into one transaction. */
  private static final int MAX_JOINING = 5;

  Step next() {
    Progress progress = roster.progress();
    if (roster.isPaused()) {
      return waitFor(IncentiveError.PAUSED);
    }
    boolean isBetweenMigrations = progress.deadline() == 0;
    if (isBetweenMigrations) {
      return roster.now() < progress.restsUntil()
          ? waitFor(IncentiveError.RESTING, progress.restsUntil())
          : start();
    }
    if (!roster.cluster().migration().isRunning()) {
      return new Step.Settle();
    }
    return roster.now() < progress.deadline()
        ? waitFor(IncentiveError.MIGRATION_RUNS, progress.deadline())
        : new Step.Abort(addresses(stalled()));
  }

  /**
   * Plans the next migration. Removals come first, and without any joiner if possible, so that no
   * candidate can delay them. The epoch's newcomer limit does not apply to joiners that are needed
   * for any migration to finish.
   */
  private Step start() {
    List<Standing> dropped = dropped();
    Optional<Standing> leaver = leaver();
    if (leaver.filter(roster::isReviewDue).isPresent()) {
      return waitFor(IncentiveError.REVIEW_DUE, leaver.get().address());
    }
    int stayingCount = roster.members().size() - dropped.size();
    int neededJoiners = Math.max(0, roster.minimum() - stayingCount);
    if (neededJoiners > MAX_JOINING) {
      return waitFor(IncentiveError.TOO_MANY_UNPROVEN);
    }
    boolean isJoinOptional =
        neededJoiners == 0
            && dropped.isEmpty()
            && (leaver.isEmpty() || stayingCount == roster.minimum());
    List<Standing> joining =
        roster.candidates().stream()
            .filter(roster::hasPassed)
            .limit(isJoinOptional ? 1 : neededJoiners)
            .toList();
    Stream<Standing> permittedLeaver =
        leaver.stream().filter(unused -> stayingCount + joining.size() > roster.minimum());
    List<Standing> leaving = Stream.concat(dropped.stream(), permittedLeaver).toList();
    return waitForCandidates(joining, neededJoiners, isJoinOptional)
        .or(() -> waitForProvenMembers(joining, leaving))
        .or(() -> leaving.isEmpty() ? waitForMemberStake() : Optional.empty())
        .or(this::maintenanceDelay)
        .orElseGet(() -> new Step.Start(addresses(joining), addresses(leaving)));
  }

  /**
   * Returns the members that no migration may wait for. More than a minority can be dropped only by
   * a vote.
   */
  private List<Standing> dropped() {
    boolean areFewStalled = members(each -> each.exit() == Exit.STALLED).size() <= Holders.MINORITY;
    return members(each -> areFewStalled ? each.exit().isDropped() : each.exit() == Exit.EXPELLED);
  }

  /**
   * Returns the next member to remove. Members that are not dropped leave one at a time, unproven
   * ones first because they block candidates.
   */
  private Optional<Standing> leaver() {
    return members(each -> each.exit() == Exit.LEFT || isRemovable(each)).stream()
        .min(Comparator.comparing(holders::isProven));
  }

  /**
   * Returns whether a member can be removed for a reversible reason. If half of the members or more
   * are failing, the cause probably lies elsewhere and the rest could not take their data, so none
   * is removed for failing.
   */
  private boolean isRemovable(Standing member) {
    return member.exit() != Exit.NONE
        && !member.exit().isFinal()
        && !holders.awaitsReport()
        && roster.now() >= holders.graceEnd(member, roster.rules())
        && (!isFailing(member)
            || 2 * members(StepRules::isFailing).size() < roster.members().size());
  }

  private static boolean isFailing(Standing member) {
    return member.exit() == Exit.SUSPENSION || member.exit() == Exit.LOW_SCORE;
  }

  private Optional<Step> waitForCandidates(
      List<Standing> joining, int neededJoiners, boolean isJoinOptional) {
    Optional<Standing> awaitingReview = joining.stream().filter(roster::isReviewDue).findFirst();
    if (awaitingReview.isPresent()) {
      return Optional.of(waitFor(IncentiveError.REVIEW_DUE, awaitingReview.get().address()));
    }
    if (joining.size() < neededJoiners) {
      return Optional.of(waitFor(IncentiveError.TOO_FEW_CANDIDATES, joining.size(), neededJoiners));
    }
    if (isJoinOptional && joining.isEmpty()) {
      return Optional.of(waitFor(IncentiveError.NOTHING_TO_DO));
    }
    return isJoinOptional
            && roster.progress().newcomersAt(roster.now()) >= roster.rules().newcomersPerEpoch()
        ? Optional.of(waitFor(IncentiveError.NEWCOMER_LIMIT, Epoch.at(roster.now()).end()))
        : Optional.empty();
  }

  private Optional<Step> waitForProvenMembers(List<Standing> joining, List<Standing> leaving) {
    int unproven = members(each -> !holders.isProven(each) && !leaving.contains(each)).size();
    return !joining.isEmpty() && unproven + joining.size() > Holders.maxUnproven(roster.rules())
        ? Optional.of(waitFor(IncentiveError.TOO_MANY_UNPROVEN))
        : Optional.empty();
  }

  /**
   * Blocks growth while a member lacks stake, because that stake may have moved to the candidate.
   * Also checks suspended members, because a recorded suspension hides a lack of stake.
   */
  private Optional<Step> waitForMemberStake() {
    return members(each -> each.exit() == Exit.STAKE || each.exit() == Exit.SUSPENSION).stream()
        .filter(member -> member.weight().compareTo(roster.minWeight()) < 0)
        .findFirst()
        .map(member -> waitFor(IncentiveError.MEMBER_LACKS_STAKE, member.address()));
  }

  /**
   * Returns the step that maintenance forces, if any. The cluster starts no migration during
   * maintenance, so maintenance may delay one only until a deadline. The deadline is set by a
   * {@link Step.NoticeMaintenance}. An unused notice expires, so that it cannot cut a later
   * maintenance short.
   */
  private Optional<Step> maintenanceDelay() {
    Optional<OperatorId> holder = roster.cluster().maintenance();
    if (members(each -> holder.equals(Optional.of(each.address())) && !each.exit().isDropped())
        .isEmpty()) {
      return Optional.empty();
    }
    long maxDelaySeconds = roster.rules().deadline().toSeconds();
    long until = roster.progress().heldUpSince() + maxDelaySeconds;
    if (roster.now() < until) {
      return Optional.of(waitFor(IncentiveError.HELD_UP_BY_MAINTENANCE, until));
    }
    return roster.now() > until + maxDelaySeconds
        ? Optional.of(new Step.NoticeMaintenance(roster.now() + maxDelaySeconds))
        : Optional.empty();
  }

  /**
   * Returns the operators to remove for an overdue migration: all candidates that are still
   * copying, and at most one member.
   */
  private List<Standing> stalled() {
    return Stream.concat(roster.candidates().stream().filter(this::isCopying), blamed().stream())
        .toList();
  }

  /**
   * Returns the member to blame for an overdue migration. The suspects are the members that are
   * late or stalled. A member is blamed only if the suspects are a minority, and fewer proven
   * members are suspects than have finished. Reports of unproven members are not trusted. Only the
   * newest late member is blamed, because one may have delayed the other.
   */
  private Optional<Standing> blamed() {
    List<Standing> late = members(each -> isCopying(each) && each.exit() != Exit.EXPELLED);
    List<Standing> suspects = members(each -> late.contains(each) || each.exit() == Exit.STALLED);
    List<Standing> finished =
        members(
            each -> isIn(roster.cluster().newestKeyspace().operators(), each) && !isCopying(each));
    return suspects.size() <= Holders.MINORITY && countProven(finished) > countProven(suspects)
        ? late.stream()
            .reduce((first, later) -> later.joinedAt() >= first.joinedAt() ? later : first)
        : Optional.empty();
  }

  private long countProven(List<Standing> members) {
    return members.stream().filter(holders::isProven).count();
  }

  private boolean isCopying(Standing operator) {
    return isIn(roster.cluster().migration().pulling(), operator);
  }

  private boolean isIn(SlotMask slots, Standing operator) {
    return roster.cluster().slotOf(operator.address()).stream().anyMatch(slots::contains);
  }

  private List<Standing> members(Predicate<Standing> isWanted) {
    return roster.members().stream().filter(isWanted).toList();
  }

  private static Step waitFor(IncentiveError reason, Object... arguments) {
    return new Step.Wait(reason.with(arguments));
  }

  private static List<OperatorId> addresses(List<Standing> operators) {
    return operators.stream().map(Standing::address).toList();
  }
}
