package network.wcn.domain.ops;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides when a database cleans up expired records.
 *
 * @param interval from one run to the next, STORAGE_GC_INTERVAL_SECS
 * @param keepHistory whether to keep expired records until told to clean up, STORAGE_KEEP_HISTORY
 * @see "docs/settings.md#database-settings"
 */
public record GcPolicy(Duration interval, boolean keepHistory) {
  /**
   * Checks the interval.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  public GcPolicy {
    if (!interval.isPositive()) {
      throw new IllegalArgumentException("the interval must be positive, got " + interval);
    }
  }

  /**
   * Returns when the next run is due, or nothing if it never is.
   *
   * @param last when the last one ended, or else when the process began
   */
  public Optional<Instant> nextRun(Instant last) {
    return keepHistory ? Optional.empty() : Optional.of(last.plus(interval));
  }
}
