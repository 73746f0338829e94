package network.wcn.simulator.run;

import java.util.Collections;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * What a run has in addition to its schedule's own faults and clients.
 *
 * @param runsCommands whether gateways and Java clients run generated commands
 * @param skippedSteps the commands and faults that are left out, to shrink a failure
 * @param log is told each command and fault
 */
public record Conditions(
    boolean runsCommands,
    Set<Hazard> hazards,
    Thresholds thresholds,
    Set<Integer> skippedSteps,
    Log log) {
  /** Only the schedule's own faults and clients. */
  public static final Conditions NONE =
      new Conditions(/* runsCommands= */ false, Set.of(), Thresholds.DEFAULT, Set.of(), Log.NONE);

  /**
   * Observes a run.
   *
   * @param lines gets a description of each event that a reader needs
   * @param steps gets the number of each step that could be skipped
   */
  public record Log(Consumer<String> lines, Consumer<Integer> steps) {
    public static final Log NONE = new Log(_ -> {}, _ -> {});
  }

  public Conditions {
    hazards = Collections.unmodifiableSet(new TreeSet<>(hazards));
    skippedSteps = Set.copyOf(skippedSteps);
  }

  /** Returns the conditions of a run with commands, whose thresholds the seed draws. */
  public static Conditions ofCommands(long seed, Set<Hazard> hazards) {
    Thresholds thresholds = Thresholds.draw(new SplittableRandom(~seed));
    return new Conditions(/* runsCommands= */ true, hazards, thresholds, Set.of(), Log.NONE);
  }

  public boolean has(Hazard hazard) {
    return hazards.contains(hazard);
  }
}
