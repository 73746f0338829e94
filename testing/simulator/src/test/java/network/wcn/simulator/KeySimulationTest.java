package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import network.wcn.simulator.run.SimulationSettings;
import org.junit.jupiter.api.Test;

/**
 * Runs simulated networks with atomic updates of whole keys, and checks that they keep their
 * promises.
 */
class KeySimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 1_000 : 10);

  @Test
  void everySeedKeepsAllPromises() {
    long answered = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        answered += KeySimulation.run(seed, SimulationSettings.DEFAULT).answered();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --keys --seeds 1 --from " + seed, e);
      }
    }

    assertTrue(answered > 100L * SEEDS, "clients have to work despite the faults");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        KeySimulation.run(7, SimulationSettings.DEFAULT),
        KeySimulation.run(7, SimulationSettings.DEFAULT));
  }

  @Test
  void aSingleReplicaDecidesAlone() {
    SimulationSettings single = SimulationSettings.DEFAULT.withOperators(1);
    for (long seed = 0; seed < SEEDS / 5; seed++) {
      var _ = KeySimulation.run(seed, single);
    }
  }
}
