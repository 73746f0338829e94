package network.wcn.domain.replication.coordination;

import java.util.List;
import java.util.function.IntSupplier;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replication.RepairBudget;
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
 * @param nowUnixSeconds the time that decides what has expired
 * @param quorum the replicas of the shard, and which of them are enough
 * @param plan which replicas of the primary set a read contacts, and when
 * @param budget limits repairs in the background; shared by all operations of a node
 * @param isOverloaded whether the operation had to queue. A read of a map then waits longer for
 *     replicas before it retries, and starts no repair in the background
 * @param releases what the network has finalized
 */
public record CoordinationContext(
    long keyspaceVersion,
    long nowUnixSeconds,
    Quorum quorum,
    ReadPlan plan,
    RepairBudget budget,
    boolean isOverloaded,
    NetworkReleases releases) {
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  public CoordinationContext {
    plan = quorum instanceof JointQuorum joint ? joint.adapt(plan) : plan;
  }

  /** Makes a context in a network that has finalized nothing. */
  public CoordinationContext(
      long keyspaceVersion,
      long nowUnixSeconds,
      Quorum quorum,
      ReadPlan plan,
      RepairBudget budget,
      boolean isOverloaded) {
    this(keyspaceVersion, nowUnixSeconds, quorum, plan, budget, isOverloaded, NetworkReleases.NONE);
  }

  /** Makes the context of an operation that starts at once, with nothing finalized. */
  public CoordinationContext(
      long keyspaceVersion,
      long nowUnixSeconds,
      Quorum quorum,
      ReadPlan plan,
      RepairBudget budget) {
    this(keyspaceVersion, nowUnixSeconds, quorum, plan, budget, /* isOverloaded= */ false);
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
      IntSupplier nextTurn,
      RepairBudget budget) {
    Quorum quorum = Quorum.of(view, operation, nowUnixNanos);
    return new CoordinationContext(
        view.schedule().effectiveVersion(nowUnixNanos),
        nowUnixNanos / NANOS_PER_SECOND,
        quorum,
        ReadPlanner.plan(operation, quorum.primary().replicas(), routes, nextTurn),
        budget,
        /* isOverloaded= */ false,
        view.releases());
  }

  public CoordinationContext withOverload(boolean hasWaited) {
    return hasWaited == isOverloaded
        ? this
        : new CoordinationContext(
            keyspaceVersion, nowUnixSeconds, quorum, plan, budget, hasWaited, releases);
  }

  /** Returns this context for a read that is made to repair all replicas that lag. */
  public CoordinationContext forRepair() {
    return withPlan(ReadPlan.ofAll(plan.order()));
  }

  /**
   * Returns whether {@code replica} is a joiner that refused a read because it has not copied the
   * shard yet. Such a replica counts as empty, and accepts writes. The same refusal from a replica
   * of the primary set means that it has lost data, so that replica does not count at all.
   */
  boolean isEmptyJoiner(int replica, ReplicaReply reply) {
    return !quorum.primary().replicas().contains(replica)
        && reply.isRefused(Refusal.Kind.REFILLING);
  }

  /** Returns a copy of this context that evaluates expiry at another time. */
  CoordinationContext at(long unixSeconds) {
    return new CoordinationContext(
        keyspaceVersion, unixSeconds, quorum, plan, budget, isOverloaded, releases);
  }

  /** Returns the context for a read of another shard, in the same version of the keyspace. */
  CoordinationContext forShard(ShardId shard, ClusterView view) {
    Quorum other = Quorum.of(view, shard, keyspaceVersion == view.schedule().newVersion());
    List<Integer> replicas = other.primary().replicas();
    ReadPlan otherPlan = replicas.containsAll(plan.order()) ? plan : ReadPlan.ofAll(replicas);
    return new CoordinationContext(
        keyspaceVersion, nowUnixSeconds, other, otherPlan, budget, isOverloaded, releases);
  }

  CoordinationContext withPlan(ReadPlan other) {
    return new CoordinationContext(
        keyspaceVersion, nowUnixSeconds, quorum, other, budget, isOverloaded, releases);
  }
}
