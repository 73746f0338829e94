package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ORACLE;
import static network.wcn.adapter.evm.incentive.IncentiveChain.account;
import static network.wcn.adapter.evm.incentive.OpenChain.FOUNDERS;
import static network.wcn.adapter.evm.incentive.OpenChain.operator;
import static network.wcn.adapter.evm.incentive.OpenChain.owner;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.domain.open.Step;

/**
 * Makes seeded calls to an open network, and holds the contract against {@link Roster}. At the end
 * all strangers turn hostile, and an honest candidate must still get in.
 */
final class AdmissionHistory {
  private static final int PARTIES = 11;

  /** Enough to replace all members at once, whatever minimum a history has set. */
  private static final int HONEST_CANDIDATES = 7;

  private static final int MAX_STEPS_TO_JOIN = 400;

  private final OpenChain open;
  private final IncentiveChain chain;
  private final SplittableRandom random;
  private final Set<String> outcomes;
  private final Map<Epoch, Integer> newcomers = new HashMap<>();

  AdmissionHistory(OpenChain open, long seed, Set<String> outcomes) {
    this.open = open;
    this.chain = open.chain;
    this.random = new SplittableRandom(seed);
    this.outcomes = outcomes;
  }

  void run(int steps) {
    for (int party = FOUNDERS; party < PARTIES - 1; party++) {
      chain.give(owner(party), OpenChain.STAKE);
      long end = chain.now() + random.nextInt(88, 105) * Epoch.WEEK_SECONDS;
      chain.send(owner(party), new IncentiveCall.CreateLock(OpenChain.STAKE, end));
    }
    for (int i = 0; i < steps; i++) {
      Roster roster = open.network.roster();
      checkInvariants(roster);
      step(roster, random.nextInt(PARTIES));
    }
    anHonestCandidateGetsIn();
  }

  private void step(Roster roster, int party) {
    switch (random.nextInt(24)) {
      case 0, 1, 2 -> apply(roster, FOUNDERS + party % (PARTIES - FOUNDERS));
      case 3, 4, 5 -> roster.candidates().forEach(candidate -> vouch(roster, candidate));
      case 6 -> leave(roster, party);
      case 7 -> review(roster, operator(party));
      case 8 -> roster.dueReviews().stream().limit(1).forEach(due -> review(roster, due.address()));
      case 9, 10 -> open.complete(_ -> true);
      case 11 -> open.complete(_ -> random.nextInt(4) != 0);
      case 12 -> maintain(roster);
      case 13, 14, 15 -> open.skip(Duration.ofHours(random.nextInt(1, 130)));
      case 16 -> report(roster);
      case 17 -> govern(roster, party);
      default -> advance(roster);
    }
  }

  private void checkInvariants(Roster roster) {
    ContractView view = roster.cluster();
    assertThat(view.keyspaceInForce().operators().count()).isGreaterThanOrEqualTo(roster.minimum());
    assertThat(view.newestKeyspace().operators().count()).isGreaterThanOrEqualTo(roster.minimum());
    assertThat(chain.performance.registry().active())
        .extracting(RegisteredOperator::clusterAddress)
        .containsExactlyInAnyOrderElementsOf(
            roster.everyone().stream().map(Standing::address).toList());
    assertThat(roster.everyone()).extracting(Standing::owner).doesNotHaveDuplicates();
    view.maintenance()
        .ifPresent(holder -> assertThat(view.slotOf(holder)).as("the permit's holder").isPresent());
    if (roster.progress().deadline() == 0) {
      assertThat(roster.members())
          .extracting(Standing::address)
          .isEqualTo(OpenChain.operators(view, view.newestKeyspace().operators()));
      assertThat(roster.candidates()).noneMatch(roster::isJoining);
    }
  }

  private void apply(Roster roster, int party) {
    boolean hasConsent = random.nextInt(10) != 0;
    BigInteger weight = chain.staking.weightAt(owner(party), chain.now());
    Optional<IncentiveRefusal> expected =
        weight.compareTo(roster.minWeight()) < 0
            ? Optional.of(IncentiveError.TOO_LITTLE_WEIGHT.with(weight, roster.minWeight()))
            : Optional.of(IncentiveError.INVALID_CONSENT.with(operator(party)))
                .filter(_ -> !hasConsent)
                .or(() ->
                    roster
                        .find(operator(party))
                        .map(_ -> IncentiveError.OWNER_ALREADY_REGISTERED.with(owner(party))));
    expect(
        owner(party),
        open.application(party, hasConsent ? party : 0, Bytes.utf8("nodes")),
        expected);
  }

