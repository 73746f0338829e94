package network.wcn.bench.compare;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * What callers have achieved that each repeat one step.
 *
 * @param fewestSteps of the slowest caller
 */
record Rate(long steps, double perSecond, double p99Millis, double maxMillis, long fewestSteps) {
  static final Duration ROUND = Duration.ofSeconds(Long.getLong("wcn.seconds", 8));
  static final Duration WARM_UP = Duration.ofSeconds(Long.getLong("wcn.warmup", 90));

  /** Runs {@code step}, which is given its caller's number, for so long. */
  static Rate of(int callers, Duration duration, IntConsumer step) {
    Deadline end = Deadline.after(Ticker.system(), duration);
    return until(() -> end.hasPassed(Ticker.system()), callers, step);
  }

  static Rate until(BooleanSupplier isOver, int callers, IntConsumer step) {
    long began = System.nanoTime();
    List<long[]> byCaller =
        IntStream.range(0, callers)
            .boxed()
            .gather(
                Gatherers.mapConcurrent(
                    callers, caller -> nanosOfSteps(isOver, () -> step.accept(caller))))
            .toList();
    double seconds = (System.nanoTime() - began) / 1e9;
    long[] all = byCaller.stream().flatMapToLong(LongStream::of).sorted().toArray();
    return new Rate(
        all.length,
        all.length / seconds,
        all[(int) (all.length * 0.99)] / 1e6,
        all[all.length - 1] / 1e6,
        byCaller.stream().mapToInt(nanos -> nanos.length).min().orElseThrow());
  }

  private static long[] nanosOfSteps(BooleanSupplier isOver, Runnable step) {
    LongStream.Builder nanos = LongStream.builder();
    do {
      long began = System.nanoTime();
      step.run();
      nanos.add(System.nanoTime() - began);
    } while (!isOver.getAsBoolean());
    return nanos.build().toArray();
  }

  void print(String name) {
    System.out.printf(
        "%-42s %7.0f a second, p99 %6.1f ms, longest %5.0f ms; the slowest caller made %d of %d%n",
        name, perSecond, p99Millis, maxMillis, fewestSteps, steps);
  }
}
