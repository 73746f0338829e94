package network.wcn.domain.overload;

import java.util.Arrays;

/**
 * An adaptive limit on concurrent operations, derived from their latency.
 *
 * <p>Once the replicas are busy, more operations only make each of them wait longer, until callers
 * give up and the work is lost. So after each round of operations, the limit falls if their median
 * latency is above the target, and otherwise rises. The target is twice the baseline (the latency
 * without load) plus 100 ms. The median ignores a minority that waits for a dead replica.
 *
 * <p>The baseline moves towards every lower median. It moves towards a higher one only if
 * concurrency stayed within the minimum limit, because then the cause is distance or a slow disk
 * rather than load. For example, if operations that took 10 ms start to take 300 ms whatever the
 * load, the limit falls to its minimum, the baseline rises, and the limit grows back.
 *
 * <p>Not thread-safe.
 */
final class ConcurrencyLimit {
  /** The first operations of a process are slow because their code is not compiled yet. */
  static final int WARM_UP_OPERATIONS = 500;

  private static final long SLACK_NANOS = 100_000_000;
  private static final long INITIAL_BASELINE_NANOS = 150_000_000;

  /** Each round moves the baseline a quarter of the way to the median. */
  private static final int BASELINE_SMOOTHING = 4;

  // A round lasts at least this long, and until as many operations have ended as ran at once.
  private static final long MIN_ROUND_NANOS = 100_000_000;
  private static final int MIN_ROUND_OPERATIONS = 16;
  private static final int MAX_SAMPLES = 128;

  // The bounds of the factor by which one round changes the limit.
  private static final double MIN_DECREASE_FACTOR = 0.5;
  private static final double MAX_DECREASE_FACTOR = 0.75;
  private static final double MAX_INCREASE_FACTOR = 2;

  private final OperationCost cost;

  /** The latest durations of this round. */
  private final long[] samples = new long[MAX_SAMPLES];

  private int limit;
  private long baselineNanos = INITIAL_BASELINE_NANOS;
  private int warmUpLeft = WARM_UP_OPERATIONS;
  private long roundStartNanos;
  private int roundOperations;
  private int peakRunning;

  /** The end of the latest round whose median latency was at most half of the target. */
  private long lastFastRoundNanos;

  ConcurrencyLimit(OperationCost cost, long nowNanos) {
    this.cost = cost;
    this.limit = cost.initialLimit;
    this.roundStartNanos = nowNanos;
    this.lastFastRoundNanos = nowNanos;
  }

  int limit() {
    return limit;
  }

  /** Returns whether the process has run too few operations to judge their duration. */
  boolean isCold() {
    return warmUpLeft > 0;
  }

  /** Returns whether a round after {@code nanos} has shown that the replicas could do far more. */
  boolean hasSeenSpareCapacitySince(long nanos) {
    return lastFastRoundNanos - nanos > 0;
  }

  /**
   * Notes that an operation has ended.
   *
   * @param running how many operations were running, including this one
   * @return whether this operation ended a round that was too slow
   */
  boolean ended(long durationNanos, int running, long nowNanos) {
    samples[roundOperations++ % MAX_SAMPLES] = durationNanos;
    peakRunning = Math.max(peakRunning, running);
    warmUpLeft = Math.max(0, warmUpLeft - 1);
    if (nowNanos - roundStartNanos < MIN_ROUND_NANOS
        || roundOperations < Math.max(MIN_ROUND_OPERATIONS, peakRunning)) {
      return false;
    }
    boolean isSlow = adjust(median(), nowNanos);
    roundStartNanos = nowNanos;
    roundOperations = 0;
    peakRunning = 0;
    return isSlow;
  }

  private long median() {
    int count = Math.min(roundOperations, MAX_SAMPLES);
    Arrays.sort(samples, 0, count);
    return Math.max(1, samples[count / 2]);
  }

  /**
   * Updates the baseline and the limit after a round, and returns whether the round was too slow.
   */
  private boolean adjust(long medianNanos, long nowNanos) {
    if (medianNanos < baselineNanos || peakRunning <= cost.minLimit) {
      baselineNanos += (medianNanos - baselineNanos) / BASELINE_SMOOTHING;
    }
    long targetNanos = 2 * baselineNanos + SLACK_NANOS;
    double headroom = (double) targetNanos / medianNanos;
    if (headroom >= MAX_INCREASE_FACTOR) {
      lastFastRoundNanos = nowNanos;
    }
    if (headroom >= 1) {
      // Do not grow far beyond the concurrency that has actually been tested.
      int ceiling = Math.max(cost.initialLimit, 2 * peakRunning);
      limit = (int) Math.min(ceiling, Math.ceil(limit * Math.min(headroom, MAX_INCREASE_FACTOR)));
      return false;
    }
    if (isCold()) {
      return false;
    }
    double factor = Math.clamp(headroom, MIN_DECREASE_FACTOR, MAX_DECREASE_FACTOR);
    limit = Math.max(cost.minLimit, (int) (Math.min(limit, peakRunning) * factor));
    return true;
  }
}
