package network.wcn.simulator.fault;

import java.util.Optional;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.workload.Convergence;
import network.wcn.simulator.workload.FinalReads;
import network.wcn.simulator.workload.History;
import network.wcn.simulator.workload.Workload;
import network.wcn.simulator.world.Scenario;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedOperator;
import network.wcn.simulator.world.World;

/** Ends all faults, and checks that every read is answered and that the replicas become equal. */
public record Recovery(World world, History history, Workload workload, Faults faults) {
  /** Longer than any timeout and any delay of a contract's event. */
  public static final long SETTLING_NANOS = 15 * World.SECOND;

  public static final int MAX_REBUILD_WAITS = 40;

  /**
   * The maximum number of times that everything is read. Each read spreads a field that only one
   * replica holds to one more replica, until a majority holds it and the next read brings it to
   * all. If replicas differ in several fields, those are repaired one after another.
   */
  private static final int MAX_READ_PASSES = 12;

  public void healAndVerify(Scenario.ReadKind readKind) {
    FinalReads reads = new FinalReads(workload, history, world.settings);
    faults.heal();
    workload.pass(SETTLING_NANOS);
    // Wait for rebuilds: a network need not tolerate two of them plus a full disk.
    for (int i = 0; i < MAX_REBUILD_WAITS && world.isRebuilding(); i++) {
      workload.pass(SETTLING_NANOS);
    }
    if (readKind == Scenario.ReadKind.NONE) {
      compact();
      workload.pass(2 * RepairHistory.PERIOD_SECONDS * World.SECOND);
    }
    // Reads must succeed even if one replica cannot store their repairs.
    SimulatedDatabase fullDatabase = world.operator(0).database;
    fullDatabase.setDiskFull(true);
    compact();
    world.setReadsAskAll(true);
    reads.read(readKind);
    workload.pass(SETTLING_NANOS);
    fullDatabase.setDiskFull(false);
    Optional<String> difference;
    int readPasses = 0;
    do {
      reads.read(readKind);
      workload.pass(SETTLING_NANOS);
      difference = new Convergence(world, history).findDifference(readKind);
    } while (difference.isPresent() && ++readPasses < MAX_READ_PASSES);
    world.setReadsAskAll(false);
    if (difference.isPresent()) {
      throw new SimulationException(Guarantee.REPLICAS_BECOME_EQUAL, difference.get());
    }
  }

  /**
   * Runs GC everywhere, because a tombstone that could be purged but is not would block older
   * records from other replicas.
   */
  private void compact() {
    for (SimulatedOperator operator : world.operators) {
      operator.database.gc.trustClock();
      operator.database.compact();
    }
  }
}
