package network.wcn.domain.replication.conditional;

/**
 * The time at which an atomic step decides what has expired. Coordinators count in seconds, so the
 * millisecond comes from a replica.
 */
public final class ReplicaTime {
  /** A request takes up to two seconds, and may have begun at the end of its first one. */
  private static final long MAX_AHEAD_MILLIS = 3_000;

  private ReplicaTime() {}

  /** Returns the replica's time, unless the coordinator's shows that it is wrong. */
  public static long of(long replicaUnixMillis, long coordinatorUnixSeconds) {
    long earliest = coordinatorUnixSeconds * 1_000;
    return replicaUnixMillis > earliest && replicaUnixMillis < earliest + MAX_AHEAD_MILLIS
        ? replicaUnixMillis
        : earliest;
  }
}
