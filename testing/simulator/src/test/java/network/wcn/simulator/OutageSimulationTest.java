package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Test;

/** Runs simulated networks that are off as a whole, and checks that they keep their promises. */
class OutageSimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 1_000 : 40);

  @Test
  void everySeedKeepsAllPromises() {
    long answered = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        answered += OutageSimulation.run(seed, OutageSimulation.SETTINGS).answered();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --outages --seeds 1 --from " + seed, e);
      }
    }

    assertTrue(answered > 100L * SEEDS, "clients have to work between the outages");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        OutageSimulation.run(7, OutageSimulation.SETTINGS),
        OutageSimulation.run(7, OutageSimulation.SETTINGS));
  }
}
