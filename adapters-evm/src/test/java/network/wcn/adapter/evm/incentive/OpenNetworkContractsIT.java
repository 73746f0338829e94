package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ADMIN;
import static network.wcn.adapter.evm.incentive.IncentiveChain.ORACLE;
import static network.wcn.adapter.evm.incentive.OpenChain.FOUNDERS;
import static network.wcn.adapter.evm.incentive.OpenChain.GUARDIAN;
import static network.wcn.adapter.evm.incentive.OpenChain.operator;
import static network.wcn.adapter.evm.incentive.OpenChain.owner;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.SlotMask;
import network.wcn.domain.open.Backing;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Proposal;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Step;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The contracts of an open network: by seeded histories, and by examples of what those miss. */
@Extended
@IfStakingChanged
class OpenNetworkContractsIT {
  private static final long FIRST_SEED = Seeds.first(1);
  private static final int HISTORIES =
      Integer.getInteger("wcn.histories", Boolean.getBoolean("wcn.long") ? 30 : 2);
  private static final int STEPS = 200;

  @AutoClose private static final OpenChain open = new OpenChain();
  private static final IncentiveChain chain = open.chain;

  @BeforeEach
  void reset() {
    chain.reset();
  }

  @Test
  @Tag("open-enrolment")
  void admissionFollowsTheDomainAndNoStrangerStopsMigrationsForGood() {
    Set<String> outcomes = new TreeSet<>();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      chain.reset();
      System.out.println("Seed " + seed);
      new AdmissionHistory(open, seed, outcomes).run(STEPS);
    }

