package network.wcn.domain.reference;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.quorum.MajorityQuorum;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.Failures;
import network.wcn.domain.replication.coordination.PendingCalls;
import network.wcn.domain.replication.coordination.QuorumRecord;
import network.wcn.domain.replication.coordination.RecordCopy;
import network.wcn.domain.replication.coordination.RecordRead;

/**
 * Reads a record whose replicas may differ, in compatible mode. It follows the rule of the
 * reference: a copy is answered or spread only if a majority returns the same value and expiration.
 * "Not found" is such a copy too.
 *
 * <p>No other rule is safe there. The reference drops tombstones early, and gives a stale value the
 * version of the next TTL change.
 *
 * <p>While a shard moves, only its old replicas vote, because a joiner of the reference reports
 * what it has not copied yet as not found. But the migration may have ended without this node
 * knowing, and later writes reach only the new replicas. So a majority of those must have nothing
 * newer.
 */
class MajorityRead extends RecordRead {
  static final int READS = -1;
  static final int REPAIRS = -2;

  private static final Comparator<RecordCopy> RANK =
      Comparator.comparing(
          copy -> copy.header().orElse(null), Comparator.nullsFirst(RecordHeader.RANK));

  final Map<Integer, RecordCopy> copies = new LinkedHashMap<>(8);
  private final MajorityQuorum set;
  private final Failures failures;

  /** The highest copy of those that make the majority. */
  Optional<RecordCopy> winner = Optional.empty();

  MajorityRead(Operation.RecordRead read, CoordinationContext context) {
    super(read, context);
    this.set = context.quorum().primary();
    this.failures = new Failures(set.replicas().size());
  }

  @Override
  protected final void askFirst() {
    calls.askAll(
        context.quorum().replicas(),
        READS,
        requestFor(new Operation.Get(read.recordKey()), Detail.FULL, Scope.ALL));
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == REPAIRS) {
      return;
    }
    Optional<RecordCopy> copy = RecordCopy.of(reply, Detail.FULL, context);
    if (copy.isPresent()) {
      copies.put(call.replica(), copy.get());
    } else if (set.replicas().contains(call.replica())) {
      failures.add(reply);
    }
    if (winner.isPresent()) {
      repair(call.replica());
    } else {
      winner = copyOfMajority().filter(this::isCurrent);
      if (winner.isPresent()) {
        copies.keySet().forEach(this::repair);
        onMajority(winner.get());
      } else if (!failures.isQuorumPossible()) {
        refuse(failures.refusal());
      } else if (calls.outstanding(READS) == 0) {
        refuse(
            copies.size() == context.quorum().replicas().size()
                ? Refusal.Kind.NO_MAJORITY.refusal()
                : Refusal.network(
                    "the replicas differ, and too few have answered to find a majority"));
      }
    }
  }

  private Optional<RecordCopy> copyOfMajority() {
    List<RecordCopy> votes = votes();
    for (RecordCopy candidate : votes) {
      List<RecordCopy> alike = votes.stream().filter(candidate::looksLike).toList();
      if (alike.size() >= set.required()) {
        // A copy from the reference has the version of its TTL, and would outrank later values.
        return alike.stream().max(Comparator.comparing(RecordCopy::isExact).thenComparing(RANK));
      }
    }
    return Optional.empty();
  }

  /** A copy that has expired only by its own replica's clock must not vote for "not found". */
  private List<RecordCopy> votes() {
    List<RecordCopy> answered =
        set.replicas().stream().map(copies::get).filter(Objects::nonNull).toList();
    if (answered.size() < set.required()) {
      return List.of();
    }
    ReplicaClocks clocks = new ReplicaClocks(context.quorum());
    copies.forEach((replica, copy) -> clocks.add(replica, copy.clockUnixMillis()));
    return answered.stream()
        .map(copy -> copy.noLaterThan(clocks.reached()))
        .filter(copy -> copy.looksLike(copy.noLaterThan(clocks.passed())))
        .toList();
  }

  /** Returns whether no majority of the new replicas can have a later write than {@code agreed}. */
  private boolean isCurrent(RecordCopy agreed) {
    Map<Integer, RecordCopy> notLater = new HashMap<>(copies);
    notLater.values().removeIf(copy -> !copy.looksLike(agreed) && RANK.compare(copy, agreed) > 0);
    return context.quorum().isReachedBy(notLater.keySet());
  }

  void onMajority(RecordCopy agreed) {
    // Only native mode writes headers, so they need no vote. One copy shows that this node is
    // behind.
    Optional<StoredRecord> mapHeader =
        copies.values().stream()
            .flatMap(copy -> copy.mapHeader().stream())
            .reduce(StoredRecord::merge);
    conclude(new QuorumRecord(agreed.record(), mapHeader, agreed.clockUnixMillis()));
  }

  /** Sends the majority's value to a replica that differs. */
  void repair(int replica) {
    RecordCopy agreed = winner.orElseThrow();
    if (isOutvoted(replica) && agreed.liveUntil().isPresent()) {
      calls.ask(
          replica,
          REPAIRS,
          new ReplicaRequest.Repair(read.recordKey(), agreed.record().orElseThrow()));
    }
  }

  final boolean isOutvoted(int replica) {
    RecordCopy copy = copies.get(replica);
    return copy != null && !copy.looksLike(winner.orElseThrow());
  }
}
