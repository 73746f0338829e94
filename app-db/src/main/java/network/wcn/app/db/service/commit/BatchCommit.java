package network.wcn.app.db.service.commit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.domain.Bytes;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.handler.BatchReader;
import network.wcn.domain.handler.DiskAdmission;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Ticker;

/**
 * Decides and stores batches of writes, and answers their callers. On a full disk, {@link
 * DiskAdmission} decides which records are written. Only the thread of the {@link GroupCommitter}
 * uses it.
 */
final class BatchCommit implements AutoCloseable {

  private final RecordStore store;
  private final Function<List<Merge>, List<MergeResult>> writer;
  private final Supplier<DiskBudget.Level> diskLevel;
  private final EngineGcTime gcTime;
  private final Metrics.Summary batchSizes;
  private final Ticker ticker;
  private final Responder responder = new Responder();
  private final ForUpdate forUpdate = new ForUpdate();

  BatchCommit(
      RecordStore store,
      Function<List<Merge>, List<MergeResult>> writer,
      Supplier<DiskBudget.Level> diskLevel,
      EngineGcTime gcTime,
      Ticker ticker,
      Metrics metrics) {
    this.store = store;
    this.writer = writer;
    this.diskLevel = diskLevel;
    this.gcTime = gcTime;
    this.ticker = ticker;
    this.batchSizes = metrics.summary("wcn_db_commit_batch_merges");
  }

  void commit(List<PendingWrite> batch) {
    DiskBudget.Level level;
    try {
      level = diskLevel.get();
    } catch (RuntimeException failure) {
      Refusal why = StoreRefusals.log("A measurement of the disk", failure);
      batch.forEach(pending -> pending.refuse(why));
      return;
    }
    commit(batch, level);
  }

  private void commit(List<PendingWrite> batch, DiskBudget.Level level) {
    List<PendingWrite> accepted = new ArrayList<>(batch.size());
    List<Merge> merges = new ArrayList<>(batch.size());
    BatchReader records = new BatchReader(forUpdate);
    for (PendingWrite pending : batch) {
      if (pending.deadline().hasPassed(ticker)) {
        pending.refuse(Refusal.network("the deadline passed before the write began"));
      } else {
        try {
          accepted.add(
              pending.guarded() == null
                  ? admit(pending, level)
                  : decide(pending, pending.guarded(), level, records));
        } catch (RuntimeException failure) {
          pending.refuse(StoreRefusals.log("A read", failure));
        }
        forUpdate.read.clear();
      }
    }
    accepted.forEach(pending -> merges.addAll(pending.merges()));
    if (merges.isEmpty()) {
      responder.respond(accepted.size(), () -> answer(accepted, List.of()));
    } else {
      batchSizes.observe(merges.size());
      apply(merges, accepted, level);
    }
  }

  /**
   * Returns {@code pending} with only the merges that have to be written and that the disk has room
   * for.
   */
  private PendingWrite admit(PendingWrite pending, DiskBudget.Level level) {
    for (Merge merge : pending.merges()) {
      confirmClock(merge.incoming());
    }
    if (level == DiskBudget.Level.ALL_WRITES) {
      return pending;
    }
    DiskAdmission disk = new DiskAdmission(level, store::read);
    List<Merge> admitted = new ArrayList<>();
    Consumer<Optional<Refusal>> outcome = pending.outcome();
    for (Merge merge : pending.merges()) {
      switch (disk.verdictOn(merge.key(), merge.incoming())) {
        case STORE -> admitted.add(merge);
        case SKIP -> {}
        // Report a full disk even if another record was invalid, because transfers ignore the
        // refusal of an invalid record.
        case REFUSE ->
            outcome =
                failure ->
                    pending.refuse(
                        failure.filter(why -> !why.isInvalid()).orElseGet(Refusal::diskFull));
      }
    }
    return pending.resolvedTo(admitted, outcome);
  }

  /** Evaluates a guarded write against the stored records, and returns it as plain merges. */
  private PendingWrite decide(
      PendingWrite pending,
      PendingWrite.Guarded guarded,
      DiskBudget.Level level,
      BatchReader records) {
    GuardedWrite.Result requested = guarded.write().decide(records);
    requested.incoming().values().forEach(this::confirmClock);
    GuardedWrite.Result result =
        level == DiskBudget.Level.ALL_WRITES
            ? requested
            : new DiskAdmission(level, records::read).admit(requested);
    List<Merge> merges = new ArrayList<>(result.incoming().size());
    result
        .incoming()
        .forEach((key, incoming) -> {
          records.add(key, incoming);
          merges.add(new Merge(key, incoming));
        });
    return pending.resolvedTo(
        merges,
        failure ->
            failure.ifPresentOrElse(
                pending::refuse, () -> guarded.answer().accept(result.response())));
  }

  /** Reads records that this batch may change, so that the engine looks each up only once. */
  private final class ForUpdate implements RecordReader {
    /** What the current write has read. Only changed records stay until the end of the batch. */
    private final Map<RecordKey, Optional<StoredRecord>> read = new HashMap<>();

    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      return read.computeIfAbsent(key, store::readForUpdate);
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      return store.readHeaderForUpdate(key);
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      store.visitMap(map, after, visitor);
    }
  }

  /**
   * Reports the write's time to GC, which trusts the clock only as far as writes confirm it.
   * Refused writes count too, so that expired values are freed on a full disk.
   */
  private void confirmClock(StoredRecord incoming) {
    gcTime.confirm(incoming.header().version());
  }

  private void apply(List<Merge> merges, List<PendingWrite> callers, DiskBudget.Level level) {
    List<MergeResult> results;
    try {
      results = writer.apply(merges);
    } catch (RuntimeException failure) {
      retryOrRefuse(callers, level, failure);
      return;
    }
    responder.respond(callers.size(), () -> answer(callers, results));
  }

  private static void answer(List<PendingWrite> callers, List<MergeResult> results) {
    int first = 0;
    for (PendingWrite caller : callers) {
      int end = first + caller.merges().size();
      caller.answer(refusalIn(results.subList(first, end)));
      first = end;
    }
  }

  private void retryOrRefuse(
      List<PendingWrite> callers, DiskBudget.Level level, RuntimeException failure) {
    StoreException.Kind kind = failure instanceof StoreException fault ? fault.kind() : null;
    Optional<DiskBudget.Level> stricter = level.stricter();
    if (kind == StoreException.Kind.CORRUPT && callers.size() > 1) {
      // Retry each write alone, so that only writes to the corrupt record fail. Decide it again,
      // because it may have seen the result of a write that fails.
      callers.forEach(caller -> commit(List.of(caller.submitted()), level));
    } else if (kind == StoreException.Kind.DISK_FULL && stricter.isPresent()) {
      // The disk is fuller than measured, but may still take the deletes of this batch.
      commit(callers.stream().map(PendingWrite::submitted).toList(), stricter.get());
    } else {
      Refusal why = StoreRefusals.log("A batch", failure);
      callers.forEach(caller -> caller.refuse(why));
    }
  }

  private static Optional<Refusal> refusalIn(List<MergeResult> results) {
    for (MergeResult result : results) {
      if (result instanceof MergeResult.Refused(String reason)) {
        return Optional.of(Refusal.invalid(reason));
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    responder.close();
  }
}
