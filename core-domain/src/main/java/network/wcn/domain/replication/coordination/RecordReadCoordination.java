package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of a single-record read: one replica sends the value, the others only versions.
 *
 * <p>If a quorum agrees, the read returns that record. This cannot be a deleted value, because any
 * quorum includes a replica that acknowledged the delete. If replicas differ, the whole record is
 * read from all of them, merged and repaired ({@link MergedRecordRead}).
 *
 * <p>Databases of the reference implementation send no versions. Their answers are compared by what
 * a client would see.
 */
final class RecordReadCoordination extends Coordination {
  /** How long to wait for the value, or for more replicas, once a quorum agrees. */
  private static final Duration STRAGGLER_WAIT = Duration.ofMillis(50);

  private static final int STRAGGLER_TIMER_ID = 0;
  private static final int HEDGE_TIMER_ID = 1;

  // Round numbers are negative here, so that they cannot collide with those of PendingCalls.
  private static final int HEADER_ROUND = -1;
  private static final int VALUE_ROUND = -2;

  private final Operation.RecordRead read;
  private final List<Integer> replicas;
  private final Failures failures;
  private final Map<Integer, ComparableAnswer> replies = new LinkedHashMap<>(8);
  private int askedCount;
  private boolean hasStragglerTimer;
  private boolean hasRefetchedValue;

  /** Reads the whole record, once replicas were found to differ. */
  private @Nullable MergedRecordRead slowPath;

  RecordReadCoordination(Operation.RecordRead read, CoordinationContext context) {
    super(context);
    this.read = read;
    this.replicas = context.plan().order();
    this.failures = new Failures(replicas.size());
  }

  @Override
  void askFirst() {
    askUpTo(context.plan().first());
    if (askedCount < replicas.size()) {
      calls.wakeAfter(HEDGE_TIMER_ID, context.plan().hedgeDelay());
    }
  }

  /**
   * Asks more replicas, up to {@code count} in total. The first is asked for the value if it is
   * missing.
   */
  private void askUpTo(int count) {
    ReplicaRequest headerRequest = calls.requestWithMetadata(read, Detail.HEADERS, Scope.LIVE);
    boolean needsValue = wantsValue() && value().isEmpty();
    while (askedCount < count) {
      int replica = replicas.get(askedCount);
      askedCount++;
      if (needsValue) {
        needsValue = false;
        askForValue(replica);
      } else {
        calls.ask(replica, Purpose.QUERY, HEADER_ROUND, headerRequest);
      }
    }
  }

  private boolean wantsValue() {
    return read instanceof Operation.Get;
  }

  private void askForValue(int replica) {
    calls.ask(
        replica,
        Purpose.QUERY,
        VALUE_ROUND,
        calls.requestWithMetadata(read, Detail.FULL, Scope.LIVE));
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (slowPath != null) {
      slowPath.onReply(call, reply);
      return;
    }
    boolean agrees = true;
    Optional<ComparableAnswer> received =
        reply instanceof ReplicaReply.Answered(StorageResponse.Succeeded(var answer, var metadata))
            ? ComparableAnswer.of(answer, metadata, detailOf(call), context.nowUnixSeconds())
            : Optional.empty();
    if (received.isPresent()) {
      replies.put(call.replica(), received.get());
      agrees = agreesWithAll(received.get());
    } else {
      failures.add(reply);
    }
    // A replica that sent its header but then failed to send its value is counted twice. Only the
    // slow path can correct that.
    boolean isEachCountedOnce = replies.size() + failures.count() <= replicas.size();
    if (agrees && isEachCountedOnce) {
      answerIfPossible();
    } else {
      beginSlowPath();
    }
  }

  private static Detail detailOf(PendingCalls.Pending call) {
    return call.round() == VALUE_ROUND ? Detail.FULL : Detail.HEADERS;
  }

  /** Compares a new reply with the earlier ones, which already agree with each other. */
  private boolean agreesWithAll(ComparableAnswer received) {
    for (ComparableAnswer other : replies.values()) {
      if (!received.agreesWith(other)) {
        return false;
      }
    }
    return true;
  }

  private void answerIfPossible() {
    if (calls.isAnswered()) {
      return;
    }
    if (replies.size() >= MajorityQuorum.majorityOf(replicas.size())) {
      answerOrWait();
    } else if (!failures.isQuorumPossible()) {
      calls.answer(StorageResponse.of(failures.refusal()));
    } else if (failures.count() > 0) {
      askUpTo(replicas.size());
    }
  }

  private void answerOrWait() {
    if (context.quorum().isReachedBy(replies.keySet())) {
      answerOrAwaitValue();
    } else if (replies.size() + failures.count() >= replicas.size()) {
      beginSlowPath();
    } else {
      startStragglerTimer();
    }
  }

  private void answerOrAwaitValue() {
    Optional<Expiration> expiration = replies.values().iterator().next().expiration();
    if (!wantsValue()) {
      calls.answer(StorageResponse.of(new Answer.Expires(expiration)));
      return;
    }
    Optional<LiveRecord> value = value();
    if (value.isPresent() || expiration.isEmpty()) {
      calls.answer(StorageResponse.of(new Answer.Found(value)));
    } else if (calls.outstanding(Purpose.QUERY, VALUE_ROUND) == 0) {
      fetchValue();
    } else {
      startStragglerTimer();
    }
  }

  private void startStragglerTimer() {
    if (!hasStragglerTimer) {
      hasStragglerTimer = true;
      calls.wakeAfter(STRAGGLER_TIMER_ID, STRAGGLER_WAIT);
    }
  }

  private Optional<LiveRecord> value() {
    for (ComparableAnswer each : replies.values()) {
      if (each.value().isPresent()) {
        return each.value();
      }
    }
    return Optional.empty();
  }

  /** Asks another replica for the value, because the first one is slow or failed. */
  private void fetchValue() {
    if (!hasRefetchedValue) {
      hasRefetchedValue = true;
      askForValue(replies.keySet().iterator().next());
    }
  }

  private void beginSlowPath() {
    slowPath = new MergedRecordRead(read.recordKey(), calls, this::answer, this::refuse);
    slowPath.begin();
  }

  private void answer(Optional<StoredRecord> merged) {
    Optional<LiveRecord> live =
        merged.flatMap(record -> LiveRecord.of(record, context.nowUnixSeconds()));
    calls.answer(
        StorageResponse.of(
            wantsValue()
                ? new Answer.Found(live)
                : new Answer.Expires(live.map(LiveRecord::expiration))));
  }

  @Override
  void wakeUp(int timerId) {
    if (slowPath == null && !calls.isAnswered()) {
      if (timerId == HEDGE_TIMER_ID) {
        askUpTo(replicas.size());
      } else if (context.quorum().isReachedBy(replies.keySet())) {
        fetchValue();
      } else {
        beginSlowPath();
      }
    }
  }
}
