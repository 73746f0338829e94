package network.wcn.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationException;

/**
 * Makes a failing run short enough to read. It leaves out hazards, and then ever smaller groups of
 * commands and faults, as long as the same guarantee still breaks (delta debugging).
 */
public final class Shrinker {
  private static final int MAX_RUNS = 400;

  private final BiConsumer<Plan, Conditions.Log> simulation;
  private Failure smallest;
  private int runCount;

  /**
   * A run that breaks a guarantee.
   *
   * @param steps the commands and faults that it has taken, and that could be left out
   * @param history a line for each command and fault
   */
  public record Failure(
      Plan plan, SimulationException cause, List<Integer> steps, List<String> history) {}

  private Shrinker(BiConsumer<Plan, Conditions.Log> simulation, Failure first) {
    this.simulation = simulation;
    this.smallest = first;
  }

  /** Returns the smallest failing run that was found, or empty if {@code plan} does not fail. */
  public static Optional<Failure> shrink(Plan plan) {
    return shrink(plan, Plan::run);
  }

  static Optional<Failure> shrink(Plan plan, BiConsumer<Plan, Conditions.Log> simulation) {
    return failureOf(plan, simulation).map(first -> new Shrinker(simulation, first).shrink());
  }

  private Failure shrink() {
    removeHazards();
    int size = smallest.steps.size();
    while (size > 0 && runCount < MAX_RUNS) {
      size = (size + 1) / 2;
      boolean hasShrunk = removeGroupsOf(size);
      size = size == 1 && !hasShrunk ? 0 : size;
    }
    removeHazards();
    return smallest;
  }

  private void removeHazards() {
    for (Hazard hazard : smallest.plan.hazards()) {
      boolean _ = accept(smallest.plan.without(hazard::equals));
    }
  }

  /** Begins at the end, because removing a late step does not disturb the earlier ones. */
  private boolean removeGroupsOf(int size) {
    boolean hasShrunk = false;
    List<Integer> steps = smallest.steps;
    for (int end = steps.size(); end > 0 && runCount < MAX_RUNS; end -= size) {
      Set<Integer> skipped = new HashSet<>(smallest.plan.skippedSteps());
      skipped.addAll(steps.subList(Math.max(0, end - size), end));
      hasShrunk |= accept(smallest.plan.skipping(skipped));
    }
    return hasShrunk;
  }

  private boolean accept(Plan smaller) {
    runCount++;
    Optional<Failure> same =
        failureOf(smaller, simulation)
            .filter(found -> found.cause.guarantee() == smallest.cause.guarantee());
    same.ifPresent(found -> smallest = found);
    return same.isPresent();
  }

  private static Optional<Failure> failureOf(
      Plan plan, BiConsumer<Plan, Conditions.Log> simulation) {
    List<String> history = new ArrayList<>();
    List<Integer> steps = new ArrayList<>();
    try {
      simulation.accept(plan, new Conditions.Log(history::add, steps::add));
      return Optional.empty();
    } catch (SimulationException e) {
      steps.removeAll(plan.skippedSteps());
      return Optional.of(new Failure(plan, e, steps, history));
    }
  }
}
