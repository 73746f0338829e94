package network.wcn.bench.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.adapter.rocksdb.RocksStoreEngine;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.db.backup.BackupDirectory;
import network.wcn.app.db.backup.BackupSettings;
import network.wcn.app.db.backup.Backups;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints how long an encrypted backup, its check and its restore take, and how long reads and
 * writes wait meanwhile. {@code -Dwcn.records=N} stores more than 4,000 records of 1 KiB, {@code
 * -Dwcn.bandwidth=N} limits the backup to N bytes a second, and {@code -Dwcn.seconds=N} says how
 * long the load runs alone.
 *
 * <p>There are 500 reads and 100 batches of writes a second. That is far less than the engine can
 * do, so that the figures show the backup and not a queue.
 */
class BackupBenchIT {
  private static final int RECORDS = Integer.getInteger("wcn.records", 4_000);
  private static final int SECONDS_ALONE = Integer.getInteger("wcn.seconds", 2);
  private static final int WRITES_PER_BATCH = 16;

  @TempDir private Path directory = Path.of("");
  private final WallClock clock = WallClock.system();
  private final AtomicLong version = new AtomicLong(clock.unixMicros());
  private final Expiration expiration = new Expiration(clock.unixSeconds() + 86_400);
  private final Recorder reads = new Recorder(3);
  private final Recorder writes = new Recorder(3);
  private final LongAdder refused = new LongAdder();
  private final SplittableRandom read = new SplittableRandom(42);
  private volatile boolean isOver;
  private final CountDownLatch readsAlone = new CountDownLatch(500 * SECONDS_ALONE);
  private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();

  private static RecordKey.Single key(int number) {
    return new RecordKey.Single(new Namespace(OperatorId.ZERO, 0), Bytes.utf8("record-" + number));
  }

  private List<Merge> batch(int first, int size) {
    RecordVersion next = new RecordVersion(version.incrementAndGet());
    SplittableRandom random = new SplittableRandom(next.micros());
    List<Merge> merges = new ArrayList<>();
    for (int number = first; number < Math.min(RECORDS, first + size); number++) {
      byte[] value = new byte[1_024];
      random.nextBytes(value);
      merges.add(new Merge(key(number), StoredRecord.value(Bytes.wrap(value), expiration, next)));
    }
    return merges;
  }

  /** Does {@code operation} again and again; its latency counts from the moment it was due. */
  private void every(long periodNanos, Recorder into, Runnable operation) {
    long due = System.nanoTime();
    while (!isOver) {
      LockSupport.parkNanos(due - System.nanoTime());
      if (System.nanoTime() - due >= 0) {
        try {
          operation.run();
          into.recordValue(System.nanoTime() - due);
        } catch (RuntimeException e) {
          if (e instanceof StoreException store && store.kind() == StoreException.Kind.RESTORING) {
            refused.increment();
          } else {
            failures.add(e);
          }
        }
        due += periodNanos;
      }
    }
  }

  private void read(RestorableStore store) {
    StoredRecord _ = store.read(key(read.nextInt(RECORDS))).orElseThrow();
    readsAlone.countDown();
  }

  private void write(RestorableStore store) {
    store.apply(batch((int) (version.get() % RECORDS), WRITES_PER_BATCH));
  }

  private void measure(String phase, Callable<?> work) throws Exception {
    Histogram _ = reads.getIntervalHistogram();
    Histogram _ = writes.getIntervalHistogram();
    refused.reset();
    long began = System.nanoTime();
    Object _ = work.call();
    double seconds = (System.nanoTime() - began) / 1e9;
    Histogram readNanos = reads.getIntervalHistogram();
    Histogram writeNanos = writes.getIntervalHistogram();
    System.out.printf(
        Locale.ROOT,
        "%-10s %6.1f s; reads: p50 %.2f ms, p99 %.2f ms; writes: p50 %.2f ms, p99 %.2f ms; %d refused%n",
        phase,
        seconds,
        readNanos.getValueAtPercentile(50) / 1e6,
        readNanos.getValueAtPercentile(99) / 1e6,
        writeNanos.getValueAtPercentile(50) / 1e6,
        writeNanos.getValueAtPercentile(99) / 1e6,
        refused.sum());
    assertEquals(List.of(), List.copyOf(failures));
  }

  @Test
  void readsAndWritesGoOnDuringABackupItsCheckAndItsRestore() throws Exception {
    Path secret = Files.writeString(directory.resolve("secret"), "passphrase");
    Environment variables =
        new Environment(
            Map.of(
                "ENCRYPTION_SECRET_FILE_PATH", secret.toString(),
                "BACKUP_RATE_LIMIT_BYTES_PER_SEC",
                    System.getProperty("wcn.bandwidth", "50000000")));
    RocksStoreEngine engine =
        new RocksStoreEngine(RocksSettings.of(2, 64 << 20, 16 << 20), clock, Metrics.none());
    Path database = directory.resolve("database");
    try (RestorableStore store = new RestorableStore(engine, database, clock, StoreListener.NONE)) {
      Backups backups =
          new Backups(
              engine,
              database,
              BackupDirectory.open(directory.resolve("dumps")),
              variables.finish(BackupSettings.from(variables)),
              Metrics.none(),
              clock,
              Ticker.system());
      for (int first = 0; first < RECORDS; first += 1_000) {
        store.apply(batch(first, 1_000));
      }
      measure(store, backups);
    }
  }

  private void measure(RestorableStore store, Backups backups) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        AutoCloseable _ = () -> isOver = true) {
      threads.execute(() -> every(2_000_000, reads, () -> read(store)));
      threads.execute(() -> every(10_000_000, writes, () -> write(store)));

      measure("load alone", () -> readsAlone.await(SECONDS_ALONE + 60L, TimeUnit.SECONDS));
      measure("backup", () -> backups.backUp(store));
      Optional<String> dump =
          Optional.of(backups.pathOf(backups.lastSuccess().orElseThrow()).toString());
      measure("verify", () -> backups.verify(dump));
      measure("restore", () -> backups.restore(Optional.of(store), dump, false));
    }
  }
}
