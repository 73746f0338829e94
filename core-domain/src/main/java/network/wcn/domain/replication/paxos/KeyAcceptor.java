package network.wcn.domain.replication.paxos;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * The Paxos acceptor of an atomic key update. It follows the rules of {@link Acceptor} and stores
 * its state in the same way, with a {@link KeyLog} as the payload.
 *
 * @param clockUnixMillis the database's time
 * @see "docs/internals/atomic-keys.md#updates"
 */
public record KeyAcceptor(
    ReplicaRequest.KeyPaxos request, StorageReads database, long clockUnixMillis)
    implements GuardedWrite {
  /**
   * How many deleted or expired fields a scan may skip. A scan delays all writes of the database.
   * The coordinator does longer scans itself.
   */
  static final int MAX_DEAD_FIELDS = 2_048;

  @Override
  public long sizeBytes() {
    long logBytes =
        switch (request) {
          case ReplicaRequest.PrepareKey unused -> 0;
          case ReplicaRequest.AcceptKey accept -> accept.log().size();
          // A commit stores each write twice: in the log, and in its record.
          case ReplicaRequest.CommitKey commit -> 2L * commit.log().size();
        };
    return request.key().key().size() + logBytes;
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored) {
    return decide(stored, Set.of());
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored, Set<RecordKey> changed) {
    RecordReader records = new BatchReader(database.records(), stored, changed);
    RecordKey stateKey = KeyLog.stateKey(request.key());
    RecordVersion promised =
        records.readHeader(stateKey).map(RecordHeader::version).orElse(RecordVersion.NONE);
    RecordVersion ballot = request.ballot();
    boolean isComplete = database.isComplete(stateKey);
    return switch (request) {
      case ReplicaRequest.CommitKey commit -> commit(commit);
      case ReplicaRequest.KeyPaxos vote
          when Acceptor.isOutbid(ballot, promised, vote instanceof ReplicaRequest.AcceptKey) ->
          new Result(Map.of(), Acceptor.plainVote(promised, isComplete));
      case ReplicaRequest.AcceptKey accept ->
          new Result(
              Map.of(stateKey, stateOf(accept.log())),
              Acceptor.plainVote(RecordVersion.NONE, isComplete));
      case ReplicaRequest.PrepareKey prepare ->
          new Result(
              Map.of(stateKey, StoredRecord.bareExpiration(Acceptor.expirationOf(ballot), ballot)),
              ReplicaMessages.reply(promise(prepare, records, isComplete)));
    };
  }

  private StoredRecord stateOf(Bytes log) {
    return StoredRecord.value(log, Acceptor.expirationOf(request.ballot()), request.ballot());
  }

  /**
   * Stores the writes in one batch with their log, which lets readers check that none is missing.
   */
  private Result commit(ReplicaRequest.CommitKey commit) {
    Optional<KeyLog> log = KeyLogFormat.decode(commit.key(), commit.log());
    if (log.isEmpty()) {
      return new Result(Map.of(), StorageResponse.of(Refusal.invalid("the log is unreadable")));
    }
    Map<RecordKey, StoredRecord> incoming = new LinkedHashMap<>(log.get().writes());
    incoming.put(KeyLog.stateKey(commit.key()), stateOf(commit.log()));
    return new Result(incoming, ReplicaMessages.COMMITTED);
  }

  private ReplicaMetadata.KeyPromise promise(
      ReplicaRequest.PrepareKey prepare, RecordReader records, boolean isComplete) {
    KeySelection selection = prepare.selection();
    Optional<StoredRecord> state = records.read(KeyLog.stateKey(selection.key()));
    long viewUnixMillis = prepare.viewUnixMillis();
    long now = viewUnixMillis / 1_000;
    long logBytes = state.map(record -> record.payload().size()).orElse(0);
    return new ReplicaMetadata.KeyPromise(
        new ReplicaMetadata.Vote(RecordVersion.NONE, isComplete, state, Optional.empty()),
        statusOf(selection.key(), records::read, records::readHeader, now).holds(),
        view(
            selection,
            prepare.detail(),
            viewUnixMillis,
            records,
            RequestLimits.MAX_RECORD_BYTES - logBytes),
        selection.named().stream().map(key -> Acceptor.statusOf(key, records::read, now)).toList(),
        clockUnixMillis);
  }

  private static Optional<KeyView> view(
      KeySelection selection,
      Detail detail,
      long viewUnixMillis,
      RecordReader records,
      long maxBytes) {
    return new KeyViewReader(
            selection, detail, viewUnixMillis / 1_000, viewUnixMillis, MAX_DEAD_FIELDS)
        .read(records, maxBytes);
  }

  /** Returns the status of a key's log at this replica. */
  static LogStatus statusOf(
      MapKey key,
      Function<RecordKey, Optional<StoredRecord>> stored,
      Function<RecordKey, Optional<RecordHeader>> headers,
      long nowUnixSeconds) {
    Optional<StoredRecord> state = stored.apply(KeyLog.stateKey(key));
    LogStatus.Holds holds =
        KeyLog.of(key, state, nowUnixSeconds)
            .map(log -> log.heldBy(headers))
            .orElse(LogStatus.Holds.SOME);
    return Acceptor.statusOf(state.map(StoredRecord::header), holds, nowUnixSeconds);
  }
}
