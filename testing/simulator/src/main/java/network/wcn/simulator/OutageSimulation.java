package network.wcn.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Operation;
import network.wcn.simulator.command.CommandWorkload;
import network.wcn.simulator.fault.Faults;
import network.wcn.simulator.fault.LateRestore;
import network.wcn.simulator.fault.Outages;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.workload.FinalReads;
import network.wcn.simulator.workload.History;
import network.wcn.simulator.workload.Workload;
import network.wcn.simulator.world.Scenario;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.SimulatedOwner;
import network.wcn.simulator.world.World;

/**
 * Simulates a network that is switched off as a whole, for minutes or weeks, also during a
 * migration or a rebuild. The same seed repeats the same run.
 *
 * <p>Besides the guarantees of a {@link Simulation}, it checks these:
 *
 * <ul>
 *   <li>An acknowledged write that is on a replica's disk is never reported as absent, unless
 *       operators have accepted the loss of that disk.
 *   <li>A majority with intact disks serves without help. Without one, no read is answered until
 *       the owners have restored or released the other replicas, and then reads resume.
 *   <li>A replica that cannot be rebuilt names the operators that it waits for.
 *   <li>A backup that is restored after the recovery keeps its records ({@link LateRestore}).
 *   <li>The first write of a new network survives the failure of any one machine.
 * </ul>
 */
public final class OutageSimulation {
  /** Short periods of work, and mostly networks that may have three replicas. */
  public static final SimulationSettings SETTINGS =
      new SimulationSettings(
          /* operators= */ 6,
          /* clients= */ 3,
          /* keys= */ 3,
          /* fields= */ 3,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 2,
          /* maxPauseHours= */ 40,
          /* rarePercent= */ 0,
          /* placedPercent= */ 70,
          /* directPercent= */ 25,
          /* mistakePercent= */ 0);

  private static final long HOUR_NANOS = 3_600 * World.SECOND;

  /** Long enough for rebuilds and migrations to make all the progress that they can. */
  private static final long COPY_NANOS = 240 * World.SECOND;

  private static final int MAX_STATUS_TRIES = 60;

  private final World world;
  private final CommandWorkload commands;
  private final SplittableRandom random;
  private final History history;
  private final Workload workload;
  private final SimulatedOwner owner;
  private final Faults faults;
  private final Outages outages;
  private final FinalReads reads;
  private final Recovery recovery;
  private final long workPeriodNanos;

  private OutageSimulation(long seed, SimulationSettings settings, Conditions conditions) {
    this.world = new World(seed, settings, World.Kind.WITH_OUTAGES, conditions);
    this.commands = new CommandWorkload(world);
    this.random = world.splitRandom();
    this.history = new History(world);
    this.workload = new Workload(world, history);
    this.owner = new SimulatedOwner(world);
    this.faults = new Faults(world);
    this.outages = new Outages(world, history);
    this.reads = new FinalReads(workload, history, settings);
    this.recovery = new Recovery(world, history, workload, faults);
    this.workPeriodNanos = settings.faultSeconds() * World.SECOND / 2;
  }

  /** Runs one seed; throws a {@link SimulationException} if a guarantee is violated. */
  public static SimulationReport run(
      long seed, SimulationSettings settings, Conditions conditions) {
    return new OutageSimulation(seed, settings, conditions).run();
  }

  private SimulationReport run() {
    if (random.nextInt(4) == 0) {
      startEmptyAndLoseOneMachine();
    }
    for (int round = 0; round < 2; round++) {
      workAndSwitchOff();
    }
    SimulationReport report =
        commands.finish(
            new SimulationReport(
                workload.answered(), workload.failed(), world.directAnswers, world.nowNanos()));
    if (random.nextInt(4) == 0) {
      new LateRestore(world, outages, random).run();
    }
    return report;
  }

