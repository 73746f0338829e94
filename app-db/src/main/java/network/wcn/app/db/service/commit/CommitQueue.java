package network.wcn.app.db.service.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import network.wcn.domain.operation.Refusal;
import network.wcn.port.metrics.Metrics;

/**
 * The writes that wait for the {@link GroupCommitter}. Thread-safe.
 *
 * <p>If the queue is full, a write is refused at once, while a bulk transfer blocks. Bulk transfers
 * use at most half of the queue, and no more than one batch, so that writes do not time out behind
 * them.
 */
final class CommitQueue {

  private static final int BATCH_MERGES = 512;
  private static final long BATCH_BYTES = 8L << 20;
  static final Refusal CLOSING = Refusal.network("the database is closing");

  private final GroupCommitter.Bounds bounds;
  private final Metrics.Counter overruns;

  @GuardedBy("this")
  private final Queue<PendingWrite> waiting = new ArrayDeque<>();

  @GuardedBy("this")
  private long waitingBytes;

  @GuardedBy("this")
  private long bulkBytes;

  @GuardedBy("this")
  private boolean isClosed;

  CommitQueue(GroupCommitter.Bounds bounds, Metrics metrics) {
    this.bounds = bounds;
    this.overruns = metrics.counter("rocksdb_batch_write_queue_overrun");
    metrics.gauge("wcn_db_commit_queue_merges", this::waitingMerges);
    metrics.gauge("wcn_db_commit_queue_bytes", this::waitingBytes);
  }

  private synchronized double waitingMerges() {
    return waiting.stream().mapToInt(pending -> pending.merges().size()).sum();
  }

  private synchronized double waitingBytes() {
    return waitingBytes;
  }

  /** Adds {@code pending} to the queue, or returns why it cannot be added. */
  synchronized Optional<Refusal> offer(PendingWrite pending) {
    if (isClosed) {
      return Optional.of(CLOSING);
    }
    // An empty queue accepts any write, so that a small heap cannot refuse a valid record
    // forever.
    boolean fits = waiting.isEmpty() || waitingBytes + pending.bytes() <= bounds.bytes();
    if (waiting.size() >= bounds.calls() || !fits) {
      overruns.increment();
      return Optional.of(Refusal.network("too many writes are waiting for the disk"));
    }
    add(pending);
    return Optional.empty();
  }

  synchronized boolean addWhenThereIsRoom(PendingWrite pending) {
    try {
      while (!isClosed
          && bulkBytes > 0
          && bulkBytes + pending.bytes() > Math.min(bounds.bytes() / 2, BATCH_BYTES)) {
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

  private synchronized void add(PendingWrite pending) {
    waiting.add(pending);
    waitingBytes += pending.bytes();
    bulkBytes += pending.isBulk() ? pending.bytes() : 0;
    if (waiting.size() == 1) {
      notifyAll(); // The committer may be waiting.
    }
  }

  /** Waits for writes and returns a batch. The batch is empty once this is closed and drained. */
  synchronized List<PendingWrite> takeBatch() {
    while (waiting.isEmpty() && !isClosed) {
      try {
        wait();
      } catch (InterruptedException _) {
        // Only close() ends this thread.
      }
    }
    List<PendingWrite> batch = new ArrayList<>();
    int merges = 0;
    long bytes = 0;
    for (PendingWrite next = waiting.peek(); next != null; next = waiting.peek()) {
      merges += Math.max(1, next.merges().size());
      bytes += next.bytes();
      if (!batch.isEmpty() && (merges > BATCH_MERGES || bytes > BATCH_BYTES)) {
        break;
      }
      batch.add(waiting.remove());
      waitingBytes -= next.bytes();
      if (next.isBulk()) {
        bulkBytes -= next.bytes();
        notifyAll(); // Another transfer may be waiting for room.
      }
    }
    return batch;
  }

  /** Closes the queue and returns the writes left in it, in case the thread ends with an error. */
  synchronized List<PendingWrite> closeAndDrain() {
    close();
    List<PendingWrite> rest = List.copyOf(waiting);
    waiting.clear();
    return rest;
  }

  /** Refuses further writes. Those in the queue can still be taken. */
  synchronized void close() {
    isClosed = true;
    notifyAll();
  }
}
