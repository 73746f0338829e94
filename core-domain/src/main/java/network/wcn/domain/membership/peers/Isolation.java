package network.wcn.domain.membership.peers;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardId;

/**
 * Decides whether a node is cut off from the network, and so not ready to serve. For one thread.
 *
 * <p>A node is isolated if, during the whole grace period, it was {@linkplain Reach cut off} or
 * could not reach its own database. It is degraded while some shards have only a majority left, or
 * while it is impaired: its view is stale, or it reaches several operators only through a
 * forwarder.
 *
 * <p>The grace period is for a node that has served. One that has just started is connecting until
 * every shard has a replica to spare, at most for as long.
 *
 * @see "docs/reference/http.md#health"
 */
public final class Isolation {
  private static final int LOSSES_WITHOUT_EFFECT = 1;

  private final Duration grace;
  private Optional<Long> cutOffSinceNanos = Optional.empty();
  private Optional<Long> startedNanos = Optional.empty();
  private boolean isConnecting = true;

  public Isolation(Duration grace) {
    this.grace = grace;
  }

  /** How well a node can serve. */
  public enum State {
    NORMAL,
    DEGRADED,
    ISOLATED
  }

  /**
   * How much of the network a node reaches.
   *
   * @param isCutOff whether it can serve less than half of it
   * @param hasLosses whether some shards have no replica to spare
   */
  public record Reach(boolean isCutOff, boolean hasLosses) {
    /** Under strategy 0 all operators are alike; {@code operators} includes the node's own. */
    public static Reach ofOperators(int operators, int reachable) {
      return new Reach(2 * reachable < operators, operators - reachable > LOSSES_WITHOUT_EFFECT);
    }

    /**
     * With a placement shards count: a lost region may have most of the operators, and stop
     * nothing.
     */
    public static Reach of(Keyspace keyspace, List<Integer> reachable) {
      if (keyspace.placement().isEmpty() || reachable.size() == keyspace.members().size()) {
        return ofOperators(keyspace.members().size(), reachable.size());
      }
      Keyspace.Outage outage = keyspace.outage(slot -> !reachable.contains(slot));
      return new Reach(
          2 * outage.shardsWithoutQuorum() > ShardId.COUNT,
          outage.shardsWithoutQuorum() + outage.shardsWithoutSpare() > 0);
    }
  }

  /**
   * Returns whether a node serves worse than it should, whatever it reaches.
   *
   * @param forwardedOperators how many operators it reaches only through a forwarder
   */
  public static boolean isImpaired(boolean isViewStale, long forwardedOperators) {
    return isViewStale || forwardedOperators > LOSSES_WITHOUT_EFFECT;
  }

  /** Returns the state of a node that sees this. */
  public State update(Reach reach, boolean isDatabaseReachable, boolean isImpaired, long nowNanos) {
    boolean isCutOff = reach.isCutOff() || !isDatabaseReachable;
    if (!isCutOff) {
      cutOffSinceNanos = Optional.empty();
    } else if (cutOffSinceNanos.isEmpty()) {
      cutOffSinceNanos = Optional.of(nowNanos);
    }
    boolean hasLosses = isCutOff || reach.hasLosses();
    if (startedNanos.isEmpty()) {
      startedNanos = Optional.of(nowNanos);
    }
    isConnecting &= hasLosses && !isGraceOver(startedNanos, nowNanos);
    if (isGraceOver(cutOffSinceNanos, nowNanos)) {
      return State.ISOLATED;
    }
    return hasLosses || isImpaired ? State.DEGRADED : State.NORMAL;
  }

  /** Returns whether the node still waits for its first connections, as last judged. */
  public boolean isConnecting() {
    return isConnecting;
  }

  private boolean isGraceOver(Optional<Long> sinceNanos, long nowNanos) {
    return sinceNanos.isPresent() && nowNanos - sinceNanos.get() >= grace.toNanos();
  }
}
