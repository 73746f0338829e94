package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Test;

/** Runs simulated networks that leave the reference, and checks that they keep their promises. */
class MixedSimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 2_000 : 30);

  @Test
  void everySeedKeepsAllPromises() {
    long answered = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        answered += MixedSimulation.run(seed, MixedSimulation.SETTINGS).answered();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --mixed --seeds 1 --from " + seed, e);
      }
    }

    assertTrue(answered > 20L * SEEDS, "clients have to work");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        MixedSimulation.run(7, MixedSimulation.SETTINGS),
        MixedSimulation.run(7, MixedSimulation.SETTINGS));
  }
}
