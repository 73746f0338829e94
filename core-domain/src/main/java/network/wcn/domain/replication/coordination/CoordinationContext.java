package network.wcn.domain.replication.coordination;

import java.util.List;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.quorum.JointQuorum;
import network.wcn.domain.quorum.Quorum;
import network.wcn.domain.quorum.ReadPlan;

/**
 * What a coordinator needs to know for one operation: quorum, keyspace version and time.
 *
 * @param keyspaceVersion the version that replicas must agree with, unsigned 64 bits
 * @param nowUnixMillis the coordinator's time. The replicas' clocks decide what has expired
 * @param quorum the replicas of the shard, and which of them are enough
 * @param plan which replicas of the primary set a read contacts, and when
 * @param isOverloaded whether the operation had to queue. A read of a map then waits longer for
 *     replicas before it retries
 * @param mode whether a member may run the reference
 */
public record CoordinationContext(
    long keyspaceVersion,
    long nowUnixMillis,
    Quorum quorum,
    ReadPlan plan,
    boolean isOverloaded,
    Mode mode) {
  public CoordinationContext {
    plan = quorum instanceof JointQuorum joint ? joint.adapt(plan) : plan;
  }

  public boolean isNative() {
    return mode.equals(Mode.NATIVE);
  }

  public long nowUnixSeconds() {
    return nowUnixMillis / 1_000;
  }

  public CoordinationContext withOverload(boolean hasWaited) {
    return hasWaited == isOverloaded
        ? this
        : new CoordinationContext(keyspaceVersion, nowUnixMillis, quorum, plan, hasWaited, mode);
  }

  /** Returns this context for a read that asks all replicas, and so repairs all that lag. */
  public CoordinationContext forRepair() {
    return withPlan(ReadPlan.ofAll(plan.order()));
  }

  /** Returns the context for a read of another shard, in the same version of the keyspace. */
  public CoordinationContext forShard(ShardId shard, ClusterView view) {
    Quorum other = Quorum.of(view, shard, keyspaceVersion == view.schedule().newVersion());
    List<Integer> replicas = other.primary().replicas();
    ReadPlan otherPlan = replicas.containsAll(plan.order()) ? plan : ReadPlan.ofAll(replicas);
    return new CoordinationContext(
        keyspaceVersion, nowUnixMillis, other, otherPlan, isOverloaded, mode);
  }

  public CoordinationContext withPlan(ReadPlan other) {
    return new CoordinationContext(
        keyspaceVersion, nowUnixMillis, quorum, other, isOverloaded, mode);
  }
}