  private void startEmptyAndLoseOneMachine() {
    outages.shuffledSlots().forEach(outages::switchOff);
    world.operators.forEach(operator -> operator.database.loseData(/* wipesDisk= */ true));
    world.chain.removeDataMarks();
    if (world.chain.view().migration().id() != 0) {
      // A network whose first placement is completed before its first start has to be released.
      outages.shuffledSlots().forEach(outages::forceOnline);
    }
    workload.workFor(COPY_NANOS);
    for (int slot : outages.shuffledSlots()) {
      outages.switchOn(slot);
      workload.pass(random.nextLong(World.SECOND));
    }
    long end = world.nowNanos() + COPY_NANOS;
    while (!history.hasKnownWrite() && world.nowNanos() < end) {
      workload.pass(10 * World.MILLI);
    }
    workload.stop();
    outages.switchOff(outages.shuffledSlots().getFirst());
    workload.pass(COPY_NANOS);
    requireService(history::hasKnownWriteIn);
    recovery.healAndVerify(Scenario.ReadKind.RECORDS);
  }

  private void workAndSwitchOff() {
    faults.startLongOutage();
    outages.backUpWithin(workPeriodNanos);
    work();
    // If a replica missed a delete whose tombstone the others have purged, a read needs
    // more than a majority.
    boolean mayHavePurgedTombstones = random.nextInt(4) == 0;
    if (mayHavePurgedTombstones) {
      idle(random.nextLong(world.settings.maxPauseHours()) * HOUR_NANOS);
    }
    owner.workFor(World.SECOND);
    workload.pass(random.nextLong(15 * World.SECOND));
    long firstOffNanos = world.nowNanos();
    switchAllOff();
    while (random.nextInt(4) == 0) {
      startSome();
      workload.pass(random.nextLong(10 * World.SECOND));
      switchAllOff();
    }
    Set<Integer> intact =
        outages.shuffledSlots().stream()
            .filter(slot -> !outages.hasLostData(slot))
            .collect(Collectors.toSet());
    startSome();
    workload.pass(COPY_NANOS);
    if (!mayHavePurgedTombstones && !outages.compactsFirst()) {
      IntPredicate serves = slot -> intact.contains(slot) && outages.isOn(slot);
      // A replica that has copied shards lacks the tombstones that its sources had purged.
      IntPredicate servesWithAllTombstones =
          serves.and(slot -> !world.operator(slot).database.hasCopiedSince(firstOffNanos));
      requireService(shard ->
          outages.isMajority(shard, serves)
              && outages.isCurrentMajority(shard, servesWithAllTombstones));
    }
    readAllowingFailures();
    if (random.nextInt(3) == 0) {
      acceptLoss();
    }
    if (random.nextInt(4) == 0) {
      idle(random.nextLong(world.settings.maxPauseHours()) * HOUR_NANOS);
      outages.lowerExpectationsToDisks(/* countsDisk= */ _ -> true);
    }
    start(outages.shuffledSlots());
    workload.pass(COPY_NANOS);
    readAllowingFailures();
    restoreOrReleaseLostDatabases();
    recovery.healAndVerify(Scenario.ReadKind.RECORDS);
  }

  private void work() {
    world.network.setLossPercent(world.settings.lossPercent());
    workload.workFor(workPeriodNanos);
    commands.workFor(2 * workPeriodNanos);
    workload.pass(workPeriodNanos);
  }

  /** Cuts the power while clients work, at once or machine by machine, and lets time pass. */
  private void switchAllOff() {
    work();
    long gapNanos = random.nextBoolean() ? 0 : workPeriodNanos / world.operators.size();
    workload.workFor(workPeriodNanos);
    for (int slot : outages.shuffledSlots()) {
      outages.switchOff(slot);
      workload.pass(gapNanos);
    }
    workload.stop();
    world.network.heal();
    world.nodes().forEach(SimulatedNode::reconnectToChain);
    // From a minute to three weeks.
    long offNanos = Math.round(60 * Math.pow(30_000, random.nextDouble())) * World.SECOND;
    world.markIdleFor(offNanos);
    workload.pass(offNanos);
    outages.changeDisks();
    if (!outages.isEachShardMajority(slot -> !outages.hasLostData(slot))) {
      commands.forgetKeys();
    }
    outages.lowerExpectationsToDisks(/* countsDisk= */ _ -> true);
  }

  private void startSome() {
    List<Integer> slots = outages.shuffledSlots();
    start(slots.subList(0, slots.size() - random.nextInt(4)));
  }

