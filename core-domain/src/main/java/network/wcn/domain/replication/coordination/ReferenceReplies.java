package network.wcn.domain.replication.coordination;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaMetadata.Vote;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;

/**
 * Lets the read of a compare-and-set use replies without versions and tombstones. These come from
 * the reference implementation, and from our databases with a {@link
 * network.wcn.domain.replica.ReferenceOrigin}. The read may need them to find out that a majority
 * has deleted a value.
 *
 * <p>The promises of a quorum contain the versions and tombstones that such replies omit. So a
 * replica that has not promised may confirm a value from the promises, but may not introduce one.
 * The new write also gets a version above the tombstones in the promises.
 */
final class ReferenceReplies {
  private final Map<Integer, Vote> promises;

  /** Whether the read has used a reply without metadata. */
  private boolean hasUsedPlainReply;

  ReferenceReplies(Map<Integer, Vote> promises) {
    this.promises = promises;
  }

  /** Returns {@code reply} if the read may use it, and otherwise a failure. */
  ReplicaReply check(int replica, ReplicaReply reply) {
    if (!(reply
            instanceof
            ReplicaReply.Answered(StorageResponse.Succeeded(Answer.Found found, var metadata))
        && metadata.isEmpty())) {
      return reply;
    }
    if (promises.containsKey(replica) || found.record().stream().allMatch(this::isInPromises)) {
      hasUsedPlainReply = true;
      return reply;
    }
    return new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN);
  }

  /**
   * Returns whether a promise has this version and value. Both must match: after a missed write and
   * a TTL change, the reference returns an old value with the newest version.
   */
  private boolean isInPromises(LiveRecord returned) {
    return digests()
        .anyMatch(digest ->
            digest.header().version().equals(returned.version())
                && digest.payload().equals(ReplicaMetadata.hash(returned.value())));
  }

  /**
   * Returns the result of the read, or a later tombstone or expired record from the promises that
   * the replies have omitted.
   */
  Optional<StoredRecord> withHiddenDeletes(Optional<StoredRecord> read, long nowUnixSeconds) {
    if (!hasUsedPlainReply || read.filter(record -> record.isLive(nowUnixSeconds)).isPresent()) {
      return read;
    }
    return Stream.concat(read.stream(), digests().filter(digest -> !digest.isLive(nowUnixSeconds)))
        .max(Comparator.comparing(record -> record.header().version()));
  }

  /**
   * Returns whether {@code write} would lose to a value in the promises, after the read has found
   * none. A majority may have deleted that value without leaving a tombstone to raise the write's
   * version. The value may also be a plain write in flight, so the write must not override it.
   */
  boolean wouldLoseToHiddenValue(StoredRecord write, long nowUnixSeconds) {
    return hasUsedPlainReply
        && digests()
            .filter(digest -> digest.isLive(nowUnixSeconds))
            .anyMatch(digest -> !write.header().version().isAfter(digest.header().version()));
  }

  private Stream<StoredRecord> digests() {
    return promises.values().stream().flatMap(vote -> vote.digest().stream());
  }
}
