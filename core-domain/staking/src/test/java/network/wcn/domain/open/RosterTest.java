package network.wcn.domain.open;

import static network.wcn.domain.open.Exit.LEFT;
import static network.wcn.domain.open.Exit.NONE;
import static network.wcn.domain.open.Exit.STALLED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who comes and goes. {@code OpenNetworkContractsIT} holds the contract against the same rules. */
class RosterTest {
  private static final long NOW = new Epoch(2870).start() + 1_000;
  private static final OperatorId ORACLE = address(99);

  private final List<Standing> members = new ArrayList<>();
  private final List<Standing> candidates = new ArrayList<>();
  private Progress progress = new Progress(0, 0, 0, Epoch.at(NOW), 0);
  private SlotMask copying = SlotMask.EMPTY;
  private Optional<OperatorId> maintenance = Optional.empty();
  private OracleQuorum quorum = OracleQuorum.ONE;
  private boolean isPaused;
  private Holders holders = new Holders(Set.of(), /* awaitsReport= */ false, Map.of());

  /** They have the slots after the members. */
  private final List<Standing> listedCandidates = new ArrayList<>();

  private static OperatorId address(int number) {
    return OperatorId.parse(String.format(Locale.ROOT, "0x%040x", number + 1));
  }

  private static Standing standing(int number, Exit exit, long appliedAt) {
    var entry = new OperatorEntry(address(number), Bytes.utf8("data"));
    return new Standing(
        entry,
        number + 1,
        address(50 + number),
        BigInteger.TEN,
        false,
        10_000,
        exit,
        number,
        appliedAt,
        List.of(ORACLE));
  }

  private static Standing candidate(int number, long appliedAt, OperatorId... oracles) {
    Standing usual = standing(number, NONE, appliedAt);
    return new Standing(
        usual.operator(),
        usual.id(),
        usual.owner(),
        usual.weight(),
        false,
        10_000,
        NONE,
        0,
        appliedAt,
        List.of(oracles));
  }

  /** No oracle has vouched for a member. */
  private static Standing facts(Standing of, long weight, boolean isSuspended, int scoreBps) {
    return new Standing(
        of.operator(),
        of.id(),
        of.owner(),
        BigInteger.valueOf(weight),
        isSuspended,
        scoreBps,
        of.exit(),
        of.joinedAt(),
        of.appliedAt(),
        of.appliedAt() == 0 ? List.of() : of.oracles());
  }

  /** Later ones have joined later. */
  private void members(Exit... exits) {
    Stream.of(exits).forEach(exit -> members.add(standing(members.size(), exit, 0)));
  }

  private void passedCandidates(int... numbers) {
    IntStream.of(numbers).forEach(number -> candidates.add(standing(number, NONE, 1)));
  }

  private Step next() {
    return roster().nextStep(holders);
  }

  private Roster roster() {
    List<Standing> listed = Stream.concat(members.stream(), listedCandidates.stream()).toList();
    var keyspace =
        new KeyspaceSpec(
            SlotMask.of(IntStream.range(0, listed.size()).boxed().toList()), KeyspaceSpec.UNIFORM);
    var cluster =
        new ContractView(
            address(98),
            new ContractSettings(4_096, 0, Bytes.empty()),
            listed.stream().map(each -> Optional.of(each.operator())).toList(),
            List.of(keyspace, keyspace),
            1,
            new ContractMigration(1, 1, 0, copying),
            maintenance,
            BigInteger.ONE);
    return new Roster(
        NOW,
        cluster,
        AdmissionRules.DEFAULTS,
        progress,
        members,
        candidates,
        BigInteger.TEN,
        quorum,
        isPaused);
  }

  @Test
  void candidatesJoinOneAtATimeInTheOrderOfTheirApplications() {
    members(NONE, NONE, NONE, NONE, NONE);
    passedCandidates(8, 7);

    assertEquals(new Step.Start(List.of(address(8)), List.of()), next());
  }

  @Test
  void atTheMinimumALeaverWaitsForTheCandidateThatReplacesIt() {
    members(NONE, LEFT, NONE, LEFT, NONE);
    assertEquals(new Step.Wait(IncentiveError.NOTHING_TO_DO.with()), next());

    passedCandidates(7, 8);
    assertEquals(new Step.Start(List.of(address(7)), List.of(address(1))), next());
  }

  @Test
  void aboveTheMinimumNoCandidateCanHoldALeaverBack() {
    members(NONE, LEFT, NONE, NONE, NONE, NONE);
    passedCandidates(7);

    assertEquals(new Step.Start(List.of(), List.of(address(1))), next());
  }

