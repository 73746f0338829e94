package network.wcn.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.UniformLayout;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.CatchUp;
import network.wcn.simulator.command.CommandWorkload;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.workload.MixedWorkload;
import network.wcn.simulator.workload.RecordModel;
import network.wcn.simulator.world.SimulatedChain;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.World;

/**
 * Simulates a network of the reference implementation in which operators switch to our database, or
 * are replaced by operators that run it. The same seed repeats the same run.
 *
 * <p>One replica at a time is away, so no delete is missed by more than one. Every read has to be
 * correct, compare-and-set has to work once three replicas run our database, and a replica must not
 * report having caught up unless it has.
 */
public final class MixedSimulation {
  /** Five members and three operators that can replace them. No messages are lost. */
  public static final SimulationSettings SETTINGS =
      new SimulationSettings(
          /* operators= */ 8,
          /* clients= */ 1,
          /* keys= */ 3,
          /* fields= */ 3,
          /* equalVersionPercent= */ 0,
          /* lossPercent= */ 0,
          /* duplicatePercent= */ 0,
          /* faultSeconds= */ 1,
          /* maxPauseHours= */ 30,
          /* rarePercent= */ 0,
          /* placedPercent= */ 0,
          /* directPercent= */ 25,
          /* mistakePercent= */ 0);

  private static final int MAX_STEPS = 20;
  private static final int MAJORITY = 3;
  private static final int MAX_MIGRATION_WAITS = 40;

  private final World world;
  private final CommandWorkload commands;
  private final SplittableRandom random;
  private final MixedWorkload workload;
  private final Map<Integer, Long> returnedAtNanos = new HashMap<>();
  private OptionalInt awaySlot = OptionalInt.empty();
  private int nextSpareSlot = Keyspace.MIN_OPERATORS;

  private MixedSimulation(long seed, SimulationSettings settings, Conditions conditions) {
    this.world = new World(seed, settings, World.Kind.MIXED, conditions);
    this.commands = new CommandWorkload(world, /* allowsTtls= */ false);
    this.random = world.splitRandom();
    this.workload = new MixedWorkload(world);
  }

  /** Runs one seed; throws a {@link SimulationException} if a guarantee is violated. */
  public static SimulationReport run(
      long seed, SimulationSettings settings, Conditions conditions) {
    return new MixedSimulation(seed, settings, conditions).run();
  }

  private SimulationReport run() {
    world.trace(() -> "the reference: " + world.scenario.ofReference());
    if (random.nextInt(4) == 0) {
      startAsNewNetwork();
    }
    idle(Recovery.SETTLING_NANOS);
    workload.writeAll();
    for (int stepsLeft = random.nextInt(MAX_STEPS / 2, MAX_STEPS); stepsLeft > 0; stepsLeft--) {
      if (world.takesStep()) {
        switch (random.nextInt(6)) {
          case 0, 1 -> toggleAbsence();
          case 2 -> IntStream.range(0, random.nextInt(1, 3)).forEach(_ -> replaceMember());
          case 3 -> switchMember();
          default -> idle(drawIdleNanos());
        }
      }
      world.wake();
      checkStatus();
      if (awaySlot.isPresent() || random.nextBoolean()) {
        workload.work(
            /* isConditional= */ awaySlot.isEmpty() && countNonReferenceMembers() >= MAJORITY);
        commands.runFor(2 * World.SECOND);
      }
    }
    awaySlot.ifPresent(this::bringBack);
    workload.readAll();
    SimulationReport report = commands.finish(workload.report());
    if (world.conditions.has(Hazard.TTL_CHANGES_BESIDE_REFERENCE) && world.takesStep()) {
      stayAwayWithVersionsOfReference(world.splitConditionRandom());
    }
    loseDisk(anyMember());
    return report;
  }

  /** A member takes over the versions of TTL changes from the reference, and is then away. */
  private void stayAwayWithVersionsOfReference(SplittableRandom choices) {
    int slot = members().get(choices.nextInt(members().size()));
    if (database(slot).runsReference) {
      database(slot).crash();
      workload.writeAll();
      bringBack(slot);
      workload.renewAll();
      database(slot).switchFromReference();
      idle(Recovery.SETTLING_NANOS);
    } else {
      workload.writeAll();
      database(slot).crash();
      workload.renewAllBriefly();
      database(slot).restart();
      workload.readAllThroughReference();
    }
    world.trace(() -> "operator " + slot + " stays away with versions of the reference");
    world.operator(slot).nodes.forEach(SimulatedNode::crash);
    if (choices.nextBoolean()) {
      database(slot).crash();
    }
    workload.renewAll();
    idle(choices.nextLong(2, 48) * 3_600 * World.SECOND);
    bringBack(slot);
    workload.readAll();
  }

