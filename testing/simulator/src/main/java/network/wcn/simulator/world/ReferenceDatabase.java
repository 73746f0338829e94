package network.wcn.simulator.world;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.handler.DiskAdmission;
import network.wcn.domain.handler.ReplicaStep;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.wire.stored.StoredValue;

/**
 * Models how a database of the reference implementation differs from ours. It ignores trailers,
 * keeps one version for the value and the expiration, purges records as soon as they are deleted or
 * expired, and refuses every write on a full disk. {@code ReferenceModelTest} compares it with the
 * real one.
 */
final class ReferenceDatabase {
  private static final PageLimits UNLIMITED = new PageLimits(Integer.MAX_VALUE, Integer.MAX_VALUE);

  private ReferenceDatabase() {}

  /** The reference's counterpart of our {@code ReplicaHandler}. */
  static ReplicaStep handle(StorageRequest message, StorageReads reads, long nowUnixMillis) {
    return switch (message.operation()) {
      case Operation.HScan scan
          when Integer.toUnsignedLong(scan.count()) > PageLimits.MAX_ENTRIES_OF_REFERENCE ->
          new ReplicaStep.Respond(StorageResponse.of(Refusal.invalid("too many fields")));
      case Operation.Read read when !message.isExtension() ->
          new ReplicaStep.Respond(
              new StorageReads(reads.records(), UNLIMITED, reads.missing(), reads.isOverdue())
                  .answer(read, Optional.empty(), nowUnixMillis));
      case Operation.Write write ->
          write
              .incoming()
              .<ReplicaStep>map(record ->
                  new ReplicaStep.Commit(
                      new ReplicaRequest.Write(write, /* allowsLongLifetime= */ true),
                      write.recordKey(),
                      write instanceof Operation.Del
                          ? imported(record, nowUnixMillis / 1_000)
                          : record))
              .orElse(new ReplicaStep.Respond(StorageResponse.of(Answer.Done.INSTANCE)));
      case Operation.Read _, Operation.Extension _ ->
          new ReplicaStep.Respond(StorageResponse.of(new Answer.Expires(Optional.empty())));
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
   * Returns what a bulk transfer merges. Every record without a value is a delete, whose day counts
   * from its arrival.
   */
  static StoredRecord imported(StoredRecord record, long nowUnixSeconds) {
    RecordHeader header = record.header();
    if (header.kind() == PayloadKind.VALUE) {
      return StoredRecord.value(record.payload(), header.expiration(), header.version());
    }
    Expiration inADay = new Expiration(nowUnixSeconds + Retention.TOMBSTONE_TTL_SECONDS);
    return new StoredRecord(
        new RecordHeader(PayloadKind.TOMBSTONE, header.version(), inADay, header.version()),
        Bytes.empty());
  }

  /** Returns what is stored and sent, in which a delete and a bare expiration look alike. */
  static StoredValue storedForm(StoredRecord record) {
    RecordHeader header = record.header();
    return new StoredValue(
        Optional.of(record.payload()).filter(_ -> header.kind() == PayloadKind.VALUE),
        header.expiration().unixSeconds(),
        OptionalLong.of(header.version().micros()),
        /* created= */ 0,
        /* detail= */ 0);
  }

  /** Returns what a compaction leaves of a record. */
  static Optional<StoredRecord> compacted(StoredRecord record, long nowUnixSeconds) {
    return Optional.of(record).filter(stored -> stored.isLive(nowUnixSeconds));
  }
}
