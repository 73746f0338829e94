package network.wcn.simulator;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import network.wcn.simulator.fault.Faults;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.fault.VerifiedEndings;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.workload.VerifiedWorkload;
import network.wcn.simulator.world.Links;
import network.wcn.simulator.world.LyingOperator;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.SimulatedOwner;
import network.wcn.simulator.world.World;

/**
 * Simulates a verified namespace in a network with one Byzantine operator, the {@link
 * LyingOperator}, in addition to the usual faults and migrations. Every answer is checked. Whenever
 * the other faults have ended, every operation has to succeed, and all honest replicas but one have
 * to hold each acknowledged write.
 *
 * <p>Between the rounds, all clocks jump ahead by up to 40 days, and the databases run GC.
 */
public final class VerifiedSimulation {
  /** Few clients and keys, because the liar makes every operation a test case. */
  public static final SimulationSettings SETTINGS =
      new SimulationSettings(
          /* operators= */ 7,
          /* clients= */ 4,
          /* keys= */ 2,
          /* fields= */ 5,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 2,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 9,
          /* maxPauseHours= */ 5,
          /* rarePercent= */ 30,
          /* placedPercent= */ 0,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  private static final int ROUNDS = 3;
  private static final long DAY_SECONDS = 86_400;

  private final World world;
  private final LyingOperator liar;
  private final SplittableRandom random;
  private final VerifiedWorkload workload;
  private final SimulatedOwner owner;
  private final Faults faults;

  private VerifiedSimulation(long seed, SimulationSettings settings) {
    this.world = new World(seed, settings, World.Kind.WITH_LIAR);
    this.liar = world.liar.orElseThrow();
    this.random = world.splitRandom();
    this.workload = new VerifiedWorkload(world, liar);
    this.owner = new SimulatedOwner(world);
    this.faults = new Faults(world);
  }

  /** Runs one seed; throws a {@link SimulationException} if a guarantee is violated. */
  public static SimulationReport run(long seed, SimulationSettings settings) {
    return new VerifiedSimulation(seed, settings).run();
  }

  private SimulationReport run() {
    for (int round = 0; round < ROUNDS; round++) {
      work();
      heal();
      requireEnoughCopies();
      idle();
      liar.workFor(World.SECOND);
      pass(World.SECOND);
      workload.requireService();
      workload.awaitOperations();
    }
    if (!world.chain.view().migration().isRunning()) {
      pass(Recovery.SETTLING_NANOS);
      new VerifiedEndings(world, liar).runRandomEnding();
    }
    return workload.report();
  }

  /**
   * Runs the clients and a migration. The clients start at a random stage: before the migration, as
   * it begins, or around the time when it copies shards.
   */
  private void work() {
    long lengthNanos = world.settings.faultSeconds() * World.SECOND / ROUNDS;
    int startStage = random.nextInt(4);
    if (startStage == 0) {
      letClientsWorkFor(lengthNanos);
      owner.workFor(lengthNanos);
      return;
    }
    // Joiners copy about ten seconds after a migration began.
    long waitNanos = owner.headStartNanos() + (startStage - 1) * 6L * World.SECOND;
    if (random.nextBoolean()) {
      liar.delayMigrationsFor(waitNanos + lengthNanos);
    }
    owner.workFor(lengthNanos);
    pass(waitNanos);
    letClientsWorkFor(lengthNanos);
  }

  private void letClientsWorkFor(long lengthNanos) {
    if (random.nextBoolean()) {
      // With one replica cut off, a write needs all the other replicas, including the liar.
      world.network.cut(Links.CLIENTS, random.nextInt(world.operators.size()));
    }
    workload.workFor(lengthNanos);
    liar.workFor(lengthNanos);
    faults.injectFor(lengthNanos);
    pass(lengthNanos);
    workload.awaitOperations();
  }

  private void heal() {
    pass(Recovery.SETTLING_NANOS / 3);
    faults.heal();
    pass(Recovery.SETTLING_NANOS);
    boolean awaitsMigration = random.nextInt(4) > 0;
    for (int waits = 0;
        world.isRebuilding() || (awaitsMigration && world.chain.view().migration().isRunning());
        waits++) {
      if (waits == Recovery.MAX_REBUILD_WAITS) {
        throw new SimulationException(
            Guarantee.ONE_LIAR_IS_TOLERATED, "a refill or migration does not end");
      }
      pass(Recovery.SETTLING_NANOS);
    }
  }

  /**
   * Checks that enough honest replicas hold each write. One replica may lack the write, even in a
   * replica set without the liar. If disks fail, a second replica may lack it, because a rebuild
   * may have run before the write reached the sources.
   */
  private void requireEnoughCopies() {
    int maxLacking = world.scenario.breaksDisks() ? 2 : 1;
    Keyspace keyspace = world.chain.keyspacesInUse().getFirst();
    for (RecordKey key : workload.keys) {
      Optional<RecordVersion> floor = workload.history.floorVersion(key);
      List<Integer> lacking =
          keyspace.replicas(ShardId.of(key.key())).slots().stream()
              .filter(slot -> slot != liar.slot && !holds(slot, key, floor))
              .toList();
      if (lacking.size() > maxLacking) {
        throw new SimulationException(
            Guarantee.WRITES_ARE_DURABLE, "%s lack %s of %s".formatted(lacking, floor, key));
      }
    }
  }

  private boolean holds(int slot, RecordKey key, Optional<RecordVersion> floor) {
    RecordVersion held =
        world
            .operator(slot)
            .database
            .store
            .readHeader(key)
            .map(RecordHeader::version)
            .orElse(RecordVersion.NONE);
    return floor.filter(version -> version.isAfter(held)).isEmpty();
  }

  /**
   * Moves the clocks ahead and runs GC. Sometimes it also simulates some hours in full, so that
   * anti-entropy runs.
   */
  private void idle() {
    liar.tamperWithDatabase();
    if (random.nextInt(4) == 0) {
      long nanos = random.nextLong(world.settings.maxPauseHours() * 3_600L) * World.SECOND;
      world.markIdleFor(nanos);
      pass(nanos);
    }
    long seconds =
        switch (random.nextInt(4)) {
          case 0 -> 0;
          case 1 -> random.nextLong(3 * DAY_SECONDS);
          case 2 -> random.nextLong(40 * DAY_SECONDS);
          default -> TimeToLive.MAX.toSeconds() - random.nextLong(60);
        };
    world.clocks.shiftAll(seconds * World.SECOND);
    world.nodes().forEach(SimulatedNode::sampleClocks);
    world.operators.forEach(operator -> operator.database.compact());
  }

  private void pass(long nanos) {
    world.queue.runUntil(world.nowNanos() + nanos, () -> {});
  }
}
