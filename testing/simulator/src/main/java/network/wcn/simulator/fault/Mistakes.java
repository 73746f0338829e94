package network.wcn.simulator.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.workload.Workload;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedDirectory;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.SimulatedOperator;
import network.wcn.simulator.world.World;

/**
 * Makes one operator mistake in an otherwise healthy network. The operator starts its database on a
 * wrong or an outdated directory, possibly while all machines are off, runs a duplicate instance,
 * or lists the nodes of another operator.
 *
 * <p>The other replicas of one shard are stopped in turn, so that each quorum needs the vote of
 * that operator. Before the mistake, all nodes are upgraded from an earlier release that makes no
 * ownership checks.
 */
public final class Mistakes {
  private static final long WORK_NANOS = World.SECOND / 2;

  /**
   * Enough for heartbeats and views to reach all nodes, and for a duplicate instance to count as
   * stopped.
   */
  private static final long PAUSE_NANOS = 15 * World.SECOND;

  /** Longer than the time for which a starting node waits for nodes that do not answer. */
  private static final long STARTING_NANOS = 8 * World.SECOND;

  private final World world;
  private final Workload workload;
  private final LongConsumer advanceTime;
  private final SplittableRandom random;
  private final int slot;
  private final SimulatedOperator operator;

  /** The other replicas, in two halves. Each half makes a quorum with the operator. */
  private final List<Integer> firstHalf;

  private final List<Integer> secondHalf;

  /**
   * Chooses the operator that will make the mistake.
   *
   * @param advanceTime advances the simulation by the given nanoseconds
   */
  public Mistakes(
      World world, Workload workload, LongConsumer advanceTime, SplittableRandom random) {
    this.world = world;
    this.workload = workload;
    this.advanceTime = advanceTime;
    this.random = random;
    List<Integer> replicas =
        new ArrayList<>(
            world
                .chain
                .keyspacesInUse()
                .getFirst()
                .replicas(ShardId.of(SimulatedKeys.key(0)))
                .slots());
    Collections.shuffle(replicas, random);
    this.slot = replicas.removeFirst();
    this.operator = world.operator(slot);
    this.firstHalf = replicas.subList(0, replicas.size() / 2);
    this.secondHalf = replicas.subList(replicas.size() / 2, replicas.size());
  }

  public void makeRandomMistake() {
    world.nodes().forEach(SimulatedNode::upgrade);
    advanceTime.accept(PAUSE_NANOS);
    if (world.isRebuilding()) {
      throw new SimulationException(
          Guarantee.UPGRADES_KEEP_DATA, "a directory is refilled after it has got its identity");
    }
    switch (random.nextInt(5)) {
      case 0 -> useWrongDirectory();
      case 1 -> goBackToSnapshot();
      case 2 -> runDuplicateInstance();
      case 3 -> goBackToSnapshotAndRestartAll();
      default -> listNodesOfAnotherOperator();
    }
  }

  private void useWrongDirectory() {
    workWithout(secondHalf);
    SimulatedDirectory original = operator.database.snapshot();
    replaceDirectory(SimulatedDirectory.ofAnotherNetwork(world, slot));
    workWithout(firstHalf);
    workWithout(List.of());
    replaceDirectory(original);
    workWithout(firstHalf);
  }

  private void goBackToSnapshot() {
    SimulatedDirectory snapshot = operator.database.snapshot();
    stopAndWork(secondHalf);
    replaceDirectory(snapshot);
    workWithSecondHalf();
  }

  /**
   * Stops all machines, and restarts the operator from an outdated snapshot. The replicas that
   * missed the same writes start next, and the up-to-date replicas last.
   */
  private void goBackToSnapshotAndRestartAll() {
    SimulatedDirectory snapshot = operator.database.snapshot();
    stopAndWork(secondHalf);
    // The second half stores the heartbeats that its nodes have seen, but none of the writes.
    // It needs the heartbeats to tell the snapshot from the latest state.
    operator.database.crash();
    firstHalf.forEach(other -> world.operator(other).database.crash());
    restartAndWait(secondHalf);
    world.nodes().forEach(SimulatedNode::crash);
    world.operators.forEach(each -> each.database.crash());
    operator.database.restartOn(snapshot);
    start(operator);
    advanceTime.accept(PAUSE_NANOS + random.nextLong(2 * World.SECOND));
    secondHalf.forEach(other -> start(world.operator(other)));
    if (random.nextBoolean()) {
      // Start all nodes, so that none delays serving while it waits for a node that is down.
      world.nodes().forEach(SimulatedNode::restart);
    }
    // Clients work throughout the startup, because a bug might let the outdated database vote for
    // only a moment.
    workload.workFor(STARTING_NANOS);
    advanceTime.accept(STARTING_NANOS + PAUSE_NANOS);
    world.operators.forEach(Mistakes::start);
    advanceTime.accept(PAUSE_NANOS);
  }

