package network.wcn.simulator;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.run.Thresholds;

/**
 * What one run simulates. A seed draws the schedule of faults, the workload and the hazards
 * independently. The same plan repeats the same run.
 *
 * @param skippedSteps the commands and faults that {@link Shrinker} has removed
 */
public record Plan(
    long seed,
    Schedule schedule,
    Workload workload,
    Set<Hazard> hazards,
    Set<Integer> skippedSteps) {
  private static final int HAZARD_PERCENT = 20;
  private static final List<Integer> OPERATOR_COUNTS = List.of(1, 3, 3, 7, 7);

  /**
   * When which faults occur. Each also has clients of its own, which check what is special to it.
   */
  public enum Schedule {
    /** Seconds of crashes, partitions and migrations, with idle days between them. */
    RANDOM,
    ABSENCES,
    OUTAGES,
    CLOCKS,
    COMBINED,
    MIXED,
    /** A verified namespace with a Byzantine operator. It runs only its own clients. */
    LIAR
  }

  /** What clients do. */
  public enum Workload {
    /** Generated commands of the gateway and operations of the Java client. */
    COMMANDS,
    /** Only the schedule's own plain operations, also beside older releases and the reference. */
    PLAIN,
    /** Races for single records. Outside {@link Schedule#RANDOM}, commands include such races. */
    COMPARE_AND_SET
  }

  public Plan {
    hazards = Collections.unmodifiableSet(new TreeSet<>(hazards));
    skippedSteps = Set.copyOf(skippedSteps);
  }

  /** Returns the plan of a seed. */
  public static Plan draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed ^ 0x706c616eL);
    List<Schedule> schedules = List.of(Schedule.values());
    Schedule schedule =
        random.nextInt(3) == 0 ? Schedule.RANDOM : schedules.get(random.nextInt(schedules.size()));
    Workload workload =
        random.nextInt(4) > 0
            ? Workload.COMMANDS
            : random.nextInt(3) > 0 ? Workload.PLAIN : Workload.COMPARE_AND_SET;
    Set<Hazard> hazards = EnumSet.noneOf(Hazard.class);
    for (Hazard hazard : Hazard.values()) {
      boolean isCommon = hazard == Hazard.SERVER_CLOCK_SKEW;
      if (random.nextInt(100) < (isCommon ? 50 : HAZARD_PERCENT)) {
        hazards.add(hazard);
      }
    }
    return new Plan(seed, schedule, workload, hazards, Set.of());
  }

  public Plan with(Schedule other) {
    return new Plan(seed, other, workload, hazards, skippedSteps);
  }

  public Plan with(Workload other) {
    return new Plan(seed, schedule, other, hazards, skippedSteps);
  }

  public Plan with(Hazard added) {
    Set<Hazard> more = new TreeSet<>(hazards);
    more.add(added);
    return withHazards(more);
  }

  public Plan withHazards(Set<Hazard> others) {
    return new Plan(seed, schedule, workload, others, skippedSteps);
  }

  public Plan without(Predicate<Hazard> isRemoved) {
    return withHazards(Set.copyOf(hazards.stream().filter(isRemoved.negate()).toList()));
  }

  Plan skipping(Set<Integer> steps) {
    return new Plan(seed, schedule, workload, hazards, steps);
  }

  /** Runs this plan; throws a {@code SimulationException} if a guarantee is violated. */
  public SimulationReport run() {
    return run(Conditions.Log.NONE);
  }

  /** Like {@link #run()}, and tells {@code log} what happens. */
  public SimulationReport run(Conditions.Log log) {
    boolean runsCommands =
        workload == Workload.COMMANDS
            || (workload == Workload.COMPARE_AND_SET && schedule != Schedule.RANDOM);
    Thresholds thresholds = Conditions.ofCommands(seed, hazards).thresholds();
    Conditions conditions = new Conditions(runsCommands, hazards, thresholds, skippedSteps, log);
    SimulationSettings usual = SimulationSettings.DEFAULT;
    return switch (schedule) {
      case RANDOM ->
          switch (workload) {
            case COMMANDS ->
                KeySimulation.run(
                    seed,
                    usual.withOperators(
                        OPERATOR_COUNTS.get(Math.floorMod(seed, OPERATOR_COUNTS.size()))),
                    conditions);
            case PLAIN -> Simulation.run(seed, usual, conditions);
            case COMPARE_AND_SET -> CompareAndSetSimulation.run(seed, usual, conditions);
          };
      case ABSENCES -> AbsenceSimulation.run(seed, AbsenceSimulation.SETTINGS, conditions);
      case OUTAGES -> OutageSimulation.run(seed, OutageSimulation.SETTINGS, conditions);
      case CLOCKS -> ClockSimulation.run(seed, ClockSimulation.SETTINGS, conditions);
      case COMBINED -> CombinedSimulation.run(seed, CombinedSimulation.SETTINGS, conditions);
      case MIXED -> MixedSimulation.run(seed, MixedSimulation.SETTINGS, conditions);
      case LIAR -> VerifiedSimulation.run(seed, VerifiedSimulation.SETTINGS);
    };
  }

  /** Returns the options of {@code wcn simulate} that run this plan with all its steps. */
  public String toOptions() {
    StringBuilder options =
        new StringBuilder(
            "--seeds 1 --from %d --schedule %s --workload %s".formatted(seed, schedule, workload));
    hazards.forEach(hazard -> options.append(" --hazard ").append(hazard));
    return options.toString().toLowerCase(Locale.ROOT);
  }
}
