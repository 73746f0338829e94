package network.wcn.domain.atomic.coordination;

import java.util.HashSet;
import java.util.Set;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.coordination.Coordination;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.PendingCalls;
import network.wcn.domain.replication.coordination.WriteCoordination;

/**
 * Sends a chosen log to all replicas, and succeeds once a quorum has stored its writes. Replicas of
 * the reference get those as plain writes, which do not count.
 *
 * <p>The reference gets no value of an earlier step, because it may have dropped the tombstone of a
 * later delete. Reads repair it instead.
 */
final class CommitRound extends Coordination {
  private static final int COMMITS = 0;
  private static final int PLAIN_WRITES = 1;

  private final ReplicaRequest.Commit commit;
  private final KeyLog log;
  private final boolean isEarlierStep;
  private final Set<Integer> holders = new HashSet<>();
  private Refusal refusal =
      Refusal.network("the record could not be written to a majority of its replicas");

  CommitRound(
      ReplicaRequest.Commit commit,
      KeyLog log,
      boolean isEarlierStep,
      CoordinationContext context) {
    super(context);
    this.commit = commit;
    this.log = log;
    this.isEarlierStep = isEarlierStep;
  }

  @Override
  protected void askFirst() {
    calls.askAll(context.quorum().replicas(), COMMITS, commit);
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == PLAIN_WRITES) {
      return;
    }
    if (reply.isStored()) {
      holders.add(call.replica());
    } else if (reply.answer().isPresent() && !context.isNative()) {
      log.writes().forEach((key, write) -> sendToReference(call.replica(), key, write));
    } else if (reply.isRefused(Refusal.Kind.LACKS_VALUE)) {
      refusal = Refusal.Kind.LACKS_VALUE.refusal();
    } else if (reply.isRefused(Refusal.Kind.DISK_FULL)
        && refusal.kind() != Refusal.Kind.LACKS_VALUE) {
      refusal = Refusal.diskFull();
    }
    if (context.quorum().isReachedBy(holders)) {
      calls.answer(WriteCoordination.DONE);
    } else if (calls.outstanding(COMMITS) == 0) {
      refuse(refusal);
    }
  }

  private void sendToReference(int replica, RecordKey key, StoredRecord write) {
    if (!isEarlierStep || write.header().kind() == PayloadKind.TOMBSTONE) {
      calls.ask(replica, PLAIN_WRITES, new ReplicaRequest.Repair(key, write));
    }
  }

  @Override
  protected void wakeUp(int timerId) {}
}
