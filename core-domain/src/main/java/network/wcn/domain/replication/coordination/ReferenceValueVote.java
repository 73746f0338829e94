package network.wcn.domain.replication.coordination;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replica.ReferenceRecords;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * Lets the majority choose when replicas return different values with the same, greatest version.
 *
 * <p>The reference has one version for value and expiration. If a replica of the reference misses a
 * {@code set} and then gets a {@code set_exp}, it returns the old value with the newest version. A
 * merge could spread that value over the acknowledged one, which a majority holds. The same goes
 * for a replica that misses a delete, and for our databases that have copied such a record ({@link
 * ReferenceRecords}).
 */
final class ReferenceValueVote {
  private ReferenceValueVote() {}

  /**
   * Returns {@code replies}, with each outvoted state replaced by the majority's. Nothing is
   * replaced if none of those states can stem from the reference, or if no value can reach a
   * majority.
   *
   * @return empty if more replies are needed to decide
   */
  static Optional<Map<Integer, ReplicaState>> applyMajority(
      Map<Integer, ReplicaState> replies, Quorum quorum, long nowUnixSeconds) {
    MajorityQuorum set = quorum.primary();
    List<ReplicaState> newestStates = withGreatestVersion(replies);
    if (newestStates.stream().noneMatch(ReplicaState::mayBeOfReference)
        || newestStates.stream().map(ReferenceValueVote::valueOf).distinct().count() == 1) {
      return Optional.of(replies);
    }
    List<Optional<Bytes>> votes =
        set.replicas().stream()
            .filter(replies::containsKey)
            .map(replies::get)
            .map(ReferenceValueVote::valueOf)
            .toList();
    int outstanding = set.replicas().size() - votes.size();
    boolean isUndecided = false;
    for (ReplicaState candidate : newestStates) {
      int holders = Collections.frequency(votes, valueOf(candidate));
      if (holders >= set.required()) {
        // While a shard moves, the old set may have missed writes, so its vote is not made final.
        ReplicaState winner =
            quorum instanceof MajorityQuorum
                ? overriding(candidate, newestStates, set, nowUnixSeconds)
                : candidate;
        Map<Integer, ReplicaState> settled = new LinkedHashMap<>(replies);
        settled.replaceAll((unused, state) ->
            newestStates.contains(state) && !valueOf(state).equals(valueOf(candidate))
                ? winner
                : state);
        return Optional.of(settled);
      }
      isUndecided |= holders + outstanding >= set.required();
    }
    return isUndecided ? Optional.empty() : Optional.of(replies);
  }

  /**
   * Returns the majority's state as a write with which read repair can replace the outvoted copies.
   *
   * <p>Some copies yield only to the next version. That is not used while the version is recent,
   * because a client's write may still get it. Replies with lower versions may then also be from
   * before the value was replaced.
   */
  private static ReplicaState overriding(
      ReplicaState majority,
      List<ReplicaState> newestStates,
      MajorityQuorum set,
      long nowUnixSeconds) {
    RecordHeader header = majority.record().orElseThrow().header();
    boolean isRecent = header.version().unixSeconds() + Retention.LEEWAY_SECONDS >= nowUnixSeconds;
    long newestHolders =
        newestStates.stream().filter(state -> valueOf(state).equals(valueOf(majority))).count();
    if (isRecent && newestHolders < set.required()) {
      return majority;
    }
    RecordVersion next = new RecordVersion(header.version().micros() + (isRecent ? 0 : 1));
    StoredRecord raised =
        valueOf(majority)
            .map(value -> StoredRecord.value(value, header.expiration(), next))
            .orElseGet(() -> StoredRecord.tombstone(next));
    return new ReplicaState(Optional.of(raised), /* exact= */ true);
  }

  /** Returns the states that have the greatest version. */
  private static List<ReplicaState> withGreatestVersion(Map<Integer, ReplicaState> replies) {
    Optional<RecordVersion> greatest =
        replies.values().stream()
            .flatMap(state -> versionOf(state).stream())
            .max(RecordVersion::compareTo);
    return replies.values().stream()
        .filter(state -> greatest.isPresent() && versionOf(state).equals(greatest))
        .toList();
  }

  private static Optional<RecordVersion> versionOf(ReplicaState state) {
    return state.record().map(record -> record.header().version());
  }

  private static Optional<Bytes> valueOf(ReplicaState state) {
    return state
        .record()
        .filter(record -> record.header().kind() == PayloadKind.VALUE)
        .map(StoredRecord::payload);
  }
}
