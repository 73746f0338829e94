package network.wcn.domain.replication.coordination;

import java.util.List;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;

/**
 * Coordinates {@code set_exp} and {@code hset_exp}: reads the expiration from a quorum, and writes
 * the new one only if the record is live. Otherwise it writes nothing and still reports success. So
 * a late keep-alive does not revive an expired record.
 *
 * <p>A replica cannot make this check itself. After missing an earlier TTL change, it may consider
 * a live record expired. If it then ignored the new change, the result would depend on the order of
 * arrival. Replicas therefore merge every change that they get, and converge.
 *
 * @see "docs/internals/consistency.md#expired-records"
 */
final class SetExpCoordination extends Coordination {

  /** The purpose of a call identifies its step. The read's repairs continue during the write. */
  private static final Purpose READ_STEP = Purpose.CHECK;

  private static final Purpose WRITE_STEP = Purpose.QUERY;

  private final Coordination read;
  private final Coordination write;

  SetExpCoordination(Operation.SetExp change, CoordinationContext context) {
    super(context);

    this.read = Coordination.of(new Operation.GetExp(change.recordKey()), context);
    this.write = new WriteCoordination(change, context);
  }

  @Override
  void askFirst() {
    forwardEffects(READ_STEP, read.begin());
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    Coordination step = call.purpose() == READ_STEP ? read : write;
    forwardEffects(call.purpose(), step.onReply(call.round(), reply));
  }

  @Override
  void wakeUp(int timerId) {
    forwardEffects(READ_STEP, read.onWake(timerId)); // A write sets no timer.
  }

  /** Forwards the effects of a step. A call's number within the step is stored as its round. */
  private void forwardEffects(Purpose step, List<CoordinatorEffect> effects) {
    for (CoordinatorEffect effect : effects) {
      switch (effect) {
        case CoordinatorEffect.Ask(int call, int replica, var request, var unused) ->
            calls.ask(replica, step, call, request);
        case CoordinatorEffect.WakeAfter(int timerId, var delay) -> calls.wakeAfter(timerId, delay);
        case CoordinatorEffect.Answer(
                StorageResponse.Succeeded(Answer.Expires(var expiration), var unused)) ->
            writeIfLive(expiration.isPresent());
        case CoordinatorEffect.Answer(var response) -> calls.answer(response);
      }
    }
  }

  private void writeIfLive(boolean isLive) {
    if (!isLive) {
      calls.answer(WriteCoordination.DONE);
    } else if (!calls.isAnswered()) {

      forwardEffects(WRITE_STEP, write.begin());
    }
  }
}
