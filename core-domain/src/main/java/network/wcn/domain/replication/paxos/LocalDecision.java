package network.wcn.domain.replication.paxos;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapHeaderReader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.ExactExpiry;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * A compare-and-set at a record's only replica: prepare, accept and commit in one batch, with the
 * next ballot. It stores the same state as an {@link Acceptor} would, so coordinators can run
 * ballots concurrently, as they do when the network grows.
 *
 * @param nowUnixSeconds the coordinator's time
 * @param clockUnixMillis the database's time
 */
public record LocalDecision(
    Operation.CompareAndSet request,
    StorageReads database,
    long nowUnixSeconds,
    long clockUnixMillis)
    implements GuardedWrite {
  /**
   * The refusal that says that nothing was changed, and makes the coordinator run the Paxos rounds
   * itself.
   */
  public static final Refusal DECLINED = Refusal.Kind.DECLINED.refusal();

  /**
   * Every storage engine accepts a key of this size even with the log's prefix, so none can store
   * the record but refuse the log.
   */
  private static final int MAX_KEY_BYTES = 400;

  private static final Result UNDECIDED = new Result(Map.of(), StorageResponse.of(DECLINED));

  @Override
  public long sizeBytes() {
    // The write is stored twice: in the log, and in its record.
    return 2 * RequestLimits.sizeBytes(request);
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored) {
    RecordKey key = request.recordKey();
    RecordKey stateKey = Acceptor.stateKey(key);
    Optional<StoredRecord> state = stored.apply(stateKey);
    Optional<DecisionLog> log = DecisionLog.of(state, nowUnixSeconds);
    // A verified namespace takes only records whose signatures have been checked.
    if (log.isEmpty()
        || key.sizeBytes() > MAX_KEY_BYTES
        || !database.isComplete(key)
        || key.namespace().isVerified()
        || MapHeader.mapOf(key).isPresent() // It could be a verified map's.
        || !LogStatus.areSettled(List.of(Acceptor.statusOfKeyLog(key, stored, nowUnixSeconds)))
        || RequestLimits.OF_REPLICATION
            .check(request.write(), clockUnixMillis / 1_000)
            .isPresent()) {
      return UNDECIDED;
    }
    Observed observed =
        Acceptor.observe(
            key,
            MapHeaderReader.read(key, stored),
            new ExactExpiry(database.records(), nowUnixSeconds, clockUnixMillis));
    DecisionLog.Proposal chosen = log.get().decide(request, observed, nowUnixSeconds);
    if (log.get().delayOf(chosen, request.turn()).isPositive()) {
      return UNDECIDED;
    }
    long promised = state.map(record -> record.header().version().micros()).orElse(0L);
    RecordVersion ballot =
        new RecordVersion(Math.max(promised + 1, request.write().version().micros()));
    Map<RecordKey, StoredRecord> incoming = new LinkedHashMap<>();
    // Keep the write in the log too. Otherwise a migration that copies the record before this
    // batch, and the log after it, would lose the write.
    incoming.put(
        stateKey,
        StoredRecord.value(
            DecisionLogFormat.encode(chosen.log(), ballot), Acceptor.expirationOf(ballot), ballot));
    chosen.log().writeMissingIn(observed.digest()).ifPresent(write -> incoming.put(key, write));
    return new Result(incoming, StorageResponse.of(chosen.answer()));
  }
}
