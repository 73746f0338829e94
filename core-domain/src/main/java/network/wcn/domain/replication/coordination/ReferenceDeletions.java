package network.wcn.domain.replication.coordination;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.coordination.ReplicaState.Resolution;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * Decides whether replicas that report no tombstones have deleted a recent value. These are the
 * reference implementation, and our databases with a {@link
 * network.wcn.domain.replica.ReferenceOrigin}.
 *
 * <p>Each such replica that lacks the value may have deleted it. If they are a majority, the value
 * is absent. It is not removed, because its write may still be in flight. {@link
 * ReplicaState#resolve} has examples.
 */
final class ReferenceDeletions {
  private ReferenceDeletions() {}

  /**
   * Resolves a live value that is recent enough for any tombstone to still exist. Returns empty if
   * more replies are needed.
   *
   * <p>While a shard moves, the old set decides first, since a joining replica may still hold a
   * value from before its deletion. The new set matters too, because a node that knows that the
   * migration has ended writes only there:
   *
   * <ul>
   *   <li>If the old set finds no deletion, the read waits while the new set may still show one. A
   *       new majority that has nothing does not prove a deletion: its joining replicas may not
   *       have copied the value.
   *   <li>If the old set finds the value absent, the value still counts if a new majority holds it.
   * </ul>
   */
  static Optional<Resolution> resolve(
      StoredRecord value, Map<Integer, ReplicaState> replies, Quorum quorum) {
    boolean mayBeOld = isLoneCopyOfReference(value, replies);
    Predicate<ReplicaState> mayHideDeletion =
        state -> state.record().isEmpty() && (mayBeOld || !state.exact());
    if (isDeletionUndecided(quorum.primary(), replies, mayHideDeletion)) {
      return Optional.empty();
    }
    Optional<Resolution> present = Optional.of(new Resolution(Optional.of(value)));
    MajorityQuorum newSet = quorum.majorities().getLast();
    boolean isAbsentInOldSet =
        count(quorum.primary(), replies, mayHideDeletion) >= quorum.primary().required();
    if (!isAbsentInOldSet) {
      return isDeletionUndecided(newSet, replies, mayHideDeletion) ? Optional.empty() : present;
    }
    if (count(newSet, replies, state -> hasPayload(state, value)) >= newSet.required()) {
      return present;
    }
    return count(newSet, replies, state -> !hasPayload(state, value)) >= newSet.required()
        ? Optional.of(new Resolution(Optional.empty()))
        : Optional.empty();
  }

  /**
   * Returns whether the outstanding replies will decide if a majority may have deleted the value.
   */
  private static boolean isDeletionUndecided(
      MajorityQuorum set,
      Map<Integer, ReplicaState> replies,
      Predicate<ReplicaState> mayHideDeletion) {
    int uncertain = count(set, replies, mayHideDeletion);
    int outstanding = set.replicas().size() - count(set, replies, /* matches= */ unused -> true);
    return uncertain > 0 && uncertain < set.required() && uncertain + outstanding >= set.required();
  }

  /** Returns how many replicas of {@code set} have answered with a matching state. */
  private static int count(
      MajorityQuorum set, Map<Integer, ReplicaState> replies, Predicate<ReplicaState> matches) {
    int count = 0;
    for (int replica : set.replicas()) {
      ReplicaState state = replies.get(replica);
      count += state != null && matches.test(state) ? 1 : 0;
    }
    return count;
  }

  /** Such a copy may owe its version to a TTL change, long after GC has purged its tombstones. */
  private static boolean isLoneCopyOfReference(
      StoredRecord value, Map<Integer, ReplicaState> replies) {
    List<ReplicaState> holders =
        replies.values().stream().filter(state -> hasPayload(state, value)).toList();
    return holders.size() == 1 && holders.getFirst().mayBeOfReference();
  }

  private static boolean hasPayload(ReplicaState state, StoredRecord value) {
    return state
        .record()
        .filter(record ->
            record.header().kind() == PayloadKind.VALUE && record.payload().equals(value.payload()))
        .isPresent();
  }
}
