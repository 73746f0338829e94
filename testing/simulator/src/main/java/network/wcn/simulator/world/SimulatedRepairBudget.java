package network.wcn.simulator.world;

import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;

/** Limits and counts the read repairs that a node or a direct client runs after answering. */
final class SimulatedRepairBudget implements RepairBudget {
  private static final int MAX_REPAIRS = 16;

  private final World world;
  private int running;
  private long lastBeginNanos;

  SimulatedRepairBudget(World world) {
    this.world = world;
  }

  @Override
  public boolean tryBegin() {
    boolean isFree = running < MAX_REPAIRS;
    running += isFree ? 1 : 0;
    lastBeginNanos = isFree ? world.nowNanos() : lastBeginNanos;
    return isFree;
  }

  @Override
  public void end() {
    running--;
  }

  /** Fails if repairs are still running although there were no reads for a while. */
  void checkIdle(String owner) {
    // Anti-entropy may have begun one just now.
    if (running != 0 && world.nowNanos() - lastBeginNanos > SimulatedNode.DEADLINE_NANOS) {
      throw new SimulationException(
          Guarantee.WORK_IS_BOUNDED, running + " repairs of " + owner + " never end");
    }
  }
}
