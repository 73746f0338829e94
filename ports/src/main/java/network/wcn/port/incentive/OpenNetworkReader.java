package network.wcn.port.incentive;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.NetworkKey;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.domain.open.Backing;
import network.wcn.domain.open.Holders;
import network.wcn.domain.open.Proposal;
import network.wcn.domain.open.Roster;

/** Reads the admission contract, the delegations and the governor of an open network. */
public interface OpenNetworkReader {
  /** Returns the address of the cluster's contract. */
  OperatorId cluster();

  /** Returns members and candidates. They take several calls, and may change between those. */
  Roster roster();

  /** Returns which of a roster's members have shown that they hold their data. */
  default Holders holders(Roster roster) {
    return Holders.UNKNOWN;
  }

  /** Returns the weight behind an owner at a time in the past, or to come if nothing changes. */
  Backing backing(OperatorId owner, long time);

  /** Returns the owner that a holder backs in an epoch. */
  Optional<OperatorId> backed(OperatorId holder, Epoch epoch);

  /** Returns the owner with which a holder has lost its place, and waits to get it back. */
  default Optional<OperatorId> awaited(OperatorId holder) {
    return Optional.empty();
  }

  /** Returns the 32 bytes that an operator's account signs to consent to an application. */
  Bytes consent(OperatorId owner, NetworkKey key, Bytes data, long validUntil);

  VotingRules votingRules();

  /** Returns all proposals that were ever made, oldest first. */
  List<Proposal> proposals();

  /** Returns those that may still be executed. */
  List<Proposal> openProposals();

  /** Returns the ID that a proposal has or would get. */
  ProposalId idOf(OpenCall.Propose proposal);

  /**
   * Returns what a call means; {@link OpenCall.Other} if it is none that a proposal usually has.
   */
  IncentiveCall decode(OpenCall.Other call);
}
