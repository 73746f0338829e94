package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaMetadata.Vote;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * One Paxos phase: sends a prepare or accept request, and counts the votes.
 *
 * <p>The request first goes to the nearest quorum, and to all replicas if one of those fails or is
 * slow. The round is granted once a quorum has granted the request. A single rejection ends it,
 * because a higher ballot exists.
 */
final class BallotRound {
  /** The state of the round after the votes so far. */
  sealed interface Result {
    record Open() implements Result {}

    record Granted() implements Result {}

    record Outbid(RecordVersion ballot) implements Result {}

    record Failed(Refusal refusal) implements Result {}
  }

  private final PendingCalls calls;
  private final Quorum quorum;
  private final ReplicaRequest request;
  private final Predicate<Vote> isUsable;
  private final int round;
  private final Failures failures;
  private final Set<Integer> askedReplicas = new HashSet<>();

  /** The replicas that have not failed, and so may still form a quorum. */
  private final Set<Integer> candidates;

  /** The replicas that are not known to lack Paxos support. */
  private final Set<Integer> paxosCapableReplicas;

  private final Map<Integer, Vote> granted = new LinkedHashMap<>();
  private final List<ReplicaMetadata> details = new ArrayList<>();
  private final Set<Integer> diskFullReplicas = new HashSet<>(0);
  private int voteCount;
  private boolean lacksMap = true;

  BallotRound(PendingCalls calls, ReplicaRequest request) {
    this(calls, request, /* isUsable= */ unused -> true);
  }

  /** Creates a round in which only the votes that pass {@code isUsable} count towards a quorum. */
  BallotRound(PendingCalls calls, ReplicaRequest request, Predicate<Vote> isUsable) {
    this.calls = calls;
    this.quorum = calls.context().quorum();
    this.request = request;
    this.isUsable = isUsable;
    this.round = calls.newRound();
    this.failures = new Failures(quorum.replicas().size());
    this.candidates = new HashSet<>(quorum.replicas());
    this.paxosCapableReplicas = new HashSet<>(candidates);
  }

  /** Returns the round number of this round's calls, which is also the number of its timer. */
  int round() {
    return round;
  }

  /** Sends the request to the replicas in {@code first}, or to all if those are not a quorum. */
  void begin(Collection<Integer> first) {
    ask(first);
    if (quorum.isReachedBy(askedReplicas)) {
      calls.wakeAfter(round, calls.context().plan().hedgeDelay());
    } else {
      askAll();
    }
  }

  /** Returns the votes that granted the request, by replica slot. */
  Map<Integer, Vote> granted() {
    return granted;
  }

  /** Returns the full metadata of the {@link #granted} votes, in the same order. */
  List<ReplicaMetadata> details() {
    return details;
  }

  /**
   * Returns the acceptor state whose log has the highest ballot among the promises. A log's ballot
   * is its payload version, so the last-write-wins merge selects it.
   */
  Optional<StoredRecord> highestAccepted() {
    return granted.values().stream()
        .flatMap(vote -> vote.accepted().stream())
        .reduce(StoredRecord::merge);
  }

  /** Returns the replicas that have refused because their disks are full. */
  Set<Integer> diskFullReplicas() {
    return diskFullReplicas;
  }

  /** Returns whether every promise reports that the record's key is not in use as a map. */
  boolean lacksMap() {
    return lacksMap;
  }

  /** Returns whether every replica has voted, for or against. */
  boolean haveAllVoted() {
    return voteCount == quorum.replicas().size();
  }

  /** Returns whether some replicas have yet to vote, and none has failed. */
  boolean awaitsVotes() {
    return !haveAllVoted() && failures.count() == 0;
  }

  void askAll() {
    ask(quorum.replicas());
  }

  private void ask(Collection<Integer> replicas) {
    for (int replica : replicas) {
      if (askedReplicas.add(replica)) {
        calls.ask(replica, Purpose.QUERY, round, request);
      }
    }
  }

  Result onReply(int replica, ReplicaReply reply) {
    if (!(reply instanceof ReplicaReply.Answered(StorageResponse.Succeeded response))) {
      return onFailure(replica, reply);
    }
    Vote vote =
        switch (response.metadata().orElse(null)) {
          case Vote plain -> plain;
          case ReplicaMetadata.KeyPromise promise -> promise.vote();
          case ReplicaMetadata.BesideKeyLog promise -> promise.vote();
          case null, default -> null;
        };
    if (vote == null) {
      paxosCapableReplicas.remove(replica);
      return onFailure(replica, reply);
    }
    voteCount++;
    if (!vote.outbidBy().isNone()) {
      return new Result.Outbid(vote.outbidBy());
    }
    // A replica that may have lost its promises must not vote. A joiner is incomplete too,
    // but has lost nothing: the old replica set's majority supplies the earlier state.
    if (!vote.isComplete() && quorum.primary().replicas().contains(replica)) {
      return onFailure(replica, new ReplicaReply.Answered(StorageResponse.of(Refusal.refilling())));
    }
    if (!isUsable.test(vote)) {
      return onFailure(replica, reply);
    }
    granted.put(replica, vote);
    details.add(response.metadata().orElseThrow());
    lacksMap &= ReplicaMessages.lacksMap(response);
    return quorum.isReachedBy(granted.keySet()) ? new Result.Granted() : new Result.Open();
  }

  private Result onFailure(int replica, ReplicaReply reply) {
    failures.add(reply);
    if (reply.isRefused(Refusal.Kind.DISK_FULL)) {
      diskFullReplicas.add(replica);
    }
    candidates.remove(replica);
    if (quorum.isReachedBy(candidates)) {
      askAll();
      return new Result.Open();
    }
    return new Result.Failed(
        quorum.isReachedBy(paxosCapableReplicas)
            ? failures.refusal()
            : Failures.unsupportedByReplicas("a conditional write"));
  }
}
