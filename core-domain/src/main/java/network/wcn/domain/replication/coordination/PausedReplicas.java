package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * Tracks the replicas of one read whose tombstone GC lags behind the clock, as after an outage.
 *
 * <p>A replica's <em>GC horizon</em> is the time at which it measures the age of tombstones. A
 * value counts as old only if a replica that lacks it may have purged its tombstone. So an earlier
 * horizon lets a read decide with fewer replies.
 */
final class PausedReplicas {
  private final long nowUnixSeconds;
  private final NetworkReleases releases;
  private final Map<Integer, Long> gcHorizonSeconds = new HashMap<>();

  PausedReplicas(long nowUnixSeconds, NetworkReleases releases) {
    this.nowUnixSeconds = nowUnixSeconds;
    this.releases = releases;
  }

  /**
   * Records the GC horizon of {@code replica}, if it sent one, and returns the rest of its
   * metadata.
   */
  Optional<ReplicaMetadata> unwrap(int replica, Optional<ReplicaMetadata> metadata) {
    if (metadata.orElse(null)
        instanceof ReplicaMetadata.Paused(var retained, long horizonSeconds)) {
      gcHorizonSeconds.put(replica, Math.min(horizonSeconds, nowUnixSeconds));
      return Optional.of(retained);
    }
    return metadata;
  }

  /**
   * Returns the GC horizon of {@code replica}: the current time, unless it has reported an earlier
   * one.
   */
  long gcHorizonSeconds(int replica) {
    return gcHorizonSeconds.getOrDefault(replica, nowUnixSeconds);
  }

  /**
   * Takes a {@link ReferenceValueVote}, and calls {@link ReplicaState#resolve} with the GC horizon
   * that these replicas allow.
   */
  Optional<ReplicaState.Resolution> resolve(Map<Integer, ReplicaState> replies, Quorum quorum) {
    return ReferenceValueVote.applyMajority(replies, quorum, nowUnixSeconds, releases)
        .flatMap(settled ->
            ReplicaState.resolve(
                settled,
                quorum,
                nowUnixSeconds,
                gcHorizonSeconds.isEmpty()
                    ? nowUnixSeconds
                    : gcHorizonOfMajority(settled, quorum.primary())));
  }

  /**
   * Returns the earliest GC horizon at which a majority still has the tombstone of every delete
   * that it acknowledged. A replica that holds a live value counts whatever its horizon, because it
   * has acknowledged no delete of that value.
   */
  private long gcHorizonOfMajority(Map<Integer, ReplicaState> replies, MajorityQuorum set) {
    List<Long> horizons = new ArrayList<>();
    int needed = set.required();
    for (int replica : set.replicas()) {
      ReplicaState state = replies.get(replica);
      if (state != null && state.isLive(nowUnixSeconds)) {
        needed--;
      } else if (state != null) {
        horizons.add(gcHorizonSeconds(replica));
      }
    }
    Collections.sort(horizons);
    return needed > 0 && needed <= horizons.size() ? horizons.get(needed - 1) : nowUnixSeconds;
  }
}
