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

  /**
   * Returns the members and candidates. Reading them takes several calls, so the result is not an
   * atomic snapshot.
   */
  Roster roster();

  /** Returns which of a roster's members have shown that they hold their data. */
  Holders holders(Roster roster);

  /**
   * Returns the stake weight that backs an owner at {@code time}. A future time assumes that
   * nothing changes.
   */
  Backing backing(OperatorId owner, long time);

  /** Returns the owner that a holder backs in an epoch. */
  Optional<OperatorId> backed(OperatorId holder, Epoch epoch);

  /**
   * Returns the owner that {@code holder} is waiting to back again, after losing its place among
   * that owner's backers.
   */
  Optional<OperatorId> awaited(OperatorId holder);

  /** Returns the 32 bytes that an operator's account signs to consent to an application. */
  Bytes consent(OperatorId owner, NetworkKey key, Bytes data, long validUntil);

  VotingRules votingRules();

  /** Returns all proposals that were ever made, oldest first. */
  List<Proposal> proposals();

  /** Returns the proposals that may still be executed. */
  List<Proposal> openProposals();

  /** Returns the ID that a proposal has or would get. */
  ProposalId idOf(OpenCall.Propose proposal);

  /**
   * Decodes a raw call. Returns {@link OpenCall.Other} if it is not one of the known proposal
   * calls.
   */
  IncentiveCall decode(OpenCall.Other call);
}
