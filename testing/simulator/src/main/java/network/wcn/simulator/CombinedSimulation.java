package network.wcn.simulator;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.CatchUp;
import network.wcn.simulator.command.CommandWorkload;
import network.wcn.simulator.fault.FaultPool;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.workload.RecordModel;
import network.wcn.simulator.workload.RecordModel.State;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedDisk;
import network.wcn.simulator.world.SimulatedOperator;
import network.wcn.simulator.world.SimulatedStore;
import network.wcn.simulator.world.World;

/**
 * Simulates weeks in which faults of several kinds overlap; {@link FaultPool} lists them. The same
 * seed repeats the same run.
 *
 * <p>Throughout, every read has to be correct, and a replica that reports having caught up must
 * have the writes that it missed. Then the faults end. Without an operator's help or any client
 * reads, all replicas have to become complete and equal, and deleted records have to free their
 * space.
 */
public final class CombinedSimulation {
  /** The number of operators is a maximum: each seed has 3 to 6. */
  public static final SimulationSettings SETTINGS =
      new SimulationSettings(
          /* operators= */ 6,
          /* clients= */ 1,
          /* keys= */ 4,
          /* fields= */ 2,
          /* equalVersionPercent= */ 0,
          /* lossPercent= */ 1,
          /* duplicatePercent= */ 1,
          /* faultSeconds= */ 1,
          /* maxPauseHours= */ 21 * 24,
          /* rarePercent= */ 10,
          /* placedPercent= */ 80,
          /* directPercent= */ 25,
          /* mistakePercent= */ 0);

  private static final List<Integer> OPERATOR_COUNTS = List.of(3, 4, 3, 6, 3, 4, 3, 5, 3);
  private static final int MAX_STEPS = 16;
  private static final long HOUR_NANOS = 3_600 * World.SECOND;

  /**
   * How long recovery may take. A failed repair is retried within an hour, and may have to wait for
   * a rebuild.
   */
  private static final int RECOVERY_HOURS = 4;

  /**
   * How long GC waits before it trusts its clock after a downtime. A full disk may free no space
   * until then.
   */
  private static final int GC_CLOCK_HOURS = 13;

  /**
   * How long GC may take: the wait for the GC clock, a day for the tombstones, and two rounds of
   * full repair.
   */
  private static final int GC_HOURS = GC_CLOCK_HOURS + 24 + 24;

  private final World world;
  private final CommandWorkload commands;
  private final SplittableRandom random;
  private final FaultPool faults;
  private final SerialWorkload workload;

  /** Present for one seed in four, because its reads also repair records. */
  private final Optional<NearestReadProbe> nearestReads;

  private int longIdlePeriods;

  private CombinedSimulation(long seed, SimulationSettings settings, Conditions conditions) {
    int operators = OPERATOR_COUNTS.get(Math.floorMod(seed, OPERATOR_COUNTS.size()));
    this.world =
        new World(
            seed,
            settings.withOperators(Math.min(operators, settings.operators())),
            World.Kind.COMBINED,
            conditions);
    this.random = world.splitRandom();
    this.faults = new FaultPool(world);
    this.workload = new SerialWorkload(world, faults);
    this.commands = new CommandWorkload(world, /* allowsTtls= */ !faults.hasClockSteps());
    this.nearestReads =
        Math.floorMod(seed, 4) == 2
            ? Optional.of(new NearestReadProbe(world, faults, workload.records()))
            : Optional.empty();
  }

  /** Runs one seed; throws a {@link SimulationException} if a guarantee is violated. */
  public static SimulationReport run(
      long seed, SimulationSettings settings, Conditions conditions) {
    return new CombinedSimulation(seed, settings, conditions).run();
  }