  private void start(List<Integer> slots) {
    long maxGapNanos = (random.nextBoolean() ? 1 : 30) * World.SECOND;
    for (int slot : slots) {
      outages.switchOn(slot);
      if (random.nextInt(4) == 0) {
        workload.workFor(workPeriodNanos / 8);
        world.after(workPeriodNanos, world.operator(slot).database::compact);
      }
      workload.pass(random.nextLong(maxGapNanos));
    }
  }

  private void idle(long nanos) {
    workload.pass(Recovery.SETTLING_NANOS);
    faults.scheduleCompactions(nanos / HOUR_NANOS);
    world.markIdleFor(nanos);
    workload.pass(nanos);
  }

  private void requireService(Predicate<ShardId> isGuaranteed) {
    for (Scenario.ReadKind readKind : List.of(world.scenario.way(), Scenario.ReadKind.RECORDS)) {
      reads.read(readKind, isGuaranteed, Guarantee.MAJORITY_SERVES);
      workload.pass(Recovery.SETTLING_NANOS);
    }
  }

  /** Reads every key. A read may fail, but any answer is checked. */
  private void readAllowingFailures() {
    history.keys().forEach(key -> workload.run(new Operation.Get(key), _ -> {}));
    workload.pass(Recovery.SETTLING_NANOS);
  }

  /**
   * Forces online the databases that wait for machines which are off or lost, as their nodes
   * advise.
   */
  private void acceptLoss() {
    commands.forgetKeys();
    List<Integer> waiting = new ArrayList<>();
    for (int slot : outages.shuffledSlots()) {
      if (outages.isOn(slot) && outages.lacksOwnShard(slot)) {
        requireExplanation(slot);
        waiting.add(slot);
      }
    }
    outages.lowerExpectationsToDisks(outages::isOn);
    waiting.forEach(outages::forceOnline);
    workload.pass(Recovery.SETTLING_NANOS);
    readAllowingFailures();
  }

  /** With all machines on, restores none, some or all lost databases, and releases the others. */
  private void restoreOrReleaseLostDatabases() {
    int restoredPercent = 50 * random.nextInt(3);
    for (int slot : outages.shuffledSlots()) {
      if (needsOwner(slot) && random.nextInt(100) < restoredPercent) {
        outages.switchOff(slot);
        outages.restore(slot);
        commands.forgetKeys();
        outages.lowerExpectationsToDisks(/* countsDisk= */ _ -> true);
        outages.switchOn(slot);
        workload.pass(random.nextBoolean() ? COPY_NANOS : random.nextLong(5 * World.SECOND));
        readAllowingFailures();
      }
    }
    workload.pass(COPY_NANOS);
    releaseLostDatabases();
    // That may end a migration, and so make a replica of a joiner that has lost its copy.
    if (IntStream.range(0, world.operators.size()).anyMatch(this::needsOwner)) {
      releaseLostDatabases();
    }
  }

  private void releaseLostDatabases() {
    List<Integer> waiting = outages.shuffledSlots().stream().filter(this::needsOwner).toList();
    waiting.forEach(this::requireExplanation);
    waiting.forEach(outages::forceOnline);
    workload.pass(COPY_NANOS);
  }

  /** Returns whether a database that was not restored lacks a shard without a complete majority. */
  private boolean needsOwner(int slot) {
    return !outages.isRestored(slot) && outages.lacksShardWithoutMajority(slot);
  }

  /** Fails unless a waiting rebuild names machines that are off, or else those that lost data. */
  private void requireExplanation(int slot) {
    List<SimulatedNode> nodes = world.operator(slot).nodes;
    List<Integer> awaited = List.of();
    // A probe that breaks off hides the explanation for a moment.
    for (int tries = 0; tries < MAX_STATUS_TRIES && outages.lacksOwnShard(slot); tries++) {
      awaited = nodes.stream().flatMap(node -> node.awaitedOperators().stream()).toList();
      boolean namesLoss = nodes.stream().anyMatch(node -> !node.lostOperators().isEmpty());
      if ((namesLoss || !awaited.isEmpty()) && awaited.stream().noneMatch(outages::isOn)) {
        return;
      }
      workload.pass(World.SECOND);
    }
    if (outages.lacksOwnShard(slot)) {
      throw new SimulationException(
          Guarantee.STALLED_REBUILDS_NAME_OPERATORS,
          "operator " + slot + " is not refilled, and waits for " + awaited);
    }
  }
}
