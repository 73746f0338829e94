package network.wcn.domain.open;

import static network.wcn.domain.open.Exit.LEFT;
import static network.wcn.domain.open.Exit.NONE;
import static network.wcn.domain.open.Exit.STALLED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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

/** Who comes and goes. {@code OpenNetworkContractsIT} holds the contract against the same rules. */
class RosterTest {
  private static final long NOW = new Epoch(2870).start() + 1_000;
  private static final OperatorId ORACLE = address(99);

  private final List<Standing> members = new ArrayList<>();
  private final List<Standing> candidates = new ArrayList<>();
  private Progress progress = new Progress(0, 0, 0, Epoch.at(NOW), 0);
  private SlotMask copying = SlotMask.EMPTY;
  private Optional<OperatorId> maintenance = Optional.empty();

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

  /** Later ones have joined later. */
  private void members(Exit... exits) {
    Stream.of(exits).forEach(exit -> members.add(standing(members.size(), exit, 0)));
  }

  private void passedCandidates(int... numbers) {
    IntStream.of(numbers).forEach(number -> candidates.add(standing(number, NONE, 1)));
  }

  private Step next() {
    var keyspace =
        new KeyspaceSpec(
            SlotMask.of(IntStream.range(0, members.size()).boxed().toList()), KeyspaceSpec.UNIFORM);
    var cluster =
        new ContractView(
            address(98),
            new ContractSettings(4_096, 0, Bytes.empty()),
            members.stream().map(member -> Optional.of(member.operator())).toList(),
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
            OracleQuorum.ONE,
            false)
        .nextStep();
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

    copying = SlotMask.of(List.of(0, 2, 3));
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
}
