package network.wcn.domain.record;

import java.util.Optional;

/**
 * Keeps a database from forgetting deletions after a downtime or a loss of data, until replicas
 * were compared. Copies of shards take these deletions along.
 *
 * <p>Example: replicas A and C acknowledge a value that B misses, and all are off for two days. A
 * and B come back. By the calendar the value is {@linkplain OldValues old}, so B and C may have
 * deleted it and forgotten that. But B has forgotten nothing since it was switched off, and says
 * so. Its answer then counts as it would have two days ago, and the value is read without C.
 *
 * @param forgottenByUnixSeconds the latest time by which the database, or an operator that it has
 *     copied from, has forgotten records
 * @param endUnixSeconds when it may forget again
 * @see "docs/internals/consistency.md#after-a-full-outage"
 */
public record ForgettingPause(long forgottenByUnixSeconds, long endUnixSeconds) {
  /** A shorter downtime makes few values old. */
  static final long MIN_DOWNTIME_SECONDS = 3_600;

  /** In this time each shard is compared, even with two of its five replicas down. */
  static final long LENGTH_SECONDS = 13 * 3_600;

  /**
   * Returns the pause of a database that starts now, if it makes one.
   *
   * @param forgottenByUnixSeconds when it last ran without a pause
   */
  public static Optional<ForgettingPause> atStart(
      long forgottenByUnixSeconds, long nowUnixSeconds) {
    return nowUnixSeconds - forgottenByUnixSeconds > MIN_DOWNTIME_SECONDS
        ? Optional.of(new ForgettingPause(forgottenByUnixSeconds, nowUnixSeconds + LENGTH_SECONDS))
        : Optional.empty();
  }

  /** Returns the pause of a database that may lack any record, such as a restored one. */
  public static ForgettingPause afterLoss(long nowUnixSeconds) {
    return new ForgettingPause(nowUnixSeconds, nowUnixSeconds + LENGTH_SECONDS);
  }

  /** Returns this pause for a database that copies from others, who may have forgotten more. */
  public ForgettingPause afterCopy(long nowUnixSeconds) {
    return new ForgettingPause(Math.max(forgottenByUnixSeconds, nowUnixSeconds), endUnixSeconds);
  }

  /** Returns whether it has ended, or was planned by a clock that was ahead. */
  public boolean isOver(long nowUnixSeconds) {
    long leftSeconds = endUnixSeconds - nowUnixSeconds;
    return leftSeconds <= 0 || leftSeconds > LENGTH_SECONDS + Retention.LEEWAY_SECONDS;
  }
}
