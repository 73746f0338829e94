package network.wcn.simulator.fault;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.SimulatedOperator;
import network.wcn.simulator.world.World;

/**
 * Injects random faults: crashes, slow or full disks, partitions, lost regions, wrong clocks and
 * compactions.
 */
public final class Faults {
  /**
   * The kinds of short fault. {@link #WRONG_CLOCKS} must be last, because some scenarios omit it.
   */
  private enum Kind {
    DATABASE_CRASH,
    POWER_CUT,
    NODE_CRASH,
    ALL_NODES_CRASH,
    SLOW_DISK,
    COMPACTION,
    FULL_DISKS,
    PARTITION,
    WRONG_CLOCKS
  }

  private static final long QUORUM_SHIFT_NANOS = 400 * World.MILLI;

  private final World world;
  private final SplittableRandom random;

  /** The operators whose databases are in a {@linkplain #startLongOutage() long outage}. */
  private final Set<SimulatedOperator> away = new LinkedHashSet<>();

  public Faults(World world) {
    this.world = world;
    this.random = world.splitRandom();
  }

  /** Injects random faults for {@code lengthNanos}. */
  public void injectFor(long lengthNanos) {
    world.network.setLossPercent(world.settings.lossPercent());
    long atNanos = random.nextLong(World.SECOND / 10, World.SECOND);
    while (atNanos < lengthNanos) {
      int victim = random.nextInt(world.operators.size());
      int kindCount = Kind.values().length - (world.scenario.hasWrongClocks() ? 0 : 1);
      Kind kind = Kind.values()[random.nextInt(kindCount)];
      long durationNanos = random.nextLong(World.SECOND / 5, 3 * World.SECOND);
      boolean hitsRegion = world.scenario.geography().isPresent() && random.nextInt(6) == 0;
      if (world.takesStep()) {
        world.after(
            atNanos,
            hitsRegion
                ? () -> breakRegion(victim, durationNanos)
                : () -> injectFault(victim, kind, durationNanos));
      }
      atNanos += random.nextLong(World.SECOND / 5, 3 * World.SECOND / 2);
    }
    if (world.kind == World.Kind.KEYS && hasOtherCopies()) {
      if (world.conditions.has(Hazard.WRONG_DATABASE_CLOCK)) {
        misadjustDatabaseClock();
      }
      if (world.conditions.has(Hazard.SHIFTING_QUORUMS)) {
        shiftQuorumsFor(lengthNanos);
      }
    }
  }

  private void misadjustDatabaseClock() {
    int victim = random.nextInt(world.operators.size());
    // Small errors are the hard ones, because latency can explain them.
    double exponent = random.nextBoolean() ? random.nextDouble(1, 3) : random.nextDouble(3, 11);
    long millis = (random.nextBoolean() ? 1 : -1) * (long) Math.pow(10, exponent);
    if (world.takesStep()) {
      world.trace(() -> "the clock of database %d is off by %d ms".formatted(victim, millis));
      setClocks(0, 0);
      world.operator(victim).database.clock.setAhead(millis * World.MILLI);
    }
  }

  private void shiftQuorumsFor(long lengthNanos) {
    for (long atNanos = 0; atNanos < lengthNanos; atNanos += QUORUM_SHIFT_NANOS) {
      int victim = random.nextInt(world.operators.size());
      if (world.takesStep()) {
        world.after(
            atNanos, () -> injectFault(victim, Kind.DATABASE_CRASH, QUORUM_SHIFT_NANOS - 1));
      }
    }
  }

