package network.wcn.adapter.evm.incentive;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Holders;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.domain.open.Step;

/** Checks who joins and leaves, against its own record of what has happened. */
final class MembershipInvariants {
  private static final long GRACE_RENEWAL_SECONDS = 13 * Epoch.WEEK_SECONDS;

  private final OpenChain open;
  private final Invariant.Checker checker;
  private final Map<Epoch, Integer> newcomers = new HashMap<>();

  // These are by the operators' IDs.
  private final Map<Long, OperatorId> stakersOfEpoch = new HashMap<>();
  private final Map<Long, Long> appliedAt = new HashMap<>();
  private final Map<Long, Long> firstExitAt = new HashMap<>();
  private final Map<Long, Long> secondsWithoutStake = new HashMap<>();
  private final Map<Long, Long> lastWithoutStake = new HashMap<>();

  private long lastPausedAt;
  private Roster roster;

  MembershipInvariants(OpenChain open, Invariant.Checker checker) {
    this.open = open;
    this.checker = checker;
    this.roster = open.network.roster();
    checkWeights();
  }

  Roster roster() {
    return roster;
  }

  void afterWaiting() {
    Roster before = roster;
    roster = open.network.roster();
    if (!Epoch.at(before.now()).equals(Epoch.at(roster.now()))) {
      stakersOfEpoch.clear();
    }
    for (Standing member : roster.members()) {
      if (member.exit() == Exit.STAKE) {
        secondsWithoutStake.merge(member.id(), roster.now() - before.now(), Long::sum);
        lastWithoutStake.put(member.id(), roster.now());
      } else if (roster.now()
          >= lastWithoutStake.getOrDefault(member.id(), 0L) + GRACE_RENEWAL_SECONDS) {
        secondsWithoutStake.remove(member.id());
      }
    }
    checkWeights();
  }

  void after(AcceptedCall call) {
    Roster before = roster;
    roster = open.network.roster();
    if (before.isPaused()) {
      lastPausedAt = roster.now();
    }
    if (before.equals(roster)) {
      return;
    }
    checkState();
    checkWeights();
    for (Standing was : before.everyone()) {
      roster
          .find(was.address())
          .ifPresentOrElse(now -> checkExit(call, was, now), () -> checkRelease(call, before, was));
    }
    boolean isSameKeyspace =
        before.cluster().newestKeyspace().equals(roster.cluster().newestKeyspace());
    checker.check(Invariant.CALLER_HAS_NO_INFLUENCE, isSameKeyspace || call.is("advance"));
    if (roster.cluster().migration().id() != before.cluster().migration().id()) {
      checkStart(before);
    }
  }

  /** Returns what the running migration does. */
  Step.Start migration() {
    return new Step.Start(
        roster.candidates().stream().filter(roster::isJoining).map(Standing::address).toList(),
        roster.members().stream().filter(roster::isBeingRemoved).map(Standing::address).toList());
  }

  private void checkState() {
    ContractView view = roster.cluster();
    checker.check(
        Invariant.MINIMUM_SIZE,
        Math.min(
                view.keyspaceInForce().operators().count(),
                view.newestKeyspace().operators().count())
            >= roster.minimum());
    long owners =
        roster.everyone().stream()
            .filter(each -> each.id() != 0)
            .map(Standing::owner)
            .distinct()
            .count();
    checker.check(
        Invariant.REGISTRY_MATCHES_ROSTER,
        owners == roster.everyone().size()
            && owners == open.chain.reader(IncentiveContract.REGISTRY).readLong("activeCount()"));
    roster.candidates().forEach(each -> appliedAt.putIfAbsent(each.id(), each.appliedAt()));
  }

  private void checkWeights() {
    Set<OperatorId> counted = new HashSet<>();
    for (Standing operator : roster.everyone()) {
      OperatorId staker = stakersOfEpoch.computeIfAbsent(operator.id(), _ -> operator.owner());
      boolean isStakersWeight =
          staker.equals(operator.owner())
              || operator.weight().compareTo(open.network.backing(staker, roster.now()).weight())
                  <= 0;
      checker.check(Invariant.WEIGHT_COUNTS_ONCE, counted.add(staker) && isStakersWeight);
    }
  }

