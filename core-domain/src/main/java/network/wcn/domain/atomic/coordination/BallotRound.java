package network.wcn.domain.atomic.coordination;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.quorum.Quorum;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.ReplicaMetadata.Promise;
import network.wcn.domain.replication.ReplicaMetadata.Vote;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.Failures;
import network.wcn.domain.replication.coordination.PendingCalls;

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
  private final Predicate<Promise> isUsable;
  private final int round;
  private final Failures failures;
  private final Set<Integer> askedReplicas = new HashSet<>();

  /** The replicas that have not failed, and so may still form a quorum. */
  private final Set<Integer> candidates;

  /** The replicas that are not known to lack Paxos support. */
  private final Set<Integer> paxosCapableReplicas;

  private final Set<Integer> granted = new LinkedHashSet<>();
  private final Map<Integer, Promise> promises = new LinkedHashMap<>();
  private final Set<Integer> diskFullReplicas = new HashSet<>(0);

  BallotRound(PendingCalls calls, ReplicaRequest request) {
    this(calls, request, /* isUsable= */ unused -> true);
  }

  /**
   * Creates a round in which only the promises that pass {@code isUsable} count towards a quorum.
   */
  BallotRound(PendingCalls calls, ReplicaRequest request, Predicate<Promise> isUsable) {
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

  /** Returns the promises of a prepare round, by replica slot. */
  Map<Integer, Promise> promises() {
    return promises;
  }

  /** Returns the promise whose log has the highest ballot. */
  Map.Entry<Integer, Promise> latest() {
    return Collections.max(
        promises.entrySet(),
        Comparator.comparing(promise -> promise.getValue().status().accepted()));
  }

  ReplicaClocks clocks() {
    ReplicaClocks clocks = new ReplicaClocks(quorum);
    promises.forEach((replica, promise) -> clocks.add(replica, promise.clockUnixMillis()));
    return clocks;
  }

  /** Returns the replicas that have refused because their disks are full. */
  Set<Integer> diskFullReplicas() {
    return diskFullReplicas;
  }

  /** Returns whether a replica may still grant the request. */
  boolean awaitsVotes() {
    return granted.size() < candidates.size();
  }

  void askAll() {
    ask(quorum.replicas());
  }

  private void ask(Collection<Integer> replicas) {
    for (int replica : replicas) {
      if (askedReplicas.add(replica)) {
        calls.ask(replica, round, request);
      }
    }
  }

  Result onReply(int replica, ReplicaReply reply) {
    Vote vote = reply.vote().orElse(null);
    if (vote == null) {
      // In native mode that is a replica of the previous release, and another node may succeed.
      if (reply.answer().isPresent() && !calls.context().isNative()) {
        paxosCapableReplicas.remove(replica);
      }
      return onFailure(replica, reply);
    }
    if (!vote.outbidBy().isNone()) {
      candidates.remove(replica);
      return new Result.Outbid(vote.outbidBy());
    }
    // A replica that may have lost its promises must not vote.
    if (!vote.isComplete()) {
      return onFailure(replica, new ReplicaReply.Answered(StorageResponse.of(Refusal.refilling())));
    }
    if (request instanceof ReplicaRequest.Prepare && vote.promise().filter(isUsable).isEmpty()) {
      return onFailure(replica, reply);
    }
    granted.add(replica);
    vote.promise().ifPresent(promise -> promises.put(replica, promise));
    return quorum.isReachedBy(granted) ? new Result.Granted() : new Result.Open();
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
