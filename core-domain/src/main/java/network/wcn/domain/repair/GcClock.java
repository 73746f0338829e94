package network.wcn.domain.repair;

import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;

/**
 * Decides what time it is for garbage collection. It advances with the database's running time, and
 * accepts a jump of the wall clock only after the database has run with the new time for a while.
 * It also never passes the latest write, so one machine's wrong clock is never accepted.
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

  /** Long enough for anti-entropy to visit every shard, even with two of five replicas down. */
  private static final long TRUST_AFTER_SECONDS = 13 * 3_600;

  /** On a single machine, no other clock confirms the time and no replica has another copy. */
  private static final long TRUST_ONLY_CLOCK_AFTER_SECONDS = 7 * 86_400;

  /** Returns a clock that trusts the given time. */
  public static GcClock at(long unixSeconds) {
    return new GcClock(unixSeconds, 0, 0);
  }

  /**
   * Returns the time of the newest write after another one. A version from the future says nothing
   * about the time, whether it has just arrived or the clock was corrected since.
   *
   * @param newestWriteSeconds 0 before the first write
   */
  public static long newestWrite(long newestWriteSeconds, RecordVersion version, long wallSeconds) {
    long seconds = version.unixSeconds();
    if (isAhead(seconds, wallSeconds)) {
      return newestWriteSeconds;
    }
    return isAhead(newestWriteSeconds, wallSeconds)
        ? seconds
        : Math.max(newestWriteSeconds, seconds);
  }

  private static boolean isAhead(long seconds, long wallSeconds) {
    return seconds > wallSeconds + Retention.LEEWAY_SECONDS;
  }

  /**
   * Returns the time that decides what has expired: the earliest of this clock, the wall clock and
   * the {@link #newestWrite}.
   *
   * @return {@link Retention#FORGET_NOTHING} if there was no write, or the wall clock is behind it
   */
  long expirySeconds(long wallSeconds, long newestWriteSeconds) {
    return newestWriteSeconds == 0 || isAhead(newestWriteSeconds, wallSeconds)
        ? Retention.FORGET_NOTHING
        : Math.min(unixSeconds, Math.min(wallSeconds, newestWriteSeconds));
  }

  /** Returns the clock after some more running time. */
  GcClock advance(long elapsedSeconds, long wallSeconds, boolean isOnlyReplica) {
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
    long trustAfterSeconds = isOnlyReplica ? TRUST_ONLY_CLOCK_AFTER_SECONDS : TRUST_AFTER_SECONDS;
    return waited >= trustAfterSeconds ? at(own + jump) : new GcClock(own, jump, waited);
  }
}
