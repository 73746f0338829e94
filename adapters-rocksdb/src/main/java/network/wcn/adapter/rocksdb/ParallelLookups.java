package network.wcn.adapter.rocksdb;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import network.wcn.domain.record.MergeBatch;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.wire.stored.RowKey;

/**
 * Looks up the stored headers of a batch of writes with several threads, if they are on disk.
 *
 * <p>A merge needs the stored header unless {@link VersionBounds} show that it wins, and a single
 * thread merges. If that thread read the headers itself, a database with more data than memory
 * would overwrite only one record per disk latency. Extra threads do not pay off for cached
 * headers, so a sample of the batch decides whether to use them.
 */
final class ParallelLookups implements AutoCloseable {
  /** Every eighth key is sampled. A batch of fewer keys is not worth waking a thread. */
  private static final int SAMPLE_INTERVAL = 8;

  private static final int MAX_THREADS = 16;
  private static final int MIN_KEYS_PER_THREAD = 4;

  private final MergeBatch.Stored<RowKey> stored;
  private final Predicate<RowKey> needsDisk;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("lookup-", 0).daemon().factory());

  ParallelLookups(MergeBatch.Stored<RowKey> stored, Predicate<RowKey> needsDisk) {
    this.stored = stored;
    this.needsDisk = needsDisk;
  }

  /**
   * Returns a reader of the stored rows for a batch with these keys, with the headers prefetched if
   * they are on disk. All lookups have finished when this returns. Nothing may be written until the
   * batch is merged.
   */
  MergeBatch.Stored<RowKey> prefetch(List<RowKey> keys) {
    boolean isOnDisk =
        IntStream.range(0, keys.size() / SAMPLE_INTERVAL)
            .anyMatch(sample -> needsDisk.test(keys.get(sample * SAMPLE_INTERVAL)));
    if (!isOnDisk) {
      return stored;
    }
    Headers headers = new Headers(keys);
    List<CompletableFuture<Void>> running =
        IntStream.range(0, Math.min(MAX_THREADS, keys.size() / MIN_KEYS_PER_THREAD))
            .mapToObj(_ -> CompletableFuture.runAsync(headers::lookUpRest, threads))
            .toList();
    CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new)).join();
    return headers;
  }

  /** The headers of one batch. */
  private final class Headers implements MergeBatch.Stored<RowKey> {
    private final List<RowKey> keys;
    private final AtomicInteger next = new AtomicInteger();
    private final Map<RowKey, Optional<RecordHeader>> found = new ConcurrentHashMap<>();

    Headers(List<RowKey> keys) {
      this.keys = keys;
    }

    void lookUpRest() {
      for (int i = next.getAndIncrement(); i < keys.size(); i = next.getAndIncrement()) {
        try {
          found.put(keys.get(i), stored.readHeader(keys.get(i)));
        } catch (RuntimeException _) {
          return; // The merge reads this key again, and its caller gets the failure.
        }
      }
    }

    @Override
    public Optional<RecordHeader> readHeader(RowKey key) {
      return Optional.ofNullable(found.get(key)).orElseGet(() -> stored.readHeader(key));
    }

    @Override
    public Optional<StoredRecord> read(RowKey key) {
      return stored.read(key);
    }
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
