package network.wcn.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Test;

/**
 * Runs simulated networks whose replicas are away for months, and checks that they keep their
 * promises.
 */
class AbsenceSimulationTest {
  private static final int SEEDS =
      Integer.getInteger("wcn.simulation.seeds", Boolean.getBoolean("wcn.long") ? 1_000 : 20);

  @Test
  void everySeedKeepsAllPromises() {
    long answered = 0;
    long first = Seeds.first(0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try {
        answered += AbsenceSimulation.run(seed, AbsenceSimulation.SETTINGS).answered();
      } catch (RuntimeException e) {
        throw new AssertionError("./wcn simulate --absences --seeds 1 --from " + seed, e);
      }
    }

    assertTrue(answered > 50L * SEEDS, "clients have to work");
  }

  @Test
  void aSeedReplaysExactly() {
    assertEquals(
        AbsenceSimulation.run(7, AbsenceSimulation.SETTINGS),
        AbsenceSimulation.run(7, AbsenceSimulation.SETTINGS));
  }
}
