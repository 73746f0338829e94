package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.Abi.big;
import static network.wcn.domain.incentive.IncentiveContract.ADMISSION;
import static network.wcn.domain.incentive.IncentiveContract.DELEGATION;
import static network.wcn.domain.incentive.IncentiveContract.GOVERNOR;
import static network.wcn.domain.incentive.IncentiveContract.REWARDS;
import static network.wcn.domain.incentive.IncentiveContract.TIMELOCK;

import com.esaulpaugh.headlong.abi.Tuple;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.port.incentive.IncentiveContracts.EncodedCall;

/** Encodes the transactions that only an open network has. */
final class OpenCallAbi {
  static final String ADMISSION_RULES = "(uint32,uint32,uint16,uint16)";
  static final String SETTINGS = "(uint16,uint8,bytes)";

  private final CallAbi calls;

  OpenCallAbi(CallAbi calls) {
    this.calls = calls;
  }

  @SuppressWarnings("EnumOrdinal") // A ballot's ordinal equals its number in the contract.
  EncodedCall encode(OpenCall call) {
    return switch (call) {
      case OpenCall.Apply apply ->
          calls.callTo(
              ADMISSION, "applyFor((address,bytes,bytes32,bytes,bytes,uint256))", tuple(apply));
      case OpenCall.Vouch(var operator, long id) ->
          calls.callTo(ADMISSION, "vouch(address,uint64)", operator, big(id));
      case OpenCall.Leave(var operator) -> calls.callTo(ADMISSION, "leave(address)", operator);
      case OpenCall.Review(var operator) -> calls.callTo(ADMISSION, "review(address)", operator);
      case OpenCall.Advance _ -> calls.callTo(ADMISSION, "advance()");
      case OpenCall.TakeOver _ -> calls.callTo(ADMISSION, "takeOver()");
      case OpenCall.SetAdmission(var address) ->
          calls.callTo(REWARDS, "setAdmission(address)", address);
      case OpenCall.SetAdmissionRules(var rules) ->
          calls.callTo(ADMISSION, "setRules(" + ADMISSION_RULES + ")", tuple(rules));
      case OpenCall.SetExpelled(var operator, boolean isExpelled) ->
          calls.callTo(ADMISSION, "setExpelled(address,bool)", operator, isExpelled);
      case OpenCall.UpdateClusterSettings(var settings) ->
          calls.callTo(
              ADMISSION,
              "updateClusterSettings(" + SETTINGS + ")",
              Abi.tuple(
                  settings.maxOperatorDataBytes(), settings.minOperators(), settings.extra()));
      case OpenCall.UpgradeCluster(var code) ->
          calls.callTo(ADMISSION, "upgradeCluster(address)", code);
      case OpenCall.TransferCluster(var owner) ->
          calls.callTo(ADMISSION, "transferCluster(address)", owner);
      case OpenCall.SetCommission(int bps) ->
          calls.callTo(DELEGATION, "setCommission(uint16)", bps);
      case OpenCall.Back(var owner) -> calls.callTo(DELEGATION, "back(address)", owner);
      case OpenCall.ClaimAsBacker(var epochs) ->
          calls.callTo(
              REWARDS,
              "claimAsBacker(uint64[])",
              (Object) CallAbi.bigs(epochs.stream().mapToLong(Epoch::number)));
      case OpenCall.Propose proposal ->
          calls.callTo(
              GOVERNOR,
              "propose(address[],uint256[],bytes[],string)",
              arguments(proposal, proposal.description()));
      case OpenCall.Vote(var id, var ballot) ->
          calls.callTo(GOVERNOR, "castVote(uint256,uint8)", id, ballot.ordinal());
      case OpenCall.Queue(var id) -> calls.callTo(GOVERNOR, "queue(uint256)", id);
      case OpenCall.Execute(var id) -> calls.callTo(GOVERNOR, "execute(uint256)", id);
      case OpenCall.Cancel(var id) -> calls.callTo(GOVERNOR, "cancel(uint256)", id);
      case OpenCall.SetGovernor(var governor) ->
          calls.callTo(ADMISSION, "setGovernor(address)", governor);
      case OpenCall.SetVotingDelay(var delay) ->
          calls.callTo(GOVERNOR, "setVotingDelay(uint48)", delay);
      case OpenCall.SetVotingPeriod(var period) ->
          calls.callTo(GOVERNOR, "setVotingPeriod(uint32)", period);
      case OpenCall.SetTimelockDelay(var delay) ->
          calls.callTo(TIMELOCK, "updateDelay(uint256)", big(delay.toSeconds()));
      case OpenCall.SetVotingQuorum(int bps) -> calls.callTo(GOVERNOR, "setQuorum(uint16)", bps);
      case OpenCall.SetProposalThreshold(var weight) ->
          calls.callTo(GOVERNOR, "setProposalThreshold(uint256)", weight);
      case OpenCall.Other other -> new EncodedCall(other.to(), other.data());
    };
  }

  /** Computes the ID as the governor does. */
  ProposalId idOf(OpenCall.Propose proposal) {
    Object[] arguments = arguments(proposal, Abi.keccak(Bytes.utf8(proposal.description())));
    Bytes hash = Abi.keccak(Abi.encode("(address[],uint256[],bytes[],bytes32)", arguments));
    return new ProposalId(new BigInteger(1, hash.toArray()));
  }

  /**
   * Returns the targets, values and calldata of a proposal's calls, followed by {@code
   * description}.
   */
  private Object[] arguments(OpenCall.Propose proposal, Object description) {
    List<EncodedCall> encoded = proposal.calls().stream().map(calls::encode).toList();
    return new Object[] {
      Abi.addresses(encoded.stream().map(EncodedCall::to).toList()),
      proposal.calls().stream()
          .map(call -> call instanceof OpenCall.Other other ? other.value() : BigInteger.ZERO)
          .toArray(BigInteger[]::new),
      encoded.stream().map(call -> call.data().toArray()).toArray(byte[][]::new),
      description
    };
  }

  private static Tuple tuple(OpenCall.Apply apply) {
    return Abi.tuple(
        apply.operator().id(),
        apply.operator().data(),
        apply.key(),
        apply.keySignature(),
        apply.operatorSignature(),
        big(apply.validUntil()));
  }

  static Tuple tuple(AdmissionRules rules) {
    return Abi.tuple(
        rules.probation(), rules.deadline(), rules.newcomersPerEpoch(), rules.minScoreBps());
  }

  static AdmissionRules admissionRules(Tuple rules) {
    return new AdmissionRules(
        Duration.ofSeconds(rules.<Long>get(0)),
        Duration.ofSeconds(rules.<Long>get(1)),
        rules.<Integer>get(2),
        rules.<Integer>get(3));
  }
}
