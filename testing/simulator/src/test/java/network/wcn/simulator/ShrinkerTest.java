package network.wcn.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationException;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  private static final Plan PLAN = Plan.draw(1).withHazards(EnumSet.allOf(Hazard.class));

  /** Steps 7 and 142 break a guarantee under one hazard. Without step 7, another one breaks. */
  private static void simulate(Plan plan, Conditions.Log log) {
    Set<Integer> skipped = plan.skippedSteps();
    for (int step = 0; step < 300; step++) {
      log.steps().accept(step);
      if (!skipped.contains(step)) {
        log.lines().accept("step " + step);
      }
    }
    SimulationException.require(!skipped.contains(7), Guarantee.MAJORITY_SERVES, "another fault");
    SimulationException.require(
        skipped.contains(142) || !plan.hazards().contains(Hazard.KEY_SPACES),
        Guarantee.KEY_SPACES_ARE_FENCED,
        "the fault");
  }

  @Test
  void onlyTheStepsAndHazardsThatBreakTheSameGuaranteeRemain() {
    Shrinker.Failure smallest = Shrinker.shrink(PLAN, ShrinkerTest::simulate).orElseThrow();

    assertThat(smallest.history()).containsExactly("step 7", "step 142");
    assertThat(smallest.plan().hazards()).containsExactly(Hazard.KEY_SPACES);
    assertThat(smallest.cause().guarantee()).isEqualTo(Guarantee.KEY_SPACES_ARE_FENCED);
  }

  @Test
  void aRunThatPassesHasNothingToShrink() {
    assertThat(Shrinker.shrink(PLAN.withHazards(Set.of()), ShrinkerTest::simulate)).isEmpty();
  }
}
