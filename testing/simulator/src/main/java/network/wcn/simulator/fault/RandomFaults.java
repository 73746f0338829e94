package network.wcn.simulator.fault;

import java.util.function.LongConsumer;
import network.wcn.simulator.world.SimulatedOwner;
import network.wcn.simulator.world.World;

/** Lets any clients work under {@link Faults} and migrations, with idle days in between. */
public final class RandomFaults {
  private static final long HOUR_NANOS = 3_600 * World.SECOND;

  private final World world;
  private final SimulatedOwner owner;
  private final Faults faults;

  public RandomFaults(World world) {
    this.world = world;
    this.owner = new SimulatedOwner(world);
    this.faults = new Faults(world);
  }

  /**
   * Runs three rounds. In each, some databases are away while clients work and hours pass. Then
   * they return, clients work again, and all faults end.
   *
   * @param startClients lets the clients work for that many nanoseconds, without passing the time
   */
  public void run(LongConsumer startClients, Runnable afterRound) {
    for (int hours : world.scenario.pauseHours()) {
      faults.startLongOutage();
      work(startClients);
      world.pass(Recovery.SETTLING_NANOS);
      faults.scheduleCompactions(hours);
      world.markIdleFor(hours * HOUR_NANOS);
      world.pass(hours * HOUR_NANOS);
      faults.bringBack();
      work(startClients);
      heal();
      afterRound.run();
    }
  }

  /** Lets clients work for a few seconds under faults. */
  public void work(LongConsumer startClients) {
    long lengthNanos = world.settings.faultSeconds() * World.SECOND / 4;
    owner.workFor(lengthNanos);
    world.pass(owner.headStartNanos());
    startClients.accept(lengthNanos);
    faults.injectFor(lengthNanos);
    world.pass(lengthNanos);
  }

  /** Ends all faults, and waits for rebuilds. */
  public void heal() {
    world.outdated.upgradeIfLate();
    faults.heal();
    int waits = 0;
    do {
      world.pass(Recovery.SETTLING_NANOS);
    } while (waits++ < Recovery.MAX_REBUILD_WAITS && world.isRebuilding());
  }
}