  @Test
  void theLimitOfNewcomersHoldsUnlessNoMigrationCouldEndWithoutThem() {
    progress = new Progress(0, 0, 0, Epoch.at(NOW), 1);
    members(NONE, LEFT, NONE, NONE, NONE);
    passedCandidates(7, 8, 9);
    assertEquals(new Step.Wait(IncentiveError.NEWCOMER_LIMIT.with(Epoch.at(NOW).end())), next());

    members.clear();
    members(NONE, STALLED, NONE, STALLED, NONE);
    assertEquals(
        new Step.Start(List.of(address(7), address(8)), List.of(address(1), address(3))), next());
  }

  @Test
  void anOverdueMigrationCostsOnlyTheYoungestLateMemberAndNoneIfAllAreLate() {
    members(NONE, NONE, NONE, NONE, NONE);
    progress = new Progress(NOW, 0, 0, Epoch.at(NOW), 0);

    copying = SlotMask.of(List.of(0, 3));
    assertEquals(new Step.Abort(List.of(address(3))), next());
    copying = SlotMask.of(List.of(0, 1, 2, 3, 4));
    assertEquals(new Step.Abort(List.of()), next());
  }

  @Test
  void maintenanceHoldsAMigrationUpOnlyUntilTheDeadline() {
    long limit = AdmissionRules.DEFAULTS.deadline().toSeconds();
    members(NONE, NONE, NONE, NONE, NONE, LEFT);
    maintenance = Optional.of(address(0));
    assertEquals(new Step.NoticeMaintenance(NOW + limit), next());

    progress = new Progress(0, 0, NOW - limit + 1, Epoch.at(NOW), 0);
    assertEquals(new Step.Wait(IncentiveError.HELD_UP_BY_MAINTENANCE.with(NOW + 1)), next());
    progress = new Progress(0, 0, NOW - limit, Epoch.at(NOW), 0);
    assertEquals(new Step.Start(List.of(), List.of(address(5))), next());
  }

  @Test
  void aCandidatePassesWithAsManyOraclesAsAReportNeeds() {
    members(NONE, NONE, NONE, NONE, NONE);
    quorum = new OracleQuorum(2);
    candidates.add(candidate(7, NOW, ORACLE));
    assertFalse(roster().hasPassed(candidates.getFirst()));
    assertEquals(new Step.Wait(IncentiveError.NOTHING_TO_DO.with()), next());

    candidates.add(candidate(8, NOW, ORACLE, address(97)));
    assertEquals(new Step.Start(List.of(address(8)), List.of()), next());
  }

  @Test
  void aCandidateIsOutIfItHasNotPassedAWeekAfterItsProbation() {
    long tenDaysAgo = NOW - Duration.ofDays(3 + 7).toSeconds();

    assertEquals(NONE, roster().dueExit(candidate(7, tenDaysAgo + 1)));
    assertEquals(Exit.PROBATION, roster().dueExit(candidate(7, tenDaysAgo)));
    assertEquals(NONE, roster().dueExit(candidate(7, tenDaysAgo, ORACLE)));
  }

  @ParameterizedTest
  @CsvSource({
    "10,false,5000,NONE",
    "9,false,5000,STAKE",
    "10,false,4999,LOW_SCORE",
    "10,true,5000,SUSPENSION",
    "9,true,4999,SUSPENSION",
    "9,false,4999,STAKE"
  })
  void aMemberStaysWithTheMinimumOfStakeAndScoreUnlessItIsSuspended(
      long weight, boolean isSuspended, int scoreBps, Exit expected) {
    assertEquals(
        expected, roster().dueExit(facts(standing(0, NONE, 0), weight, isSuspended, scoreBps)));
  }

  @Test
  void aCandidateThatHasPassedButLostItsStakeIsNotAdmitted() {
    members(NONE, NONE, NONE, NONE, NONE);
    candidates.add(facts(standing(7, NONE, 1), 9, false, 10_000));

    assertEquals(new Step.Wait(IncentiveError.REVIEW_DUE.with(address(7))), next());
  }

  @Test
  void aReviewIsDueWhereTheFactsHaveChangedUnlessTheExitIsFinal() {
    members(NONE, Exit.STAKE, LEFT, STALLED, Exit.EXPELLED);
    members.add(facts(standing(5, Exit.STAKE, 0), 9, false, 10_000));
    candidates.add(candidate(7, 1));

    assertEquals(List.of(members.get(1), candidates.getFirst()), roster().dueReviews());
  }

  @Test
  void aCandidateGetsAnotherWeekAfterAPauseAndAMemberDoesNot() {
    members(NONE, NONE, NONE, NONE, NONE, Exit.STAKE);
    candidates.add(candidate(7, 1));
    long weekAgo = NOW - Roster.GRACE.toSeconds();

    assertEquals(List.of(members.getLast()), roster().dueReviews(weekAgo + 1));
    assertEquals(List.of(members.getLast(), candidates.getFirst()), roster().dueReviews(weekAgo));
  }