  private SimulationReport run() {
    idle(Recovery.SETTLING_NANOS);
    workload.writeAll();
    for (int stepsLeft = random.nextInt(MAX_STEPS / 3, MAX_STEPS + 1); stepsLeft > 0; stepsLeft--) {
      if (world.takesStep()) {
        faults.step();
      }
      allowForStaleValues();
      nearestReads.ifPresent(NearestReadProbe::run);
      if (random.nextInt(4) > 0) {
        nearestReads.ifPresentOrElse(probe -> probe.runAfter(workload::work), workload::work);
        commands.runFor(2 * World.SECOND);
      }
      idle(Math.min(drawIdleNanos(), faults.maxIdleNanos()));
      checkStatus();
    }
    recover();
    // The tombstones are gone by now, so only the rebuild can free the backup's deleted values.
    if (!world.conditions.runsCommands() && faults.restoreOntoSmallDisk(liveBytes())) {
      enlargeDisksThatAreTooSmall();
      awaitNoProblem(Guarantee.REDUNDANCY_RETURNS, this::findUnreadyReplica);
    }
    return commands.finish(workload.report());
  }

  /**
   * Draws the length of an idle period: seconds, so that the next fault hits a running repair, or
   * minutes to days. Weeks are expensive to simulate, so they are drawn only while a replica misses
   * writes, and at most twice.
   */
  private long drawIdleNanos() {
    if (faults.isAnyReplicaMissingWrites() && longIdlePeriods < 2 && random.nextInt(4) == 0) {
      longIdlePeriods++;
      int maxHours = random.nextInt(4) == 0 ? world.settings.maxPauseHours() : 10 * 24;
      return random.nextLong(8 * 24, maxHours) * HOUR_NANOS;
    }
    return switch (random.nextInt(12)) {
      case 0 -> random.nextLong(12, 60) * HOUR_NANOS;
      // Log-uniform, from one minute to five hours.
      case 1, 2, 3, 4, 5 -> ((long) Math.pow(300, random.nextDouble())) * 60 * World.SECOND;
      default -> random.nextLong(30 * World.SECOND);
    };
  }

  private void idle(long nanos) {
    allowForStaleValues();
    for (SimulatedOperator operator : world.operators) {
      world.after(random.nextLong(nanos + 1), operator.database::compact);
      world.after(nanos, operator.database::compact);
    }
    world.markIdleFor(nanos);
    world.pass(nanos);
    world.trace(() -> "rested " + nanos / World.SECOND + " s");
  }

  /**
   * While the faults may undo deletes, lets the model accept any value that a replica still holds.
   */
  private void allowForStaleValues() {
    if (!faults.mayUndoDeletes()) {
      return;
    }
    commands.forgetKeys();
    for (RecordModel record : workload.records()) {
      world.operators.stream()
          .flatMap(operator -> record.stateIn(operator.database).stream())
          .forEach(record::allowReturnOf);
    }
  }

  /**
   * Checks that a replica that reports having caught up has the writes that it missed. Skipped if
   * there are older servers, which cannot be compared.
   */
  private void checkStatus() {
    if (world.scenario.isMixed()) {
      return;
    }
    for (RecordModel record : workload.records()) {
      Optional<State> expected = liveState(record);
      for (int slot : replicasOf(record.key)) {
        SimulatedDatabase database = world.operator(slot).database;
        long since = faults.availableSinceNanos(slot);
        if (expected.isPresent()
            && since != Long.MAX_VALUE
            && record.establishedNanos() < since
            && database.gc.isCaughtUpInView()
            && world.catchUpOf(slot) == CatchUp.COMPLETE
            && !record.stateIn(database).equals(expected)) {
          throw new SimulationException(
              Guarantee.STATUS_IS_TRUE,
              "operator %d has caught up, but has %s for %s"
                  .formatted(slot, database.store.read(record.key), record.key));
        }
      }
    }
  }

  private Optional<State> liveState(RecordModel record) {
    return record.certainState().filter(state -> state.isSurelyLive(world.clocks.unixSeconds()));
  }

  private void recover() {
    faults.endAllButFullDisks();
    enlargeDisksThatAreTooSmall();
    awaitNoProblem(Guarantee.REDUNDANCY_RETURNS, this::findUnreadyReplica);
    checkStatus();
    world.wake();
    idle(GC_HOURS * HOUR_NANOS);
    awaitNoProblem(Guarantee.REPLICAS_BECOME_EQUAL, this::findMissingCopy);
    if (!world.scenario.isMixed()) {
      awaitNoProblem(Guarantee.DELETES_FREE_SPACE, this::findDeadRecord);
    }
    for (RecordModel record : workload.records()) {
      if (!workload.isReadable(record)) {
        throw new SimulationException(Guarantee.MAJORITY_SERVES, record.key + " cannot be read");
      }
    }
  }

