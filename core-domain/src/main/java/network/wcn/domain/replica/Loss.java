package network.wcn.domain.replica;

/**
 * Why a database may lack acknowledged writes.
 *
 * @param sinceUnixMicros distinguishes this loss from the database's earlier ones
 */
public record Loss(Cause cause, long sinceUnixMicros) {
  /** What has happened to the database. The order is part of the protocol. */
  public enum Cause {
    /** It was created empty. Only the cluster view can tell whether its operator has had data. */
    EMPTY,
    /**
     * Its owner has restored a backup, and thereby accepted that later writes are gone unless
     * another replica has them. Also the cause of a database whose records may merely be stale.
     */
    RESTORED,
    /** It has lost files or records, is a copy or a snapshot, or was declared incomplete. */
    LOST,
    /**
     * It has lost nothing, but has had no repair for so long that peers of release 0.8.0 may have
     * purged tombstones without it. Only their statuses can tell.
     */
    AWAY
  }
}