  private void injectFault(int victim, Kind kind, long durationNanos) {
    world.trace(
        () -> "%s at operator %d for %d ms".formatted(kind, victim, durationNanos / World.MILLI));
    SimulatedOperator operator = world.operator(victim);
    switch (kind) {
      case DATABASE_CRASH -> {
        crash(operator.database, durationNanos);
        breakDisk(operator, durationNanos);
      }
      case POWER_CUT -> {
        // All other databases crash at once, and lose their unsynced writes.
        List<SimulatedDatabase> others =
            world.operators.stream()
                .filter(other -> other != operator)
                .map(other -> other.database)
                .toList();
        others.forEach(database -> database.setSlow(true));
        world.after(
            World.SECOND / 5,
            () ->
                others.forEach(database -> {
                  database.setSlow(false);
                  crash(database, durationNanos / 2);
                }));
      }
      case NODE_CRASH -> crash(operator.nodes.get(random.nextInt(2)), durationNanos);
      case ALL_NODES_CRASH -> operator.nodes.forEach(node -> crash(node, durationNanos));
      case SLOW_DISK -> {
        operator.database.setSlow(true);
        world.after(durationNanos, () -> operator.database.setSlow(false));
      }
      case COMPACTION -> operator.database.compact();
      case FULL_DISKS -> fillDisks(operator, durationNanos);
      case PARTITION -> {
        world.partition(victim);
        world.after(durationNanos, () -> world.network.reconnect(victim));
      }
      case WRONG_CLOCKS -> {
        // From 10 seconds to months, forwards or backwards.
        long maxSeconds = (long) Math.pow(10, random.nextInt(1, 8));
        setClocks(victim, random.nextLong(-maxSeconds, maxSeconds) * World.SECOND);
        world.after(durationNanos, operator.database::compact);
      }
    }
  }

  /**
   * Either fills one disk completely, or fills all the others until they refuse only new values.
   */
  private void fillDisks(SimulatedOperator victim, long durationNanos) {
    boolean fillsOnlyVictim =
        (world.kind != World.Kind.COMPARE_AND_SET && world.kind != World.Kind.KEYS)
            || random.nextBoolean();
    for (SimulatedOperator operator : world.operators) {
      if (operator.equals(victim) == fillsOnlyVictim) {
        operator.database.disk.keepAt(
            fillsOnlyVictim ? DiskBudget.Level.NO_WRITES : DiskBudget.Level.DELETES_AND_TTLS);
        world.after(durationNanos, operator.database.disk::removeOtherFiles);
      }
    }
  }

  /** Cuts off all operators in the region of {@code victim}, or crashes all their servers. */
  private void breakRegion(int victim, long durationNanos) {
    boolean isCut = random.nextBoolean();
    world.trace(() ->
        "operators %s fail for %d ms"
            .formatted(slotsInRegionOf(victim), durationNanos / World.MILLI));
    for (int slot : slotsInRegionOf(victim)) {
      if (isCut) {
        world.network.cutOff(slot);
        world.after(durationNanos, () -> world.network.reconnect(slot));
      } else {
        crash(world.operator(slot).database, durationNanos);
        world.operator(slot).nodes.forEach(node -> crash(node, durationNanos));
      }
    }
  }

  private List<Integer> slotsInRegionOf(int slot) {
    return world.scenario.geography().orElseThrow().regionOf(slot);
  }

  /** Stops all servers in a random operator's region, until {@link #heal}. */
  public void stopRegion() {
    for (int slot : slotsInRegionOf(random.nextInt(world.operators.size()))) {
      world.operator(slot).database.crash();
      world.operator(slot).nodes.forEach(SimulatedNode::crash);
    }
  }

  /**
   * Sets the clocks of the operator {@code wrongSlot} off by {@code nanosAhead}, and corrects all
   * others.
   */
  private void setClocks(int wrongSlot, long nanosAhead) {
    for (SimulatedOperator operator : world.operators) {
      long ahead = operator == world.operator(wrongSlot) ? nanosAhead : 0;
      operator.database.clock.setAhead(ahead);
      operator.nodes.forEach(node -> node.clock.setAhead(ahead));
    }
    world.nodes().forEach(SimulatedNode::sampleClocks);
  }

  private void crash(SimulatedDatabase database, long durationNanos) {
    database.crash();
    world.after(
        durationNanos,
        () -> {
          if (away.stream().noneMatch(operator -> operator.database == database)) {
            database.restart();
          }
        });
  }

