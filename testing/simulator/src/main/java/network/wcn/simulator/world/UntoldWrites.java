package network.wcn.simulator.world;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.repair.MissedWrites;
import network.wcn.domain.routing.ReplicaCall;

/**
 * Tracks the missed writes that no coordinator can tell their replica of. Only these may wait for
 * full repair.
 */
public final class UntoldWrites {
  private record ReplicaShard(int slot, ShardId shard) {}

  private final World world;
  private final Map<ReplicaShard, Long> lostAtNanos = new HashMap<>();
  private final NavigableSet<Long> crashNanos = new TreeSet<>();

  UntoldWrites(World world) {
    this.world = world;
  }

  /** Notes a missed write of a coordinator that tells nobody, such as a direct client. */
  void onNeverTold(int slot, ShardId shard) {
    lostAtNanos.put(new ReplicaShard(slot, shard), world.nowNanos());
  }

  void onCrash(MissedWrites lost) {
    crashNanos.add(world.nowNanos());
    for (SimulatedOperator operator : world.operators) {
      int slot = operator.nodes.getFirst().slot;
      lost.untold(slot).stream().forEach(shard -> onNeverTold(slot, shard));
    }
  }

  /**
   * Returns whether the replica in {@code slot} may be unaware of a write that was acknowledged at
   * {@code writtenNanos}: its coordinator tells nobody, has crashed, or cannot be asked.
   */
  public boolean includes(int slot, ShardId shard, long writtenNanos) {
    long begunNanos = writtenNanos - SimulatedNode.DEADLINE_NANOS;
    return lostAtNanos.getOrDefault(new ReplicaShard(slot, shard), Long.MIN_VALUE) >= begunNanos
        || !crashNanos
            .subSet(begunNanos, writtenNanos + 2 * ReplicaCall.TIMEOUT.toNanos())
            .isEmpty()
        || world.nodes().stream().anyMatch(node -> node.reports().isUnheardBy(slot, shard));
  }
}