  /**
   * Adds space only to disks that could not hold the live records. The other full disks have to
   * free their space by themselves.
   */
  private void enlargeDisksThatAreTooSmall() {
    long liveBytes = liveBytes();
    for (int slot = 0; slot < world.operators.size(); slot++) {
      SimulatedDisk disk = world.operator(slot).database.disk;
      if (world.scenario.isMixed()
          || world.conditions.runsCommands()
          || disk.level() == DiskBudget.Level.NO_WRITES
          || !disk.couldHold(liveBytes)) {
        faults.makeRoom(slot);
      }
    }
  }

  private long liveBytes() {
    long recordBytes =
        workload.records().stream()
            .mapToLong(record -> SimulatedStore.sizeOf(record.key, record.maxValueBytes()))
            .sum();
    // The log of a compare-and-set repeats its value, and under a wrong clock it expires late.
    return recordBytes
        + world.operators.stream()
            .flatMap(each ->
                each.database.export(key -> key.namespace().equals(Namespace.OF_BALLOTS)).stream())
            .distinct()
            .mapToLong(log -> SimulatedStore.sizeOf(log.key(), log.record().payload().size()))
            .sum();
  }

  private void awaitNoProblem(Guarantee guarantee, Supplier<Optional<String>> problem) {
    long deadline = world.nowNanos() + RECOVERY_HOURS * HOUR_NANOS;
    if (world.operators.stream().anyMatch(each -> each.database.awaitsGcClockForSpace())) {
      deadline += GC_CLOCK_HOURS * HOUR_NANOS;
    }
    long pauseNanos = 30 * World.SECOND;
    while (problem.get().isPresent()) {
      if (world.nowNanos() > deadline) {
        throw new SimulationException(guarantee, problem.get().orElseThrow());
      }
      world.wake();
      idle(pauseNanos);
      pauseNanos = Math.min(2 * pauseNanos, HOUR_NANOS / 4);
    }
  }

  private Optional<String> findUnreadyReplica() {
    if (faults.isMigrating()) {
      return Optional.of("the migration does not end: " + world.chain.view().migration());
    }
    return world.chain.keyspacesInUse().getFirst().members().stream()
        .filter(slot -> !world.operator(slot).database.gc.isReady())
        .findFirst()
        .map(slot ->
            "operator %d has %s".formatted(slot, world.operator(slot).database.gc.status()));
  }

  /**
   * Finds a replica that lacks a live record. Skipped in a mixed network, where only client reads
   * repair replicas.
   */
  private Optional<String> findMissingCopy() {
    for (RecordModel record : workload.records()) {
      Optional<State> expected = liveState(record).filter(_ -> !world.scenario.isMixed());
      for (int slot : replicasOf(record.key)) {
        if (expected.isPresent()
            && !record.stateIn(world.operator(slot).database).equals(expected)) {
          return Optional.of("operator %d lacks %s".formatted(slot, record.key));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Finds a deleted or expired record that was not purged. Tombstones that were written under a
   * wrong clock may stay until their time has passed.
   */
  private Optional<String> findDeadRecord() {
    long since = world.clocks.unixSeconds() - GC_HOURS * 3_600L;
    for (RecordModel record : workload.records()) {
      boolean isGone =
          record.certainState().filter(state -> state.expiration().isPast(since)).isPresent()
              && !record.wasWrittenBetween(since, Long.MAX_VALUE);
      for (int slot : replicasOf(record.key)) {
        Optional<StoredRecord> leftover = world.operator(slot).database.store.read(record.key);
        // The key's log passes a version of the wrong clocks on to its other records.
        boolean isYoung =
            faults.hasClockSteps()
                && leftover
                    .filter(left -> left.header().version().unixSeconds() > since)
                    .isPresent();
        if (isGone && leftover.isPresent() && !isYoung) {
          return Optional.of(
              "operator %d has %s for %s".formatted(slot, leftover.get(), record.key));
        }
      }
    }
    return Optional.empty();
  }

  private List<Integer> replicasOf(RecordKey key) {
    return world.chain.keyspacesInUse().getFirst().replicas(ShardId.of(key.key())).slots();
  }
}
