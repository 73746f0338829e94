package network.wcn.domain.transfer;

import java.util.HashSet;
import java.util.Set;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.atomic.log.KeyState;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replication.ReplicaClocks;

/**
 * Decides which of its own values a database removes after a rebuild from a complete majority. It
 * may have been restored to a time before their deletes, whose tombstones it had confirmed.
 *
 * <p>After an accepted loss, absence can also mean "lost". So <b>a value is removed only if a
 * majority has had it since that loss</b>: it was written later, or a later round of repair has
 * confirmed it.
 *
 * <p>A late restore also loses the values of each key that an atomic step has decided on since that
 * loss. The step has seen the key without them, so a mixture would be a state that never existed.
 *
 * <p>Not thread-safe.
 *
 * @see "docs/internals/consistency.md#deletes-and-tombstone-gc"
 */
final class RebuildSweep {
  /** A value with an older version is not an atomic write in flight. */
  private static final long MAX_BACKDATING_SECONDS = 2 * KeyState.LAG_MILLIS / 1_000;

  private final SourceStatuses statuses;
  private final long roundSeconds;
  private final boolean isNative;
  private final long nowUnixSeconds;
  private final Set<Long> sentKeyHashes = new HashSet<>();

  /** The hashes of the keys whose log has a ballot after the latest accepted loss. */
  private final Set<Long> decidedKeyHashes = new HashSet<>();

  /**
   * Creates a sweep that has seen no record yet.
   *
   * @param roundSeconds a majority had all local values that were a day old at this Unix time
   */
  RebuildSweep(SourceStatuses statuses, long roundSeconds, boolean isNative, long nowUnixSeconds) {
    this.statuses = statuses;
    this.roundSeconds = roundSeconds;
    this.isNative = isNative;
    this.nowUnixSeconds = nowUnixSeconds;
  }

  /** Notes a record that a source has sent. */
  void onSent(RecordKey key, RecordHeader header) {
    sentKeyHashes.add(ShardCopy.hash(key));
    RecordVersion lostUpTo = statuses.lostUpTo();
    if (isNative && !lostUpTo.isNone() && header.version().isAfter(lostUpTo)) {
      KeyLog.keyOf(key).ifPresent(decided -> decidedKeyHashes.add(hash(decided)));
    }
  }

  /**
   * Returns whether to remove a local record, once all sources have been read. A value that is
   * under a day old may be a write in flight. Had it been deleted, they would have its tombstone.
   *
   * @param isOutvoted whether a majority lacks it, in compatible mode
   */
  boolean removes(RecordKey key, RecordHeader local, boolean isOutvoted) {
    return (isOutvoted || !sentKeyHashes.contains(ShardCopy.hash(key)))
        && local.isLive(nowUnixSeconds)
        && ((Retention.isDayOld(local, nowUnixSeconds) && cannotHaveBeenLost(local))
            || isOfEarlierKey(key, local));
  }

  private boolean isOfEarlierKey(RecordKey key, RecordHeader local) {
    return !local.version().isAfter(statuses.lostUpTo())
        && local.version().unixSeconds() + MAX_BACKDATING_SECONDS < nowUnixSeconds
        && decidedKeyHashes.contains(hash(MapHeader.ownerOf(key)));
  }

  private boolean cannotHaveBeenLost(RecordHeader local) {
    RecordVersion lostUpTo = statuses.lostUpTo();
    // A round compares only values that are a day old. The others were fetched within that day.
    boolean isConfirmedSinceLoss =
        roundSeconds > lostUpTo.unixSeconds() + ReplicaClocks.SKEW_MILLIS / 1_000
            && (Retention.isDayOld(local, roundSeconds)
                || roundSeconds + Retention.TOMBSTONE_TTL_SECONDS <= nowUnixSeconds);
    return statuses.silent().isEmpty()
        && statuses.areEnough()
        && (local.valueVersion().isAfter(lostUpTo) || isConfirmedSinceLoss);
  }

  private static long hash(MapKey key) {
    return ShardCopy.hash(new RecordKey.Single(key.namespace(), key.key()));
  }
}
