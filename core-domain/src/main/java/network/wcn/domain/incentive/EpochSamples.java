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
