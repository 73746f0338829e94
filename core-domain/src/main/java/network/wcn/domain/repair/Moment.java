package network.wcn.domain.repair;

import java.time.Duration;

/**
 * A point in time on both of a machine's clocks. The monotonic clock stands still while the machine
 * is suspended, and the wall clock can be set back, so an age counts by whichever has moved more,
 * in either direction.
 */
public record Moment(long nanos, long unixSeconds) {
  public boolean isYoungerThan(Duration age, Moment now) {
    return now.nanos - nanos < age.toNanos()
        && Math.abs(now.unixSeconds - unixSeconds) <= age.toSeconds();
  }
}
