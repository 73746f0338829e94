package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.Tuple;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.domain.open.Proposal;
import network.wcn.domain.open.ProposerMark;

/** Reads the proposals and voting rules of the governor contract. */
final class EvmProposals {
  private final ContractReader governor;
  private final CallDecoder decoder;

  EvmProposals(ContractReader governor, CallDecoder decoder) {
    this.governor = governor;
    this.decoder = decoder;
  }

  VotingRules rules() {
    return new VotingRules(
        Duration.ofSeconds(governor.readLong("votingDelay()")),
        Duration.ofSeconds(governor.readLong("votingPeriod()")),
        Duration.ofSeconds(governor.follow("timelock()").readLong("getMinDelay()")),
        Math.toIntExact(governor.readLong("quorumBps()")),
        governor.readBigInteger("proposalThreshold()"));
  }

  /** Returns all proposals, oldest first. */
  List<Proposal> all() {
    return allIds().stream().map(id -> proposal(id, state(id))).toList();
  }

  /**
   * Returns all proposals, with open ones marked as expired. This is used for a replaced governor,
   * which cannot execute them.
   */
  List<Proposal> allAsEnded() {
    return allIds().stream()
        .map(id -> {
          Proposal.State state = state(id);
          return proposal(id, state.isOpen() ? Proposal.State.EXPIRED : state);
        })
        .toList();
  }

  List<Proposal> open() {
    List<Proposal> open = new ArrayList<>();
    for (ProposalId id : listsOpenProposals() ? openIds() : allIds()) {
      Proposal.State state = state(id);
      if (state.isOpen()) {
        open.add(proposal(id, state));
      }
    }
    return open;
  }

  /** The governor of 0.4.0 cannot list open proposals, but has to pass the one that replaces it. */
  private boolean listsOpenProposals() {
    return governor.supports("lateQuorumVoteExtension()");
  }

  private List<ProposalId> allIds() {
    return LongStream.range(0, governor.readLong("proposalCount()"))
        .mapToObj(index ->
            governor.read(
                "(uint256,address[],uint256[],bytes[],bytes32)",
                answer -> new ProposalId(answer.get(0)),
                "proposalDetailsAt(uint256)",
                Abi.big(index)))
        .toList();
  }

  private List<ProposalId> openIds() {
    List<ProposalId> ids = new ArrayList<>();
    BigInteger next = BigInteger.ZERO;
    do {
      Tuple page =
          governor.read("(uint256[],uint256)", answer -> answer, "openProposals(uint256)", next);
      Stream.of(page.<BigInteger[]>get(0))
          .filter(id -> id.signum() != 0)
          .map(ProposalId::new)
          .forEach(ids::add);
      next = page.get(1);
    } while (next.signum() != 0);
    return ids;
  }

  private Proposal.State state(ProposalId id) {
    return governor.read(
        "(uint8)", answer -> Abi.constant(Proposal.State.class, answer, 0), "state(uint256)", id);
  }

  private List<IncentiveCall> calls(Tuple details) {
    List<OperatorId> targets = Abi.accounts(details, 0);
    BigInteger[] values = details.get(1);
    byte[][] data = details.get(2);
    return IntStream.range(0, targets.size())
        .mapToObj(
            i -> decoder.decode(new OpenCall.Other(targets.get(i), values[i], Bytes.wrap(data[i]))))
        .toList();
  }

  private Proposal proposal(ProposalId id, Proposal.State state) {
    OperatorId proposer = governor.readAddress("proposalProposer(uint256)", id);
    byte[] description =
        governor.read("(bytes)", answer -> answer.<byte[]>get(0), "descriptionOf(uint256)", id);
    long start = governor.readLong("proposalSnapshot(uint256)", id);
    return new Proposal(
        id,
        proposer,
        ProposerMark.remove(new String(description, StandardCharsets.UTF_8), proposer),
        governor.read(
            "(address[],uint256[],bytes[],bytes32)", this::calls, "proposalDetails(uint256)", id),
        state,
        start,
        governor.readLong("proposalDeadline(uint256)", id),
        governor.readLong("proposalEta(uint256)", id),
        governor.read(
            "(uint256,uint256,uint256)",
            answer -> new Proposal.Votes(answer.get(1), answer.get(0), answer.get(2)),
            "proposalVotes(uint256)",
            id),
        governor.readBigInteger("quorum(uint256)", Abi.big(start)));
  }
}
