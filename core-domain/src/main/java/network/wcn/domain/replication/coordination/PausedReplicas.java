package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * The replicas of one read whose tombstone GC lags behind the clock. A value is old only if a
 * replica that lacks it may have forgotten its deletion.
 */
final class PausedReplicas {
  private final long nowUnixSeconds;
  private final Map<Integer, Long> forgottenBy = new HashMap<>();

  PausedReplicas(long nowUnixSeconds) {
    this.nowUnixSeconds = nowUnixSeconds;
  }

  /** Notes whether {@code replica} has paused, and returns the rest of its metadata. */
  Optional<ReplicaMetadata> unwrap(int replica, Optional<ReplicaMetadata> metadata) {
    if (metadata.orElse(null) instanceof ReplicaMetadata.Paused(var retained, long since)) {
      forgottenBy.put(replica, Math.min(since, nowUnixSeconds));
      return Optional.of(retained);
    }
    return metadata;
  }

  /** Returns the time by which {@code replica} has forgotten dead records. */
  long forgottenBy(int replica) {
    return forgottenBy.getOrDefault(replica, nowUnixSeconds);
  }

  /** Does what {@link ReplicaState#resolve} does, with the age that these replicas allow. */
  Optional<ReplicaState.Resolution> resolve(Map<Integer, ReplicaState> heard, Quorum quorum) {
    long latest =
        forgottenBy.isEmpty() ? nowUnixSeconds : forgottenByMajority(heard, quorum.primary());
    return ReplicaState.resolve(heard, quorum, nowUnixSeconds, latest);
  }

  /**
   * Returns the earliest time of which a majority can show every deletion that it acknowledged. A
   * replica that holds a live value has acknowledged none, whatever it has forgotten.
   */
  private long forgottenByMajority(Map<Integer, ReplicaState> heard, MajorityQuorum set) {
    List<Long> times = new ArrayList<>();
    int needed = set.required();
    for (int replica : set.replicas()) {
      ReplicaState state = heard.get(replica);
      if (state != null && state.isLive(nowUnixSeconds)) {
        needed--;
      } else if (state != null) {
        times.add(forgottenBy(replica));
      }
    }
    Collections.sort(times);
    return needed > 0 && needed <= times.size() ? times.get(needed - 1) : nowUnixSeconds;
  }
}
