package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import network.wcn.simulator.run.SimulationSettings;
import org.junit.jupiter.api.Test;

/**
 * Runs simulated networks with conditional writes and listings, and checks that they keep their
 * promises.
 */
class CompareAndSetSimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 1_000 : 10);

  @Test
  void everySeedKeepsAllPromises() {
    long answered = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        answered += CompareAndSetSimulation.run(seed, SimulationSettings.DEFAULT).answered();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --conditional --seeds 1 --from " + seed, e);
      }
    }

    assertTrue(answered > 100L * SEEDS, "clients have to work despite the faults");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        CompareAndSetSimulation.run(7, SimulationSettings.DEFAULT),
        CompareAndSetSimulation.run(7, SimulationSettings.DEFAULT));
  }

  @Test
  void aSingleReplicaDecidesAlone() {
    SimulationSettings single = SimulationSettings.DEFAULT.withOperators(1);
    for (long seed = 0; seed < SEEDS / 5; seed++) {
      var _ = CompareAndSetSimulation.run(seed, single);
    }
  }
}
