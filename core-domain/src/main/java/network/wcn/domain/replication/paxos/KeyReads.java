package network.wcn.domain.replication.paxos;

import java.util.List;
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
 * and after them, and tells the coordinator whether an update may be half visible. A
 * compare-and-set leaves no trace in that log, so the replica also checks that the records have not
 * changed.
 *
 * @see "docs/internals/atomic-keys.md#reads"
 */
public final class KeyReads {
  private static final int MAX_ATTEMPTS = 3;

  /** Covers no selection, so the coordinator uses other replicas or reads under a ballot. */
  private static final KeyView NO_VIEW =
      new KeyView(
          Optional.empty(), List.of(), List.of(), KeyView.End.GAVE_UP, /* skippedHash= */ 0);

  private KeyReads() {}

  /** Returns the replica's response. */
  public static StorageResponse answer(
      ReplicaRequest.ReadKey request, StorageReads database, long clockUnixMillis) {
    KeySelection selection = request.selection();
    if (!database.isComplete(selection.single())) {
      return StorageResponse.of(Refusal.refilling());
    }
    RecordReader records = database.records();
    RecordKey stateKey = KeyLog.stateKey(selection.key());
    long now = request.nowUnixSeconds();
    for (int attempt = 1; ; attempt++) {
      Optional<StoredRecord> state = records.read(stateKey);
      Optional<KeyLog> log = KeyLog.of(selection.key(), state, now);
      // If all of the log's writes are stored before the read, the read sees all of them.
      boolean wereAllStored =
          log.filter(keyLog ->
                  keyLog.affects(selection, selection.scans())
                      && keyLog.heldBy(records::readHeader) == LogStatus.Holds.ALL)
              .isPresent();
      KeyViewReader reader =
          new KeyViewReader(
              selection,
              request.detail(),
              now,
              ReplicaTime.of(clockUnixMillis, now),
              database.limits().maxCounted());
      boolean hasOpenBallot =
          Acceptor.statusOf(state.map(StoredRecord::header), LogStatus.Holds.ALL, now)
              .hasOpenBallot();
      if (hasOpenBallot
          || (!wereAllStored && log.filter(keyLog -> !keyLog.writes().isEmpty()).isPresent())) {
        reader.expectRenewals();
      }
      Optional<KeyView> view = reader.read(records, RequestLimits.MAX_RECORD_BYTES);
      if (view.isEmpty()) {
        return StorageResponse.of(Refusal.Kind.KEY_TOO_LARGE.refusal());
      }
      LogStatus.Holds holds =
          wereAllStored ? LogStatus.Holds.ALL : holdsAfter(log, selection, view.get(), records);
      Optional<RecordHeader> stateAfterRead = records.readHeader(stateKey);
      boolean isStable =
          acceptedBallotOf(stateAfterRead)
              .equals(acceptedBallotOf(state.map(StoredRecord::header)));
      boolean wasOneState = reader.wasOneState(records);
      if ((isStable && wasOneState) || attempt == MAX_ATTEMPTS) {
        LogStatus status =
            Acceptor.statusOf(stateAfterRead, isStable ? holds : LogStatus.Holds.SOME, now);
        return ReplicaMessages.reply(
            new ReplicaMetadata.OfKey(wasOneState ? view.get() : NO_VIEW, status, clockUnixMillis));
      }
    }
  }

  /**
   * Checks the log's writes after the read. If all are missing then, all were missing during the
   * read.
   *
   * <p>Writes that the read cannot see count as missing, so that the coordinator knows of their
   * update. It may depend on a record that has expired since.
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

  private static RecordVersion acceptedBallotOf(Optional<RecordHeader> state) {
    return state.map(RecordHeader::payloadVersion).orElse(RecordVersion.NONE);
  }
}
