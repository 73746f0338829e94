package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Test;

/** Runs simulated networks whose clocks are corrected, and checks that they keep their promises. */
class ClockSimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 1_000 : 30);

  @Test
  void everySeedKeepsAllPromises() {
    long answered = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        answered += ClockSimulation.run(seed, ClockSimulation.SETTINGS).answered();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --clocks --seeds 1 --from " + seed, e);
      }
    }

    assertTrue(answered > 100L * SEEDS, "clients have to work between the jumps");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        ClockSimulation.run(7, ClockSimulation.SETTINGS),
        ClockSimulation.run(7, ClockSimulation.SETTINGS));
  }
}
