package network.wcn.domain.replication.coordination;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.quorum.MajorityQuorum;

/**
 * Lets the majority choose among different values that replicas show under the greatest version.
 *
 * <p>The reference has one version for value and expiration. A replica of it that has missed a
 * {@code set} and then got a {@code set_exp} shows the old value with the newest version. A merge
 * could spread that value over the acknowledged one, which a majority holds.
 */
final class ReferenceValueVote {
  private ReferenceValueVote() {}

  /**
   * Returns {@code heard}, with a state of the majority in place of those that it outvotes. That is
   * unchanged if all versions are exact, or if no value can have a majority.
   *
   * @return nothing if it takes the answers of more replicas to decide
   */
  static Optional<Map<Integer, ReplicaState>> settle(
      Map<Integer, ReplicaState> heard, MajorityQuorum set) {
    List<ReplicaState> rivals = withGreatestVersion(heard);
    if (rivals.stream().allMatch(ReplicaState::exact)
        || rivals.stream().map(ReferenceValueVote::valueOf).distinct().count() == 1) {
      return Optional.of(heard);
    }
    List<Optional<Bytes>> votes =
        set.replicas().stream()
            .filter(heard::containsKey)
            .map(heard::get)
            .map(ReferenceValueVote::valueOf)
            .toList();
    int unheard = set.replicas().size() - votes.size();
    boolean isOpen = false;
    for (ReplicaState rival : rivals) {
      int holders = Collections.frequency(votes, valueOf(rival));
      if (holders >= set.required()) {
        Map<Integer, ReplicaState> settled = new LinkedHashMap<>(heard);
        settled.replaceAll((_, state) ->
            rivals.contains(state) && !valueOf(state).equals(valueOf(rival)) ? rival : state);
        return Optional.of(settled);
      }
      isOpen |= holders + unheard >= set.required();
    }
    return isOpen ? Optional.empty() : Optional.of(heard);
  }

  /** Returns the states that have a value, and the greatest version of all states. */
  private static List<ReplicaState> withGreatestVersion(Map<Integer, ReplicaState> heard) {
    Optional<RecordVersion> greatest =
        heard.values().stream()
            .flatMap(state -> versionOf(state).stream())
            .max(RecordVersion::compareTo);
    return heard.values().stream()
        .filter(state -> valueOf(state).isPresent() && versionOf(state).equals(greatest))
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
