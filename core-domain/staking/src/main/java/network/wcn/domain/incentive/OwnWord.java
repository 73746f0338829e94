package network.wcn.domain.incentive;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An operator's self-reported usage: what its database served and stored in one epoch. No reward
 * depends on it.
 *
 * @param meanStoredBytes the mean of each hour's last reading
 * @param hours the number of hours with a valid reading; if 0, the figures are unknown
 * @param rejectedReadings the number of implausible readings, which were ignored
 */
public record OwnWord(
    long reads, long writes, long meanStoredBytes, long hours, long rejectedReadings) {
  private static final long MAX_OPERATIONS_PER_SECOND = 10_000_000;
  private static final long MAX_STORED_BYTES = 1_000_000_000_000_000L;

  /** A reading with its unit counted from the epoch's start. */
  private record TimedReading(int unit, Usage usage) {
    boolean canFollow(TimedReading earlier) {
      long maxOperations =
          (unit - earlier.unit + 1L) * Epoch.UNIT_SECONDS * MAX_OPERATIONS_PER_SECOND;
      long reads = usage.reads() - earlier.usage.reads();
      long writes = usage.writes() - earlier.usage.writes();
      return reads >= 0 && writes >= 0 && reads + writes <= maxOperations;
    }
  }

  /**
   * Computes the usage from one oracle's readings.
   *
   * <p>Only a counter's increase between two readings of the same run counts. So a restart or a
   * second database counts nothing twice, and an oracle outage within a run loses nothing.
   */
  static OwnWord of(EpochSamples oracle, long id) {
    Map<Long, TimedReading> lastOfRun = new HashMap<>();
    Map<Integer, Long> bytesByHour = new HashMap<>();
    long reads = 0;
    long writes = 0;
    long rejected = 0;
    for (TimedReading reading : readings(oracle, id)) {
      TimedReading earlier = lastOfRun.getOrDefault(reading.usage.run(), reading);
      if (reading.usage.storedBytes() > MAX_STORED_BYTES || !reading.canFollow(earlier)) {
        rejected++;
        continue;
      }
      reads += reading.usage.reads() - earlier.usage.reads();
      writes += reading.usage.writes() - earlier.usage.writes();
      lastOfRun.put(reading.usage.run(), reading);
      bytesByHour.put(reading.unit / Epoch.UNITS_PER_HOUR, reading.usage.storedBytes());
    }
    long byteHours = bytesByHour.values().stream().mapToLong(bytes -> bytes).sum();
    int hours = bytesByHour.size();
    return new OwnWord(reads, writes, byteHours / Math.max(1, hours), hours, rejected);
  }

  private static List<TimedReading> readings(EpochSamples oracle, long id) {
    List<TimedReading> readings = new ArrayList<>();
    for (int hour = 0; hour < Epoch.HOURS; hour++) {
      for (HourUsage.Reading reading : oracle.usage(hour, id).readings()) {
        readings.add(
            new TimedReading(hour * Epoch.UNITS_PER_HOUR + reading.unit(), reading.usage()));
      }
    }
    return readings;
  }
}
