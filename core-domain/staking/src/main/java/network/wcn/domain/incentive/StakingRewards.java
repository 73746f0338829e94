package network.wcn.domain.incentive;

import java.math.BigInteger;

/** What stakers earn for their weight alone, whether they run nodes or not. */
public final class StakingRewards {
  /** The maximum number of weeks that one claim pays. The next claim continues from there. */
  public static final int MAX_WEEKS_PER_CLAIM = 52;

  private static final BigInteger ONE = Tokens.wei(1);
  private static final BigInteger MAX_YIELD = Tokens.parse("12.0808");
  private static final BigInteger YIELD_LOST_PER_MILLION = Tokens.parse("0.06464");
  private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

  /**
   * Converts stake weight to tokens. The yield is defined for a one-year lock, which needs about
   * four tokens for each unit of weight.
   */
  private static final BigInteger TOKENS_PER_WEIGHT = BigInteger.valueOf(4);

  private static final BigInteger PERCENT_WEEKS_PER_YEAR = BigInteger.valueOf(100 * 52);

  private StakingRewards() {}

  /** Returns one staker's part of a week's rewards. Both weights are those at the week's start. */
  public static BigInteger share(BigInteger weight, BigInteger totalWeight, BigInteger rewards) {
    return totalWeight.signum() == 0
        ? BigInteger.ZERO
        : weight.multiply(rewards).divide(totalWeight);
  }

  /** Returns the yearly yield that the published emission curve aims at, in 10^-18 percent. */
  public static BigInteger yearlyYield(BigInteger totalWeight) {
    BigInteger lost = totalWeight.divide(MILLION).multiply(YIELD_LOST_PER_MILLION).divide(ONE);
    return MAX_YIELD.subtract(lost).max(BigInteger.ZERO);
  }

  /** Returns what all stakers together get for one week by that curve. */
  public static BigInteger weeklyEmission(BigInteger totalWeight) {
    return totalWeight
        .multiply(TOKENS_PER_WEIGHT)
        .multiply(yearlyYield(totalWeight))
        .divide(ONE.multiply(PERCENT_WEEKS_PER_YEAR));
  }
}
