package network.wcn.domain.keyspace;

import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Whether a network's data is safe, and how many more operators may fail. The weakest shard
 * decides.
 *
 * @param toleratedFailures how many more operators, whichever they are, may fail while every shard
 *     keeps a majority of up-to-date replicas
 */
public record FaultTolerance(Level level, int toleratedFailures) {
  /** The state of an operator's copy of the data. */
  public enum Health {
    READY,
    /**
     * The replica takes part in quorums, but has missed writes, so it is not counted as a spare.
     */
    CATCHING_UP,
    /** The replica accepts writes, but refuses reads of the shards that it lacks. */
    REBUILDING,
    /** The replica answers, but reports that it cannot serve. */
    NOT_READY,
    UNREACHABLE;

    private boolean servesReads() {
      return this == READY || this == CATCHING_UP;
    }

    private boolean acceptsWrites() {
      return servesReads() || this == REBUILDING;
    }
  }

  /** The overall state, from best to worst. */
  public enum Level {
    /** As many replicas may fail as the keyspace is designed for. */
    SAFE,
    /** Fewer replicas may fail than usual, but at least one. */
    DEGRADED,
    /** Every shard has a quorum, but no further replica may fail. */
    AT_RISK,
    /** The only replica is serving. */
    NO_REDUNDANCY,
    /** Some shard has no quorum. */
    UNAVAILABLE
  }

  /**
   * Judges a network.
   *
   * @param target the keyspace of a running migration; writes also need a majority of its replicas,
   *     which need not have the data yet
   * @param health the state of the operator in a slot
   */
  public static FaultTolerance of(
      Keyspace primary, Optional<Keyspace> target, IntFunction<Health> health) {
    int spareForWrites =
        target.orElse(primary).spareReplicas(slot -> !health.apply(slot).acceptsWrites());
    if (spareForWrites < 0
        || primary.spareReplicas(slot -> !health.apply(slot).servesReads()) < 0) {
      return new FaultTolerance(Level.UNAVAILABLE, 0);
    }
    if (primary.replicaCount() == 1) {
      return new FaultTolerance(Level.NO_REDUNDANCY, 0);
    }
    int spare =
        Math.min(spareForWrites, primary.spareReplicas(slot -> health.apply(slot) != Health.READY));
    if (spare <= 0) {
      return new FaultTolerance(Level.AT_RISK, 0);
    }
    return new FaultTolerance(
        spare == primary.replicaCount() / 2 ? Level.SAFE : Level.DEGRADED, spare);
  }
}
