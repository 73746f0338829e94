package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;

/**
 * Coordinates {@code set_exp} and {@code hset_exp}: reads the expiration from a quorum, and writes
 * the new one only if the record is live. Otherwise it writes nothing and still reports success. So
 * a late keep-alive does not revive an expired record.
 *
 * <p>A replica cannot make this check itself. After missing an earlier TTL change, it may consider
 * a live record expired. If it then ignored the new change, the result would depend on the order of
 * arrival. Replicas therefore merge every change that they get, and converge.
 *
 * <p>Success needs one quorum that has both the value and its new expiration. If A and B had the
 * value, and A and C the expiration, B's copy would expire, and a majority would lack the value.
 * Usually the replicas that agreed on the read also acknowledge the write. Otherwise the record is
 * read once more, and read repair brings the two together.
 *
 * @see "docs/internals/consistency.md#expired-records"
 */
final class SetExpCoordination extends ParentCoordination {
  /** How long to wait for the holders' acknowledgements, once other replicas have made a quorum. */
  private static final Duration HOLDER_WAIT = Duration.ofMillis(50);

  private static final int HOLDER_TIMER_ID = -1;

  private final Operation.SetExp change;

  /** The replicas that are known to have the value. */
  private Set<Integer> holders = Set.of();

  private final Set<Integer> acknowledgingHolders = new HashSet<>();

  SetExpCoordination(Operation.SetExp change, CoordinationContext context) {
    super(context);
    this.change = change;
  }

  @Override
  void askFirst() {
    nested.begin(Coordination.of(new Operation.GetExp(change.recordKey()), context), new Read());
  }

  /** Reads the expiration, and finds out which replicas agree on the record. */
  private final class Read implements NestedCoordinations.Listener {
    private final Set<Integer> repliers = new HashSet<>();
    private boolean haveAllAgreed = true;

    @Override
    public ReplicaReply onReply(CoordinatorEffect.Ask ask, ReplicaReply reply) {
      // The read sends other requests only if replicas differ.
      haveAllAgreed &=
          ask.request() instanceof ReplicaRequest.Read read
              && read.operation() instanceof Operation.GetExp;
      if (reply instanceof ReplicaReply.Answered(StorageResponse.Succeeded unused)) {
        repliers.add(ask.replica());
      }
      return reply;
    }

    @Override
    public void onAnswer(StorageResponse response) {
      holders = haveAllAgreed ? Set.copyOf(repliers) : Set.of();
      if (response
          instanceof StorageResponse.Succeeded(Answer.Expires(var expiration), var unused)) {
        writeIfLive(expiration.isPresent());
      } else {
        calls.answer(response);
      }
    }
  }

  private void writeIfLive(boolean isLive) {
    if (isLive) {
      nested.begin(new WriteCoordination(change, context), new Write());
    } else {
      calls.answer(WriteCoordination.DONE);
    }
  }

  private final class Write implements NestedCoordinations.Listener {
    @Override
    public ReplicaReply onReply(CoordinatorEffect.Ask ask, ReplicaReply reply) {
      if (reply.isDone() && holders.contains(ask.replica())) {
        acknowledgingHolders.add(ask.replica());
      }
      if (context.quorum().isReachedBy(acknowledgingHolders)) {
        calls.answer(WriteCoordination.DONE);
      }
      return reply;
    }

    @Override
    public void onAnswer(StorageResponse response) {
      if (response instanceof StorageResponse.Refused) {
        calls.answer(response);
      } else if (holders.isEmpty()) {
        readAgain();
      } else {
        calls.wakeAfter(HOLDER_TIMER_ID, HOLDER_WAIT);
      }
    }
  }

  @Override
  void wakeUp(int timerId) {
    if (!nested.wakeUp(timerId) && !calls.isAnswered()) {
      readAgain();
    }
  }

  private void readAgain() {
    nested.begin(
        Coordination.of(new Operation.Get(change.recordKey()), context), this::onSecondRead);
  }

  /** A read whose repair is refused by full disks may return the record without the change. */
  private void onSecondRead(StorageResponse response) {
    if (!(response instanceof StorageResponse.Succeeded(Answer.Found(var found), var unused))) {
      calls.answer(response);
    } else if (found.filter(live -> change.version().isAfter(live.version())).isPresent()) {
      calls.answer(StorageResponse.of(Refusal.diskFull()));
    } else {
      calls.answer(WriteCoordination.DONE);
    }
  }
}
