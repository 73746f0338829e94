package network.wcn.domain.replication.coordination;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * The slow path of a single-record read, used when the replicas disagree. It merges the replies of
 * the first quorum. {@link RecordReadCoordination} is the fast path.
 *
 * <p>{@link ReplicaState#resolve} decides the result, and keeps deleted values from returning. If
 * fewer than a quorum of replicas hold the result, it is written back before the read returns (read
 * repair), so that no later read returns an older record. Replicas that reply late are repaired
 * afterwards. If full disks refuse the repair, {@link ReadWithoutRepair} decides.
 *
 * <p>If the replies do not show whether an old value was deleted, the replicas are asked once more,
 * this time for {@linkplain Scope#RETAINED all tombstones they still have}.
 */
final class MergedRecordRead {
  private final RecordKey key;
  private final Consumer<Optional<StoredRecord>> whenRead;
  private final Consumer<Refusal> whenRefused;
  private final CoordinationContext context;
  private final PendingCalls calls;
  private final PausedReplicas paused;
  private int round;
  private Scope scope = Scope.ALL;
  private Failures failures;

  private final Map<Integer, ReplicaState> states = new LinkedHashMap<>(8);

  /** The resolution of all replies so far. Late replies can still change it. */
  private Optional<StoredRecord> merged = Optional.empty();

  /** The first resolution, which is returned once a quorum holds it. */
  private Optional<StoredRecord> answer = Optional.empty();

  private boolean resolved;
  private boolean isConcluded;
  private boolean sawFullDisk;

  /** The replicas that have the resolved record, from the start or after a repair. */
  private final Set<Integer> holders = new HashSet<>();

  /** The latest repair that was sent to each replica. */
  private final Map<Integer, Optional<StoredRecord>> sentRepairs = new HashMap<>();

  /**
   * Prepares a read.
   *
   * @param whenRead receives the record that a quorum holds, even if it is expired or deleted
   */
  MergedRecordRead(
      RecordKey key,
      PendingCalls calls,
      Consumer<Optional<StoredRecord>> whenRead,
      Consumer<Refusal> whenRefused) {
    this.key = key;
    this.whenRead = whenRead;
    this.whenRefused = whenRefused;
    this.context = calls.context();
    this.calls = calls;
    this.paused = new PausedReplicas(context.nowUnixSeconds(), context.releases());
    this.failures = new Failures(context.quorum().replicas().size());
  }

  void begin() {
    round = calls.newRound();
    Operation.Get getRecord = new Operation.Get(key);
    calls.askAll(
        context.quorum().replicas(),
        Purpose.QUERY,
        round,
        calls.requestWithMetadata(getRecord, Detail.FULL, scope));
  }

  void onReply(PendingCalls.Pending pending, ReplicaReply reply) {
    if (pending.round() != round) {
      return;
    }
    if (pending.purpose() == Purpose.QUERY) {
      onAnswered(pending.replica(), reply);
    } else if (reply.isDone()) {
      holders.add(pending.replica());
    } else {
      sawFullDisk |= reply.isRefused(Refusal.Kind.DISK_FULL);
    }
    if (!isConcluded) {
      concludeIfPossible();
    }
  }

  private void onAnswered(int replica, ReplicaReply reply) {
    Optional<ReplicaState> state =
        reply
                instanceof
                ReplicaReply.Answered(StorageResponse.Succeeded(Answer.Found found, var metadata))
            ? ReplicaState.of(
                found.record(),
                paused.unwrap(replica, metadata),
                context.nowUnixSeconds(),
                paused.gcHorizonSeconds(replica))
            : Optional.of(ReplicaState.NOTHING)
                .filter(unused -> context.isEmptyJoiner(replica, reply));
    if (state.isEmpty()) {
      failures.add(reply);
    } else {
      states.put(replica, state.get());
      if (resolved) {
        resolve();
      }
    }
  }

  /**
   * Computes the merged record and repairs the replicas. Returns false if more replies are needed.
   */
  private boolean resolve() {
    Optional<ReplicaState.Resolution> resolution = paused.resolve(states, context.quorum());
    resolution.ifPresent(decided -> {
      merged = decided.record();
      states.forEach(this::bringUpToDate);
    });
    return resolution.isPresent();
  }

  /** Repairs a replica that lacks the merged record, and again whenever that record changes. */
  private void bringUpToDate(int replica, ReplicaState state) {
    if (merged.isEmpty() || state.holds(merged, context.nowUnixSeconds())) {
      holders.add(replica);
    } else if (!merged.equals(sentRepairs.put(replica, merged))) {
      calls.repair(replica, round, key, merged.get());
    }
  }

  /** Returns the result once a quorum holds it. Otherwise waits, queries again or fails. */
  private void concludeIfPossible() {
    Quorum quorum = context.quorum();
    boolean hasQuorum = quorum.isReachedBy(states.keySet());
    if (!resolved && hasQuorum && resolve()) {
      resolved = true;
      answer = merged;
    }
    if (resolved && quorum.isReachedBy(holders)) {
      conclude(answer);
      return;
    }
    Set<Integer> candidates = calls.awaitedReplicas(round);
    boolean isLastReply = candidates.isEmpty();
    candidates.addAll(resolved ? holders : states.keySet());
    if (!resolved && isLastReply && hasQuorum && scope == Scope.ALL) {
      // An old value is undecided. Tombstones that are overdue for GC may decide it.
      scope = Scope.RETAINED;
      states.clear();
      failures = new Failures(quorum.replicas().size());
      begin();
    } else if (resolved && !quorum.isReachedBy(candidates)) {
      onRepairFailed(isLastReply);
    } else if (!quorum.isReachedBy(candidates) || (!resolved && isLastReply)) {
      refuse(
          hasQuorum
              ? Refusal.network(
                  "too few replicas answered to tell whether this old record was deleted or replaced")
              : failures.refusal());
    }
  }

  private void onRepairFailed(boolean isLastReply) {
    Optional<ReplicaState.Resolution> unrepairedResult =
        sawFullDisk ? ReadWithoutRepair.resolve(states, paused, context) : Optional.empty();
    if (unrepairedResult.isPresent()) {
      conclude(unrepairedResult.get().record());
    } else if (isLastReply || !sawFullDisk) {
      refuse(Refusal.network("the record could not be written to a majority of its replicas"));
    }
  }

  private void conclude(Optional<StoredRecord> result) {
    isConcluded = true;
    whenRead.accept(result);
  }

  private void refuse(Refusal refusal) {
    isConcluded = true;
    whenRefused.accept(refusal);
  }
}
