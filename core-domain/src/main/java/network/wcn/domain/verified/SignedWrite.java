package network.wcn.domain.verified;

import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;

/**
 * Stores a record that has passed the {@link SignatureCheck}, unless the merge would undo a later
 * TTL change. Only the owner can sign a record that combines both. So in that case the database
 * returns its stored record, and the client merges the two.
 */
public record SignedWrite(RecordKey key, StoredRecord incoming) implements GuardedWrite {
  @Override
  public long sizeBytes() {
    return (long) key.sizeBytes() + incoming.payload().size();
  }

  @Override
  public Result decide(RecordReader stored) {
    return decide(stored.read(key));
  }

  Result decide(Optional<StoredRecord> stored) {
    Optional<StoredRecord> conflicting = stored.filter(this::mergeLosesTtlChange);
    if (conflicting.isEmpty()) {
      return new Result(Map.of(key, incoming), SignatureCheck.STORED);
    }
    ReplicaMetadata metadata =
        new ReplicaMetadata.OfRecord(
            conflicting.map(StoredRecord::header), conflicting.map(StoredRecord::payload));
    return new Result(
        Map.of(), new StorageResponse.Succeeded(Answer.Done.INSTANCE, Optional.of(metadata)));
  }

  private boolean mergeLosesTtlChange(StoredRecord existing) {
    Bytes kept = existing.merge(incoming).payload();
    return SignedRecord.lacksChange(kept, existing.payload())
        || SignedRecord.lacksChange(kept, incoming.payload());
  }

  /**
   * Returns the record that a database has returned instead of storing the write. Nothing is
   * verified.
   */
  static Optional<LiveRecord> conflictingRecordIn(ReplicaReply reply) {
    return reply
                instanceof
                ReplicaReply.Answered(StorageResponse.Succeeded(var unused, var metadata))
            && metadata.orElse(null) instanceof ReplicaMetadata.OfRecord record
        ? record
            .header()
            .flatMap(stored ->
                record
                    .hiddenPayload()
                    .map(bytes -> new LiveRecord(bytes, stored.expiration(), stored.version())))
        : Optional.empty();
  }
}
