package network.wcn.domain.handler;

import java.util.Map;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.StorageResponse;

/** Stores a TTL change together with the value that it is for, or refuses it beside any other. */
record Renewal(RecordKey key, StoredRecord change) implements GuardedWrite {
  @Override
  public long sizeBytes() {
    return key.sizeBytes();
  }

  @Override
  public Result decide(RecordReader stored) {
    return change
        .completedBy(() -> stored.read(key))
        .filter(whole -> whole.header().payloadVersion().equals(change.header().payloadVersion()))
        .map(whole -> new Result(Map.of(key, whole), StorageResponse.of(Answer.Done.INSTANCE)))
        .orElseGet(
            () -> new Result(Map.of(), StorageResponse.of(Refusal.Kind.LACKS_VALUE.refusal())));
  }
}
