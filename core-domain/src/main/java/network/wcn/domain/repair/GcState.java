package network.wcn.domain.repair;

import java.util.Optional;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.Retention;

/**
 * What a database stores about garbage collection.
 *
 * @param expiredBySeconds the expiry time of the latest GC cutoff, for commands that run without a
 *     server
 * @param gcHorizonSeconds the GC horizon: the database may lack tombstones that were a day old at
 *     this time, and has purged no younger one. It is the latest of the tombstone times that GC was
 *     given, the time of the latest copy from other replicas, and a day after a copy from the
 *     reference
 * @param history empty while no node runs repairs, so that {@link ReferenceGc} applies
 */
public record GcState(
    GcClock clock, long expiredBySeconds, long gcHorizonSeconds, Optional<RepairHistory> history) {
  /** Returns the state of a database that is new, or was last used by an older release. */
  public static GcState lastUsedAt(long unixSeconds) {
    return new GcState(GcClock.at(unixSeconds), unixSeconds, unixSeconds, Optional.empty());
  }

  /** Returns whether the database is known to share no shard with another one. */
  public boolean isOnlyReplica() {
    return history.filter(known -> known.peers().isEmpty()).isPresent();
  }

  /** Returns how far GC may go if {@code expirySeconds} is the true time. */
  public GcCutoff cutoffAt(long expirySeconds) {
    return new GcCutoff(
        expirySeconds,
        history.map(known -> known.tombstoneSeconds(expirySeconds)).orElse(ReferenceGc.NO_LIMIT));
  }

  /**
   * Like {@link #cutoffAt(long)}, but a database that awaits a rebuild purges no tombstone. It has
   * no valid history, and copies tombstones that its sources are keeping for an absent replica.
   */
  public GcCutoff cutoffAt(long expirySeconds, boolean isIncomplete) {
    return isIncomplete ? new GcCutoff(expirySeconds, 0) : cutoffAt(expirySeconds);
  }

  /** Returns the state after the operator has confirmed that the wall clock is right. */
  public GcState withTrustedTime(long wallSeconds) {
    return new GcState(GcClock.at(wallSeconds), wallSeconds, gcHorizonSeconds, history)
        .after(cutoffAt(wallSeconds));
  }

  /** Returns the state after GC was given a cutoff. */
  GcState after(GcCutoff cutoff) {
    long expiredBy = cutoff.equals(GcCutoff.NONE) ? expiredBySeconds : cutoff.expirySeconds();
    return new GcState(clock, expiredBy, gcHorizonSeconds, history)
        .withGcHorizonAtLeast(cutoff.tombstoneSeconds());
  }

  /** Returns this state with a GC horizon of at least {@code unixSeconds}. */
  public GcState withGcHorizonAtLeast(long unixSeconds) {
    return new GcState(clock, expiredBySeconds, Math.max(gcHorizonSeconds, unixSeconds), history);
  }

  /**
   * Returns the state after some more running time.
   *
   * <p>The GC horizon is capped at a day from now, which already covers every tombstone that
   * exists. A later horizon comes from a clock that was ahead, unless the clock is behind now. Only
   * a write can tell, because the GC clock also follows a wrong clock in the end.
   *
   * @param hasRecentWrite whether the version of the newest write confirms the wall clock
   */
  GcState advance(long elapsedSeconds, long wallSeconds, boolean hasRecentWrite) {
    GcClock next = clock.advance(elapsedSeconds, wallSeconds, isOnlyReplica());
    long maxHorizon =
        hasRecentWrite
            ? Math.max(next.unixSeconds(), wallSeconds) + Retention.TOMBSTONE_TTL_SECONDS
            : gcHorizonSeconds;
    return new GcState(next, expiredBySeconds, Math.min(gcHorizonSeconds, maxHorizon), history);
  }

  GcState withHistory(Optional<RepairHistory> next) {
    return new GcState(clock, expiredBySeconds, gcHorizonSeconds, next);
  }
}
