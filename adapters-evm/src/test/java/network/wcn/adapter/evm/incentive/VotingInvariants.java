package network.wcn.adapter.evm.incentive;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.domain.open.Proposal;

/** Checks how proposals change. */
final class VotingInvariants {
  private static final VotingRules RULES = VotingRules.DEFAULTS;

  private record Voter(ProposalId proposal, OperatorId account) {}

  private final OpenChain open;
  private final Invariant.Checker checker;
  private final Set<Voter> voters = new HashSet<>();
  private List<Proposal> proposals;

  VotingInvariants(OpenChain open, Invariant.Checker checker) {
    this.open = open;
    this.checker = checker;
    this.proposals = open.network.openProposals();
  }

  /** Returns those that were open after the last call to the governor, and are not defeated. */
  List<Proposal> proposals() {
    return proposals.stream()
        .filter(each -> each.isWinning() || open.chain.now() <= each.votingEnd())
        .toList();
  }

  void after(AcceptedCall call) {
    if (!call.function().contract().equals("StakeGovernor")) {
      return;
    }
    List<Proposal> before = proposals;
    proposals = open.network.openProposals();
    for (Proposal was : before) {
      proposals.stream()
          .filter(each -> each.id().equals(was.id()))
          .findFirst()
          .ifPresentOrElse(now -> checkVote(call, was, now), () -> checkEnd(call, was));
    }
  }

  private void checkVote(AcceptedCall call, Proposal was, Proposal now) {
    if (was.isWinning() != now.isWinning()) {
      checker.check(
          Invariant.OUTCOME_CAN_BE_ANSWERED,
          now.votingEnd() >= open.chain.now() + RULES.period().toSeconds() / 2);
    }
    if (!was.votes().equals(now.votes())) {
      int signer = call.function().parameters().indexOf("voter");
      OperatorId voter = signer < 0 ? call.sender() : Abi.account(call.arguments(), signer);
      checker.check(
          Invariant.VOTES_COUNT_ONCE,
          voters.add(new Voter(now.id(), voter))
              && turnout(now)
                  .subtract(turnout(was))
                  .equals(open.chain.staking.weightAt(voter, now.votingStart())));
    }
  }

  private void checkEnd(AcceptedCall call, Proposal was) {
    Proposal.State state =
        open.chain
            .reader(IncentiveContract.GOVERNOR)
            .read(
                "(uint8)",
                answer -> Abi.constant(Proposal.State.class, answer, 0),
                "state(uint256)",
                was.id());
    if (state == Proposal.State.CANCELED) {
      checker.check(Invariant.ONLY_PROPOSERS_CANCEL, call.sender().equals(was.proposer()));
    } else if (state == Proposal.State.EXECUTED) {
      long now = open.chain.now();
      checker.check(
          Invariant.EXECUTION_NEEDS_A_VOTE,
          was.isWinning()
              && now > was.votingEnd() + RULES.timelockDelay().toSeconds()
              && now <= was.executableAt() + 2 * Epoch.WEEK_SECONDS);
    }
  }

  private static BigInteger turnout(Proposal proposal) {
    Proposal.Votes votes = proposal.votes();
    return votes.inFavour().add(votes.against()).add(votes.abstaining());
  }
}
