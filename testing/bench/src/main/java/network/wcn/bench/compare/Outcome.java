package network.wcn.bench.compare;

import java.util.Map;
import network.wcn.bench.load.LoadStatistics;

/**
 * What the callers of one load saw. The load generator in Go prints it as JSON.
 *
 * @param seconds from the first operation's start to the last one's end
 * @param answered how many operations succeeded; only they count in the latencies
 * @param errors how many failed, by reason
 */
record Outcome(
    double seconds, long answered, Map<String, Long> errors, double p50Millis, double p99Millis) {
  static Outcome of(LoadStatistics figures, long beganNanos) {
    return new Outcome(
        (System.nanoTime() - beganNanos) / 1e9,
        figures.servedCount(),
        figures.errors(),
        figures.millisAt(50),
        figures.millisAt(99));
  }

  double perSecond() {
    return answered / seconds;
  }

  long failed() {
    return errors.values().stream().mapToLong(Long::longValue).sum();
  }
}
