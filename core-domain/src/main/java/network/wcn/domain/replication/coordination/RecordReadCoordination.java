package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;

/**
 * Reads a record in one round if a quorum agrees: one replica sends the value, and the others only
 * versions. Otherwise it reads {@linkplain RecordRead#ofAllCopies all copies}.
 */
public final class RecordReadCoordination extends RecordRead {
  /** How long to wait for the value, or for more replicas, once a majority agrees. */
  private static final Duration STRAGGLER_WAIT = Duration.ofMillis(50);

  // These are negative, so that they cannot collide with the rounds of a nested read.
  private static final int STRAGGLER_TIMER_ID = -1;
  private static final int HEDGE_TIMER_ID = -2;
  private static final int HEADER_ROUND = -1;
  private static final int VALUE_ROUND = -2;

  private final List<Integer> replicas;
  private final Failures failures;
  private final ReplicaClocks clocks;
  private final Map<Integer, RecordCopy> copies = new LinkedHashMap<>(8);
  private Optional<Bytes> value = Optional.empty();
  private int askedCount;
  private boolean hasStragglerTimer;
  private boolean readsAllCopies;

  public RecordReadCoordination(Operation.RecordRead read, CoordinationContext context) {
    super(read, context);
    this.replicas = context.plan().order();
    this.failures = new Failures(replicas.size());
    this.clocks = new ReplicaClocks(context.quorum());
  }

  @Override
  protected void askFirst() {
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
    ReplicaRequest headerRequest = requestFor(read, Detail.HEADERS, Scope.LIVE);
    for (boolean needsValue = lacksValue(); askedCount < count; needsValue = false) {
      calls.ask(
          replicas.get(askedCount++),
          needsValue ? VALUE_ROUND : HEADER_ROUND,
          needsValue ? requestFor(read, Detail.FULL, Scope.LIVE) : headerRequest);
    }
  }

  private boolean lacksValue() {
    return read instanceof Operation.Get && value.isEmpty();
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (nested.onReply(call, reply) || readsAllCopies) {
      return;
    }
    Optional<RecordCopy> copy =
        RecordCopy.of(reply, call.round() == VALUE_ROUND ? Detail.FULL : Detail.HEADERS, context);
    if (copy.isEmpty()) {
      failures.add(reply);
    } else if (agreesWithAll(copy.get())) {
      copies.put(call.replica(), copy.get());
      clocks.add(call.replica(), copy.get().clockUnixMillis());
      value = value.or(copy.get()::value);
    } else {
      // If the client has its answer, this only repairs the replica.
      readAllCopies();
      return;
    }
    if (!calls.isAnswered()) {
      advance();
    }
  }

  private boolean agreesWithAll(RecordCopy copy) {
    for (RecordCopy other : copies.values()) {
      if (!copy.agreesWith(other)) {
        return false;
      }
    }
    return true;
  }

  private void advance() {
    boolean isLastReply = copies.size() + failures.count() == replicas.size();
    if (context.quorum().isReachedBy(copies.keySet())) {
      answerIfPossible();
    } else if (!failures.isQuorumPossible()) {
      refuse(failures.refusal());
    } else if (isLastReply) {
      readAllCopies(); // The quorum needs joiners.
    } else if (context.quorum().primary().isReachedBy(copies.keySet())) {
      startStragglerTimer();
    } else if (failures.count() > 0) {
      askUpTo(replicas.size());
    }
  }

  private void answerIfPossible() {
    RecordCopy agreed = mostExactCopy();
    QuorumRecord found =
        new QuorumRecord(
            agreed
                .header()
                .map(header ->
                    new StoredRecord(
                        header,
                        header.kind() == PayloadKind.VALUE
                            ? value.orElse(Bytes.empty())
                            : Bytes.empty())),
            agreed.mapHeader(),
            clocks.passed());
    boolean awaitsValue = lacksValue() && found.live().isPresent();
    if (awaitsValue && calls.outstanding(VALUE_ROUND) > 0) {
      startStragglerTimer();
    } else if (awaitsValue || found.isInDoubt(clocks)) {
      readAllCopies();
    } else {
      conclude(found);
    }
  }

  private RecordCopy mostExactCopy() {
    RecordCopy chosen = copies.values().iterator().next();
    for (RecordCopy copy : copies.values()) {
      chosen = chosen.isExact() ? chosen : copy;
    }
    return chosen;
  }

  private void startStragglerTimer() {
    if (!hasStragglerTimer) {
      hasStragglerTimer = true;
      calls.wakeAfter(STRAGGLER_TIMER_ID, STRAGGLER_WAIT);
    }
  }

  private void readAllCopies() {
    readsAllCopies = true;
    RecordRead whole = RecordRead.ofAllCopies(read, context);
    run(whole, unused -> conclude(whole.result()));
  }

  @Override
  protected void wakeUp(int timerId) {
    if (nested.wakeUp(timerId) || readsAllCopies || calls.isAnswered()) {
      return;
    }
    if (timerId == HEDGE_TIMER_ID) {
      askUpTo(replicas.size());
    } else {
      readAllCopies();
    }
  }
}
