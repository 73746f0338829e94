package network.wcn.domain.replication.coordination;

import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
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
 * @see "docs/internals/consistency.md#expired-records"
 */
final class SetExpCoordination extends ParentCoordination {

  private final Operation.SetExp change;

  SetExpCoordination(Operation.SetExp change, CoordinationContext context) {
    super(context);
    this.change = change;
  }

  @Override
  void askFirst() {
    nested.begin(Coordination.of(new Operation.GetExp(change.recordKey()), context), this::onRead);
  }

  private void onRead(StorageResponse response) {
    if (response instanceof StorageResponse.Succeeded(Answer.Expires(var expiration), var unused)) {
      writeIfLive(expiration.isPresent());
    } else {
      calls.answer(response);
    }
  }

  private void writeIfLive(boolean isLive) {
    if (isLive) {
      nested.begin(new WriteCoordination(change, context), calls::answer);
    } else {
      calls.answer(WriteCoordination.DONE);
    }
  }
}