  /** Our empty databases must become ready, although the reference refuses to say what it holds. */
  private void startAsNewNetwork() {
    world.chain.removeDataMarks();
    members().stream().filter(slot -> !database(slot).runsReference).forEach(this::restartEmpty);
    if (!becomesTrue(() -> !world.isRebuilding())) {
      throw new SimulationException(
          Guarantee.REDUNDANCY_RETURNS, "a new network does not become ready");
    }
  }

  /**
   * A database of ours must be rebuilt if a majority can send shards, and otherwise ask for help.
   */
  private void loseDisk(int slot) {
    if (database(slot).runsReference) {
      return;
    }
    if (world.conditions.has(Hazard.TTL_CHANGES_BESIDE_REFERENCE)) {
      members().stream()
          .filter(other -> other != slot && !database(other).runsReference)
          .findFirst()
          .ifPresent(this::expireEarly);
    }
    restartEmpty(slot);
    boolean hasEnoughSources = countNonReferenceMembers() > MAJORITY;
    if (!becomesTrue(
        () -> hasEnoughSources ? !world.isRebuilding() : namesAwaitedOperators(slot))) {
      throw new SimulationException(
          hasEnoughSources
              ? Guarantee.REDUNDANCY_RETURNS
              : Guarantee.STALLED_REBUILDS_NAME_OPERATORS,
          "operator %d is %s, and %d members run our database"
              .formatted(slot, database(slot).replica().dataPhase(), countNonReferenceMembers()));
    }
    workload.readAll();
  }

  /**
   * Lets the values that all members hold expire on one of them. That happens if a repair by the
   * reference has raised a value's version there, so that the next renewal is ignored.
   */
  private void expireEarly(int slot) {
    for (RecordModel record : workload.records()) {
      Optional<RecordModel.State> state = record.stateIn(database(slot));
      if (state.isPresent()
          && members().stream().allMatch(other -> record.stateIn(database(other)).equals(state))) {
        RecordHeader header = database(slot).store.readHeader(record.key).orElseThrow();
        database(slot)
            .loadIgnoringSpace(
                List.of(
                    new SimulatedDatabase.ExportedRecord(
                        record.key, StoredRecord.tombstone(header.version().next()))));
      }
    }
  }

  private boolean namesAwaitedOperators(int slot) {
    return world.operator(slot).nodes.stream().anyMatch(node -> !node.awaitedOperators().isEmpty());
  }

  private boolean becomesTrue(BooleanSupplier condition) {
    for (int waits = 0; waits < Recovery.MAX_REBUILD_WAITS && !condition.getAsBoolean(); waits++) {
      world.wake();
      idle(Recovery.SETTLING_NANOS);
    }
    return condition.getAsBoolean();
  }

  private void restartEmpty(int slot) {
    world.trace(() -> "operator " + slot + " starts with an empty disk");
    database(slot).loseData(/* wipesDisk= */ true);
    database(slot).gc.startInNewDirectory();
    world.operator(slot).nodes.forEach(node -> node.restartWith(database(slot)));
  }

  private long drawIdleNanos() {
    long maxSeconds = random.nextInt(4) == 0 ? world.settings.maxPauseHours() * 3_600L : 600;
    return random.nextLong(maxSeconds) * World.SECOND;
  }

  private void idle(long nanos) {
    world.markIdleFor(nanos);
    world.pass(nanos);
    world.operators.stream()
        .filter(operator -> operator.database.isUp() && random.nextBoolean())
        .forEach(operator -> operator.database.compact());
    world.trace(() -> "rested " + nanos / World.SECOND + " s");
  }

  private void toggleAbsence() {
    if (awaySlot.isPresent()) {
      bringBack(awaySlot.getAsInt());
      workload.renewAll();
      return;
    }
    int slot = anyMember();
    boolean withNodes = random.nextBoolean();
    world.trace(() -> "operator " + slot + (withNodes ? " stops" : " stops its database"));
    awaySlot = OptionalInt.of(slot);
    database(slot).crash();
    if (withNodes) {
      world.operator(slot).nodes.forEach(SimulatedNode::crash);
    }
  }

