package network.wcn.domain.atomic.log;

import java.util.Map;
import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeyCondition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * A compare-and-set or an atomic update at a key's only replica: prepare, accept and commit in one
 * batch. It declines whatever needs a coordinator, and then changes nothing.
 *
 * @param clockUnixMillis the database's time
 */
public record LocalKeyDecision(
    ReplicaRequest.Decide request, StorageReads database, long clockUnixMillis)
    implements GuardedWrite {
  private static final Result UNDECIDED =
      new Result(Map.of(), StorageResponse.of(Refusal.Kind.DECLINED.refusal()));

  /** Returns the step that decides a conditional operation. */
  public static KeyStep stepOf(Operation operation) {
    return operation instanceof Operation.UpdateKey update
        ? new KeyUpdate(update)
        : new RecordUpdate((Operation.CompareAndSet) operation);
  }

  @Override
  public long sizeBytes() {
    // Each write may be stored twice: in the log, and in its record.
    return 2 * RequestLimits.sizeBytes(request.operation());
  }

  @Override
  public Result decide(RecordReader stored) {
    KeyStep step = stepOf(withoutAppliedPredecessor(stored));
    MapKey key = step.selection().key();
    Optional<StoredRecord> state = stored.read(KeyLog.stateKey(key));
    Optional<KeyLog> log =
        KeyLog.of(key, KeyLog.encodedIn(state), clockUnixMillis / 1_000)
            .filter(known ->
                database.isComplete(key)
                    && known.heldBy(stored::readHeader) == LogStatus.Holds.ALL);
    Optional<KeyStep.Proposal> proposal =
        log.flatMap(known ->
            new LocalKeySteps(
                    stored, clockUnixMillis, KeyAcceptor.MAX_DEAD_FIELDS, request.isNative())
                .decide(step, known)
                .filter(next ->
                    next.response().isPresent()
                        && !step.turn()
                            .orElseThrow()
                            .delay(known.turn(), next.log().turn())
                            .isPositive()));
    if (proposal.isEmpty()) {
      return UNDECIDED;
    }
    KeyLog chosen = proposal.get().log();
    RecordVersion ballot =
        KeyLog.ballotFrom(
            KeyAcceptor.promised(key, state, stored).next().max(step.id().orElseThrow().time()));
    return KeyAcceptor.commit(key, chosen, chosen.withoutWrites().stateAt(ballot), stored)
        .map(incoming -> new Result(incoming, proposal.get().response().orElseThrow()))
        .orElse(UNDECIDED);
  }

  /**
   * Returns the operation, without the condition that an earlier update was applied if that holds.
   */
  private Operation withoutAppliedPredecessor(RecordReader stored) {
    return request.operation() instanceof Operation.UpdateKey update
            && update.condition().after().filter(earlier -> wasApplied(earlier, stored)).isPresent()
        ? update.with(update.condition().withAfter(Optional.empty()), update.change())
        : request.operation();
  }

  private boolean wasApplied(KeyCondition.Earlier earlier, RecordReader stored) {
    return KeyLog.of(
            earlier.key(),
            KeyLog.encodedIn(stored.read(KeyLog.stateKey(earlier.key()))),
            clockUnixMillis / 1_000)
        .flatMap(log -> log.earlierAnswer(earlier.id()))
        .filter(answer -> answer.outcome() == Answer.Decided.Outcome.APPLIED)
        .isPresent();
  }
}
