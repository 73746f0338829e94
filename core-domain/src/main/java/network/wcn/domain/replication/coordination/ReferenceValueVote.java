package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replica.ReferenceRecords;
import network.wcn.domain.replication.paxos.DecisionLog;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * Lets the majority choose when the value that would win a merge may owe its version to a TTL
 * change.
 *
 * <p>The reference has one version for value and expiration. If a replica of the reference misses a
 * {@code set} and then gets a {@code set_exp}, it returns the old value with the newest version. A
 * merge could spread that value over the acknowledged one, which a majority holds. The same goes
 * for a replica that misses a delete, and for our databases that have copied such a record ({@link
 * ReferenceRecords}).
 */
final class ReferenceValueVote {
  /** A compare-and-set backdates its version, and can be committed as long as its log lives. */
  private static final long MAX_IN_FLIGHT_SECONDS = 2 * DecisionLog.LIFETIME_SECONDS;

  private static final int REPLICAS_OF_REFERENCE = 5;

  private ReferenceValueVote() {}

  /**
   * Returns {@code replies}, with each outvoted state replaced by the majority's. Nothing is
   * replaced if none of those states can stem from the reference, or if no value can reach a
   * majority.
   *
   * @return empty if more replies are needed to decide
   */
  static Optional<Map<Integer, ReplicaState>> applyMajority(
      Map<Integer, ReplicaState> replies,
      Quorum quorum,
      long nowUnixSeconds,
      NetworkReleases releases) {
    boolean mayHaveReference =
        !releases.isNative() && quorum.primary().replicas().size() >= REPLICAS_OF_REFERENCE;
    return (mayHaveReference
            ? voteOnExpiredCopies(replies, quorum, nowUnixSeconds)
            : Optional.of(replies))
        .flatMap(settled -> voteOnNewest(settled, quorum, nowUnixSeconds));
  }

  /** Keeps a majority's renewed value from losing to what is left of an expired copy. */
  private static Optional<Map<Integer, ReplicaState>> voteOnExpiredCopies(
      Map<Integer, ReplicaState> replies, Quorum quorum, long nowUnixSeconds) {
    List<ReplicaState> states = newestFirst(replies);
    for (ReplicaState value : states) {
      List<ReplicaState> rivals = new ArrayList<>(states);
      rivals.removeIf(state ->
          !ReferenceRecords.mayBeExpiredCopyOf(headerOf(state), headerOf(value), nowUnixSeconds));
      if (!rivals.isEmpty() && !quorum.primary().isReachedBy(lacking(value, replies))) {
        rivals.addFirst(value);
        return vote(replies, replies, rivals, quorum, nowUnixSeconds - MAX_IN_FLIGHT_SECONDS);
      }
    }
    return Optional.of(replies);
  }

  /** Returns the replicas that have replied with another value than {@code state}. */
  private static Set<Integer> lacking(ReplicaState state, Map<Integer, ReplicaState> replies) {
    Map<Integer, ReplicaState> others = new LinkedHashMap<>(replies);
    others.values().removeIf(other -> valueOf(other).equals(valueOf(state)));
    return others.keySet();
  }

  private static Optional<Map<Integer, ReplicaState>> voteOnNewest(
      Map<Integer, ReplicaState> replies, Quorum quorum, long nowUnixSeconds) {
    Map<Integer, ReplicaState> renewed = withLatestTtlChange(replies);
    List<ReplicaState> newestStates = withGreatestVersion(renewed);
    if (newestStates.stream().noneMatch(state -> isSuspect(state, newestStates, nowUnixSeconds))) {
      return Optional.of(replies);
    }
    // A value with one holder is also contested by the replicas that may lack its TTL change.
    // Other replicas may have that change without any value, as a joiner does before its copy.
    ReplicaState mergeWinner =
        Collections.max(
            newestStates, Comparator.comparing(state -> headerOf(state).payloadVersion()));
    Set<Integer> lacking = lacking(mergeWinner, replies);
    boolean isAlone = lacking.size() == replies.size() - 1;
    List<ReplicaState> rivals = isAlone ? newestFirst(renewed) : newestStates;
    if (rivals.stream().map(ReferenceValueVote::valueOf).distinct().count() == 1) {
      return Optional.of(replies);
    }
    if (isAlone && !quorum.isReachedBy(lacking)) {
      return Optional.empty(); // The value may have been acknowledged.
    }
    return vote(replies, renewed, rivals, quorum, nowUnixSeconds - MAX_IN_FLIGHT_SECONDS);
  }

  private static boolean isSuspect(
      ReplicaState state, List<ReplicaState> others, long nowUnixSeconds) {
    RecordHeader header = headerOf(state);
    return state.mayBeOfReference()
        || (!header.expiration().isPast(nowUnixSeconds)
            && others.stream()
                .anyMatch(other ->
                    !valueOf(other).equals(valueOf(state))
                        && ReferenceRecords.hasVersionOfTtlChange(header, headerOf(other))));
  }