  private void bringBack(int slot) {
    world.trace(() -> "operator " + slot + " returns");
    awaySlot = OptionalInt.empty();
    database(slot).restart();
    world.operator(slot).nodes.forEach(SimulatedNode::restart);
    world.nodes().forEach(SimulatedNode::sampleClocks);
    returnedAtNanos.put(slot, world.nowNanos());
    world.wake();
    idle(Recovery.SETTLING_NANOS);
  }

  /**
   * Replaces a member with a spare. If a member is away, that one is replaced, so that the joiner
   * copies from all the others.
   */
  private void replaceMember() {
    if (nextSpareSlot == world.operators.size()) {
      return;
    }
    int leaver = awaySlot.orElseGet(this::anyMember);
    int joiner = nextSpareSlot++;
    world.trace(() -> "operator %d replaces %d".formatted(joiner, leaver));
    awaySlot.ifPresent(this::allowDeletedValuesToReturn);
    List<Integer> next = new ArrayList<>(members());
    next.set(next.indexOf(leaver), joiner);
    world
        .chain
        .callsToStart(new UniformLayout(next.stream().sorted().toList()))
        .forEach(call -> world.chain.call(SimulatedChain.OWNER, call));
    for (int waits = 0; world.chain.view().migration().isRunning(); waits++) {
      if (waits == MAX_MIGRATION_WAITS) {
        throw new SimulationException(Guarantee.REDUNDANCY_RETURNS, "the migration does not end");
      }
      if (waits == MAX_MIGRATION_WAITS / 2) {
        awaySlot.ifPresent(this::bringBack);
      }
      world.wake();
      idle(Recovery.SETTLING_NANOS);
    }
    awaySlot.ifPresent(this::bringBack);
    returnedAtNanos.put(joiner, world.nowNanos());
    idle(Recovery.SETTLING_NANOS);
    // What a read returns may depend on which replicas answer first.
    IntStream.range(0, 3).forEach(_ -> workload.readAll());
  }

  /**
   * Lets a deleted value return if two of the four sources hold it, as they do once a joiner of the
   * reference has copied it from the replica that missed the delete. A copy cannot outvote them.
   */
  private void allowDeletedValuesToReturn(int absentSlot) {
    for (RecordModel record : workload.records()) {
      List<RecordModel.State> storedValues =
          members().stream()
              .filter(slot -> slot != absentSlot)
              .flatMap(slot -> record.stateIn(database(slot)).stream())
              .toList();
      if (record.certainState().equals(Optional.of(RecordModel.ABSENT))
          && storedValues.size() > 1) {
        storedValues.forEach(record::allowReturnOf);
      }
    }
  }

  /**
   * Switches a random member from the reference to our database, if it runs the reference and is
   * up.
   */
  private void switchMember() {
    int slot = anyMember();
    if (database(slot).runsReference && database(slot).isUp()) {
      world.trace(() -> "operator " + slot + " switches");
      database(slot).switchFromReference();
      returnedAtNanos.put(slot, world.nowNanos());
    }
  }

  private void checkStatus() {
    for (int slot : members()) {
      if (database(slot).isUp() && world.catchUpOf(slot) == CatchUp.COMPLETE) {
        workload.records().forEach(record -> checkHasMissedWrite(slot, record));
      }
    }
  }

  /** Fails if the operator lacks a live value that was written before its last return. */
  private void checkHasMissedWrite(int slot, RecordModel record) {
    Optional<RecordModel.State> missed =
        record
            .certainState()
            .filter(state -> state.isSurelyLive(world.clocks.unixSeconds()))
            .filter(_ -> record.establishedNanos() < returnedAtNanos.getOrDefault(slot, 0L));
    Optional<StoredRecord> stored = database(slot).store.read(record.key);
    if (missed.isPresent()
        && !stored.map(StoredRecord::payload).equals(missed.map(RecordModel.State::value))) {
      throw new SimulationException(
          Guarantee.STATUS_IS_TRUE,
          "operator %d has caught up, but has %s for %s".formatted(slot, stored, record.key));
    }
  }

  private List<Integer> members() {
    return world.chain.keyspacesInUse().getFirst().members();
  }

  private int anyMember() {
    return members().get(random.nextInt(members().size()));
  }

  private long countNonReferenceMembers() {
    return members().stream().filter(slot -> !database(slot).runsReference).count();
  }

  private SimulatedDatabase database(int slot) {
    return world.operator(slot).database;
  }
}
