package network.wcn.domain.repair;

import java.util.Optional;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replica.ReferenceRecords;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Decides what a replica needs, given its own copy of a record and that of one other replica.
 *
 * @param nowUnixSeconds the time at which both replicas decide what has expired
 * @param gcHorizonSeconds either replica may have purged the tombstones that were a day old at this
 *     time
 * @param hasOrigin whether either replica has recently copied data from the reference, which puts
 *     its GC horizon into the future
 */
record RecordRepair(long nowUnixSeconds, long gcHorizonSeconds, boolean hasOrigin) {
  /** What a replica needs. */
  enum Need {
    NOTHING,
    /** The replica has missed a write, and has to merge the other copy. */
    MERGE,
    /**
     * The replica lacks an old value. It has either missed the write or purged the value's
     * tombstone, and only a quorum read can tell which. The same holds if the copies are
     * {@linkplain ReferenceRecords#areDisputed disputed}, or one has expired and the other has only
     * its renewal.
     */
    VOTE
  }

  /**
   * Returns whether a record takes part in the comparison. Live records always do. A deleted or
   * expired record does not if a replica may have purged it, or if it is in a verified namespace,
   * where it may have lost its signature and cannot be copied.
   */
  static boolean isCompared(
      RecordKey key, StoredRecord record, long nowUnixSeconds, long horizonSeconds) {
    return record.isLive(nowUnixSeconds)
        || (!key.namespace().isVerified()
            && !OldValues.isPastTombstoneTtl(record.header().version(), horizonSeconds));
  }

  /**
   * Returns what the replica that holds {@code own} needs.
   *
   * @param ownHorizonSeconds the GC horizon of that replica alone
   */
  Need needOf(
      RecordKey key, Optional<StoredRecord> own, StoredRecord other, long ownHorizonSeconds) {
    // As in read repair, do not spread a version so far ahead that no write could exceed it.
    if (other.header().version().unixSeconds()
        > nowUnixSeconds + RequestLimits.OF_REPLICATION.maxVersionAheadSeconds()) {
      return Need.NOTHING;
    }
    StoredRecord merged = own.map(other::merge).orElse(other);
    boolean isVerified = key.namespace().isVerified();
    // An expired value does not rule out a purged tombstone: shard copies store it without a vote.
    boolean hasLiveValue = own.filter(record -> record.isLive(nowUnixSeconds)).isPresent();
    boolean isRelevant =
        isCompared(key, merged, nowUnixSeconds, gcHorizonSeconds) || (!isVerified && hasLiveValue);
    if (!isRelevant || own.filter(record -> areEquivalent(record, merged)).isPresent()) {
      return Need.NOTHING;
    }
    if (isDisputed(key, own, other, merged)) {
      return Need.VOTE;
    }
    boolean mayBeDeleted =
        !hasLiveValue && !isVerified && OldValues.isOldValue(merged.header(), ownHorizonSeconds);
    return mayBeDeleted && merged.isLive(nowUnixSeconds) ? Need.VOTE : Need.MERGE;
  }

  private boolean isDisputed(
      RecordKey key, Optional<StoredRecord> own, StoredRecord other, StoredRecord merged) {
    boolean isOfClient =
        key.namespace().equals(Namespace.SHARED)
            || !key.namespace().operator().equals(OperatorId.ZERO);
    return isOfClient
        && !key.namespace().isVerified()
        && !merged.header().expiration().isPast(nowUnixSeconds)
        && own.map(record ->
                ReferenceRecords.areDisputed(record, merged, hasOrigin)
                    || wouldHideExpiry(record.header(), merged.header())
                    || wouldHideExpiry(other.header(), merged.header())
                    || ReferenceRecords.mayBeExpiredCopyOf(
                        merged.header(), record.header(), nowUnixSeconds))
            .orElse(hasOrigin && merged.isLive(nowUnixSeconds));
  }

  /**
   * Returns whether a merge with a renewal would make an expired copy look like a delete. A read
   * needs to see the two apart, or it stops looking for a replica that has the renewed value.
   */
  private boolean wouldHideExpiry(RecordHeader copy, RecordHeader merged) {
    return merged.kind() == PayloadKind.TOMBSTONE
        && copy.payloadVersion().equals(merged.payloadVersion())
        && copy.version().isAfter(copy.payloadVersion())
        && copy.expiration().isPast(nowUnixSeconds);
  }

  /** Compares two copies, ignoring expired payloads, which replicas drop at different times. */
  private boolean areEquivalent(StoredRecord left, StoredRecord right) {
    return left.isLive(nowUnixSeconds)
        ? left.equals(right)
        : left.header()
            .withoutExpiredPayload(nowUnixSeconds)
            .equals(right.header().withoutExpiredPayload(nowUnixSeconds));
  }
}
