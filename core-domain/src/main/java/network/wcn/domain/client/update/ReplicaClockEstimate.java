package network.wcn.domain.client.update;

import java.util.Optional;
import java.util.OptionalLong;

/** Estimates the replicas' time from the time in the latest snapshot of a key. Thread-safe. */
final class ReplicaClockEstimate {
  private static final long MAX_SAMPLE_AGE_MILLIS = 10_000;

  /** If the wall clock advances this much more than the monotonic one, it has probably jumped. */
  private static final long MAX_GAIN_MILLIS = 50;

  /** A slower read says too little about the replicas' time to compute a TTL from it. */
  private static final long MAX_ROUND_TRIP_MILLIS = 500;

  /** The replicas were {@code offsetMillis} ahead of this client. */
  private record Sample(long offsetMillis, ClientTime takenAt) {
    boolean isValidAt(ClientTime now) {
      long wallMillis = now.unixMillis() - takenAt.unixMillis();
      long monotonicMillis = (now.nanos() - takenAt.nanos()) / 1_000_000;
      return wallMillis >= 0
          && wallMillis < Math.min(MAX_SAMPLE_AGE_MILLIS, monotonicMillis + MAX_GAIN_MILLIS);
    }
  }

  private volatile Optional<Sample> latest = Optional.empty();

  /**
   * Takes a sample. The replicas read their clocks between sending and receiving, so the offset is
   * the distance from that interval, or 0 within it.
   */
  void onSnapshot(long replicaUnixMillis, long sentUnixMillis, ClientTime received) {
    long endUnixMillis = Math.max(sentUnixMillis, received.unixMillis());
    if (endUnixMillis - sentUnixMillis > MAX_ROUND_TRIP_MILLIS) {
      return;
    }
    long nearestUnixMillis = Math.clamp(replicaUnixMillis, sentUnixMillis, endUnixMillis);
    latest = Optional.of(new Sample(replicaUnixMillis - nearestUnixMillis, received));
  }

  /** Returns the replicas' time, or empty if no sample is recent or the wall clock has jumped. */
  OptionalLong unixMillisAt(ClientTime now) {
    Optional<Sample> sample = latest;
    return sample.isPresent() && sample.get().isValidAt(now)
        ? OptionalLong.of(now.unixMillis() + sample.get().offsetMillis)
        : OptionalLong.empty();
  }
}
