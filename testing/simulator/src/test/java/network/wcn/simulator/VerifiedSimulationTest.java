package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import network.wcn.simulator.run.SimulationReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs simulated networks with a lying operator. */
class VerifiedSimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 200 : 25);

  @Tag("lying-operator")
  @Test
  void aLyingOperatorBreaksNoPromiseOfAVerifiedNamespace() {
    long answered = 0;
    long failed = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        SimulationReport report = VerifiedSimulation.run(seed, VerifiedSimulation.SETTINGS);
        answered += report.answered();
        failed += report.failed();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --liar --seeds 1 --from " + seed, e);
      }
    }
    System.out.println(SEEDS + " seeds: " + answered + " answered, " + failed + " failed");
    assertTrue(answered > failed * 4, "most operations have to succeed in spite of faults");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        VerifiedSimulation.run(7, VerifiedSimulation.SETTINGS),
        VerifiedSimulation.run(7, VerifiedSimulation.SETTINGS));
  }
}
