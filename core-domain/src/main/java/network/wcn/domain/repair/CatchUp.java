package network.wcn.domain.repair;

/**
 * Whether a database has every write that was acknowledged while it was unavailable.
 *
 * <p>That is known only after the database has fetched the differences from enough peers to form a
 * majority with them. Servers without full repair cannot be compared, so if they are needed for
 * that majority, the state is unknown.
 *
 * @see "docs/operate/repair.md#after-a-restart-or-a-partition"
 */
public enum CatchUp {
  COMPLETE,
  RUNNING,
  /** The database has fetched from the peers that can be compared, but they are too few. */
  UNKNOWN_BESIDE_LEGACY_PEERS,
  /** The database itself takes no part in full repair. */
  UNKNOWN_IN_LEGACY_DATABASE;

  /**
   * Returns the state that a database's reply to a check-in shows. Having caught up under another
   * keyspace says nothing about the shards of {@code neighbours}.
   */
  public static CatchUp of(RepairReply reply, Neighbours neighbours) {
    if (reply instanceof RepairReply.Unsupported) {
      return UNKNOWN_IN_LEGACY_DATABASE;
    }
    if (!(reply instanceof RepairReply.Status status
        && status.isCaughtUp()
        && status.history().primaryVersion() == neighbours.primaryVersion())) {
      return RUNNING;
    }
    return neighbours.haveQuorum(status::hasFetchedFrom) ? COMPLETE : UNKNOWN_BESIDE_LEGACY_PEERS;
  }
}
