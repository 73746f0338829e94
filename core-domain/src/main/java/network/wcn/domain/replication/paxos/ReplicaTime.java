package network.wcn.domain.replication.paxos;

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

  private static final long MAX_BEHIND_MILLIS = 3_000;

  private ReplicaTime() {}

  /** Returns the replica's time, or the coordinator's if the replica's is implausible. */
  public static long of(long replicaUnixMillis, long coordinatorUnixSeconds) {
    long earliest = coordinatorUnixSeconds * 1_000;
    return replicaUnixMillis > earliest && replicaUnixMillis < earliest + MAX_AHEAD_MILLIS
        ? replicaUnixMillis
        : earliest;
  }

  /**
   * Returns the time of a read: the earliest clock that is not clearly wrong. TTLs count from it,
   * so neither a wrong clock nor a delay may round it down to the coordinator's second.
   */
  public static long ofRead(List<Long> quorumUnixMillis, long coordinatorUnixSeconds) {
    return of(
        earliestOf(quorumUnixMillis, coordinatorUnixSeconds),
        currentSecond(quorumUnixMillis, coordinatorUnixSeconds));
  }

  /** Ignores clocks that are far behind the coordinator's, which no delay can explain. */
  private static long earliestOf(List<Long> quorumUnixMillis, long coordinatorUnixSeconds) {
    long coordinatorUnixMillis = coordinatorUnixSeconds * 1_000;
    return quorumUnixMillis.stream()
        .filter(clock -> clock > coordinatorUnixMillis - MAX_BEHIND_MILLIS)
        .min(Long::compare)
        .orElse(coordinatorUnixMillis);
  }

  /** Returns the time of an update, which must not overlook an expiry that a read has seen. */
  public static long ofUpdate(List<Long> quorumUnixMillis, long coordinatorUnixSeconds) {
    long second = currentSecond(quorumUnixMillis, coordinatorUnixSeconds);
    return quorumUnixMillis.stream().mapToLong(clock -> of(clock, second)).max().orElseThrow();
  }

  /**
   * The coordinator knows only when the step began, and may have retried for seconds since. The
   * replicas' time is trusted if all plausible clocks of the quorum show such a delay.
   */
  private static long currentSecond(List<Long> quorumUnixMillis, long coordinatorUnixSeconds) {
    long passedSeconds =
        earliestOf(quorumUnixMillis, coordinatorUnixSeconds) / 1_000 - coordinatorUnixSeconds;
    boolean isLate = passedSeconds > 0 && passedSeconds <= KeyView.JUST_EXPIRED_SECONDS;
    return coordinatorUnixSeconds + (isLate ? passedSeconds : 0);
  }
}