  /** Replaces a disk by an empty one, unless another database lacks data or is away already. */
  private void breakDisk(SimulatedOperator operator, long durationNanos) {
    if (world.scenario.breaksDisks()
        && away.isEmpty()
        && hasOtherCopies()
        && !world.isRebuilding()) {
      operator.database.loseData(/* wipesDisk= */ true);
      world.after(durationNanos, () -> startRebuild(operator));
    }
  }

  private boolean hasOtherCopies() {
    return world.operators.size() > 1;
  }

  private void crash(SimulatedNode node, long durationNanos) {
    node.crash();
    world.after(durationNanos, node::restart);
  }

  /**
   * Stops up to two databases, or those of a region, until {@link #bringBack}. The end of another
   * fault does not restart them. Sometimes also disconnects an operator from the chain.
   */
  public void startLongOutage() {
    if (random.nextInt(3) == 0) {
      int withoutChain = random.nextInt(world.operators.size());
      world.operator(withoutChain).nodes.forEach(SimulatedNode::disconnectFromChain);
    }
    if (world.scenario.geography().isPresent() && random.nextInt(3) == 0) {
      slotsInRegionOf(random.nextInt(world.operators.size())).forEach(this::startLongOutage);
      return;
    }
    for (int times = random.nextInt(3); times > 0; times--) {
      startLongOutage(random.nextInt(world.operators.size()));
    }
  }

  private void startLongOutage(int slot) {
    world.trace(() -> "the database of operator " + slot + " stops");
    away.add(world.operator(slot));
    world.operator(slot).database.crash();
  }

  /**
   * Returns whether a majority of each shard's replicas keeps its data if the absent databases lose
   * theirs.
   */
  private boolean canTolerateLoss() {
    // In compatible mode, a rebuild of an earlier round can still be waiting for its operator.
    return (world.scenario.geography().isEmpty() && !world.isRebuilding())
        || isMinority(
            operator -> away.contains(operator) || operator.database.lacksAnyOf(ShardSet.ALL));
  }

  /** Returns whether these operators are less than a majority of each shard's replicas. */
  private boolean isMinority(Predicate<SimulatedOperator> isCounted) {
    return world.chain.keyspacesInUse().stream()
        .flatMap(keyspace -> SimulatedKeys.shards(world.settings).stream().map(keyspace::replicas))
        .allMatch(replicas ->
            replicas.slots().stream().map(world::operator).filter(isCounted).count()
                < replicas.majority());
  }

  /** Restarts the databases that were away. In some scenarios, they have lost data. */
  public void bringBack() {
    world.nodes().forEach(SimulatedNode::reconnectToChain);
    boolean losesData = world.scenario.losesData() && hasOtherCopies() && canTolerateLoss();
    boolean wipesDisk = true;
    for (SimulatedOperator operator : away) {
      if (losesData) {
        operator.database.loseData(wipesDisk);
        wipesDisk = false; // Any further database returns with an old backup.
      }
      world.trace(() -> "the database of operator " + operator.nodes.getFirst().slot + " returns");
      operator.database.restart();
      startRebuild(operator);
    }
    away.clear();
  }

  private static void startRebuild(SimulatedOperator operator) {
    if (operator.database.lacksAnyOf(ShardSet.ALL)) {
      operator.nodes.forEach(SimulatedNode::checkDatabase);
    }
  }

  /** Ends all faults, and restarts every server that is down. */
  public void heal() {
    away.clear();
    world.nodes().forEach(SimulatedNode::reconnectToChain);
    world.network.heal();
    setClocks(0, 0);
    for (SimulatedOperator operator : world.operators) {
      operator.database.restart();
      operator.database.setSlow(false);
      operator.database.setDiskFull(false);
      operator.nodes.forEach(SimulatedNode::restart);
      startRebuild(operator);
    }
  }

  /** Schedules compactions at random times within the next {@code hours}. */
  public void scheduleCompactions(long hours) {
    for (SimulatedOperator operator : world.operators) {
      for (int times = random.nextInt(5); times > 0 && hours > 0; times--) {
        long at = random.nextLong(hours * 3_600) * World.SECOND;
        world.after(at, () -> operator.database.compact());
      }
    }
  }
}
