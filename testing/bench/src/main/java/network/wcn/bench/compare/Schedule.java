package network.wcn.bench.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The order and duration of the workloads that a contender runs.
 *
 * @param loads the workloads to measure
 * @param firstMinute the duration of {@link Load#FIRST_MINUTE}
 * @param warmUp how long JVM servers cycle through the other workloads before these are measured
 * @param leadIn how long each of these workloads runs before it is measured
 * @param duration how long each is measured
 * @param samples the number of samples into which {@code duration} is divided
 */
public record Schedule(
    List<Load> loads,
    Duration firstMinute,
    Duration warmUp,
    Duration leadIn,
    Duration duration,
    int samples) {
  /** Short, so that the JIT compiler sees all kinds of operations before it optimizes for one. */
  private static final Duration WARM_UP_TURN = Duration.ofSeconds(4);

  /** A workload and how long it runs. */
  record Step(Load load, Duration duration) {}

  /** The steps that produce one row: unmeasured preparation, then one measured step. */
  record Round(List<Step> preparation, Step measured) {
    long seconds() {
      return preparation.stream()
          .map(Step::duration)
          .reduce(measured.duration(), Duration::plus)
          .toSeconds();
    }
  }

  /** Puts the loads in the order of the table. */
  public Schedule {
    loads = loads.stream().distinct().sorted().toList();
  }

  List<Round> roundsOf(Contender contender) {
    List<Round> rounds = new ArrayList<>();
    List<Load> warmLoads = new ArrayList<>(loads.stream().filter(contender::supports).toList());
    if (warmLoads.remove(Load.FIRST_MINUTE)) {
      rounds.add(new Round(List.of(), new Step(Load.FIRST_MINUTE, firstMinute)));
    }
    for (Load load : warmLoads) {
      List<Step> preparation = new ArrayList<>();
      if (contender.isJava() && load == warmLoads.getFirst()) {
        preparation.addAll(warmUpFor(warmLoads));
      }
      preparation.add(new Step(load, leadIn));
      rounds.add(new Round(preparation, new Step(load, duration)));
    }
    return rounds;
  }

  private List<Step> warmUpFor(List<Load> warmLoads) {
    List<Load> turns = warmLoads.stream().map(Load::forWarmUp).distinct().toList();
    List<Step> steps = new ArrayList<>();
    for (Duration left = warmUp; left.isPositive(); left = left.minus(WARM_UP_TURN)) {
      Duration turn = left.compareTo(WARM_UP_TURN) < 0 ? left : WARM_UP_TURN;
      steps.add(new Step(turns.get(steps.size() % turns.size()), turn));
    }
    return steps;
  }
}
