package network.wcn.simulator;

import static network.wcn.simulator.run.Guarantee.COMMANDS_MATCH_THE_MODEL;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.wcn.simulator.Plan.Schedule;
import network.wcn.simulator.Plan.Workload;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Expects the failures that the README lists. Once a hazard breaks nothing any more, remove its
 * line here and its mark in {@link Hazard}, so that {@link PlanTest} runs it.
 */
class KnownFailuresTest {
  private static final int MAX_SEEDS = 500;

  /** The search begins at {@code seed}, which a change to the simulator may outdate. */
  record Known(
      long seed, Schedule schedule, Workload workload, Guarantee broken, Set<Hazard> hazards) {
    boolean isFoundBy(long seed) {
      try {
        var _ = new Plan(seed, schedule, workload, hazards, Set.of()).run();
        return false;
      } catch (SimulationException e) {
        return e.guarantee() == broken;
      }
    }
  }

  static final List<Known> KNOWN =
      List.of(ofCommands(369, COMMANDS_MATCH_THE_MODEL, Hazard.RANGE_WRITES));

  private static Known ofCommands(long seed, Guarantee broken, Hazard... hazards) {
    return new Known(seed, Schedule.RANDOM, Workload.COMMANDS, broken, Set.of(hazards));
  }

  @ParameterizedTest
  @FieldSource("KNOWN")
  void aKnownFailureIsStillFound(Known known) {
    assertThat(LongStream.range(known.seed, known.seed + MAX_SEEDS).anyMatch(known::isFoundBy))
        .isTrue();
  }

  @Test
  void aHazardIsLeftOutOnlyForAKnownFailure() {
    assertThat(Stream.of(Hazard.values()).filter(Hazard::isKnownToFail))
        .isSubsetOf(KNOWN.stream().flatMap(known -> known.hazards.stream()).toList());
  }
}
