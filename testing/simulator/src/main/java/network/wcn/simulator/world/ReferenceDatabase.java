package network.wcn.simulator.world;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.maintenance.DiskBudget;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.handler.DiskAdmission;
import network.wcn.domain.replication.handler.ReplicaStep;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.wire.stored.StoredValue;

/**
 * Models how a database of the reference implementation differs from ours. It ignores trailers,
 * keeps one version for the value and the expiration, purges records as soon as they are deleted or
 * expired, and refuses every write on a full disk.
 */
final class ReferenceDatabase {
  private ReferenceDatabase() {}

  /** The reference's counterpart of our {@code ReplicaHandler}. */
  static ReplicaStep handle(StorageRequest message, StorageReads reads, long nowUnixSeconds) {
    return switch (message.operation()) {
      case Operation.Read read when !message.isExtension() ->
          new ReplicaStep.Respond(reads.answer(read, Optional.empty(), nowUnixSeconds));
      case Operation.Write write ->
          write
              .incoming()
              .<ReplicaStep>map(record ->
                  new ReplicaStep.Commit(
                      new ReplicaRequest.Write(write, /* allowsLongLifetime= */ true),
                      write.recordKey(),
                      record))
              .orElse(new ReplicaStep.Respond(StorageResponse.of(Answer.Done.INSTANCE)));
      case Operation.Read _, Operation.Extension _ ->
          new ReplicaStep.Respond(ReplicaMessages.NOT_UNDERSTOOD);
    };
  }

  static DiskAdmission.Verdict verdictAt(DiskBudget.Level level) {
    return level == DiskBudget.Level.ALL_WRITES
        ? DiskAdmission.Verdict.STORE
        : DiskAdmission.Verdict.REFUSE;
  }

  /** The greater version wins, and a change of the expiration raises the value's version. */
  static StoredRecord merge(StoredRecord stored, StoredRecord incoming) {
    RecordHeader header = incoming.header();
    if (!header.version().isAfter(stored.header().version())) {
      return stored;
    }
    if (header.kind() != PayloadKind.NONE || stored.header().kind() == PayloadKind.NONE) {
      return incoming;
    }
    RecordHeader raised =
        new RecordHeader(
            stored.header().kind(), header.version(), header.expiration(), header.version());
    return new StoredRecord(raised, stored.payload());
  }

  /**
   * Returns a record as our servers decode it from the reference's stored form. That has a payload
   * or none, whole seconds and one version, so a delete and a bare expiration look alike.
   */
  static StoredRecord asReceived(StoredRecord record) {
    RecordHeader header = record.header();
    StoredValue stored =
        new StoredValue(
            Optional.of(record.payload()).filter(_ -> header.kind() == PayloadKind.VALUE),
            header.expiration().unixSeconds(),
            OptionalLong.of(header.version().micros()),
            /* created= */ 0,
            /* detail= */ 0);
    return stored.record().orElseThrow();
  }

  /** Returns what a compaction leaves of a record. */
  static Optional<StoredRecord> compacted(StoredRecord record, long nowUnixSeconds) {
    return Optional.of(record).filter(stored -> stored.isLive(nowUnixSeconds));
  }
}