  @Test
  void nothingIsDueDuringAPause() {
    members(NONE, NONE, NONE, NONE, NONE, Exit.STAKE);
    isPaused = true;

    assertEquals(List.of(), roster().dueReviews());
    assertEquals(new Step.Wait(IncentiveError.PAUSED.with()), next());
  }

  @Test
  void membersAndCandidatesAreFoundByTheirAddresses() {
    members(NONE, NONE);
    passedCandidates(7);

    assertEquals(Optional.of(members.get(1)), roster().find(address(1)));
    assertEquals(Optional.of(candidates.getFirst()), roster().find(address(7)));
    assertEquals(Optional.empty(), roster().find(address(8)));
  }

  @Test
  void aCandidateIsJoiningOnceTheClusterListsIt() {
    passedCandidates(7, 8);
    listedCandidates.add(candidates.getFirst());

    assertTrue(roster().isJoining(candidates.getFirst()));
    assertFalse(roster().isJoining(candidates.getLast()));
  }

  @Test
  void noMigrationStartsBeforeTheRestIsOver() {
    members(NONE, NONE, NONE, NONE, NONE, LEFT);
    progress = new Progress(0, NOW + 1, 0, Epoch.at(NOW), 0);
    assertEquals(new Step.Wait(IncentiveError.RESTING.with(NOW + 1)), next());

    progress = new Progress(0, NOW, 0, Epoch.at(NOW), 0);
    assertEquals(new Step.Start(List.of(), List.of(address(5))), next());
  }

  @Test
  void aMigrationIsAwaitedUntilItsDeadlineAndSettledWhenAllHaveFinished() {
    members(NONE, NONE, NONE, NONE, NONE);
    progress = new Progress(NOW + 1, 0, 0, Epoch.at(NOW), 0);
    copying = SlotMask.of(List.of(2));
    assertEquals(new Step.Wait(IncentiveError.MIGRATION_RUNS.with(NOW + 1)), next());

    copying = SlotMask.EMPTY;
    assertEquals(new Step.Settle(), next());
  }

  @Test
  void anOverdueMigrationCostsTheLateCandidatesTheirPlaces() {
    members(NONE, NONE, NONE, NONE, NONE);
    passedCandidates(7, 8, 9);
    listedCandidates.addAll(candidates.subList(0, 2));
    progress = new Progress(NOW, 0, 0, Epoch.at(NOW), 0);
    copying = SlotMask.of(List.of(6));

    assertEquals(new Step.Abort(List.of(address(8))), next());
  }

  @Test
  void ofLateFoundersTheOneInTheLastSlotCountsAsTheYoungest() {
    IntStream.range(0, 5).forEach(number -> members.add(candidate(number, 0)));
    progress = new Progress(NOW, 0, 0, Epoch.at(NOW), 0);
    copying = SlotMask.of(List.of(1, 3));

    assertEquals(new Step.Abort(List.of(address(3))), next());
  }

  @Test
  void stalledMembersAtTheMinimumWaitUntilEachHasAReplacement() {
    members(NONE, STALLED, NONE, STALLED, NONE);
    passedCandidates(7);

    assertEquals(new Step.Wait(IncentiveError.TOO_FEW_CANDIDATES.with(1, 2)), next());
  }

  @Test
  void aLeaverStaysIfTheLossOfAStalledMemberLeavesOnlyTheMinimum() {
    members(NONE, LEFT, NONE, STALLED, NONE, NONE);

    assertEquals(new Step.Start(List.of(), List.of(address(3))), next());
  }

  @Test
  void theNewcomersOfAnEarlierEpochDoNotCount() {
    progress = new Progress(0, 0, 0, Epoch.at(NOW).plus(-1), 1);
    members(NONE, NONE, NONE, NONE, NONE);
    passedCandidates(7);

    assertEquals(new Step.Start(List.of(address(7)), List.of()), next());
  }

  @Test
  void anExitHasALabelForMachinesAndAReasonForPeople() {
    assertEquals("low_score", Exit.LOW_SCORE.label());
    assertEquals("it has asked to leave", LEFT.reason());
  }

  private void unproven(int... numbers) {
    holders =
        new Holders(
            IntStream.of(numbers).mapToObj(RosterTest::address).collect(Collectors.toSet()),
            false,
            Map.of());
  }

  private void overdueFor(Integer... slots) {
    progress = new Progress(NOW, 0, 0, Epoch.at(NOW), 0);
    copying = SlotMask.of(List.of(slots));
  }

