package network.wcn.bench.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Says in which order a contender gets its loads, and for how long.
 *
 * @param loads the rows that are wanted
 * @param firstMinute duration of {@link Load#FIRST_MINUTE}
 * @param warmUp for how long servers in Java get all other loads in turns, unmeasured
 * @param leadIn for how long each of these loads runs before it is measured
 * @param duration for how long it is measured
 * @param samples into how many measurements that time is divided
 */
public record Schedule(
    List<Load> loads,
    Duration firstMinute,
    Duration warmUp,
    Duration leadIn,
    Duration duration,
    int samples) {
  /** Short, so that the compiler sees all kinds of operations before it optimizes for one. */
  private static final Duration WARM_UP_TURN = Duration.ofSeconds(4);

  /** One load for a time. */
  record Step(Load load, Duration duration) {}

  /** What leads to one row: steps that are not measured, and then one that is. */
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
    List<Load> warm = new ArrayList<>(loads.stream().filter(contender::takes).toList());
    if (warm.remove(Load.FIRST_MINUTE)) {
      rounds.add(new Round(List.of(), new Step(Load.FIRST_MINUTE, firstMinute)));
    }
    for (Load load : warm) {
      List<Step> preparation = new ArrayList<>();
      if (contender.isJava() && load == warm.getFirst()) {
        preparation.addAll(warmUpFor(warm));
      }
      preparation.add(new Step(load, leadIn));
      rounds.add(new Round(preparation, new Step(load, duration)));
    }
    return rounds;
  }

  /** One caller makes too few operations to warm anything up, so 100 take its turns. */
  private List<Step> warmUpFor(List<Load> warm) {
    List<Load> turns =
        warm.stream()
            .map(load -> load == Load.RECORDS_1 ? Load.RECORDS_100 : load)
            .distinct()
            .toList();
    List<Step> steps = new ArrayList<>();
    for (Duration left = warmUp; left.isPositive(); left = left.minus(WARM_UP_TURN)) {
      Duration turn = left.compareTo(WARM_UP_TURN) < 0 ? left : WARM_UP_TURN;
      steps.add(new Step(turns.get(steps.size() % turns.size()), turn));
    }
    return steps;
  }
}
