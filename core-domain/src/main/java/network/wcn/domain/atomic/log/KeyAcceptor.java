package network.wcn.domain.atomic.log;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * The Paxos acceptor of a key: one replica's response to a prepare, accept or commit request.
 *
 * <p>It promises a ballot only if that is higher than every ballot it has promised or accepted, so
 * at most one proposer gets a quorum of promises for a ballot. It accepts a log only if it has
 * promised no higher ballot, so a proposer that was overtaken cannot get its log chosen afterwards.
 * As a {@link GuardedWrite}, each step is atomic and is on disk before the reply is sent.
 *
 * <p>The promise and the log are two ordinary records in the key's shard, with their ballots as
 * versions. So migrations and rebuilds copy them, and keep the highest of each.
 *
 * @param clockUnixMillis the database's time
 */
public record KeyAcceptor(ReplicaRequest.Paxos request, StorageReads database, long clockUnixMillis)
    implements GuardedWrite {
  /**
   * How many dead fields a scan may skip. It delays all writes of the database, so the coordinator
   * does longer ones.
   */
  static final int MAX_DEAD_FIELDS = 2_048;

  @Override
  public long sizeBytes() {
    long logBytes =
        switch (request) {
          case ReplicaRequest.Prepare unused -> 0;
          // A commit stores each write twice: in the log, and in its record.
          case ReplicaRequest.Accept accept ->
              (accept.completesQuorum() ? 2L : 1L) * accept.log().size();
          case ReplicaRequest.Commit commit -> 2L * commit.log().size();
        };
    return request.key().key().size() + logBytes;
  }

  @Override
  public Result decide(RecordReader stored) {
    if (request instanceof ReplicaRequest.Commit commit) {
      return commit(commit.log(), stored);
    }
    Optional<StoredRecord> state = stored.read(KeyLog.stateKey(request.key()));
    RecordVersion promised = promised(request.key(), state, stored);
    if (request instanceof ReplicaRequest.Accept accept) {
      return promised.isAfter(accept.ballot())
          ? new Result(Map.of(), vote(promised, Optional.empty()))
          : accept(accept, stored);
    }
    return request.ballot().isAfter(promised)
        ? promise((ReplicaRequest.Prepare) request, state, stored)
        : new Result(Map.of(), vote(promised, Optional.empty()));
  }

  /** Returns the highest ballot that has been promised or accepted, given the record of the log. */
  static RecordVersion promised(MapKey key, Optional<StoredRecord> state, RecordReader stored) {
    return StoredRecord.versionOf(state)
        .max(StoredRecord.versionOf(stored.read(KeyLog.promiseKey(key))));
  }

  private StorageResponse vote(RecordVersion outbidBy, Optional<ReplicaMetadata.Promise> promise) {
    return ReplicaMessages.reply(
        new ReplicaMetadata.Vote(outbidBy, database.isComplete(request.key()), promise));
  }

  private Result promise(
      ReplicaRequest.Prepare prepare, Optional<StoredRecord> state, RecordReader records) {
    MapKey key = prepare.key();
    Optional<Bytes> encoded = KeyLog.encodedIn(state);
    Optional<KeyLog> log =
        encoded.isEmpty() ? Optional.of(KeyLog.EMPTY) : KeyLogFormat.decode(key, encoded.get());
    long gcHorizonSeconds = database.gcHorizonSeconds().getAsLong();
    var promise =
        new ReplicaMetadata.Promise(
            new LogStatus(
                encoded.isEmpty()
                    ? RecordVersion.NONE
                    : state.orElseThrow().header().payloadVersion(),
                log.map(known -> known.heldBy(records::readHeader)).orElse(LogStatus.Holds.SOME),
                log.orElse(KeyLog.EMPTY).decidedAtMillis()),
            encoded,
            new KeyViewReader(
                    prepare.selection(),
                    prepare.detail(),
                    prepare.viewUnixMillis(),
                    gcHorizonSeconds,
                    MAX_DEAD_FIELDS)
                .read(records, RequestLimits.MAX_RECORD_BYTES - encoded.map(Bytes::size).orElse(0)),
            RecordLogs.horizonOf(prepare.selection(), prepare.detail(), records),
            KeyLog.lapsedBefore(
                state,
                gcHorizonSeconds,
                Math.min(prepare.viewUnixMillis(), clockUnixMillis) / 1_000),
            clockUnixMillis);
    return new Result(
        Map.of(KeyLog.promiseKey(key), recordOf(KeyLog.EMPTY, Bytes.empty())),
        vote(RecordVersion.NONE, Optional.of(promise)));
  }

  /**
   * The vote of a replica that may have lost its promises does not count, so it chooses nothing.
   */
  private Result accept(ReplicaRequest.Accept accept, RecordReader stored) {
    if (accept.completesQuorum() && database.isComplete(accept.key())) {
      Result committed = commit(accept.log(), stored);
      if (!committed.incoming().isEmpty()) {
        return committed;
      }
    }
    KeyLog log = KeyLogFormat.decode(accept.key(), accept.log()).orElse(KeyLog.EMPTY);
    return new Result(
        Map.of(KeyLog.stateKey(accept.key()), recordOf(log, accept.log())),
        vote(RecordVersion.NONE, Optional.empty()));
  }

  /**
   * Stores the writes in one batch with their log, which lets readers check that none is missing.
   */
  private Result commit(Bytes encodedLog, RecordReader stored) {
    Optional<KeyLog> log = KeyLogFormat.decode(request.key(), encodedLog);
    if (log.isEmpty()) {
      return new Result(Map.of(), StorageResponse.of(Refusal.invalid("the log is unreadable")));
    }
    return commit(request.key(), log.get(), recordOf(log.get(), encodedLog), stored)
        .map(incoming -> new Result(incoming, ReplicaMessages.COMMITTED))
        .orElseGet(
            () -> new Result(Map.of(), StorageResponse.of(Refusal.Kind.LACKS_VALUE.refusal())));
  }

  /**
   * Returns the records that commit a log, or empty if it renews a value that this replica lacks.
   */
  static Optional<Map<RecordKey, StoredRecord>> commit(
      MapKey key, KeyLog log, StoredRecord state, RecordReader stored) {
    Map<RecordKey, StoredRecord> incoming = new LinkedHashMap<>();
    for (Map.Entry<RecordKey, StoredRecord> write : log.writes().entrySet()) {
      Optional<StoredRecord> whole =
          write.getValue().completedBy(() -> stored.read(write.getKey()));
      if (whole.isEmpty()) {
        return Optional.empty();
      }
      incoming.put(write.getKey(), whole.get());
    }
    incoming.put(KeyLog.stateKey(key), state);
    return Optional.of(incoming);
  }

  private StoredRecord recordOf(KeyLog log, Bytes content) {
    return log.recordOf(content, request.ballot(), clockUnixMillis);
  }
}
