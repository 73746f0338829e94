package network.wcn.domain.atomic.log;

import java.time.Duration;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.StorageResponse;

/**
 * The time at which an atomic step runs.
 *
 * @param nowMillis what has expired by this time is gone. A majority's clocks have passed it
 * @param reachedMillis the latest time that a majority's clocks may have passed. New TTLs count
 *     from it, so that a slow clock does not shorten them
 */
public record KeyTime(long nowMillis, long reachedMillis) {
  /**
   * Returns the time, which is not before that of the key's previous step. That time is ignored
   * once the clocks have been set back, because nothing would expire until they reach it again.
   */
  public static KeyTime of(long passedMillis, long reachedMillis, long decidedAtMillis) {
    long now =
        isSetBack(reachedMillis, decidedAtMillis)
            ? passedMillis
            : Math.max(passedMillis, decidedAtMillis);
    return new KeyTime(now, Math.max(now, reachedMillis));
  }

  /** Returns whether clocks that were read after a step show an earlier time than it had. */
  public static boolean isSetBack(long reachedMillis, long decidedAtMillis) {
    return decidedAtMillis > reachedMillis + ReplicaClocks.SKEW_MILLIS;
  }

  /**
   * Returns whether the clocks are close enough for a step. Clients take the later time for the
   * present, and delete what expires before it.
   */
  public boolean isKnown() {
    return reachedMillis - nowMillis <= ReplicaClocks.SKEW_MILLIS;
  }

  /**
   * Returns this time for a request whose first replies have shown {@code firstReachedMillis}. The
   * request began before that, so later doubt does not concern it.
   */
  public KeyTime since(long firstReachedMillis) {
    return new KeyTime(nowMillis, Math.clamp(firstReachedMillis, nowMillis, reachedMillis));
  }

  /**
   * Returns how long the slower clocks need to confirm what the faster ones take for expired in
   * {@code view}. It is zero if they agree on all of it.
   */
  public Duration doubtAbout(KeyView view) {
    return view.expiresWithin(nowMillis, reachedMillis)
        ? Duration.ofMillis(reachedMillis - nowMillis)
        : Duration.ZERO;
  }

  /** Returns what a client reads, or a refusal if the clocks disagree on that. */
  public StorageResponse snapshotOf(KeyView view, long stamp) {
    return doubtAbout(view).isPositive()
        ? StorageResponse.of(ReplicaClocks.DISAGREEMENT)
        : StorageResponse.of(
            new Answer.Snapshot(
                view.snapshotAt(reachedMillis)
                    .withStamp(stamp)
                    .withDoubt(
                        (int) Math.min(reachedMillis - nowMillis, ReplicaClocks.SKEW_MILLIS))));
  }

  /**
   * Returns whether {@code view} may show an expiry that no step has recorded. An older one needs
   * no record, because every renewal that saw it live has lapsed.
   */
  public boolean needsDecision(KeyView view, long decidedAtMillis) {
    return doubtAbout(view).isPositive()
        || view.hasExpiredRecordAt(nowMillis)
        || view.hasOnlyExpiredFields()
        || view.lastExpiredAt(nowMillis)
            > Math.max(decidedAtMillis, nowMillis - KeyLog.LIFETIME_SECONDS * 1_000);
  }

  /**
   * Returns whether a view for {@code viewUnixMillis} is recent enough to fill a read's leading
   * fields.
   */
  public boolean isNear(long viewUnixMillis) {
    return nowMillis - viewUnixMillis <= 2 * ReplicaClocks.SKEW_MILLIS;
  }
}
