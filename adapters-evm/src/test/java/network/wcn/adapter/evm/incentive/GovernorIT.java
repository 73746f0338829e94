package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ORACLE;
import static network.wcn.adapter.evm.incentive.OpenChain.operator;
import static network.wcn.adapter.evm.incentive.OpenChain.owner;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.domain.open.Proposal;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.harness.Seeds;
import network.wcn.tck.process.TestTier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What one staker, or one accepted proposal, can do to the votes of an open network. */
@Extended
@IfStakingChanged
class GovernorIT {
  private static final VotingRules RULES = VotingRules.DEFAULTS;
  private static final IncentiveCall HARMLESS = new OpenCall.SetExpelled(operator(99), true);

  @AutoClose private static final OpenChain open = new OpenChain();
  private static final IncentiveChain chain = open.chain;

  private int proposals;

  @BeforeEach
  void reset() {
    chain.reset();
  }

  private OpenCall.Propose next(IncentiveCall call) {
    return new OpenCall.Propose(List.of(call), "number " + proposals++);
  }

  private ProposalId propose(IncentiveCall call) {
    OpenCall.Propose proposal = next(call);
    chain.send(owner(0), proposal);
    return open.network.idOf(proposal);
  }

  /** Three of the five stakers ever vote. */
  private ProposalId accept(IncentiveCall call) {
    ProposalId id = propose(call);
    chain.moveTo(newest().votingStart() + 1);
    IntStream.range(0, 3)
        .forEach(party -> chain.send(owner(party), new OpenCall.Vote(id, OpenCall.Ballot.FOR)));
    chain.moveTo(newest().votingEnd() + 1);
    return id;
  }

  private Optional<IncentiveError> execute(IncentiveCall call) {
    ProposalId id = accept(call);
    chain.send(ORACLE, new OpenCall.Queue(id));
    chain.moveTo(newest().executableAt());
    Optional<IncentiveError> error = error(ORACLE, new OpenCall.Execute(id));
    error.ifPresent(_ -> chain.send(owner(0), new OpenCall.Cancel(id)));
    return error;
  }

  private static Optional<IncentiveError> error(OperatorId sender, IncentiveCall call) {
    return chain.attempt(sender, call).map(IncentiveRefusal::error);
  }

  private static Proposal newest() {
    return open.network.openProposals().getLast();
  }

  @Test
  void aQuorumInTheLastSecondLeavesHalfAPeriodToAnswer() {
    ProposalId id = propose(HARMLESS);
    chain.moveTo(newest().votingEnd());

    chain.send(owner(0), new OpenCall.Vote(id, OpenCall.Ballot.FOR));

    assertThat(newest().votingEnd()).isEqualTo(chain.now() + RULES.period().toSeconds() / 2);
  }

  @Test
  void everyLateChangeOfTheOutcomeLeavesHalfAPeriodToAnswer() {
    open.stake(5, Tokens.wei(1));
    ProposalId id = propose(HARMLESS);
    chain.moveTo(newest().votingStart() + 1);
    chain.send(owner(0), new OpenCall.Vote(id, OpenCall.Ballot.ABSTAIN));
    chain.send(owner(1), new OpenCall.Vote(id, OpenCall.Ballot.ABSTAIN));
    Duration half = RULES.period().dividedBy(2);

    assertThat(extensionByLastSecondVote(5, OpenCall.Ballot.FOR)).isEqualTo(half);
    assertThat(extensionByLastSecondVote(2, OpenCall.Ballot.AGAINST)).isEqualTo(half);
    assertThat(extensionByLastSecondVote(3, OpenCall.Ballot.AGAINST)).isZero();
  }

  private static Duration extensionByLastSecondVote(int party, OpenCall.Ballot ballot) {
    chain.moveTo(newest().votingEnd());
    chain.send(owner(party), new OpenCall.Vote(newest().id(), ballot));
    return Duration.ofSeconds(newest().votingEnd() - chain.now());
  }

  @Test
  void stakeThatIsLockedAfterAProposalCountsForItsQuorum() {
    ProposalId id = propose(HARMLESS);
    open.stake(5);
    chain.moveTo(newest().votingStart() + 1);

    chain.send(owner(5), new OpenCall.Vote(id, OpenCall.Ballot.FOR));

    assertThat(newest().hasQuorum()).isFalse();
  }

