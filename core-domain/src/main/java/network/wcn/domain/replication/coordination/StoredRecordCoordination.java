package network.wcn.domain.replication.coordination;

import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.domain.InvariantException;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;

/**
 * Reads one record with its whole header, even if it is deleted or expired, as a step of another
 * coordination.
 */
final class StoredRecordCoordination extends Coordination {
  private final ReferenceReplies referenceReplies;
  private final MergedRecordRead read;

  /**
   * Prepares the read.
   *
   * @param referenceReplies knows the copies that some replicas have already returned
   * @param whenRead gets the record just before this coordination answers
   */
  StoredRecordCoordination(
      RecordKey key,
      ReferenceReplies referenceReplies,
      CoordinationContext context,
      Consumer<Optional<StoredRecord>> whenRead) {
    super(context);
    this.referenceReplies = referenceReplies;
    this.read =
        new MergedRecordRead(
            key,
            calls,
            record -> {
              whenRead.accept(referenceReplies.withHiddenDeletes(record, context.nowUnixSeconds()));
              calls.answer(StorageResponse.of(Answer.Done.INSTANCE));
            },
            this::refuse);
  }

  @Override
  void askFirst() {
    read.begin();
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    read.onReply(call, referenceReplies.check(call.replica(), reply.withoutMapHeader()));
  }

  @Override
  void wakeUp(int timerId) {
    throw new InvariantException("a merged read sets no timer");
  }
}
