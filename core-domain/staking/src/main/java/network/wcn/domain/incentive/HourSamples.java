package network.wcn.domain.incentive;

import java.util.OptionalLong;

/**
 * What one oracle saw of one operator in one hour.
 *
 * @param verdicts one letter for each of the 240 units: {@link #UP}, {@link #DOWN} or {@link
 *     #UNOBSERVED}
 * @param latencySumMicros the total latency of the probes in the units that are up
 */
public record HourSamples(String verdicts, long latencySumMicros) {
  public static final char UP = 'U';
  public static final char DOWN = 'D';

  /** The oracle was not running, or had lost connectivity itself. */
  public static final char UNOBSERVED = 'N';

  public static final HourSamples NONE =
      new HourSamples(String.valueOf(UNOBSERVED).repeat(Epoch.UNITS_PER_HOUR), 0);

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if a letter is wrong, or the sum impossible
   */
  public HourSamples {
    if (verdicts.length() != Epoch.UNITS_PER_HOUR
        || !verdicts.chars().allMatch(c -> c == UP || c == DOWN || c == UNOBSERVED)) {
      throw new IllegalArgumentException("an hour has 240 verdicts U, D or N, got " + verdicts);
    }
    long up = count(verdicts, UP);
    if (latencySumMicros < up || latencySumMicros > up * RewardParameters.MAX_LATENCY_MICROS) {
      throw new IllegalArgumentException(
          up + " probes cannot take " + latencySumMicros + " microseconds together");
    }
  }

  /**
   * Returns the hour with one more verdict. A unit keeps its first verdict, so a sample that is
   * recorded twice counts once.
   *
   * @param unit 0 to 239
   * @param latencyMicros empty if the operator is down
   */
  public HourSamples with(int unit, OptionalLong latencyMicros) {
    if (verdicts.charAt(unit) != UNOBSERVED) {
      return this;
    }
    StringBuilder changed = new StringBuilder(verdicts);
    changed.setCharAt(unit, latencyMicros.isPresent() ? UP : DOWN);
    long latency =
        latencyMicros.isPresent()
            ? Math.clamp(latencyMicros.getAsLong(), 1, RewardParameters.MAX_LATENCY_MICROS)
            : 0;
    return new HourSamples(changed.toString(), latencySumMicros + latency);
  }

  public long unitsUp() {
    return count(verdicts, UP);
  }

  private static long count(String verdicts, char verdict) {
    return verdicts.chars().filter(c -> c == verdict).count();
  }
}
