package network.wcn.domain.replication.coordination;

import java.util.List;
import java.util.function.IntSupplier;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.quorum.JointQuorum;
import network.wcn.domain.replication.quorum.Quorum;
import network.wcn.domain.replication.quorum.ReadPlan;
import network.wcn.domain.routing.ReadPlanner;
import network.wcn.domain.routing.Routes;

/**
 * What a coordinator needs to know for one operation: quorum, keyspace version and time.
 *
 * @param keyspaceVersion the version that replicas must agree with, unsigned 64 bits
 * @param nowUnixMillis the coordinator's time. The replicas' clocks decide what has expired
 * @param quorum the replicas of the shard, and which of them are enough
 * @param plan which replicas of the primary set a read contacts, and when
 * @param isOverloaded whether the operation had to queue. A read of a map then waits longer for
 *     replicas before it retries
 * @param releases what the network has finalized
 */
public record CoordinationContext(
    long keyspaceVersion,
    long nowUnixMillis,
    Quorum quorum,
    ReadPlan plan,
    boolean isOverloaded,
    NetworkReleases releases) {
  public CoordinationContext {
    plan = quorum instanceof JointQuorum joint ? joint.adapt(plan) : plan;
  }

  /**
   * Returns the context in which {@code operation} runs at {@code nowUnixNanos}.
   *
   * @param routes the connections to the replicas, whose latencies decide which a read contacts
   *     first
   * @param nextTurn counts the caller's reads, as for {@link ReadPlanner#plan}
   */
  public static CoordinationContext of(
      ClusterView view,
      Operation operation,
      long nowUnixNanos,
      Routes<?> routes,
      IntSupplier nextTurn) {
    Quorum quorum = Quorum.of(view, operation, nowUnixNanos);
    return new CoordinationContext(
        view.schedule().effectiveVersion(nowUnixNanos),
        nowUnixNanos / 1_000_000,
        quorum,
        ReadPlanner.plan(operation, quorum.primary().replicas(), routes, nextTurn),
        /* isOverloaded= */ false,
        view.releases());
  }

  public long nowUnixSeconds() {
    return nowUnixMillis / 1_000;
  }

  /** Returns the quorum of a plain read. In compatible mode, a joiner has no vote. */
  Quorum readQuorum() {
    return releases.isNative() ? quorum : quorum.primary();
  }

  public CoordinationContext withOverload(boolean hasWaited) {
    return hasWaited == isOverloaded
        ? this
        : new CoordinationContext(
            keyspaceVersion, nowUnixMillis, quorum, plan, hasWaited, releases);
  }

  /** Returns this context for a read that asks all replicas, and so repairs all that lag. */
  public CoordinationContext forRepair() {
    return withPlan(ReadPlan.ofAll(plan.order()));
  }

  /**
   * Returns whether {@code replica} is a joiner that refused a read because it has not copied the
   * shard yet. Such a replica counts as empty, and accepts writes. The same refusal from a replica
   * of the primary set means that it has lost data, so that replica does not count at all.
   */
  boolean isEmptyJoiner(int replica, ReplicaReply reply) {
    return reply.isRefused(Refusal.Kind.REFILLING)
        && !quorum.primary().replicas().contains(replica);
  }

  /** Returns the context for a read of another shard, in the same version of the keyspace. */
  CoordinationContext forShard(ShardId shard, ClusterView view) {
    Quorum other = Quorum.of(view, shard, keyspaceVersion == view.schedule().newVersion());
    List<Integer> replicas = other.primary().replicas();
    ReadPlan otherPlan = replicas.containsAll(plan.order()) ? plan : ReadPlan.ofAll(replicas);
    return new CoordinationContext(
        keyspaceVersion, nowUnixMillis, other, otherPlan, isOverloaded, releases);
  }

  CoordinationContext withPlan(ReadPlan other) {
    return new CoordinationContext(
        keyspaceVersion, nowUnixMillis, quorum, other, isOverloaded, releases);
  }
}
