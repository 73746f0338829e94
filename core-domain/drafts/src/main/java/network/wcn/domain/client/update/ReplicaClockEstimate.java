package network.wcn.domain.client.update;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.operation.KeyCondition;

/** Estimates the replicas' time from the time in the latest snapshot of a key. Thread-safe. */
final class ReplicaClockEstimate {
  private static final long MAX_SAMPLE_AGE_MILLIS = 10_000;

  /** If the wall clock gains or loses this much against the monotonic one, it has jumped. */
  private static final long MAX_DRIFT_MILLIS = 50;

  /** A slower read says too little about the replicas' time to compute a TTL from it. */
  private static final long MAX_ROUND_TRIP_MILLIS = 500;

  /** The replicas were {@code offsetMillis} ahead of this client. */
  private record Sample(long offsetMillis, ClientTime takenAt) {}

  private volatile Optional<Sample> latest = Optional.empty();

  /**
   * Takes a sample. The replicas read their clocks between sending and receiving, so the offset is
   * the distance from that interval, or 0 within it. If the read took long to reach them, the
   * offset includes most of that, so that an estimate is still fresh when its update arrives.
   */
  void onSnapshot(long replicaUnixMillis, ClientTime sent, ClientTime received) {
    if (!isSoonAfter(sent, received, MAX_ROUND_TRIP_MILLIS)) {
      return;
    }
    long lastUnixMillis =
        Math.min(
            received.unixMillis(), sent.unixMillis() + KeyCondition.MAX_ESTIMATE_AGE_MILLIS / 2);
    long nearestUnixMillis = Math.clamp(replicaUnixMillis, sent.unixMillis(), lastUnixMillis);
    latest = Optional.of(new Sample(replicaUnixMillis - nearestUnixMillis, received));
  }

  /** Returns the replicas' time, or empty if no sample is recent or the wall clock has jumped. */
  OptionalLong unixMillisAt(ClientTime now) {
    Optional<Sample> sample = latest;
    return sample.isPresent() && isSoonAfter(sample.get().takenAt, now, MAX_SAMPLE_AGE_MILLIS)
        ? OptionalLong.of(now.unixMillis() + sample.get().offsetMillis)
        : OptionalLong.empty();
  }

  /** Returns whether less than {@code limitMillis} have passed, and both clocks agree on that. */
  private static boolean isSoonAfter(ClientTime start, ClientTime end, long limitMillis) {
    long wallMillis = end.unixMillis() - start.unixMillis();
    long monotonicMillis = (end.nanos() - start.nanos()) / 1_000_000;
    return wallMillis >= 0
        && wallMillis < limitMillis
        && Math.abs(wallMillis - monotonicMillis) < MAX_DRIFT_MILLIS;
  }
}
