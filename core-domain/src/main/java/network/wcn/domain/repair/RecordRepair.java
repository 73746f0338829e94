package network.wcn.domain.repair;

import java.util.Optional;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Decides what a replica needs, given its own copy of a record and that of one other replica.
 *
 * @param nowUnixSeconds the time at which both replicas decide what has expired
 * @param gcHorizonSeconds all replicas have had the records that were a day old at this time
 * @param isNative whether the higher copy wins. Otherwise only a majority can tell which is right
 */
record RecordRepair(long nowUnixSeconds, long gcHorizonSeconds, boolean isNative) {
  /**
   * Returns whether a record takes part in the comparison. Live records always do. A deleted or
   * expired record does not if a replica may have purged it, or if it is in a verified namespace,
   * where it may have lost its signature and cannot be copied. Nor does a TTL change without a
   * value.
   */
  static boolean isCompared(
      RecordKey key, StoredRecord record, long nowUnixSeconds, long horizonSeconds) {
    return record.isLive(nowUnixSeconds)
        || (!key.namespace().isVerified()
            && !record.isTtlChange()
            && !Retention.isDayOld(record.header(), horizonSeconds));
  }

  /**
   * Returns whether a client would get different answers from the two copies, and a vote has to
   * decide.
   */
  boolean needsVote(RecordKey key, Optional<StoredRecord> one, Optional<StoredRecord> other) {
    boolean isOfClient =
        key.namespace().equals(Namespace.SHARED)
            || !key.namespace().operator().equals(OperatorId.ZERO);
    return !isNative
        && isOfClient
        && !key.namespace().isVerified()
        && !contentOf(one).equals(contentOf(other));
  }

  private Optional<LiveRecord> contentOf(Optional<StoredRecord> copy) {
    return copy.filter(record -> record.isLive(nowUnixSeconds))
        .map(record ->
            new LiveRecord(record.payload(), record.header().expiration(), RecordVersion.NONE));
  }

  /** Returns whether the replica that holds {@code own} has to merge the other copy. */
  boolean lacks(RecordKey key, Optional<StoredRecord> own, StoredRecord other) {
    // As in read repair, do not spread a version so far ahead that no write could exceed it.
    if (other.isTtlChange()
        || other.header().version().unixSeconds()
            > nowUnixSeconds + RequestLimits.OF_REPLICATION.maxVersionAheadSeconds()) {
      return false;
    }
    StoredRecord merged = own.map(other::merge).orElse(other);
    boolean endsLiveValue = !key.namespace().isVerified() && contentOf(own).isPresent();
    return (endsLiveValue || isCompared(key, merged, nowUnixSeconds, gcHorizonSeconds))
        && own.filter(record -> areEquivalent(record, merged)).isEmpty();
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