  private static Optional<Map<Integer, ReplicaState>> vote(
      Map<Integer, ReplicaState> replies,
      Map<Integer, ReplicaState> renewed,
      List<ReplicaState> rivals,
      Quorum quorum,
      long inFlightSinceSeconds) {
    MajorityQuorum set = quorum.primary();
    List<Optional<Bytes>> votes =
        set.replicas().stream()
            .filter(replies::containsKey)
            .map(replies::get)
            .map(ReferenceValueVote::valueOf)
            .toList();
    int outstanding = set.replicas().size() - votes.size();
    boolean isUndecided = false;
    for (ReplicaState candidate : rivals) {
      int holders = Collections.frequency(votes, valueOf(candidate));
      if (holders >= set.required()) {
        // While a shard moves, the old set may have missed writes, so its vote is not made final.
        ReplicaState winner =
            quorum instanceof MajorityQuorum
                ? overriding(candidate, rivals, inFlightSinceSeconds)
                : candidate;
        Map<Integer, ReplicaState> settled = new LinkedHashMap<>(renewed);
        settled.replaceAll((unused, state) ->
            rivals.contains(state) && !valueOf(state).equals(valueOf(candidate)) ? winner : state);
        return Optional.of(settled);
      }
      isUndecided |= holders + outstanding >= set.required();
    }
    return isUndecided ? Optional.empty() : Optional.of(replies);
  }

  /**
   * Applies the latest TTL change to the copies that lack it, so that they take part in the vote.
   * That is needed if the value that would win a merge may owe its version to an earlier TTL
   * change.
   */
  private static Map<Integer, ReplicaState> withLatestTtlChange(
      Map<Integer, ReplicaState> replies) {
    Optional<ReplicaState> latest =
        withGreatestVersion(replies).stream()
            .filter(ReplicaState::exact)
            .max(Comparator.comparing(state -> headerOf(state).payloadVersion()));
    if (latest.isEmpty()) {
      return replies;
    }
    RecordHeader header = headerOf(latest.get());
    Map<Integer, ReplicaState> renewed = new LinkedHashMap<>(replies);
    replies.forEach((replica, state) -> {
      if (versionOf(state).filter(header.version()::isAfter).isPresent()) {
        int order = headerOf(state).payloadVersion().compareTo(header.payloadVersion());
        if ((order >= 0 && state.mayBeOfReference())
            || (order <= 0 && latest.get().mayBeOfReference())) {
          renewed.put(
              replica,
              new ReplicaState(
                  state.record().map(record -> withTtlOf(header, record)),
                  /* exact= */ true,
                  /* mayBeOfReference= */ true));
        }
      }
    });
    return renewed;
  }

  /**
   * Returns the majority's state as a write with which read repair can replace the outvoted copies.
   *
   * <p>Its value gets the version after theirs. A recent value is not overridden, because it may be
   * a write in flight, which the other replicas would then acknowledge and ignore. Nor is a value
   * that the majority merely lacks, because no replica has shown a delete.
   */
  private static ReplicaState overriding(
      ReplicaState candidate, List<ReplicaState> rivals, long inFlightSinceSeconds) {
    ReplicaState majority =
        rivals.stream()
            .filter(state -> state.exact() && valueOf(state).equals(valueOf(candidate)))
            .filter(state -> versionOf(state).equals(versionOf(candidate)))
            .max(Comparator.comparing(state -> headerOf(state).payloadVersion()))
            .orElse(candidate);
    RecordHeader header = headerOf(majority);
    Optional<RecordVersion> outvoted =
        rivals.stream()
            .filter(state -> !valueOf(state).equals(valueOf(majority)))
            .map(state -> headerOf(state).payloadVersion())
            .filter(version -> version.unixSeconds() < inFlightSinceSeconds)
            .max(RecordVersion::compareTo);
    if (outvoted.isEmpty()
        || header.kind() == PayloadKind.NONE
        || header.payloadVersion().isAfter(outvoted.get())) {
      return majority;
    }
    RecordVersion next = new RecordVersion(outvoted.get().micros() + 1);
    StoredRecord raised =
        valueOf(majority)
            .map(value -> StoredRecord.value(value, header.expiration(), next))
            .orElseGet(() -> StoredRecord.tombstone(next));
    return new ReplicaState(Optional.of(withTtlOf(header, raised)), /* exact= */ true);
  }

  private static StoredRecord withTtlOf(RecordHeader header, StoredRecord record) {
    return record.merge(StoredRecord.bareExpiration(header.expiration(), header.version()));
  }

  private static RecordHeader headerOf(ReplicaState state) {
    return state.record().orElseThrow().header();
  }

  private static List<ReplicaState> newestFirst(Map<Integer, ReplicaState> replies) {
    return replies.values().stream()
        .filter(state -> state.record().isPresent())
        .sorted(Comparator.comparing((ReplicaState state) -> headerOf(state).version()).reversed())
        .toList();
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
    return state.record().flatMap(ReferenceRecords::valueOf);
  }
}