  private static void start(SimulatedOperator stopped) {
    stopped.database.restart();
    stopped.nodes.forEach(SimulatedNode::restart);
  }

  /** Restarts the database on another directory, and sometimes its nodes with it. */
  private void replaceDirectory(SimulatedDirectory directory) {
    operator.database.restartOn(directory);
    if (random.nextBoolean()) {
      operator.nodes.forEach(SimulatedNode::crash);
      operator.nodes.forEach(SimulatedNode::restart);
    }
  }

  private void runDuplicateInstance() {
    SimulatedDirectory snapshot = operator.database.snapshot();
    workWithout(secondHalf);
    SimulatedDatabase duplicate = new SimulatedDatabase(world, /* runsReference= */ false);
    duplicate.restartOn(snapshot);
    SimulatedNode node = operator.nodes.getLast();
    node.restartWith(duplicate);
    workWithout(firstHalf);
    if (random.nextBoolean()) {
      // The duplicate takes over, which makes the original the outdated instance.
      operator.database.crash();
      advanceTime.accept(PAUSE_NANOS);
      workWithout(secondHalf);
    }
    duplicate.crash();
    operator.database.restart();
    node.restartWith(operator.database);
    workWithout(firstHalf);
  }

  /**
   * Makes the operator list another operator's nodes for a while. The vote of that other operator
   * (the lender) must still count.
   */
  private void listNodesOfAnotherOperator() {
    int lender = firstHalf.getFirst();
    operator.nodes.forEach(SimulatedNode::crash);
    world.chain.listNodes(slot, lender);
    advanceTime.accept(PAUSE_NANOS);
    for (int restarted : List.of(lender, random.nextInt(world.operators.size()))) {
      world.operator(restarted).nodes.stream()
          .filter(SimulatedNode::isUp)
          .forEach(node -> node.restartWith(node.database()));
    }
    advanceTime.accept(PAUSE_NANOS);
    requireVoteOf(lender);
    stopAndWork(secondHalf);
    world.chain.listNodes(slot, slot);
    advanceTime.accept(PAUSE_NANOS);
    operator.nodes.forEach(SimulatedNode::restart);
    workWithSecondHalf();
  }

  private void requireVoteOf(int lender) {
    for (SimulatedNode node : world.nodes()) {
      if (node.isUp() && (node.nodeOwnerOf(lender).isEmpty() || !node.mayUseDatabase())) {
        throw new SimulationException(
            Guarantee.NODES_COUNT_FOR_THEIR_OPERATOR,
            "a node of operator " + node.slot + " does not count its own or operator " + lender);
      }
    }
  }

  /** Runs clients twice, with a pause after each run, while these databases are stopped. */
  private void stopAndWork(List<Integer> stopped) {
    stopped.forEach(other -> world.operator(other).database.crash());
    for (int times = 0; times < 2; times++) {
      workload.workFor(WORK_NANOS);
      advanceTime.accept(PAUSE_NANOS);
    }
  }

  /** Starts the second half as the first stops, so that it gets no chance to catch up. */
  private void workWithSecondHalf() {
    secondHalf.forEach(other -> world.operator(other).database.restart());
    workWithout(firstHalf);
  }

  private void workWithout(List<Integer> stopped) {
    stopAndWork(stopped);
    restartAndWait(stopped);
  }

  private void restartAndWait(List<Integer> stopped) {
    stopped.forEach(other -> world.operator(other).database.restart());
    // Wait for their nodes to repeat the ownership checks.
    advanceTime.accept(2 * DatabaseInstance.CHECK_INTERVAL_MILLIS * World.MILLI);
  }
}
