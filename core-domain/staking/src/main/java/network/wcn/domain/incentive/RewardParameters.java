package network.wcn.domain.incentive;

import java.math.BigInteger;
import network.wcn.domain.Checks;

/**
 * The parameters of performance rewards, as set by the network's owner. A change applies from the
 * next epoch, so it is never retroactive.
 *
 * @param uptimeWeightBps the share of uptime in the score; latency has the rest
 * @param minLatencyMicros the latency up to which the latency score is full
 * @param maxLatencyMicros the latency from which that score is 0; above the minimum, and at most a
 *     minute
 * @param maxReward one operator's reward for an epoch with the full score
 * @param minStakeWeight the weight that an operator's owner needs at the epoch's start to earn
 *     anything
 */
public record RewardParameters(
    int uptimeWeightBps,
    long minLatencyMicros,
    long maxLatencyMicros,
    BigInteger maxReward,
    BigInteger minStakeWeight) {
  public static final long MAX_LATENCY_MICROS = 60_000_000;
  public static final BigInteger DEFAULT_MIN_STAKE_WEIGHT = Tokens.wei(100_000);

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if a value is out of range
   */
  public RewardParameters {
    Checks.range("the weight of uptime in basis points", uptimeWeightBps, Scores.MAX_BPS);
    Checks.range("the maximum latency in microseconds", maxLatencyMicros, MAX_LATENCY_MICROS);
    Checks.range("the minimum latency in microseconds", minLatencyMicros, maxLatencyMicros - 1);
    if (maxReward.signum() < 0 || minStakeWeight.signum() < 0) {
      throw new IllegalArgumentException(
          "amounts are 0 or more, got " + maxReward + " and " + minStakeWeight);
    }
  }

  /** Returns the whitepaper's parameters: only uptime counts, and the minimum is 100,000. */
  public static RewardParameters paying(BigInteger maxReward) {
    return new RewardParameters(
        Scores.MAX_BPS,
        /* minLatencyMicros= */ 20_000,
        /* maxLatencyMicros= */ 500_000,
        maxReward,
        DEFAULT_MIN_STAKE_WEIGHT);
  }

  public int latencyWeightBps() {
    return Scores.MAX_BPS - uptimeWeightBps;
  }

  /**
   * Returns an operator's score in basis points.
   *
   * @param latencyMicros 0 if the operator never answered, which gives a latency score of 0
   */
  public int score(long uptimeUnits, long latencyMicros) {
    int latency =
        latencyMicros == 0 ? 0 : Scores.latency(latencyMicros, minLatencyMicros, maxLatencyMicros);
    return Scores.combined(Scores.uptime(uptimeUnits), latency, uptimeWeightBps);
  }

  /** Returns whether an owner with this stake weight at an epoch's start is paid for it. */
  public boolean isEnoughStake(BigInteger weight) {
    return weight.compareTo(minStakeWeight) >= 0;
  }

  /** Returns what a score earns. It does not depend on the scores of others. */
  public BigInteger reward(int scoreBps) {
    return maxReward
        .multiply(BigInteger.valueOf(scoreBps))
        .divide(BigInteger.valueOf(Scores.MAX_BPS));
  }
}
