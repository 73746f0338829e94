package network.wcn.domain.replica;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;

/**
 * The rules for records that may come from the reference implementation, whose format is ambiguous.
 *
 * <p>The reference has one version for value and expiration, so a TTL change makes whatever a
 * replica holds look like the latest write. If the replica has missed the value, the result looks
 * like a delete. If it has missed an overwrite or a delete, its stale value looks new. Neither may
 * replace what a majority holds.
 *
 * @see "docs/deploy/mixed-networks.md#consistency"
 */
public final class ReferenceRecords {
  private ReferenceRecords() {}

  /**
   * Returns whether a record is left out of a copy from the reference, because it may be a delete
   * or a mere TTL change. The reference drops it too, at its next compaction. The {@link
   * ReferenceOrigin} keeps real deletes in force.
   */
  public static boolean isAmbiguousDelete(RecordHeader header) {
    return header.kind() == PayloadKind.TOMBSTONE && hasOneVersion(header);
  }

  /**
   * Returns whether a record is left out of a copy into the reference, which imports a mere TTL
   * change as a delete. That delete would win over the value from any other replica.
   */
  public static boolean wouldBecomeDelete(RecordHeader header) {
    return header.kind() == PayloadKind.NONE;
  }

  /**
   * Returns whether only a majority can tell which of two copies is right, because the winner may
   * owe its version to a TTL change.
   *
   * @param winner the copy that a merge would choose
   * @param hasOrigin whether one of the two databases has a recent {@link ReferenceOrigin}
   */
  public static boolean areDisputed(StoredRecord loser, StoredRecord winner, boolean hasOrigin) {
    return !valueOf(loser).equals(valueOf(winner))
        && (hasOrigin || isUnderSameTtlChange(winner.header(), loser.header()));
  }

  /**
   * Returns whether {@code other} shows that {@code copy} has its one version from a TTL change.
   * Releases before 0.8.0 have taken such copies from the reference, and their {@link
   * ReferenceOrigin} has expired after a day.
   */
  public static boolean hasVersionOfTtlChange(RecordHeader copy, RecordHeader other) {
    boolean isNoPlainDelete =
        isAmbiguousDelete(copy) && !copy.equals(StoredRecord.tombstone(copy.version()).header());
    return isUnderSameTtlChange(copy, other) && (isNoPlainDelete || !hasOneVersion(other));
  }

  /**
   * Returns whether {@code tombstone} wins over a live {@code value}, but may be what GC has left
   * of a copy that missed the value's renewal. Such a tombstone is {@linkplain
   * Retention#withoutPayload just older than its copy}, which is not old enough if the copy had the
   * version of an earlier TTL change. Each read repair by the reference stores that version.
   */
  public static boolean mayBeExpiredCopyOf(
      RecordHeader tombstone, RecordHeader value, long nowUnixSeconds) {
    RecordVersion deleted = tombstone.payloadVersion();
    long earliestGcSeconds =
        deleted.unixSeconds() + Retention.PAYLOAD_GRACE_SECONDS - Retention.LEEWAY_SECONDS;
    // A compare-and-set that deletes a renewed value also has two versions, but misses no renewal.
    boolean mayHaveMissedRenewal =
        !tombstone.version().isAfter(value.version())
            || tombstone.version().unixSeconds() >= earliestGcSeconds;
    return tombstone.kind() == PayloadKind.TOMBSTONE
        && !hasOneVersion(tombstone)
        && earliestGcSeconds <= nowUnixSeconds
        && mayHaveMissedRenewal
        && value.isLive(nowUnixSeconds)
        && deleted.isAfter(value.payloadVersion())
        && value.version().isAfter(deleted);
  }

  private static boolean isUnderSameTtlChange(RecordHeader copy, RecordHeader other) {
    return hasOneVersion(copy)
        && other.version().equals(copy.version())
        && other.expiration().equals(copy.expiration());
  }

  private static boolean hasOneVersion(RecordHeader header) {
    return header.payloadVersion().equals(header.version());
  }

  /** Returns what a copy votes for: its value, or none. */
  public static Optional<Bytes> valueOf(StoredRecord record) {
    return record.header().kind() == PayloadKind.VALUE
        ? Optional.of(record.payload())
        : Optional.empty();
  }
}
