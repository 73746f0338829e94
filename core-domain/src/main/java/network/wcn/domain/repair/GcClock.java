package network.wcn.domain.repair;

import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;

/**
 * The trusted time for garbage collection.
 *
 * <p>This clock advances with the database's running time. It accepts a jump of the wall clock only
 * after the database has run with the new time for 13 hours, or for a week if it is the only
 * replica. The time that GC uses also never passes the latest write, so a clock that is wrong on
 * this machine alone is never trusted.
 *
 * <p>A downtime looks exactly like a jump ahead, and is treated as one. So a wrong clock does not
 * make records look expired, and tombstones do not age while the network is switched off.
 *
 * @param jumpSeconds the jump of the wall clock that is not trusted yet; negative if it went back,
 *     and 0 if there is none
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
   * Returns the time of the newest write, updated for a write with {@code version}. A version that
   * is ahead of the wall clock is ignored, whether it has just arrived or the clock was corrected
   * since.
   *
   * @param newestWriteSeconds the previous result; 0 before the first write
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
    long trustedSeconds = unixSeconds + elapsedSeconds;
    long offset = wallSeconds - trustedSeconds;
    if (Math.abs(offset) <= TOLERANCE_SECONDS) {
      return at(wallSeconds);
    }
    if (Long.signum(offset) != Long.signum(jumpSeconds)) {
      return new GcClock(trustedSeconds, offset, 0);
    }
    // If the wall clock has jumped further in the same direction, keep waiting for the first jump.
    // The additional offset starts a new wait afterwards.
    long jump = Math.abs(offset) < Math.abs(jumpSeconds) ? offset : jumpSeconds;
    long waited = waitedSeconds + elapsedSeconds;
    long trustAfterSeconds = isOnlyReplica ? TRUST_ONLY_CLOCK_AFTER_SECONDS : TRUST_AFTER_SECONDS;
    return waited >= trustAfterSeconds
        ? at(trustedSeconds + jump)
        : new GcClock(trustedSeconds, jump, waited);
  }
}
