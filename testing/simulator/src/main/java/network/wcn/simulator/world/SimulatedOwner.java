package network.wcn.simulator.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.UniformLayout;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.SlotMask;

/**
 * Simulates the owner of the smart contract: starts migrations, also to another strategy or number
 * of replicas, and aborts some of them.
 */
public final class SimulatedOwner {
  private final World world;
  private final SplittableRandom random;

  public SimulatedOwner(World world) {
    this.world = world;
    this.random = world.splitRandom();
  }

  /** May start a migration within the next {@code lengthNanos}. */
  public void workFor(long lengthNanos) {
    if (world.operators.size() > Keyspace.MIN_OPERATORS && random.nextInt(3) > 0) {
      world.after(random.nextLong(lengthNanos), this::startMigration);
    }
  }

  /** Returns a random time by which the owner starts earlier than the clients and faults. */
  public long headStartNanos() {
    return random.nextLong(10) * World.SECOND;
  }

  public void startMigration() {
    List<Integer> slots =
        new ArrayList<>(IntStream.range(0, world.operators.size()).boxed().toList());
    for (int i = slots.size() - 1; i > 0; i--) {
      Collections.swap(slots, i, random.nextInt(i + 1));
    }
    boolean replacesMost = world.scenario.replacesMost();
    if (random.nextBoolean() || replacesMost) {
      SlotMask members = world.chain.view().newestKeyspace().operators();
      // Put non-members first, so that as many of them join as possible.
      slots.sort(Comparator.comparing(members::contains));
    }
    int min =
        world.scenario.geography().isPresent() && random.nextInt(4) == 0
            ? ReplicaSet.MIN_SIZE
            : Keyspace.MIN_OPERATORS;
    int size = replacesMost ? min : random.nextInt(min, slots.size() + 1);
    world
        .chain
        .callsToStart(layout(slots.subList(0, size)))
        .forEach(call -> world.chain.call(SimulatedChain.OWNER, call));
    if (random.nextInt(4) == 0) {
      world.after(random.nextLong(500, 4_000) * World.MILLI, this::abortMigration);
    }
  }

  /** With regions, every third migration keeps the members and changes only their shards. */
  private Layout layout(List<Integer> slots) {
    List<Integer> members = world.chain.view().newestKeyspace().operators().slots();
    return world
        .scenario
        .geography()
        .map(geography -> geography.drawLayout(random, random.nextInt(3) == 0 ? members : slots))
        .orElseGet(() -> new UniformLayout(slots));
  }

  void abortMigration() {
    ContractMigration migration = world.chain.view().migration();
    world.chain.call(SimulatedChain.OWNER, new ContractCall.AbortMigration(migration.id()));
  }
}
