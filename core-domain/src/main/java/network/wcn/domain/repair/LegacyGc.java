package network.wcn.domain.repair;

/**
 * The fallback for servers that cannot take part in a full repair: the reference implementation and
 * releases before 0.6.0. They give no evidence, so they are assumed to have a tombstone once it is
 * a day old, and GC does not wait for them. If one has missed a delete, only the majority vote on
 * {@linkplain network.wcn.domain.record.OldValues old values} keeps the value from coming back.
 *
 * @see "docs/deploy/mixed-networks.md#consistency"
 */
final class LegacyGc {
  /** The tombstone time that such a server allows. */
  static final long NO_LIMIT = Long.MAX_VALUE;

  /** How often such a replica is asked again, to notice its upgrade. */
  static final long PROBE_SECONDS = 60;

  private static final int UNANSWERED_CALLS = 3;
  private static final int UNANSWERED_CALLS_AFTER_A_REPAIR = 30;
  private static final long UNATTENDED_SECONDS = 3_600;

  private LegacyGc() {}

  /**
   * Returns whether another replica falls under this rule. An overloaded server ends a call just
   * like one that does not know it, so a single call proves nothing.
   *
   * @param unansweredCalls how many calls in a row it has ended without an answer
   */
  static boolean appliesToPeer(RepairHistory.Peer peer, int unansweredCalls) {
    return peer.isLegacy()
        || unansweredCalls
            >= (peer.generation() == 0 ? UNANSWERED_CALLS : UNANSWERED_CALLS_AFTER_A_REPAIR);
  }

  /**
   * Returns whether a database falls under this rule because of its own nodes.
   *
   * @param unattendedSeconds for how long it has received writes without any node checking in
   */
  static boolean appliesToOwnNodes(long unattendedSeconds) {
    return unattendedSeconds >= UNATTENDED_SECONDS;
  }
}
