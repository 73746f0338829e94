package network.wcn.domain.replication.coordination;

import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;

/**
 * A coordination that runs others as its steps. One that also has calls or timers of its own
 * overrides the methods that receive them.
 */
abstract sealed class ParentCoordination extends Coordination
    permits OverwritingCoordination,
        SetExpCoordination,
        MapHeaderAgreement,
        FieldRepair,
        NoteReadCoordination,
        ConversionCoordination,
        Proposer,
        KeyReadCoordination,
        KeyReadWithoutBallot,
        NearestReadCoordination {

  final NestedCoordinations nested = new NestedCoordinations(calls);

  ParentCoordination(CoordinationContext context) {
    super(context);
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    boolean unused = nested.onReply(call, reply);
  }

  @Override
  void wakeUp(int timerId) {
    boolean unused = nested.wakeUp(timerId);
  }

  @Override
  void refuse(Refusal refusal) {
    super.refuse(refusal);
    nested.stop(refusal);
  }
}