  private void vouch(Roster roster, Standing candidate) {
    long end = roster.probationEnd(candidate);
    if (random.nextInt(4) != 0) {
      expect(
          ORACLE,
          new OpenCall.Vouch(candidate.address(), candidate.id()),
          chain.now() < end
              ? Optional.of(IncentiveError.IN_PROBATION.with(end))
              : Optional.of(IncentiveError.UNCHANGED_STATE.with())
                  .filter(_ -> roster.hasPassed(candidate)));
    }
  }

  private void leave(Roster roster, int party) {
    expect(
        owner(party),
        new OpenCall.Leave(operator(party)),
        unlessEnrolled(roster, operator(party), standing -> !standing.exit().isFinal()));
  }

  private void review(Roster roster, OperatorId operator) {
    Optional<IncentiveRefusal> refusal =
        unlessEnrolled(roster, operator, roster.dueReviews()::contains);
    expect(account(0xff), new OpenCall.Review(operator), refusal);
    if (refusal.isEmpty()) {
      Standing before = roster.find(operator).orElseThrow();
      boolean isListed = roster.cluster().slotOf(operator).isPresent();
      assertThat(open.network.roster().find(operator).map(Standing::exit))
          .isEqualTo(Optional.of(roster.dueExit(before)).filter(_ -> isListed));
      outcomes.add(roster.dueExit(before).name());
    }
  }

  private static Optional<IncentiveRefusal> unlessEnrolled(
      Roster roster, OperatorId operator, Predicate<Standing> isChange) {
    Optional<Standing> standing = roster.find(operator);
    return standing.isEmpty()
        ? Optional.of(IncentiveError.NOT_ENROLLED.with(operator))
        : Optional.of(IncentiveError.UNCHANGED_STATE.with())
            .filter(_ -> !isChange.test(standing.get()));
  }

  private void maintain(Roster roster) {
    Optional<OperatorId> holder =
        roster.cluster().maintenance().filter(id -> roster.cluster().slotOf(id).isPresent());
    open.maintain(holder.orElse(roster.members().getLast().address()), holder.isEmpty());
  }

  /** Operators with some IDs are always down, and others now and then fail all audits. */
  private void report(Roster roster) {
    open.report(id -> id % 4 == 0 ? 0 : Epoch.UNITS, _ -> random.nextInt(12) == 0 ? 10_000 : 0);
    for (Standing member : roster.members()) {
      for (int weeks = 1; weeks <= 2; weeks++) {
        var suspend =
            new IncentiveCall.Suspend(member.id(), chain.performance.nextEpoch().plus(-weeks));
        Optional<IncentiveRefusal> _ = chain.attempt(account(0xff), suspend);
      }
    }
  }

  private void govern(Roster roster, int party) {
    if (random.nextBoolean()) {
      expect(open.timelock, new OpenCall.SetExpelled(operator(party), true), Optional.empty());
      return;
    }
    ContractView view = roster.cluster();
    int minimum = random.nextInt(HONEST_CANDIDATES + 1);
    int members =
        Math.min(
            view.keyspaceInForce().operators().count(), view.newestKeyspace().operators().count());
    expect(
        open.timelock,
        new OpenCall.UpdateClusterSettings(new ContractSettings(4_096, minimum, Bytes.empty())),
        Optional.of(IncentiveError.INVALID_CLUSTER_SETTINGS.with()).filter(_ -> minimum > members));
  }

  private void advance(Roster roster) {
    Step step = open.nextStep(roster);
    expect(
        account(0xff),
        new OpenCall.Advance(),
        step instanceof Step.Wait(var reason) ? Optional.of(reason) : Optional.empty());
    outcomes.add(step.getClass().getSimpleName());
    switch (step) {
      case Step.Start start -> checkStart(roster, start);
      case Step.Abort(var stalled) -> checkAbort(roster, stalled);
      case Step.NoticeMaintenance _ ->
          assertThat(open.network.roster().progress().heldUpSince()).isEqualTo(chain.now());
      case Step.Settle _ -> checkSettle(roster);
      case Step.Wait _ -> {}
    }
  }

  private void checkStart(Roster before, Step.Start start) {
    ContractView view = open.view();
    List<OperatorId> expected = new ArrayList<>(start.joining());
    before.members().forEach(member -> expected.add(member.address()));
    expected.removeAll(start.leaving());
    assertThat(OpenChain.operators(view, view.migration().pulling()))
        .containsExactlyInAnyOrderElementsOf(expected);
    int count = newcomers.merge(Epoch.at(chain.now()), start.joining().size(), Integer::sum);
    if (!start.joining().isEmpty() && count > before.rules().newcomersPerEpoch()) {
      assertThat(expected).as("over the limit only to keep the minimum").hasSize(before.minimum());
      assertThat(before.members()).anyMatch(member -> member.exit().isDropped());
    }
  }

