package network.wcn.simulator.fault;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.keyspace.UniformLayout;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.workload.Workload;
import network.wcn.simulator.world.Scenario;
import network.wcn.simulator.world.SimulatedChain;
import network.wcn.simulator.world.World;

/**
 * Replaces an operator, and hours later reorganises the chain so that the migration is running
 * again. The leaver must still have its shards, and the migration must end a second time without
 * losing a write.
 */
public record Reorganisation(World world, Workload workload, Faults faults, Recovery recovery) {
  private static final long HOUR_NANOS = 3_600 * World.SECOND;
  private static final int MAX_WAITS = 80;

  /**
   * Runs with a chance of one in eight, provided that the network has a spare operator and is not
   * mixed.
   */
  public void maybeRun() {
    SplittableRandom random = world.splitRandom();
    if (random.nextInt(8) > 0
        || world.scenario.isMixed()
        || world.operators.size() <= Keyspace.MIN_OPERATORS) {
      return;
    }
    faults.heal();
    awaitEndOfMigration();
    Keyspace before = world.chain.keyspacesInUse().getFirst();
    int leaver = before.members().get(random.nextInt(before.members().size()));
    List<Integer> others =
        IntStream.range(0, world.operators.size()).filter(slot -> slot != leaver).boxed().toList();
    world.chain.stallSafeBlock();
    world
        .chain
        .callsToStart(new UniformLayout(others))
        .forEach(call -> world.chain.call(SimulatedChain.OWNER, call));
    awaitEndOfMigration();
    work();
    long idleNanos = random.nextLong(2, 12) * HOUR_NANOS;
    world.markIdleFor(idleNanos);
    workload.pass(idleNanos);
    requireShards(leaver, before);

    world.chain.reorganise(random.nextInt(1, others.size() + 1));
    work();
    awaitEndOfMigration();
    recovery.healAndVerify(Scenario.ReadKind.RECORDS);
  }

  private void work() {
    workload.workFor(2 * World.SECOND);
    faults.injectFor(2 * World.SECOND);
    workload.pass(Recovery.SETTLING_NANOS);
    faults.heal();
  }

  private void requireShards(int slot, Keyspace keyspace) {
    ShardSet dropped = world.operator(slot).database.replica().dropped().movedAway();
    if (dropped.stream().anyMatch(shard -> keyspace.replicas(shard).contains(slot))) {
      throw new SimulationException(
          Guarantee.REORGANISATIONS_LOSE_NO_SHARD,
          "operator " + slot + " has dropped shards on a block that is not safe");
    }
  }

  private void awaitEndOfMigration() {
    for (int waits = 0; world.chain.view().migration().isRunning(); waits++) {
      if (waits == MAX_WAITS) {
        throw new SimulationException(
            Guarantee.REDUNDANCY_RETURNS,
            "the migration does not end: " + world.chain.view().migration());
      }
      workload.pass(Recovery.SETTLING_NANOS);
    }
    workload.pass(Recovery.SETTLING_NANOS);
  }
}
