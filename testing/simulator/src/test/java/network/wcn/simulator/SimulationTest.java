package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import org.junit.jupiter.api.Test;

/** Runs simulated networks with random faults, and checks that they keep their promises. */
class SimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 1_000 : 50);

  @Test
  void everySeedKeepsAllPromises() {
    long answered = 0;
    long failed = 0;
    long direct = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        SimulationReport report = Simulation.run(seed, SimulationSettings.DEFAULT);
        answered += report.answered();
        failed += report.failed();
        direct += report.direct();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --seeds 1 --from " + seed, e);
      }
    }
    System.out.println(SEEDS + " seeds: " + answered + " answered, " + failed + " failed");
    assertTrue(answered > failed * 4, "most operations have to succeed in spite of faults");
    assertTrue(direct > answered / 20, "direct clients have to do without coordinators");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        Simulation.run(7, SimulationSettings.DEFAULT),
        Simulation.run(7, SimulationSettings.DEFAULT));
  }
}
