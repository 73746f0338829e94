package network.wcn.domain.replication.coordination;

import java.util.List;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;

/**
 * Coordinates {@code set_exp} and {@code hset_exp}: reads the expiration from a quorum, and writes
 * the new one only if the record is live. Otherwise nothing is written and the client hears that
 * all is done. So a keep-alive that comes too late does not revive a session.
 *
 * <p>The replicas cannot decide this. One that missed an earlier change takes a live record for
 * expired, and if it dropped the new change too, the order of arrival would matter. As it is, they
 * merge whatever they get, and become equal.
 *
 * @see "docs/internals/consistency.md#expired-records"
 */
final class SetExpCoordination extends Coordination {
  private final Coordination read;
  private final Coordination write;

  SetExpCoordination(Operation.SetExp change, CoordinationContext context) {
    super(context);
    this.read = new RecordReadCoordination(new Operation.GetExp(change.recordKey()), context);
    this.write = new WriteCoordination(change, context);
  }

  @Override
  void askFirst() {
    passOn(Purpose.CHECK, read.begin());
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    Coordination step = call.purpose() == Purpose.CHECK ? read : write;
    passOn(call.purpose(), step.onReply(call.round(), reply));
  }

  @Override
  void wakeUp(int wake) {
    passOn(Purpose.CHECK, read.onWake(wake)); // A write sets no timer.
  }

  /**
   * Makes the effects of a step our own. A call's round keeps the number that the step gave it.
   *
   * @param step {@code CHECK} for the read, whose repairs go on beside the write; else the write
   */
  private void passOn(Purpose step, List<CoordinatorEffect> effects) {
    for (CoordinatorEffect effect : effects) {
      switch (effect) {
        case CoordinatorEffect.Ask(int call, int replica, var request, _) ->
            calls.ask(replica, step, call, request);
        case CoordinatorEffect.WakeAfter(int wake, var delay) -> calls.wakeAfter(wake, delay);
        case CoordinatorEffect.Answer(
                StorageResponse.Succeeded(Answer.Expires(var expiration), _)) ->
            writeIfLive(expiration.isPresent());
        case CoordinatorEffect.Answer(var response) -> calls.answer(response);
      }
    }
  }

  private void writeIfLive(boolean isLive) {
    if (!isLive) {
      calls.answer(WriteCoordination.DONE);
    } else if (!calls.isAnswered()) {
      passOn(Purpose.QUERY, write.begin());
    }
  }
}
