package network.wcn.domain.incentive;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.OperatorEntry;

/** A transaction that only an open network has. Operators are named by their cluster address. */
public sealed interface OpenCall extends IncentiveCall.OfOpenNetwork {
  /**
   * Makes the sender the owner of a candidate.
   *
   * @param keySignature the network key's signature of the {@link RegistryMessage.Registration}
   * @param operatorSignature the consent of the operator's account
   */
  record Apply(
      OperatorEntry operator,
      NetworkKey key,
      Bytes keySignature,
      Bytes operatorSignature,
      long validUntil)
      implements OpenCall {}

  /** An oracle's attestation that a candidate was reachable during its probation. */
  record Vouch(OperatorId operator, long id) implements OpenCall {}

  record Leave(OperatorId operator) implements OpenCall {}

  /** Records or clears the reason for removing an operator. */
  record Review(OperatorId operator) implements OpenCall {}

  /** Starts, aborts or settles a migration, whichever is due. */
  record Advance() implements OpenCall {}

  /** Makes the admission contract the owner of the cluster that it was offered. */
  record TakeOver() implements OpenCall {}

  /** Permanently sets the admission contract that the rewards use. */
  record SetAdmission(OperatorId admission) implements OpenCall {}

  record SetAdmissionRules(AdmissionRules rules) implements OpenCall {}

  record SetExpelled(OperatorId operator, boolean isExpelled) implements OpenCall {}

  record UpdateClusterSettings(ContractSettings settings) implements OpenCall {}

  record UpgradeCluster(OperatorId code) implements OpenCall {}

  record TransferCluster(OperatorId owner) implements OpenCall {}

  record SetCommission(int bps) implements OpenCall {}

  /** Backs an operator's owner from the next epoch on; the zero address ends that. */
  record Back(OperatorId owner) implements OpenCall {}

  /** Pays out the rewards of the owners that the sender backed in these epochs. */
  record ClaimAsBacker(List<Epoch> epochs) implements OpenCall {
    public ClaimAsBacker {
      epochs = List.copyOf(epochs);
    }
  }

  /** Proposes calls for the timelock to execute atomically. */
  record Propose(List<IncentiveCall> calls, String description) implements OpenCall {
    public Propose {
      calls = List.copyOf(calls);
    }
  }

  /** A voter's choice. The ordinals match OpenZeppelin's numbers. */
  enum Ballot {
    AGAINST,
    FOR,
    ABSTAIN
  }

  record Vote(ProposalId proposal, Ballot ballot) implements OpenCall {}

  /** Starts the timelock's delay for a proposal that was accepted. */
  record Queue(ProposalId proposal) implements OpenCall {}

  record Execute(ProposalId proposal) implements OpenCall {}

  /** Withdraws an open proposal. Only its proposer may do this. */
  record Cancel(ProposalId proposal) implements OpenCall {}

  /** Sets the governor that tools should use. Its rights come from the roles of its timelock. */
  record SetGovernor(OperatorId governor) implements OpenCall {}

  record SetVotingDelay(Duration delay) implements OpenCall {}

  record SetVotingPeriod(Duration period) implements OpenCall {}

  record SetTimelockDelay(Duration delay) implements OpenCall {}

  record SetVotingQuorum(int bps) implements OpenCall {}

  record SetProposalThreshold(BigInteger weight) implements OpenCall {}

  /**
   * Any other call in a proposal.
   *
   * @param value the ether that goes with it, in wei
   */
  record Other(OperatorId to, BigInteger value, Bytes data) implements OpenCall {}
}
