package network.wcn.simulator;

import network.wcn.simulator.fault.RandomFaults;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.workload.CompareAndSetWorkload;
import network.wcn.simulator.workload.CounterWorkload;
import network.wcn.simulator.world.World;

/**
 * Simulates clients that race with compare-and-set and list keys, under the faults, migrations and
 * idle days of {@link Simulation}. {@code CompareAndSetHistory} checks every answer. A {@link
 * CounterWorkload} runs afterwards.
 */
public final class CompareAndSetSimulation {
  private final World world;
  private final CompareAndSetWorkload workload;
  private final RandomFaults faults;

  private CompareAndSetSimulation(long seed, SimulationSettings settings, Conditions conditions) {
    this.world = new World(seed, settings, World.Kind.COMPARE_AND_SET, conditions);
    this.workload = new CompareAndSetWorkload(world, /* usesMilliseconds= */ seed % 7 >= 4);
    this.faults = new RandomFaults(world);
  }

  /** Runs one seed; throws a {@code SimulationException} if a guarantee is violated. */
  public static SimulationReport run(
      long seed, SimulationSettings settings, Conditions conditions) {
    return new CompareAndSetSimulation(seed, settings, conditions).run();
  }

  private SimulationReport run() {
    faults.run(workload::workFor, this::requireProgress);
    CounterWorkload counter = new CounterWorkload(world);
    faults.work(counter::workFor);
    faults.heal();
    requireProgress();
    if (!world.scenario.isMixed()) {
      counter.runRaces();
      world.pass(2 * Recovery.SETTLING_NANOS);
    }
    return workload.report();
  }

  private void requireProgress() {
    if (!world.scenario.isMixed()) {
      workload.requireProgress();
      world.pass(2 * Recovery.SETTLING_NANOS);
    }
  }
}
