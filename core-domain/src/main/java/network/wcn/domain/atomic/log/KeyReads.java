package network.wcn.domain.atomic.log;

import java.util.Optional;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * Answers an atomic read of a key at one replica, without a ballot and without writing.
 *
 * <p>The store cannot read several records atomically. So the replica reads the key's log before
 * and after them, and tells the coordinator whether an update may be half visible.
 */
public final class KeyReads {
  private static final int MAX_ATTEMPTS = 3;

  private KeyReads() {}

  /** Returns the replica's response. */
  public static StorageResponse answer(
      ReplicaRequest.ReadKey request, StorageReads database, long clockUnixMillis) {
    KeySelection selection = request.selection();
    if (!database.isComplete(selection.key())) {
      return StorageResponse.of(Refusal.refilling());
    }
    RecordReader records = database.records();
    RecordKey stateKey = KeyLog.stateKey(selection.key());
    long now = request.viewUnixMillis() / 1_000;
    long gcHorizonSeconds = database.gcHorizonSeconds().getAsLong();
    RecordVersion lapsedBefore = KeyLog.lapsedBefore(Optional.empty(), gcHorizonSeconds, now);
    for (int attempt = 1; ; attempt++) {
      Optional<StoredRecord> state = records.read(stateKey);
      boolean mayBeOpen =
          state.filter(record -> !lapsedBefore.isAfter(record.header().version())).isPresent();
      Optional<KeyLog> log = KeyLog.of(selection.key(), KeyLog.encodedIn(state), now, mayBeOpen);
      // If all of the log's writes are stored before the read, the read sees all of them.
      boolean wereAllStored =
          log.filter(known ->
                  known.affects(selection, selection.scans())
                      && known.heldBy(records::readHeader) == LogStatus.Holds.ALL)
              .isPresent();
      Optional<KeyView> view =
          new KeyViewReader(
                  selection,
                  request.detail(),
                  request.viewUnixMillis(),
                  gcHorizonSeconds,
                  database.limits().maxCounted())
              .read(records, RequestLimits.MAX_RECORD_BYTES);
      if (view.isEmpty()) {
        return StorageResponse.of(Refusal.Kind.KEY_TOO_LARGE.refusal());
      }
      LogStatus.Holds holds =
          wereAllStored ? LogStatus.Holds.ALL : holdsAfter(log, selection, view.get(), records);
      Optional<RecordHeader> stateAfterRead = records.readHeader(stateKey);
      boolean isStable = stateAfterRead.equals(state.map(StoredRecord::header));
      if (isStable || attempt == MAX_ATTEMPTS) {
        // An expired or lapsed log counts as none, because its writes are too old to be committed.
        RecordVersion accepted =
            stateAfterRead
                .filter(header ->
                    !isStable || (mayBeOpen && header.isLiveAtMillis(request.viewUnixMillis())))
                .map(RecordHeader::payloadVersion)
                .orElse(RecordVersion.NONE);
        LogStatus status =
            new LogStatus(
                accepted,
                isStable ? holds : LogStatus.Holds.SOME,
                log.orElse(KeyLog.EMPTY).decidedAtMillis());
        return ReplicaMessages.reply(
            new ReplicaMetadata.OfKey(view.get(), status, clockUnixMillis));
      }
    }
  }

  /**
   * Checks the log's writes after the read. If all are missing then, all were missing during the
   * read. Writes that the read cannot see count as missing.
   */
  private static LogStatus.Holds holdsAfter(
      Optional<KeyLog> log, KeySelection selection, KeyView view, RecordReader records) {
    if (log.isEmpty()) {
      return LogStatus.Holds.SOME;
    }
    if (log.get().writes().isEmpty()) {
      return LogStatus.Holds.UNRELATED;
    }
    boolean hasScanned = view.end() != KeyView.End.ENOUGH || !view.leading().isEmpty();
    return !log.get().affects(selection, hasScanned)
            || log.get().heldBy(records::readHeader) == LogStatus.Holds.NONE
        ? LogStatus.Holds.NONE
        : LogStatus.Holds.SOME;
  }
}
