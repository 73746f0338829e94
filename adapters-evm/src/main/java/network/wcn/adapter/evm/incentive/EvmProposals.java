package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.Tuple;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.domain.open.Proposal;

/** Reads the governor. */
final class EvmProposals {
  private final ContractReader governor;
  private final CallDecoder decoder;

  EvmProposals(ContractReader governor, CallDecoder decoder) {
    this.governor = governor;
    this.decoder = decoder;
  }

  VotingRules rules() {
    return new VotingRules(
        Duration.ofSeconds(governor.smallNumber("votingDelay()")),
        Duration.ofSeconds(governor.smallNumber("votingPeriod()")),
        Duration.ofSeconds(governor.follow("timelock()").smallNumber("getMinDelay()")),
        Math.toIntExact(governor.smallNumber("quorumBps()")),
        governor.number("proposalThreshold()"));
  }

  /** Returns the proposals whose state is wanted, oldest first. */
  List<Proposal> read(Predicate<Proposal.State> isWanted) {
    List<Proposal> proposals = new ArrayList<>();
    long count = governor.smallNumber("proposalCount()");
    for (long index = 0; index < count; index++) {
      Tuple details =
          governor.read(
              "(uint256,address[],uint256[],bytes[],bytes32)",
              answer -> answer,
              "proposalDetailsAt(uint256)",
              Abi.big(index));
      ProposalId id = new ProposalId(details.get(0));
      Proposal.State state =
          governor.read(
              "(uint8)",
              answer -> Abi.constant(Proposal.State.class, answer, 0),
              "state(uint256)",
              id);
      if (isWanted.test(state)) {
        proposals.add(proposal(id, state, calls(details)));
      }
    }
    return proposals;
  }

  private List<IncentiveCall> calls(Tuple details) {
    List<OperatorId> targets = Abi.accounts(details, 1);
    BigInteger[] values = details.get(2);
    byte[][] data = details.get(3);
    return IntStream.range(0, targets.size())
        .mapToObj(
            i -> decoder.decode(new OpenCall.Other(targets.get(i), values[i], Bytes.wrap(data[i]))))
        .toList();
  }

  private Proposal proposal(ProposalId id, Proposal.State state, List<IncentiveCall> calls) {
    long start = governor.smallNumber("proposalSnapshot(uint256)", id);
    return new Proposal(
        id,
        governor.account("proposalProposer(uint256)", id),
        governor.read(
            "(bytes)",
            answer -> new String(answer.<byte[]>get(0), StandardCharsets.UTF_8),
            "descriptionOf(uint256)",
            id),
        calls,
        state,
        start,
        governor.smallNumber("proposalDeadline(uint256)", id),
        governor.smallNumber("proposalEta(uint256)", id),
        governor.read(
            "(uint256,uint256,uint256)",
            answer -> new Proposal.Votes(answer.get(1), answer.get(0), answer.get(2)),
            "proposalVotes(uint256)",
            id),
        governor.number("quorum(uint256)", Abi.big(start)));
  }
}