  @Test
  void aCandidateThatSaysItHasFinishedBlamesNoMember() {
    members(NONE, NONE, NONE, NONE, NONE);
    passedCandidates(7);
    listedCandidates.addAll(candidates);
    overdueFor(0, 1, 2, 3, 4);

    assertEquals(new Step.Abort(List.of()), next());
  }

  @Test
  void unprovenMembersAreNoWitnessesAgainstProvenOnes() {
    members(NONE, NONE, NONE, NONE, NONE);
    unproven(4);
    overdueFor(0, 1);

    assertEquals(new Step.Abort(List.of()), next());
  }

  @Test
  void noThirdMemberIsStalled() {
    members(STALLED, STALLED, NONE, NONE, NONE, NONE, NONE, NONE);
    overdueFor(2);

    assertEquals(new Step.Abort(List.of()), next());
  }

  @Test
  void threeThatAnEarlierReleaseHasStalledAreNotDropped() {
    members(STALLED, STALLED, STALLED, NONE, NONE, NONE, NONE, NONE);

    assertEquals(new Step.Wait(IncentiveError.NOTHING_TO_DO.with()), next());
  }

  @Test
  void notEvenAReplacementIsTheThirdUnprovenMember() {
    members(STALLED, NONE, NONE, NONE, NONE);
    passedCandidates(7);
    unproven(3, 4);
    assertEquals(new Step.Wait(IncentiveError.TOO_MANY_UNPROVEN.with()), next());

    unproven(0, 4);
    assertEquals(new Step.Start(List.of(address(7)), List.of(address(0))), next());
  }

  @Test
  void anUnprovenLeaverGoesFirst() {
    members(LEFT, NONE, NONE, NONE, NONE, LEFT);
    unproven(5);

    assertEquals(new Step.Start(List.of(), List.of(address(5))), next());
  }

  @Test
  void aMemberGoesForItsStakeAfterItsGraceAndTheLastRemovalsReport() {
    long since = NOW - AdmissionRules.DEFAULTS.probation().toSeconds();
    members(NONE, NONE, NONE, NONE, NONE);
    members.add(facts(standing(5, Exit.STAKE, 0), 9, false, 10_000));

    holders = new Holders(Set.of(), false, Map.of(address(5), since + 1));
    assertEquals(new Step.Wait(IncentiveError.NOTHING_TO_DO.with()), next());
    holders = new Holders(Set.of(), true, Map.of(address(5), since));
    assertEquals(new Step.Wait(IncentiveError.NOTHING_TO_DO.with()), next());
    holders = new Holders(Set.of(), false, Map.of(address(5), since));
    assertEquals(new Step.Start(List.of(), List.of(address(5))), next());
  }

  @ParameterizedTest
  @CsvSource({"STAKE, 9, false", "SUSPENSION, 9, false", "SUSPENSION, 10, true"})
  void theNetworkDoesNotGrowWhileAMemberLacksStake(Exit exit, long weight, boolean grows) {
    members(NONE, NONE, NONE, NONE, NONE);
    members.add(facts(standing(5, exit, 0), weight, exit == Exit.SUSPENSION, 10_000));
    holders = new Holders(Set.of(), false, Map.of(address(5), NOW));
    passedCandidates(7);

    assertEquals(
        grows
            ? new Step.Start(List.of(address(7)), List.of())
            : new Step.Wait(IncentiveError.MEMBER_LACKS_STAKE.with(address(5))),
        next());
  }

  @Test
  void aRecordedReasonThatHasEndedRemovesNobody() {
    members(NONE, NONE, NONE, NONE, NONE, Exit.STAKE);

    assertEquals(new Step.Wait(IncentiveError.REVIEW_DUE.with(address(5))), next());
  }

  @Test
  void nobodyGoesForItsScoreWhileHalfOfTheMembersFail() {
    IntStream.range(0, 3)
        .forEach(i -> members.add(facts(standing(i, Exit.LOW_SCORE, 0), 10, false, 0)));
    members(NONE, NONE, NONE);
    assertEquals(new Step.Wait(IncentiveError.NOTHING_TO_DO.with()), next());

    members(NONE);
    assertEquals(new Step.Start(List.of(), List.of(address(0))), next());
  }

  @Test
  void anOldNoticeCutsNoMaintenanceShortAndAnExpelledMemberGetsNone() {
    long limit = AdmissionRules.DEFAULTS.deadline().toSeconds();
    members(NONE, NONE, NONE, NONE, NONE, Exit.EXPELLED);
    progress = new Progress(0, 0, NOW - 2 * limit - 1, Epoch.at(NOW), 0);

    maintenance = Optional.of(address(0));
    assertEquals(new Step.NoticeMaintenance(NOW + limit), next());
    maintenance = Optional.of(address(5));
    assertEquals(new Step.Start(List.of(), List.of(address(5))), next());
  }
}
