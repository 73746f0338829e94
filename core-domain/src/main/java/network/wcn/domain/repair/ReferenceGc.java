package network.wcn.domain.repair;

/**
 * The rule for servers of the reference, which cannot take part in a full repair. They give no
 * evidence, so GC does not wait for them. That is safe only in compatible mode, where a minority
 * that has missed a delete is outvoted.
 *
 * @see "docs/deploy/mixed-networks.md#consistency"
 */
final class ReferenceGc {

  /** How often a reference peer is probed, to detect its upgrade. */
  static final long PROBE_SECONDS = 60;

  private static final int UNANSWERED_CALLS = 3;
  private static final int UNANSWERED_CALLS_AFTER_A_REPAIR = 30;
  private static final long MAX_SECONDS_WITHOUT_CHECK_IN = 3_600;

  private ReferenceGc() {}

  /**
   * Returns whether a peer counts as a reference server. An overloaded server ends a call without a
   * reply just like one that does not support the call, so a single call proves nothing. A peer
   * that has completed a repair before gets more attempts.
   *
   * @param unansweredCalls how many calls in a row the peer has ended without a reply
   */
  static boolean appliesToPeer(RepairHistory.Peer peer, int unansweredCalls) {
    return peer.isReference() || appliesToNode(peer.generation() != 0, unansweredCalls);
  }

  /** Applies the rule of {@link #appliesToPeer} to the calls to one node. */
  static boolean appliesToNode(boolean hasEverAnswered, int unansweredCalls) {
    return unansweredCalls
        >= (hasEverAnswered ? UNANSWERED_CALLS_AFTER_A_REPAIR : UNANSWERED_CALLS);
  }

  /**
   * Returns whether a database's own nodes count as reference servers, so that its GC waits for no
   * peer.
   *
   * @param secondsWithoutCheckIn for how long it has received writes without any node checking in
   */
  static boolean appliesToOwnNodes(long secondsWithoutCheckIn) {
    return secondsWithoutCheckIn >= MAX_SECONDS_WITHOUT_CHECK_IN;
  }
}
