package network.wcn.domain.replication.quorum;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;

/**
 * The replicas that take part in an operation, and which of them are enough: a majority of the
 * shard's replica set, or of both its old and its new set while a migration moves it.
 *
 * <p>Any two quorums of a shard share a replica. That is why a read meets every acknowledged write.
 * A replica is named by the slot of its operator.
 *
 * @see "docs/internals/consistency.md#quorums"
 */
public sealed interface Quorum permits MajorityQuorum, JointQuorum {
  /** Returns the quorum that {@code operation} needs at {@code nowUnixNanos}. */
  static Quorum of(ClusterView view, Operation operation, long nowUnixNanos) {
    ShardId shard = ShardId.of(operation.key());
    ReplicaSet current = view.primaryReplicas(shard);
    MajorityQuorum primary = new MajorityQuorum(current.slots());
    Optional<ReplicaSet> next = view.migratingReplicas(shard);
    boolean isMoving =
        next.isPresent()
            && view.schedule().needsJointQuorum(nowUnixNanos)
            && !current.hasSameSlots(next.get());
    return isMoving ? new JointQuorum(primary, new MajorityQuorum(next.get().slots())) : primary;
  }

  /** Returns all replicas that take part, each once. */
  List<Integer> replicas();

  /** Returns the replica set that has the whole shard now: during a migration the old one. */
  MajorityQuorum primary();

  /** Returns the replica sets of which each has to give a majority, the primary one first. */
  List<MajorityQuorum> majorities();

  /** Returns whether {@code some} replicas are enough. */
  boolean isReachedBy(Set<Integer> some);
}
