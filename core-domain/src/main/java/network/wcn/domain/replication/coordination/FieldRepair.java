package network.wcn.domain.replication.coordination;

import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;

/**
 * Reads a field that replicas store differently, in order to repair it. The map's TTL is ignored.
 *
 * <p>If a delete of the map hides the field, all replicas answer alike, and read repair does
 * nothing. A replica that has missed the purge would keep the value, and show it once the header is
 * gone. So all replicas get the tombstone that the header stands for.
 */
final class FieldRepair extends ParentCoordination {
  private final RecordKey.Field field;

  FieldRepair(RecordKey.Field field, CoordinationContext context) {
    super(context);
    this.field = field;
  }

  @Override
  void askFirst() {
    MapHeaderAgreement read =
        MapHeaderAgreement.ofStored(
            field.map(),
            context,
            () -> new RecordReadCoordination(new Operation.Get(field), context));
    nested.begin(read, response -> onRead(response, read.storedClearedAt()));
  }

  private void onRead(StorageResponse response, RecordVersion clearedAt) {
    if (response instanceof StorageResponse.Succeeded(Answer.Found(var found), var unused)
        && found.isEmpty()
        && !clearedAt.isNone()) {
      calls.askAll(
          context.quorum().replicas(),
          PendingCalls.Purpose.REPAIR,
          calls.newRound(),
          new ReplicaRequest.Repair(field, StoredRecord.tombstone(clearedAt)));
    }
    calls.answer(response);
  }
}