  private void checkExit(AcceptedCall call, Standing was, Standing now) {
    if (was.exit() == now.exit()) {
      return;
    }
    boolean needsNoVote =
        switch (now.exit()) {
          case LEFT -> call.sender().equals(was.owner()) && !was.exit().isFinal();
          case STALLED -> call.is("advance");
          case EXPELLED -> false;
          default -> !was.exit().isFinal();
        };
    checker.check(
        Invariant.FINAL_EXITS_ARE_AUTHORIZED, needsNoVote || call.sender().equals(open.timelock));
    if (was.exit() == Exit.NONE) {
      firstExitAt.putIfAbsent(now.id(), roster.now());
    }
    if (now.exit() == Exit.STAKE && !now.isCandidate()) {
      long remaining = open.holders(roster).graceEnd(now, roster.rules()) - roster.now();
      long used = secondsWithoutStake.getOrDefault(now.id(), 0L);
      checker.check(
          Invariant.GRACE_IS_BOUNDED, used + remaining <= probationSeconds() + Epoch.WEEK_SECONDS);
    }
  }

  private void checkRelease(AcceptedCall call, Roster before, Standing was) {
    if (!was.isCandidate()) {
      checker.check(Invariant.REMOVAL_HAS_A_REASON, before.isBeingRemoved(was));
    } else if (call.is("review") && hasStake(was) && !was.isSuspended()) {
      long from = Math.max(lastPausedAt, appliedAt.getOrDefault(was.id(), 0L) + probationSeconds());
      checker.check(Invariant.CANDIDATES_HAVE_A_WEEK, roster.now() >= from + Epoch.WEEK_SECONDS);
    } else if (call.is("leave")) {
      checker.check(Invariant.FINAL_EXITS_ARE_AUTHORIZED, call.sender().equals(was.owner()));
    }
  }

  private void checkStart(Roster before) {
    List<Standing> joining = before.candidates().stream().filter(roster::isJoining).toList();
    List<Standing> leaving = before.members().stream().filter(roster::isBeingRemoved).toList();
    checker.check(
        Invariant.ADMISSION_IN_ORDER,
        joining.equals(
                before.candidates().stream()
                    .filter(before::hasPassed)
                    .limit(joining.size())
                    .toList())
            && joining.stream().allMatch(this::hasStake));
    if (joining.size() > leaving.size() && before.dueReviews().isEmpty()) {
      checker.check(
          Invariant.GROWTH_NEEDS_STAKE, before.members().stream().allMatch(this::hasStake));
    }
    if (!joining.isEmpty()) {
      checkLimits(joining.size(), leaving);
    }
    leaving.stream().filter(member -> !member.exit().isFinal()).forEach(this::checkRemoval);
  }

  private void checkLimits(int joining, List<Standing> leaving) {
    int inEpoch = newcomers.merge(Epoch.at(roster.now()), joining, Integer::sum);
    boolean isExempt = leaving.stream().anyMatch(member -> member.exit().isDropped());
    Set<OperatorId> unproven = new HashSet<>(open.holders(roster).unproven());
    leaving.forEach(member -> unproven.remove(member.address()));
    checker.check(
        Invariant.NEWCOMERS_ARE_LIMITED,
        (isExempt || inEpoch <= roster.rules().newcomersPerEpoch())
            && unproven.size() + joining <= Holders.maxUnproven(roster.rules()));
  }

  private void checkRemoval(Standing member) {
    checker.check(
        Invariant.REMOVAL_HAS_A_REASON,
        member.exit() != Exit.NONE && member.exit() == roster.dueExit(member));
    long end = firstExitAt.getOrDefault(member.id(), 0L) + probationSeconds();
    checker.check(
        Invariant.GRACE_IS_USABLE,
        roster.now() >= (member.exit() == Exit.STAKE ? Epoch.at(end).end() : end));
  }

  private boolean hasStake(Standing operator) {
    return operator.weight().compareTo(roster.minWeight()) >= 0;
  }

  private long probationSeconds() {
    return roster.rules().probation().toSeconds();
  }
}
