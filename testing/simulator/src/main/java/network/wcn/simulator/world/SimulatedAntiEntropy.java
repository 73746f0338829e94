package network.wcn.simulator.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.replication.comparison.ComparisonSchedule;
import network.wcn.domain.replication.comparison.ShardComparison;
import network.wcn.domain.replication.comparison.ShardPage;

/**
 * Runs the production {@link ShardComparison} for every simulated shard, on the production
 * schedule.
 */
public record SimulatedAntiEntropy(World world) {
  private static final long TIMEOUT_NANOS = 2 * World.SECOND;

  public void begin() {
    SimulatedKeys.shards(world.settings).forEach(this::scheduleNextComparison);
  }

  private void scheduleNextComparison(ShardId shard) {
    long now = world.clocks.unixSeconds();
    long turn = ComparisonSchedule.nextTurn(shard, now + 1);
    world.after(
        (turn - now) * World.SECOND,
        () -> {
          compare(shard, turn);
          scheduleNextComparison(shard);
        });
  }

  private void compare(ShardId shard, long turn) {
    for (SimulatedOperator operator : world.operators) {
      SimulatedNode node = operator.nodes.getFirst();
      ReplicaSet replicas = node.view().primaryReplicas(shard);
      if (node.isUp() && node.slot == ComparisonSchedule.comparer(replicas, turn)) {
        RunningComparison running = new RunningComparison(node, replicas.slots(), shard);
        running.carryOut(running.comparison.begin());
      }
    }
  }

  /** One comparison of a shard's replicas, led by a node. */
  private final class RunningComparison {
    final SimulatedNode node;
    final List<Integer> replicas;
    final ShardComparison comparison;

    RunningComparison(SimulatedNode node, List<Integer> replicas, ShardId shard) {
      this.node = node;
      this.replicas = replicas;
      this.comparison = new ShardComparison(shard, node.clock.unixSeconds());
    }

    void carryOut(ShardComparison.Effect effect) {
      switch (effect) {
        case ShardComparison.Effect.Compare(var request) -> ask(request);
        case ShardComparison.Effect.Read(var read) -> {
          node.repair(read);
          // Wait a fixed time: repairs continue after the answer, which may also never come.
          world.after(TIMEOUT_NANOS, () -> carryOut(comparison.onRead()));
        }
        case ShardComparison.Effect.Finished _ -> {}
      }
    }

    /** A replica may end a page early. Lists do so, to make a few records fill several pages. */
    private ShardPage.Request shortened(ShardPage.Request request) {
      int limit = request.listed() ? world.conditions.thresholds().pageEntries() : request.limit();
      return new ShardPage.Request(
          request.shard(),
          request.after(),
          Math.min(limit, request.limit()),
          request.listed(),
          request.nowUnixSeconds());
    }

    private void ask(ShardPage.Request request) {
      Map<Integer, ShardPage> pages = new TreeMap<>();
      for (int replica : replicas) {
        SimulatedDatabase database = world.operator(replica).database;
        world.network.call(
            node.slot,
            replica,
            () -> {
              if (database.isUp() && !database.runsReference) {
                ShardPage page = database.page(shortened(request));
                world.send(replica, node.slot, () -> pages.put(replica, page));
              }
            });
      }
      world.after(
          TIMEOUT_NANOS,
          () -> carryOut(comparison.onPages(request, new ArrayList<>(pages.values()))));
    }
  }
}
