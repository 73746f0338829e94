package network.wcn.domain.repair;

import network.wcn.domain.record.Retention;

/**
 * The clock of garbage collection. It advances with the database's running time, and accepts a jump
 * of the wall clock only after the database has run with the new time for a while.
 *
 * <p>A downtime looks exactly like a jump ahead, and is treated as one. So a wrong clock does not
 * make records look expired, and tombstones do not age while the network is switched off.
 *
 * @param jumpSeconds the jump that is not trusted yet; negative if it went back, and 0 if none
 * @param waitedSeconds the running time since that jump
 */
public record GcClock(long unixSeconds, long jumpSeconds, long waitedSeconds) {
  /** A jump this small is harmless, because an expired value keeps its payload twice as long. */
  static final long TOLERANCE_SECONDS = Retention.PAYLOAD_GRACE_SECONDS / 2;

  /** Returns a clock that trusts the given time. */
  public static GcClock at(long unixSeconds) {
    return new GcClock(unixSeconds, 0, 0);
  }

  /**
   * Returns the clock after some more running time.
   *
   * @param trustAfterSeconds how long a jump must last to be accepted
   */
  GcClock advance(long elapsedSeconds, long wallSeconds, long trustAfterSeconds) {
    long own = unixSeconds + elapsedSeconds;
    long offset = wallSeconds - own;
    if (Math.abs(offset) <= TOLERANCE_SECONDS) {
      return at(wallSeconds);
    }
    if (Long.signum(offset) != Long.signum(jumpSeconds)) {
      return new GcClock(own, offset, 0);
    }
    // A further jump in the same direction has its own wait afterwards.
    long jump = Math.abs(offset) < Math.abs(jumpSeconds) ? offset : jumpSeconds;
    long waited = waitedSeconds + elapsedSeconds;
    return waited >= trustAfterSeconds ? at(own + jump) : new GcClock(own, jump, waited);
  }
}
