package network.wcn.simulator;

import network.wcn.simulator.command.CommandWorkload;
import network.wcn.simulator.fault.RandomFaults;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.World;

/**
 * Simulates generated commands under the faults, migrations and idle days of {@link Simulation}.
 */
public final class KeySimulation {
  private KeySimulation() {}

  /** Runs one seed; throws a {@code SimulationException} if a guarantee is violated. */
  public static SimulationReport run(
      long seed, SimulationSettings settings, Conditions conditions) {
    World world = new World(seed, settings, World.Kind.KEYS, conditions);
    CommandWorkload commands = new CommandWorkload(world);
    new RandomFaults(world).run(commands::workFor, commands::readAll);
    return commands.finish(new SimulationReport(0, 0, 0, 0));
  }
}