    System.out.println(outcomes);
    assertThat(outcomes)
        .contains("Start", "Abort", "Settle", "NoticeMaintenance", "Leave", "Review");
  }

  @Test
  @Tag("delegation")
  void noWeightCountsTwiceAndNoTokenIsLostOrPaidTwice() {
    Set<String> outcomes = new TreeSet<>();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      chain.reset();
      System.out.println("Seed " + seed);
      new BackingHistory(open, seed, outcomes).run(STEPS);
    }

    System.out.println(outcomes);
    assertThat(outcomes)
        .contains("PaidWithBackers", "ClaimAsBacker", "ALREADY_CLAIMED", "NO_BACKERS_TAKEN");
  }

  @Test
  void aCandidateEarnsNothingBeforeItHasShards() {
    open.qualify(5);
    Epoch next = IncentiveChain.FIRST.plus(1);
    chain.moveTo(next.end());
    open.report(_ -> Epoch.UNITS, _ -> 0);
    chain.moveTo(next.finalAt());

    assertThat(chain.attempt(owner(5), new IncentiveCall.ClaimMany(List.of(next))))
        .contains(IncentiveError.NOT_OPERATOR.with(owner(5), next));
    chain.send(owner(0), new IncentiveCall.ClaimMany(List.of(next)));
  }

  @Test
  void aMemberThatIsDownForTwoEpochsHasToGoButNotForOne() {
    long down = open.standing(1).id();
    for (int weeks = 0; weeks < 2; weeks++) {
      assertThat(open.network.roster().dueReviews()).isEmpty();
      chain.moveTo(IncentiveChain.FIRST.plus(weeks).end());
      open.report(id -> id == down ? 100 : Epoch.UNITS, _ -> 0);
      assertThat(open.network.roster().dueReviews()).as("while the report is in review").isEmpty();
      open.skip(Duration.ofDays(1));
    }
    chain.send(ORACLE, new OpenCall.Review(operator(1)));

    assertThat(open.standing(1).exit()).isEqualTo(Exit.LOW_SCORE);
  }

  @Test
  void onlyOraclesVouchAndOneThatLosesItsRoleNoLongerCounts() {
    open.qualify(5);
    var vouch = new OpenCall.Vouch(operator(5), open.standing(5).id());
    assertThat(chain.attempt(owner(5), vouch))
        .contains(IncentiveError.MISSING_ROLE.with(owner(5), Role.ORACLE));
    assertThat(chain.attempt(ORACLE, new OpenCall.Vouch(operator(5), 1)))
        .contains(IncentiveError.NOT_CANDIDATE.with(operator(5)));

    chain.send(
        open.timelock,
        new IncentiveCall.SetRole(
            IncentiveContract.PERFORMANCE_MANAGER, Role.ORACLE, ORACLE, false));

    assertThat(open.advance()).contains(IncentiveError.NOTHING_TO_DO.with());
  }

  @Test
  void nobodyElseCanMakeAnOperatorLeave() {
    assertThat(chain.attempt(operator(1), new OpenCall.Leave(operator(1))))
        .contains(IncentiveError.NOT_OWNER.with(operator(1), open.standing(1).id()));
  }

  @Test
  void theLongestApplicationIsAdmittedAndALongerOneRefused() {
    open.stake(5);
    assertThat(chain.attempt(owner(5), open.application(5, 5, Bytes.utf8("x".repeat(1_025)))))
        .contains(IncentiveError.INVALID_APPLICATION.with(1_025));
    chain.send(owner(5), open.application(5, 5, Bytes.utf8("x".repeat(Roster.MAX_DATA_BYTES))));
    System.out.println("Gas of the longest application: " + chain.lastGasUsed());
    open.skip(OpenChain.RULES.probation());
    chain.send(ORACLE, new OpenCall.Vouch(operator(5), open.standing(5).id()));

    assertThat(open.advance()).isEmpty();
    System.out.println("Gas of its admission: " + chain.lastGasUsed());
    assertThat(open.view().operatorSlots().get(5).orElseThrow().data().size())
        .isEqualTo(Roster.MAX_DATA_BYTES);
  }

  /** {@link IncentiveChain} fails a call that needs more gas than a transaction may have. */
  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void everyStepFitsATransactionWithAFullQueueAndWithAFullCluster() {
    var rules = new AdmissionRules(OpenChain.RULES.probation(), Duration.ofHours(1), 16, 0);
    chain.send(open.timelock, new OpenCall.SetAdmissionRules(rules));
    open.qualify(IntStream.range(FOUNDERS, SlotMask.SLOTS).toArray());
    long most = 0;
    for (int party = FOUNDERS; party < SlotMask.SLOTS; party++) {
      open.skip(Duration.ofDays(1));
      open.report(_ -> Epoch.UNITS, _ -> 0);
      most = Math.max(most, gasOfAdvance());
      if (party == SlotMask.SLOTS - 1) {
        open.complete(operator(party)::equals);
        open.skip(rules.deadline());
      } else {
        open.finishAtOnce();
      }
      most = Math.max(most, gasOfAdvance());
    }

    System.out.println("Most gas of a step: " + most);
    assertThat(open.network.roster().members()).hasSize(SlotMask.SLOTS - 1);
  }

  private static long gasOfAdvance() {
    assertThat(open.advance()).isEmpty();
    return chain.lastGasUsed();
  }

  @Test
  void dustCannotKeepARealBackerOutAndAClaimPaysAllOfThem() {
    chain.send(owner(0), new OpenCall.SetCommission(1_000));
    for (int party = 10; party < 10 + Backing.MAX_BACKERS; party++) {
      open.stake(party, Tokens.wei(party));
      chain.send(owner(party), new OpenCall.Back(owner(0)));
    }
    open.stake(5, Tokens.wei(10));
    open.stake(6);
    Epoch next = IncentiveChain.FIRST.plus(1);

    assertThat(chain.attempt(owner(5), new OpenCall.Back(owner(0))).map(IncentiveRefusal::error))
        .contains(IncentiveError.OUTWEIGHED_BY_BACKERS);
    chain.send(owner(6), new OpenCall.Back(owner(0)));
    assertThat(open.network.backed(owner(10), next)).isEmpty();
    assertDisplacedBackersReturn(next);

    chain.moveTo(next.end());
    open.report(_ -> Epoch.UNITS, _ -> 0);
    chain.moveTo(next.finalAt());
    chain.send(owner(6), new OpenCall.ClaimAsBacker(List.of(next)));
    System.out.println("Gas of a claim with all backers: " + chain.lastGasUsed());
    assertThat(open.network.backing(owner(0), next.start()).backers())
        .hasSize(Backing.MAX_BACKERS)
        .allMatch(backer -> chain.staking.balance(backer.account()).signum() > 0);
  }

  /** Two strangers displace backers 11 and 12, and leave. Backer 11 no longer wants its place. */
  private static void assertDisplacedBackersReturn(Epoch next) {
    for (int stranger : List.of(7, 8)) {
      open.stake(stranger);
      chain.send(owner(stranger), new OpenCall.Back(owner(0)));
    }
    assertThat(open.network.awaited(owner(11))).contains(owner(0));
    chain.send(owner(11), new OpenCall.Back(OperatorId.ZERO));

    chain.send(owner(7), new OpenCall.Back(OperatorId.ZERO));
    assertThat(open.network.backed(owner(12), next)).contains(owner(0));
    chain.send(owner(8), new OpenCall.Back(OperatorId.ZERO));
    assertThat(open.network.backed(owner(10), next)).contains(owner(0));
    assertThat(open.network.backed(owner(11), next)).isEmpty();
  }

  @Test
  @Tag("governance")
  void theFormerOwnerCanDoNothingAndTheGuardianCanOnlyPauseVoidAndPardon() {
    Governance governance = new Governance(chain.connection, chain.contracts);
    assertThat(open.view().owner()).isEqualTo(chain.address(IncentiveContract.ADMISSION));
    assertThat(governance.ownContracts()).hasSize(7);
    for (IncentiveContract contract : governance.ownContracts()) {
      assertThat(Role.values())
          .filteredOn(role -> role != Role.REWARD_MANAGER)
          .noneMatch(role -> governance.hasRole(contract, role, ADMIN))
          .filteredOn(role -> governance.hasRole(contract, role, GUARDIAN))
          .containsExactlyElementsOf(
              Stream.of(Role.PAUSER, Role.GUARDIAN)
                  .filter(role -> role.existsIn(contract))
                  .toList());
      assertThat(governance.hasRole(contract, Role.ADMIN, open.timelock)).isTrue();
    }
    for (IncentiveCall call : callsOfTheTimelock()) {
      assertThat(chain.attempt(GUARDIAN, call))
          .contains(IncentiveError.MISSING_ROLE.with(GUARDIAN, Role.ADMIN));
    }

    chain.send(GUARDIAN, new IncentiveCall.SetPaused(IncentiveContract.ADMISSION, true));

    assertThat(open.advance()).contains(IncentiveError.PAUSED.with());
    assertThat(open.nextStep(open.network.roster()))
        .isEqualTo(new Step.Wait(IncentiveError.PAUSED.with()));
  }

  private static List<IncentiveCall> callsOfTheTimelock() {
    return List.of(
        new IncentiveCall.ScheduleParameters(RewardParameters.paying(Tokens.wei(7))),
        new IncentiveCall.SchedulePenaltyRules(PenaltyRules.OFF),
        new IncentiveCall.SetOracleQuorum(new OracleQuorum(2)),
        new IncentiveCall.SetRole(IncentiveContract.REGISTRY, Role.PAUSER, ORACLE, true),
        new IncentiveCall.SetRole(IncentiveContract.REWARDS, Role.PAUSER, GUARDIAN, false),
        new IncentiveCall.SetPaused(IncentiveContract.ADMISSION, false),
        new IncentiveCall.EmergencyWithdraw(ORACLE, Tokens.wei(1)),
        new IncentiveCall.Upgrade(IncentiveContract.DELEGATION, open.delegationCode),
        new OpenCall.UpgradeCluster(open.clusterCode),
        new OpenCall.TransferCluster(ORACLE),
        new OpenCall.SetAdmissionRules(
            new AdmissionRules(Duration.ofDays(1), Duration.ofDays(2), 3, 4)),
        new OpenCall.SetExpelled(operator(1), true),
        new OpenCall.UpdateClusterSettings(new ContractSettings(2_000, 4, Bytes.utf8("extra"))));
  }

  @Test
  @Tag("governance")
  void aVoteChangesParametersRolesAndCodeAfterTheTimelock() {
    var rules =
        new VotingRules(
            Duration.ofHours(1), Duration.ofHours(2), Duration.ofHours(3), 4, Tokens.wei(5));
    List<IncentiveCall> calls = new ArrayList<>(callsOfTheTimelock());
    calls.addAll(
        List.of(
            new OpenCall.SetVotingDelay(rules.delay()),
            new OpenCall.SetVotingPeriod(rules.period()),
            new OpenCall.SetTimelockDelay(rules.timelockDelay()),
            new OpenCall.SetVotingQuorum(rules.quorumBps()),
            new OpenCall.SetProposalThreshold(rules.threshold())));
    ProposalId id = propose(calls);
    assertThat(proposal().calls()).isEqualTo(calls);
    vote(id, 0, 1);
    chain.send(ORACLE, proposal().dueCall(chain.now()).orElseThrow());
    assertThat(proposal().dueCall(chain.now())).isEmpty();
    assertThat(chain.attempt(ORACLE, new OpenCall.Execute(id)).map(IncentiveRefusal::error))
        .contains(IncentiveError.TIMELOCK_NOT_READY);

    open.skip(VotingRules.DEFAULTS.timelockDelay());
    chain.send(ORACLE, proposal().dueCall(chain.now()).orElseThrow());

    assertThat(open.network.votingRules()).isEqualTo(rules);
    assertThat(open.standing(1).exit()).isEqualTo(Exit.EXPELLED);
    assertThat(open.view().settings().minOperators()).isEqualTo(4);
    assertThat(open.network.openProposals()).isEmpty();
  }

  @Test
  void aVoteCountsTheWeightOfItsBeginningOnceAndNeedsItsQuorum() {
    chain.send(owner(0), new OpenCall.SetCommission(0));
    chain.send(owner(1), new OpenCall.Back(owner(0)));
    open.stake(5);
    open.skip(Duration.ofDays(7));
    ProposalId id = propose(List.of(new OpenCall.SetVotingQuorum(1)));
    open.skip(VotingRules.DEFAULTS.delay().plusSeconds(1));
    open.stake(6, Tokens.wei(100_000_000));

    chain.send(owner(0), new OpenCall.Vote(id, OpenCall.Ballot.FOR));
    chain.send(owner(6), new OpenCall.Vote(id, OpenCall.Ballot.FOR));

    assertThat(chain.attempt(owner(0), new OpenCall.Vote(id, OpenCall.Ballot.FOR)))
        .contains(IncentiveError.ALREADY_VOTED.with(owner(0)));
    assertThat(proposal().votes().inFavour())
        .isEqualTo(chain.staking.weightAt(owner(0), chain.now()));
    assertThat(proposal().isWinning()).isFalse();
    open.skip(VotingRules.DEFAULTS.period());
    assertThat(proposal().state()).isEqualTo(Proposal.State.DEFEATED);
  }

  @Test
  void aCallThatHidesAnythingIsShownAsUnknown() {
    OperatorId rewards = chain.address(IncentiveContract.REWARDS);
    Bytes resume = Abi.call("setPaused(bool)", false);
    Bytes withdraw = Abi.call("emergencyWithdraw(address,uint256)", ORACLE, Tokens.wei(1));
    List<IncentiveCall> hiding =
        List.of(
            new OpenCall.Other(
                rewards,
                BigInteger.ZERO,
                Abi.call("upgradeToAndCall(address,bytes)", ORACLE, withdraw)),
            new OpenCall.Other(rewards, BigInteger.ZERO, resume.concat(withdraw)),
            new OpenCall.Other(rewards, BigInteger.ZERO, withdraw.slice(0, 20)),
            new OpenCall.Other(rewards, BigInteger.ONE, resume),
            new OpenCall.Other(ORACLE, BigInteger.ZERO, resume),
            new OpenCall.Other(chain.address(IncentiveContract.TOKEN), BigInteger.ZERO, withdraw));

    ProposalId _ = propose(hiding);

    assertThat(proposal().calls()).isEqualTo(hiding);
  }

  private static ProposalId propose(List<IncentiveCall> calls) {
    var proposal = new OpenCall.Propose(calls, "Why: ünïcode");
    assertThat(chain.attempt(ORACLE, proposal).map(IncentiveRefusal::error))
        .contains(IncentiveError.TOO_FEW_VOTES_TO_PROPOSE);
    chain.send(owner(0), proposal);
    assertThat(proposal().id()).isEqualTo(open.network.idOf(proposal));
    assertThat(proposal().description()).isEqualTo(proposal.description());
    return proposal().id();
  }

  private static void vote(ProposalId id, int... parties) {
    open.skip(VotingRules.DEFAULTS.delay().plusSeconds(1));
    IntStream.of(parties)
        .forEach(party -> chain.send(owner(party), new OpenCall.Vote(id, OpenCall.Ballot.FOR)));
    assertThat(proposal().isWinning()).isTrue();
    open.skip(VotingRules.DEFAULTS.period());
  }

  private static Proposal proposal() {
    return open.network.proposals().getLast();
  }
}
