package network.wcn.domain.incentive;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import network.wcn.domain.Checks;

/**
 * What one oracle saw in one epoch. An hour that is absent was not observed.
 *
 * @param hours in no particular order
 */
public record EpochSamples(Epoch epoch, Map<Key, HourSamples> hours) {
  /** Fewer answers in one round say more about the oracle's network than about the operators. */
  private static final int MIN_ANSWERS_PER_ROUND = 2;

  private static final long MAX_CLOCK_BEHIND_SECONDS = 60;
  private static final long MAX_BLOCK_AGE_SECONDS = 86_400;

  /**
   * One hour of one operator.
   *
   * @param hour 0 to 167, counted from the epoch's start
   * @param id the operator's in the registry
   */
  public record Key(int hour, long id) {
    public Key {
      Checks.range("an hour of an epoch", hour, Epoch.HOURS - 1);
    }
  }

  public EpochSamples {
    hours = Map.copyOf(hours);
  }

  /**
   * Returns whether a round of probes counts. One answer is not enough: it may come from the
   * oracle's own machine while its uplink is dead.
   *
   * @param answers how many operators of the cluster were up
   */
  public static boolean isRoundTrusted(long answers) {
    return answers >= MIN_ANSWERS_PER_ROUND;
  }

  /**
   * Returns whether an oracle's clock may date a round. A verdict is never replaced, so one in the
   * wrong unit would count for a week that it says nothing about. No block is from the future, but
   * the newest one may be old: a test chain makes none while it is idle.
   *
   * @param chainTime of the newest block; both are Unix seconds
   */
  public static boolean isClockTrusted(long now, long chainTime) {
    return chainTime - now <= MAX_CLOCK_BEHIND_SECONDS && now - chainTime <= MAX_BLOCK_AGE_SECONDS;
  }

  public HourSamples hour(int hour, long id) {
    return hours.getOrDefault(new Key(hour, id), HourSamples.NONE);
  }

  /**
   * Returns the samples with one more round of probes.
   *
   * @param unit counted from the epoch's start
   * @param latencyMicros by operator; empty for one that is down
   */
  public EpochSamples with(int unit, Map<Long, OptionalLong> latencyMicros) {
    int hour = unit / Epoch.UNITS_PER_HOUR;
    Map<Key, HourSamples> more = new HashMap<>(hours);
    latencyMicros.forEach((id, latency) ->
        more.put(new Key(hour, id), hour(hour, id).with(unit % Epoch.UNITS_PER_HOUR, latency)));
    return new EpochSamples(epoch, more);
  }
}
