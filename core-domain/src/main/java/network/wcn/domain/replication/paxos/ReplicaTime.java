package network.wcn.domain.replication.paxos;

import java.util.Collections;
import java.util.List;
import network.wcn.domain.replication.KeyView;

/**
 * The time at which an atomic step decides what has expired. Coordinators count in seconds, so the
 * millisecond comes from a replica.
 */
public final class ReplicaTime {
  /**
   * How far a replica's time may be ahead of the coordinator's: two seconds for the request, plus
   * one because the coordinator's time is rounded down to a second.
   */
  private static final long MAX_AHEAD_MILLIS = 3_000;

  private ReplicaTime() {}

  /** Returns the replica's time, or the coordinator's if the replica's is implausible. */
  public static long of(long replicaUnixMillis, long coordinatorUnixSeconds) {
    long earliest = coordinatorUnixSeconds * 1_000;
    return replicaUnixMillis > earliest && replicaUnixMillis < earliest + MAX_AHEAD_MILLIS
        ? replicaUnixMillis
        : earliest;
  }

  /**
   * Returns the time of an update, which must not overlook an expiry that a read has seen. The
   * coordinator knows only when the update began, and may have retried for seconds since. The
   * replicas' time is trusted if all clocks of the quorum show such a delay.
   */
  public static long ofUpdate(List<Long> quorumUnixMillis, long coordinatorUnixSeconds) {
    long passedSeconds = Collections.min(quorumUnixMillis) / 1_000 - coordinatorUnixSeconds;
    boolean isLate = passedSeconds > 0 && passedSeconds <= KeyView.JUST_EXPIRED_SECONDS;
    long second = coordinatorUnixSeconds + (isLate ? passedSeconds : 0);
    return quorumUnixMillis.stream().mapToLong(clock -> of(clock, second)).max().orElseThrow();
  }
}
