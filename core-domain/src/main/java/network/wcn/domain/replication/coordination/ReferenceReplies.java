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
 * <p>What they hide is in the promises, which a quorum has given. So a replica that has not
 * promised may confirm a value of the promises but add none, and the new write exceeds the versions
 * of the promises' tombstones.
 */
final class ReferenceReplies {
  private final Map<Integer, Vote> promises;
  private boolean areUsed;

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
      areUsed = true;
      return reply;
    }
    return new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN);
  }

  /** After a missed write and a TTL change, the reference shows an old value as the newest. */
  private boolean isInPromises(LiveRecord shown) {
    return digests()
        .anyMatch(digest ->
            digest.header().version().equals(shown.version())
                && digest.payload().equals(ReplicaMetadata.hash(shown.value())));
  }

  /** Returns the result of the read, or a later dead record that the replies have hidden. */
  Optional<StoredRecord> withHiddenDeletes(Optional<StoredRecord> read, long nowUnixSeconds) {
    if (!areUsed || read.filter(record -> record.isLive(nowUnixSeconds)).isPresent()) {
      return read;
    }
    return Stream.concat(read.stream(), digests().filter(digest -> !digest.isLive(nowUnixSeconds)))
        .max(Comparator.comparing(record -> record.header().version()));
  }

  private Stream<StoredRecord> digests() {
    return promises.values().stream().flatMap(vote -> vote.digest().stream());
  }
}
