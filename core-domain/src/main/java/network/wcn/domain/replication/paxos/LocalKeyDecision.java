package network.wcn.domain.replication.paxos;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * An atomic update at a key's only replica: prepare, accept and commit in one batch. Like a {@link
 * LocalDecision}, it declines whatever needs a coordinator.
 *
 * @param nowUnixSeconds the coordinator's time
 * @param clockUnixMillis the database's time
 */
public record LocalKeyDecision(
    Operation.UpdateKey request, StorageReads database, long nowUnixSeconds, long clockUnixMillis)
    implements GuardedWrite {
  private static final Result UNDECIDED =
      new Result(Map.of(), StorageResponse.of(LocalDecision.DECLINED));

  @Override
  public long sizeBytes() {
    // Each write may be stored twice: in the log, and in its record.
    return 2 * RequestLimits.sizeBytes(request);
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored) {
    return decide(stored, Set.of());
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored, Set<RecordKey> changed) {
    RecordReader records = new BatchReader(database.records(), stored, changed);
    KeySelection selection = KeyDecision.selectionFor(request);
    RecordKey stateKey = KeyLog.stateKey(selection.key());
    Optional<StoredRecord> state = stored.apply(stateKey);
    long viewUnixMillis = KeyDecision.viewUnixMillis(request, nowUnixSeconds);
    Optional<KeyLog> log =
        KeyLog.of(selection.key(), state, nowUnixSeconds)
            .filter(keyLog -> keyLog.heldBy(records::readHeader) == LogStatus.Holds.ALL);
    if (log.isEmpty() || !database.isComplete(stateKey)) {
      return UNDECIDED;
    }
    long now = ReplicaTime.ofUpdate(List.of(clockUnixMillis), nowUnixSeconds);
    Optional<KeyStep.Proposal> proposal =
        new LocalKeySteps(records, viewUnixMillis, KeyAcceptor.MAX_DEAD_FIELDS)
            .decide(
                selection,
                key -> isSettled(key, stored),
                view -> new KeyDecision(request, log.get(), view, viewUnixMillis, now));
    if (proposal.flatMap(KeyStep.Proposal::response).isEmpty()) {
      return UNDECIDED;
    }
    KeyStep.Proposal chosen = proposal.orElseThrow();
    if (request.turn().delay(log.get().turn(), chosen.log().turn()).isPositive()) {
      return UNDECIDED;
    }
    long promised = state.map(record -> record.header().version().micros()).orElse(0L);
    RecordVersion ballot =
        KeyLog.ballotFrom(new RecordVersion(Math.max(promised + 1, request.id().time().micros())));
    Map<RecordKey, StoredRecord> incoming = new LinkedHashMap<>(chosen.log().writes());
    incoming.put(
        stateKey,
        chosen.log().stateWithoutWrites(ballot).orElseGet(() -> chosen.log().stateAt(ballot)));
    return new Result(incoming, chosen.response().orElseThrow());
  }

  private boolean isSettled(RecordKey key, Function<RecordKey, Optional<StoredRecord>> stored) {
    return LogStatus.areSettled(List.of(Acceptor.statusOf(key, stored, nowUnixSeconds)));
  }
}
