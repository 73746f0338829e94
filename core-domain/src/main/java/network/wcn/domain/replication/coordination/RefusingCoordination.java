package network.wcn.domain.replication.coordination;

import network.wcn.domain.InvariantException;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;

/** Refuses an operation without asking any replica. */
final class RefusingCoordination extends Coordination {
  private final Refusal refusal;

  RefusingCoordination(Refusal refusal, CoordinationContext context) {
    super(context);
    this.refusal = refusal;
  }

  @Override
  void askFirst() {
    refuse(refusal);
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    throw new InvariantException("no replica was asked");
  }

  @Override
  void wakeUp(int timerId) {
    throw new InvariantException("no timer was set");
  }
}
