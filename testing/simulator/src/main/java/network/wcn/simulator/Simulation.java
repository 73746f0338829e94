package network.wcn.simulator;

import java.util.List;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.simulator.fault.Faults;
import network.wcn.simulator.fault.Mistakes;
import network.wcn.simulator.fault.Partitions;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.fault.Reorganisation;
import network.wcn.simulator.fault.StaleProvider;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.workload.FinalReads;
import network.wcn.simulator.workload.History;
import network.wcn.simulator.workload.Workload;
import network.wcn.simulator.world.Geography;
import network.wcn.simulator.world.Scenario;
import network.wcn.simulator.world.SimulatedOwner;
import network.wcn.simulator.world.World;

/**
 * Simulates a network with random faults, and checks its guarantees. The same seed repeats the same
 * run.
 *
 * <p>Clients work while processes crash, messages get lost and migrations move shards. In between,
 * the network is idle for hours, and databases purge old records. Throughout, no acknowledged write
 * may be lost, no read may go back in time, and no client may wait past its deadline.
 *
 * <p>Then all faults end. Every read has to succeed, and all replicas have to hold the same
 * records. With a placement, reads also have to survive the loss of a region. Any violation throws
 * a {@code SimulationException}.
 */
public final class Simulation {
  private static final long HOUR_NANOS = 3_600 * World.SECOND;

  private final World world;
  private final Workload workload;
  private final SimulatedOwner owner;
  private final Faults faults;
  private final Partitions partitions;
  private final FinalReads finalReads;
  private final Recovery recovery;

  private Simulation(long seed, SimulationSettings settings, Conditions conditions) {
    this.world = new World(seed, settings, World.Kind.PLAIN, conditions);
    History history = new History(world);
    this.workload = new Workload(world, history);
    this.owner = new SimulatedOwner(world);
    this.faults = new Faults(world);
    this.partitions = new Partitions(world);
    this.finalReads = new FinalReads(workload, history, settings);
    this.recovery = new Recovery(world, history, workload, faults);
  }

  /** Runs one seed; throws a {@code SimulationException} if a guarantee is violated. */
  public static SimulationReport run(
      long seed, SimulationSettings settings, Conditions conditions) {
    return new Simulation(seed, settings, conditions).run();
  }

  private SimulationReport run() {
    List<Integer> pauseHours = world.scenario.pauseHours();
    faults.startLongOutage();
    work();
    workload.pass(Recovery.SETTLING_NANOS);
    idle(pauseHours.get(0));
    faults.bringBack();
    work();
    recovery.healAndVerify(Scenario.ReadKind.RECORDS);
    idle(pauseHours.get(1));
    faults.startLongOutage();
    work();
    workload.pass(Recovery.SETTLING_NANOS);
    idle(pauseHours.get(2));
    faults.bringBack();
    work();
    recovery.healAndVerify(world.scenario.way());
    if (world.hasDirectCalls) {
      partitions.isolateAndRead();
      workload.pass(Partitions.ISOLATION_NANOS + Recovery.SETTLING_NANOS);
    }
    world.scenario.geography().ifPresent(this::loseRegion);
    runFinalScenario();
    return new SimulationReport(
        workload.answered(), workload.failed(), world.directAnswers, world.nowNanos());
  }

  private void runFinalScenario() {
    if (world.endsWithMistake) {
      faults.heal();
      workload.pass(Recovery.SETTLING_NANOS);
      new Mistakes(world, workload, workload::pass, world.splitRandom()).makeRandomMistake();
      recovery.healAndVerify(Scenario.ReadKind.RECORDS);
    } else {
      new StaleProvider(world, workload, faults, recovery).maybeRun();
      new Reorganisation(world, workload, faults, recovery).maybeRun();
    }
  }

  /** Stops one region and reads all records, if the placement guarantees that this works. */
  private void loseRegion(Geography geography) {
    if (world.chain.keyspacesInUse().stream()
        .map(Keyspace::layout)
        .allMatch(geography::survivesRegionLoss)) {
      recovery.healAndVerify(Scenario.ReadKind.RECORDS);
      faults.stopRegion();
      workload.pass(Recovery.SETTLING_NANOS);
      finalReads.read(Scenario.ReadKind.RECORDS);
      workload.pass(Recovery.SETTLING_NANOS);
    }
  }

  private void work() {
    long lengthNanos = world.settings.faultSeconds() * World.SECOND / 4;
    owner.workFor(lengthNanos);
    // A migration starts copying some seconds after it begins. Clients often start then.
    workload.pass(owner.headStartNanos());
    workload.workFor(lengthNanos);
    faults.injectFor(lengthNanos);
    if (world.hasDirectCalls) {
      partitions.injectFor(lengthNanos);
    }
    workload.pass(lengthNanos);
  }

  private void idle(int hours) {
    faults.scheduleCompactions(hours);
    world.markIdleFor(hours * HOUR_NANOS);
    workload.pass(hours * HOUR_NANOS);
  }
}