  @Test
  void whateverIsAcceptedAnotherVoteRemainsPossible() {
    long seed = Seeds.first(1);
    SplittableRandom random = new SplittableRandom(seed);
    Set<Optional<IncentiveError>> outcomes = new HashSet<>();

    for (int i = 0; i < (TestTier.isLong() ? 300 : 30); i++) {
      outcomes.add(execute(changeOfRules(random)));
    }

    assertThat(execute(HARMLESS)).as("seed %d", seed).isEmpty();
    assertThat(open.network.votingRules().requireWorkable(chain.staking.totalWeight()).quorumBps())
        .isLessThanOrEqualTo(6_000);
    assertThat(outcomes.stream().flatMap(Optional::stream))
        .contains(IncentiveError.INVALID_VOTING_RULES, IncentiveError.UNREACHED_VOTING_RULES);
  }

  private static IncentiveCall changeOfRules(SplittableRandom random) {
    Duration time = Duration.ofSeconds((1L << random.nextInt(33)) - 1);
    OperatorId governor = chain.address(IncentiveContract.GOVERNOR);
    Bytes role = Abi.keccak(Bytes.utf8(random.nextBoolean() ? "PROPOSER_ROLE" : "EXECUTOR_ROLE"));
    return switch (random.nextInt(8)) {
      case 0 -> new OpenCall.SetVotingDelay(time);
      case 1 -> new OpenCall.SetVotingPeriod(time);
      case 2 -> new OpenCall.SetTimelockDelay(time);
      case 3 -> new OpenCall.SetVotingQuorum(random.nextInt(12) * 1_000);
      case 4 -> new OpenCall.SetProposalThreshold(Tokens.wei(random.nextInt(400_000)));
      case 5 ->
          new OpenCall.Other(
              open.timelock,
              BigInteger.ZERO,
              Abi.call("revokeRole(bytes32,address)", role, governor));
      case 6 ->
          new OpenCall.Other(
              governor, BigInteger.ZERO, Abi.call("updateTimelock(address)", ORACLE));
      default ->
          new OpenCall.Other(
              governor, BigInteger.ZERO, Abi.call("setLateQuorumVoteExtension(uint48)", time));
    };
  }

  @Test
  void onlyItsProposerCancelsAProposal() {
    var cancel = new OpenCall.Cancel(accept(HARMLESS));

    assertThat(error(OpenChain.GUARDIAN, cancel)).contains(IncentiveError.UNABLE_TO_CANCEL);
    chain.send(owner(0), cancel);

    assertThat(open.network.proposals().getLast().state()).isEqualTo(Proposal.State.CANCELED);
  }

  @Test
  void anAcceptedProposalExpiresTwoWeeksAfterItCouldBeExecuted() {
    ProposalId id = accept(HARMLESS);
    chain.send(ORACLE, new OpenCall.Queue(id));

    chain.moveTo(newest().executableAt() + Duration.ofDays(14).toSeconds() + 1);

    assertThat(error(ORACLE, new OpenCall.Execute(id)))
        .contains(IncentiveError.UNEXPECTED_PROPOSAL_STATE);
    assertThat(open.network.proposals().getLast().state()).isEqualTo(Proposal.State.EXPIRED);
  }

  @Test
  void oneAccountHasEightOpenProposalsAndEndedOnesAreNotLookedAt() {
    IntStream.range(0, 8).forEach(_ -> propose(HARMLESS));
    assertThat(error(owner(0), next(HARMLESS))).contains(IncentiveError.TOO_MANY_PROPOSALS);

    open.skip(Duration.ofDays(7));
    ProposalId id = propose(HARMLESS);

    BigInteger[] page =
        chain
            .reader(IncentiveContract.GOVERNOR)
            .read(
                "(uint256[],uint256)",
                answer -> answer.<BigInteger[]>get(0),
                "openProposals(uint256)",
                BigInteger.ZERO);
    assertThat(Stream.of(page).map(ProposalId::new)).containsExactly(id);
  }

  @Test
  void openProposalsAreFoundOnBothSidesOfAPageOfCancelledOnes() {
    ProposalId first = propose(HARMLESS);
    IntStream.range(0, 127)
        .forEach(_ -> chain.send(owner(0), new OpenCall.Cancel(propose(HARMLESS))));
    ProposalId last = propose(HARMLESS);

    assertThat(open.network.openProposals()).extracting(Proposal::id).containsExactly(first, last);
  }
}
