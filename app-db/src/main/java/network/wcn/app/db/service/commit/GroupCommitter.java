package network.wcn.app.db.service.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.domain.maintenance.DiskBudget;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.handler.DiskAdmission;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the writes of many callers in batches, so that they share one fsync (group commit).
 *
 * <p>One platform thread takes all queued records (up to 512 or 8 MiB), writes them as one batch,
 * and then answers their callers. So batches grow with the load, and a single write does not wait.
 * That thread is the store's only writer, so it also evaluates each {@link GuardedWrite} against
 * the stored records.
 *
 * <p>If the queue is full, a write is refused at once, while a bulk transfer blocks. Bulk transfers
 * use at most half of the queue, and no more than one batch, so that writes do not time out behind
 * them.
 *
 * <p>On a full disk, {@link DiskAdmission} decides which records of a batch are written.
 */
public final class GroupCommitter implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(GroupCommitter.class);
  private static final int BATCH_MERGES = 512;
  private static final long BATCH_BYTES = 8L << 20;
  private static final Refusal CLOSING = Refusal.network("the database is closing");

  private final RecordStore store;
  private final Function<List<Merge>, List<MergeResult>> writer;
  private final Supplier<DiskBudget.Level> diskLevel;
  private final Bounds bounds;
  private final EngineGcTime gcTime;
  private final Ticker ticker;
  private final Metrics.Summary batchSizes;
  private final Metrics.Counter overruns;
  private final Thread thread;

  @GuardedBy("this")
  private final Queue<Pending> waiting = new ArrayDeque<>();

  @GuardedBy("this")
  private long waitingBytes;

  @GuardedBy("this")
  private long bulkBytes;

  @GuardedBy("this")
  private boolean isClosed;

  /** The capacity of the queue, in calls and in bytes. */
  public record Bounds(int calls, long bytes) {}

  private record Guarded(GuardedWrite write, Consumer<StorageResponse> answer) {}

  /**
   * A queued write. {@code outcome} is called once, with the refusal if one of the merges failed.
   *
   * @param guarded a write whose merges are not known until it is decided
   * @param original the write as submitted, if these merges are the result of deciding or admitting
   *     it
   */
  private record Pending(
      List<Merge> merges,
      @Nullable Guarded guarded,
      long bytes,
      boolean isBulk,
      Deadline deadline,
      Consumer<Optional<Refusal>> outcome,
      @Nullable Pending original) {

    Pending resolvedTo(List<Merge> resolved, Consumer<Optional<Refusal>> newOutcome) {
      return new Pending(resolved, null, bytes, isBulk, deadline, newOutcome, this);
    }

    /** Returns the write as its caller submitted it, so that it can be evaluated again. */
    Pending submitted() {
      return Objects.requireNonNullElse(original, this);
    }

    void refuse(Refusal why) {
      answer(Optional.of(why));
    }

    void answer(Optional<Refusal> why) {
      try {
        outcome.accept(why);
      } catch (RuntimeException bug) {
        // If one callback fails, the others must still be called.
        log.error("The outcome of a write could not be delivered", bug);
      }
    }
  }

  /** Starts the committer of {@code store}; no other code may apply merges to it. */
  public GroupCommitter(
      RecordStore store, Bounds bounds, EngineGcTime gcTime, Ticker ticker, Metrics metrics) {
    this(store, store::apply, () -> DiskBudget.Level.ALL_WRITES, bounds, gcTime, ticker, metrics);
  }

  /** Starts a committer that applies its batches to {@code store} through {@code writer}. */
  public GroupCommitter(
      RecordStore store,
      Function<List<Merge>, List<MergeResult>> writer,
      Supplier<DiskBudget.Level> diskLevel,
      Bounds bounds,
      EngineGcTime gcTime,
      Ticker ticker,
      Metrics metrics) {
    this.store = store;
    this.writer = writer;
    this.diskLevel = diskLevel;
    this.bounds = bounds;
    this.gcTime = gcTime;
    this.ticker = ticker;
    this.batchSizes = metrics.summary("wcn_db_commit_batch_merges");
    this.overruns = metrics.counter("rocksdb_batch_write_queue_overrun");
    metrics.gauge("wcn_db_commit_queue_merges", this::waitingMerges);
    metrics.gauge("wcn_db_commit_queue_bytes", this::waitingBytes);
    this.thread = Thread.ofPlatform().name("committer").start(this::commitUntilClosed);
  }

  private synchronized double waitingMerges() {
    return waiting.stream().mapToInt(pending -> pending.merges.size()).sum();
  }

  private synchronized double waitingBytes() {
    return waitingBytes;
  }

  /**
   * Queues a merge, which is refused unless its commit begins before {@code deadline}. Never
   * blocks. {@code outcome} is called once: with empty when the merge is on stable storage, or else
   * with the refusal.
   */
  public void submit(Merge merge, Deadline deadline, Consumer<Optional<Refusal>> outcome) {
    Pending pending =
        new Pending(List.of(merge), null, sizeOf(merge), false, deadline, outcome, null);
    offer(pending).ifPresent(pending::refuse);
  }

  /** Queues a write that depends on the stored records, such as a compare-and-set. Never blocks. */
  public void submit(
      GuardedWrite write,
      Deadline deadline,
      Consumer<StorageResponse> answer,
      Consumer<Refusal> refuse) {
    Pending pending =
        new Pending(
            List.of(),
            new Guarded(write, answer),
            write.sizeBytes(),
            false,
            deadline,
            failure -> failure.ifPresent(refuse),
            null);
    offer(pending).ifPresent(pending::refuse);
  }

  /** Adds {@code pending} to the queue, or returns why it cannot be added. */
  private synchronized Optional<Refusal> offer(Pending pending) {
    if (isClosed) {
      return Optional.of(CLOSING);
    }
    // An empty queue accepts any write, so that a small heap cannot refuse a valid record
    // forever.
    boolean fits = waiting.isEmpty() || waitingBytes + pending.bytes <= bounds.bytes;
    if (waiting.size() >= bounds.calls || !fits) {
      overruns.increment();
      return Optional.of(Refusal.network("too many writes are waiting for the disk"));
    }
    add(pending);
    return Optional.empty();
  }

  private synchronized void add(Pending pending) {
    waiting.add(pending);
    waitingBytes += pending.bytes;
    bulkBytes += pending.isBulk ? pending.bytes : 0;
    if (waiting.size() == 1) {
      notifyAll(); // The committer may be waiting.
    }
  }

  /**
   * Queues the merges of a bulk transfer, and blocks while bulk transfers use their whole share of
   * the queue. The future completes with empty once all merges are stored, or else with a refusal.
   * On a full disk, the merges that {@link DiskAdmission} admits are still stored.
   */
  public CompletableFuture<Optional<Refusal>> submitAll(List<Merge> merges) {
    CompletableFuture<Optional<Refusal>> done = new CompletableFuture<>();
    if (merges.isEmpty()) {
      done.complete(Optional.empty());
      return done;
    }
    long bytes = merges.stream().mapToLong(GroupCommitter::sizeOf).sum();
    Deadline never = Deadline.after(ticker, Duration.ofDays(365));
    Pending pending =
        new Pending(List.copyOf(merges), null, bytes, true, never, done::complete, null);
    if (!addWhenThereIsRoom(pending)) {
      pending.refuse(CLOSING);
    }
    return done;
  }

  private synchronized boolean addWhenThereIsRoom(Pending pending) {
    try {
      while (!isClosed
          && bulkBytes > 0
          && bulkBytes + pending.bytes > Math.min(bounds.bytes / 2, BATCH_BYTES)) {
        wait();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
    if (!isClosed) {
      add(pending);
    }
    return !isClosed;
  }

  private static long sizeOf(Merge merge) {
    return (long) merge.key().sizeBytes() + merge.incoming().payload().size();
  }

  public boolean isAlive() {
    return thread.isAlive();
  }

  private void commitUntilClosed() {
    try {
      for (List<Pending> batch = takeBatch(); !batch.isEmpty(); batch = takeBatch()) {
        commit(batch);
      }
    } finally {
      closeAndDrain().forEach(pending -> pending.refuse(CLOSING));
    }
  }

  /** Waits for writes and returns a batch. The batch is empty once this is closed and drained. */
  private synchronized List<Pending> takeBatch() {
    while (waiting.isEmpty() && !isClosed) {
      try {
        wait();
      } catch (InterruptedException _) {
        // Only close() ends this thread.
      }
    }
    List<Pending> batch = new ArrayList<>();
    int merges = 0;
    long bytes = 0;
    for (Pending next = waiting.peek(); next != null; next = waiting.peek()) {
      merges += Math.max(1, next.merges.size());
      bytes += next.bytes;
      if (!batch.isEmpty() && (merges > BATCH_MERGES || bytes > BATCH_BYTES)) {
        break;
      }
      batch.add(waiting.remove());
      waitingBytes -= next.bytes;
      if (next.isBulk) {
        bulkBytes -= next.bytes;
        notifyAll(); // Another transfer may be waiting for room.
      }
    }
    return batch;
  }

  /** Closes the queue and returns the writes left in it, in case the thread ends with an error. */
  private synchronized List<Pending> closeAndDrain() {
    isClosed = true;
    notifyAll();
    List<Pending> rest = List.copyOf(waiting);
    waiting.clear();
    return rest;
  }

  private void commit(List<Pending> batch) {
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

  private void commit(List<Pending> batch, DiskBudget.Level level) {
    List<Pending> accepted = new ArrayList<>(batch.size());
    List<Merge> merges = new ArrayList<>(batch.size());
    Map<RecordKey, Optional<StoredRecord>> decided = new HashMap<>();
    for (Pending pending : batch) {
      if (pending.deadline.hasPassed(ticker)) {
        pending.refuse(Refusal.network("the deadline passed before the write began"));
      } else {
        try {
          accepted.add(
              pending.guarded == null
                  ? admit(pending, level)
                  : decide(pending, pending.guarded, level, decided));
        } catch (RuntimeException failure) {
          pending.refuse(StoreRefusals.log("A read", failure));
        }
      }
    }
    accepted.forEach(pending -> merges.addAll(pending.merges));
    if (merges.isEmpty()) {
      accepted.forEach(pending -> pending.answer(Optional.empty()));
    } else {
      batchSizes.observe(merges.size());
      apply(merges, accepted, level);
    }
  }

  /**
   * Returns {@code pending} with only the merges that have to be written and that the disk has room
   * for.
   */
  private Pending admit(Pending pending, DiskBudget.Level level) {
    for (Merge merge : pending.merges) {
      confirmClock(merge.incoming());
    }
    if (level == DiskBudget.Level.ALL_WRITES) {
      return pending;
    }
    DiskAdmission disk = new DiskAdmission(level, store::read);
    List<Merge> admitted = new ArrayList<>();
    Consumer<Optional<Refusal>> outcome = pending.outcome;
    for (Merge merge : pending.merges) {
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

  /**
   * Evaluates a guarded write against the stored records, and returns it as plain merges.
   *
   * @param decided the records that earlier guarded writes of this batch have changed
   */
  private Pending decide(
      Pending pending,
      Guarded guarded,
      DiskBudget.Level level,
      Map<RecordKey, Optional<StoredRecord>> decided) {
    // Only changed records stay in memory until the end of the batch.
    Map<RecordKey, Optional<StoredRecord>> read = new HashMap<>();
    Function<RecordKey, Optional<StoredRecord>> stored =
        key ->
            Objects.requireNonNullElseGet(
                decided.get(key), () -> read.computeIfAbsent(key, store::read));
    GuardedWrite.Result requested = guarded.write.decide(stored, decided.keySet());
    requested.incoming().values().forEach(this::confirmClock);
    GuardedWrite.Result result =
        level == DiskBudget.Level.ALL_WRITES
            ? requested
            : new DiskAdmission(level, stored).admit(requested);
    List<Merge> merges = new ArrayList<>(result.incoming().size());
    result
        .incoming()
        .forEach((key, incoming) -> {
          decided.put(key, Optional.of(stored.apply(key).map(incoming::merge).orElse(incoming)));
          merges.add(new Merge(key, incoming));
        });
    return pending.resolvedTo(
        merges,
        failure ->
            failure.ifPresentOrElse(
                pending::refuse, () -> guarded.answer.accept(result.response())));
  }

  /**
   * Reports the write's time to GC, which trusts the clock only as far as writes confirm it.
   * Refused writes count too, so that expired values are freed on a full disk.
   */
  private void confirmClock(StoredRecord incoming) {
    gcTime.confirm(incoming.header().version());
  }

  private void apply(List<Merge> merges, List<Pending> callers, DiskBudget.Level level) {
    List<MergeResult> results;
    try {
      results = writer.apply(merges);
    } catch (RuntimeException failure) {
      retryOrRefuse(callers, level, failure);
      return;
    }
    int first = 0;
    for (Pending caller : callers) {
      int end = first + caller.merges.size();
      caller.answer(refusalIn(results.subList(first, end)));
      first = end;
    }
  }

  private void retryOrRefuse(
      List<Pending> callers, DiskBudget.Level level, RuntimeException failure) {
    StoreException.Kind kind = failure instanceof StoreException fault ? fault.kind() : null;
    Optional<DiskBudget.Level> stricter = level.stricter();
    if (kind == StoreException.Kind.CORRUPT && callers.size() > 1) {
      // Retry each write alone, so that only writes to the corrupt record fail.
      callers.forEach(caller -> apply(caller.merges, List.of(caller), level));
    } else if (kind == StoreException.Kind.DISK_FULL && stricter.isPresent()) {
      // The disk is fuller than measured, but may still take the deletes of this batch.
      commit(callers.stream().map(Pending::submitted).toList(), stricter.get());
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

  /** Commits the queued writes and stops the thread. A second call does nothing. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      notifyAll();
    }
    boolean wasInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException _) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
