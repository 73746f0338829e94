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
 * @param stateKey where the promise and the log are stored
 * @see "docs/internals/atomic-keys.md#updates"
 */
public record KeyAcceptor(
    ReplicaRequest.KeyPaxos request,
    StorageReads database,
    long clockUnixMillis,
    RecordKey stateKey)
    implements GuardedWrite {
  /**
   * How many deleted or expired fields a scan may skip. A scan delays all writes of the database.
   * The coordinator does longer scans itself.
   */
  static final int MAX_DEAD_FIELDS = 2_048;

  public KeyAcceptor(ReplicaRequest.KeyPaxos request, StorageReads database, long clockUnixMillis) {
    this(request, database, clockUnixMillis, KeyLog.stateKey(request.key()));
  }

  @Override
  public long sizeBytes() {
    long logBytes =
        switch (request) {
          case ReplicaRequest.PrepareKey unused -> 0;
          // A commit stores each write twice: in the log, and in its record.
          case ReplicaRequest.AcceptKey accept ->
              (accept.completesQuorum() ? 2L : 1L) * accept.log().size();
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
    return switch (request) {
      case ReplicaRequest.CommitKey commit -> commit(commit.log());
      case ReplicaRequest.AcceptKey accept -> rejection(stored).orElseGet(() -> accept(accept));
      case ReplicaRequest.PrepareKey prepare ->
          rejection(stored)
              .orElseGet(
                  () -> prepare(prepare, new BatchReader(database.records(), stored, changed)));
    };
  }

  /**
   * Dates a promise by the time at which it is stored. Until then, a read sees no open ballot, and
   * may report a record as expired. An update with an earlier time could still renew that record.
   */
  @Override
  public StorageResponse onceStored(StorageResponse decided, long storedUnixMillis) {
    return decided instanceof StorageResponse.Succeeded succeeded
            && succeeded.metadata().orElse(null) instanceof ReplicaMetadata.KeyPromise promise
        ? ReplicaMessages.reply(
            new ReplicaMetadata.KeyPromise(
                promise.vote(),
                promise.holds(),
                promise.view(),
                promise.recordLogs(),
                storedUnixMillis))
        : decided;
  }

  private Optional<Result> rejection(Function<RecordKey, Optional<StoredRecord>> stored) {
    return stored
        .apply(stateKey)
        .map(state -> state.header().version())
        .filter(promised ->
            Acceptor.isOutbid(
                request.ballot(), promised, request instanceof ReplicaRequest.AcceptKey))
        .map(promised -> new Result(Map.of(), Acceptor.plainVote(promised, isComplete())));
  }

  private boolean isComplete() {
    return database.isComplete(stateKey);
  }

  private Result prepare(ReplicaRequest.PrepareKey prepare, RecordReader records) {
    RecordVersion ballot = prepare.ballot();
    return new Result(
        Map.of(stateKey, StoredRecord.bareExpiration(Acceptor.expirationOf(ballot), ballot)),
        ReplicaMessages.reply(promise(prepare, records)));
  }

  /**
   * The vote of a replica that may have lost its promises does not count, so it chooses nothing.
   */
  private Result accept(ReplicaRequest.AcceptKey accept) {
    boolean isComplete = isComplete();
    return accept.completesQuorum() && isComplete
        ? commit(accept.log())
        : new Result(
            Map.of(stateKey, stateOf(accept.log())),
            Acceptor.plainVote(RecordVersion.NONE, isComplete));
  }

  private StoredRecord stateOf(Bytes log) {
    return StoredRecord.value(log, Acceptor.expirationOf(request.ballot()), request.ballot());
  }

  /**
   * Stores the writes in one batch with their log, which lets readers check that none is missing.
   */
  private Result commit(Bytes encodedLog) {
    Optional<KeyLog> log = KeyLogFormat.decode(request.key(), encodedLog);
    if (log.isEmpty()) {
      return new Result(Map.of(), StorageResponse.of(Refusal.invalid("the log is unreadable")));
    }
    Map<RecordKey, StoredRecord> incoming = new LinkedHashMap<>(log.get().writes());
    incoming.put(stateKey, stateOf(encodedLog));
    return new Result(incoming, ReplicaMessages.COMMITTED);
  }

  private ReplicaMetadata.KeyPromise promise(
      ReplicaRequest.PrepareKey prepare, RecordReader records) {
    KeySelection selection = prepare.selection();
    Optional<StoredRecord> state = records.read(stateKey);
    long viewUnixMillis = prepare.viewUnixMillis();
    long now = viewUnixMillis / 1_000;
    long logBytes = state.map(record -> record.payload().size()).orElse(0);
    return new ReplicaMetadata.KeyPromise(
        new ReplicaMetadata.Vote(RecordVersion.NONE, isComplete(), state, Optional.empty()),
        statusOf(selection.key(), unused -> state, records::readHeader, now).holds(),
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
