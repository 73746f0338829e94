package network.wcn.domain.reference;

import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.PendingCalls;
import network.wcn.domain.replication.coordination.RecordCopy;
import network.wcn.domain.replication.coordination.WriteCoordination;

/**
 * Makes one replica's copy of a record look like the majority's, for a full repair in compatible
 * mode. It succeeds once the copy does, or if there is no majority.
 *
 * <p>An outvoted copy can have a higher version than the majority's. It would then win as soon as
 * the network is in native mode, so it is replaced by a copy with the next version.
 */
public final class SettlingRead extends MajorityRead {
  /** A younger copy may be a write in flight, or one that its client is about to repeat. */
  private static final long MIN_AGE_TO_REPLACE_SECONDS = 60;

  private static final int LOG_READ = -3;

  private final RecordKey log;
  private final int slot;
  private final long repairBeganSeconds;
  private final Set<Integer> storing = new HashSet<>(8);

  /** Creates the vote on {@code key}, whose compare-and-sets are logged in {@code log}. */
  public SettlingRead(
      RecordKey key,
      RecordKey log,
      int slot,
      long repairBeganSeconds,
      CoordinationContext context) {
    super(new Operation.Get(key), context);
    this.log = log;
    this.slot = slot;
    this.repairBeganSeconds = repairBeganSeconds;
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == LOG_READ) {
      onLog(reply);
      return;
    }
    super.onReply(call, reply);
    if (call.round() == REPAIRS && reply.isDone()) {
      storing.remove(call.replica());
      if (storing.isEmpty()) {
        calls.answer(WriteCoordination.DONE);
      }
    } else if (call.round() == REPAIRS || (call.replica() == slot && !copies.containsKey(slot))) {
      refuse(Refusal.network("the replica cannot read or store the record"));
    }
  }

  @Override
  void onMajority(RecordCopy agreed) {}

  @Override
  public void refuse(Refusal refusal) {
    if (refusal.kind() == Refusal.Kind.NO_MAJORITY) {
      calls.answer(WriteCoordination.DONE);
    }
    super.refuse(refusal);
  }

  @Override
  void repair(int replica) {
    if (replica != slot || !copies.containsKey(slot)) {
      return;
    }
    Optional<StoredRecord> agreed = winner.orElseThrow().record();
    if (!isOutvoted(slot)) {
      calls.answer(WriteCoordination.DONE);
    } else if (agreed.isPresent()
        && ownCopy().map(agreed.get()::merge).orElse(agreed.get()).equals(agreed.get())) {
      store(agreed.get(), Set.of(slot));
    } else if (ownSeconds() + RequestLimits.REPEATABLE_SECONDS < context.nowUnixSeconds()) {
      replaceOwnCopy();
    } else if (ownSeconds() + MIN_AGE_TO_REPLACE_SECONDS < context.nowUnixSeconds()) {
      calls.ask(slot, LOG_READ, new ReplicaRequest.Read(new Operation.Get(log), Optional.empty()));
    } else {
      keepOwnCopy();
    }
  }

  private void onLog(ReplicaReply reply) {
    if (reply.answer().orElse(null) instanceof Answer.Found(var found) && found.isEmpty()) {
      replaceOwnCopy();
    } else {
      keepOwnCopy();
    }
  }

  private void keepOwnCopy() {
    if (ownSeconds() > repairBeganSeconds) {
      // Like any write since then, it is left to a later repair.
      calls.answer(WriteCoordination.DONE);
    } else {
      refuse(Refusal.network("a recent write has reached only a minority"));
    }
  }

  private void replaceOwnCopy() {
    // The majority needs the new version of a value too, or its later TTL changes would lose.
    store(
        replacementOf(ownCopy().orElseThrow()),
        winner.orElseThrow().liveUntil().isPresent() ? copies.keySet() : Set.of(slot));
  }

  private Optional<StoredRecord> ownCopy() {
    return Objects.requireNonNull(copies.get(slot)).record();
  }

  private long ownSeconds() {
    return ownCopy().map(record -> record.header().version().unixSeconds()).orElse(0L);
  }

  private StoredRecord replacementOf(StoredRecord outvoted) {
    RecordCopy agreed = winner.orElseThrow();
    RecordVersion next =
        outvoted
            .header()
            .version()
            .max(agreed.header().map(RecordHeader::version).orElse(RecordVersion.NONE))
            .next();
    return agreed
        .liveUntil()
        .map(until -> StoredRecord.value(agreed.value().orElseThrow(), until, next))
        .orElseGet(() -> StoredRecord.tombstone(next));
  }

  private void store(StoredRecord record, Set<Integer> replicas) {
    storing.addAll(replicas);
    calls.askAll(replicas, REPAIRS, new ReplicaRequest.Repair(read.recordKey(), record));
  }
}
