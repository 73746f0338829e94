package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Test;

/** Runs simulated networks whose faults overlap, and checks that they keep their promises. */
class CombinedSimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 2_000 : 30);

  @Test
  void everySeedKeepsAllPromises() {
    long answered = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        answered += CombinedSimulation.run(seed, CombinedSimulation.SETTINGS).answered();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --combined --seeds 1 --from " + seed, e);
      }
    }

    assertTrue(answered > 30L * SEEDS, "clients have to work");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        CombinedSimulation.run(7, CombinedSimulation.SETTINGS),
        CombinedSimulation.run(7, CombinedSimulation.SETTINGS));
  }
}