  private void checkSettle(Roster before) {
    long others =
        before.everyone().stream().filter(before::isJoining).filter(before::isBeingRemoved).count();
    assertThat(open.network.roster().progress().deadline() == 0).isEqualTo(others <= 1);
  }

  private void checkAbort(Roster before, List<OperatorId> stalled) {
    open.settle();
    Roster after = open.network.roster();
    for (Standing was : before.everyone()) {
      Exit exit = stalled.contains(was.address()) ? Exit.STALLED : was.exit();
      assertThat(after.find(was.address()).map(Standing::exit))
          .isEqualTo(Optional.of(exit).filter(_ -> !was.isCandidate() || exit == Exit.NONE));
    }
  }

  /** Strangers never copy, hold the maintenance permit, and apply again as soon as they are out. */
  private void anHonestCandidateGetsIn() {
    int[] honest = IntStream.range(PARTIES, PARTIES + HONEST_CANDIDATES).toArray();
    open.qualify(honest);
    mendByVote();
    Set<OperatorId> newcomersOfGoodWill =
        IntStream.of(honest).mapToObj(OpenChain::operator).collect(Collectors.toSet());
    Set<OperatorId> founders =
        IntStream.range(0, FOUNDERS).mapToObj(OpenChain::operator).collect(Collectors.toSet());
    Predicate<OperatorId> isHonest =
        operator -> founders.contains(operator) || newcomersOfGoodWill.contains(operator);
    // If the history's last migration became overdue, it would mark a founder as stalled.
    open.complete(isHonest);
    for (int i = 0; i < MAX_STEPS_TO_JOIN; i++) {
      sabotage(founders);
      Roster roster = open.network.roster();
      checkInvariants(roster);
      if (roster.members().stream()
          .map(Standing::address)
          .anyMatch(newcomersOfGoodWill::contains)) {
        return;
      }
      roster.dueReviews().forEach(due -> review(roster, due.address()));
      advance(open.network.roster());
      open.complete(isHonest);
      open.skip(OpenChain.RULES.deadline());
      open.report(_ -> Epoch.UNITS, _ -> 0);
    }
    throw new AssertionError("no honest candidate got in: " + open.network.roster());
  }

  /**
   * A history can leave more failed members than the rules deal with, so the stakers expel all
   * strangers. They keep one if two founders are left: with fewer, it cannot be marked as stalled.
   */
  private void mendByVote() {
    AdmissionRules rules = OpenChain.RULES;
    chain.send(
        open.timelock,
        new OpenCall.SetAdmissionRules(
            new AdmissionRules(rules.probation(), rules.deadline(), 3, rules.minScoreBps())));
    chain.send(
        open.timelock,
        new OpenCall.UpdateClusterSettings(new ContractSettings(4_096, FOUNDERS, Bytes.empty())));
    Roster roster = open.network.roster();
    // A stranger whose migration has yet to be settled is about to be a member.
    List<Standing> members =
        roster.everyone().stream()
            .filter(each -> !each.isCandidate() || roster.isJoining(each))
            .toList();
    int spared = members.stream().filter(member -> member.joinedAt() == 0).count() >= 2 ? 1 : 0;
    int strangers = 0;
    for (Standing member : members) {
      boolean isExpelled = member.joinedAt() != 0 && ++strangers > spared;
      chain.send(open.timelock, new OpenCall.SetExpelled(member.address(), isExpelled));
    }
  }

  private void sabotage(Set<OperatorId> founders) {
    Roster roster = open.network.roster();
    roster.members().stream()
        .filter(member -> !founders.contains(member.address()))
        .limit(1)
        .forEach(stranger -> open.maintain(stranger.address(), true));
    int party = random.nextInt(FOUNDERS, PARTIES);
    roster
        .find(operator(party))
        .filter(Standing::isCandidate)
        .ifPresentOrElse(candidate -> vouch(roster, candidate), () -> apply(roster, party));
  }

  private void expect(OperatorId sender, IncentiveCall call, Optional<IncentiveRefusal> expected) {
    assertThat(chain.attempt(sender, call)).as("%s", call).isEqualTo(expected);
    outcomes.add(
        expected.map(refusal -> refusal.error().name()).orElse(call.getClass().getSimpleName()));
  }
}
