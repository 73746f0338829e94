package network.wcn.bench.storage;

import static network.wcn.harness.Waiting.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.Merge;

/**
 * The records of a large database, each a function of its number. Every fifth is one of the 20
 * fields of a map. Nine of ten live for an hour, the others for 20 days. Values do not compress.
 */
final class LargeDataSet {
  /**
   * When all records were written, in Unix seconds. It lies ahead, because a database refuses calls
   * while its clock is behind the dates of its files.
   */
  static final long WRITTEN_SECONDS = 2_500_000_000L;

  private static final int VALUE_BYTES = 128;
  private static final int BATCH_RECORDS = 10_000;
  private static final int PROGRESS_RECORDS = 2_000_000;
  private static final Set<String> BACKLOG_METRICS =
      Set.of("wcn_rocksdb_running_compactions", "wcn_rocksdb_pending_compaction_bytes");
  private static final Namespace NAMESPACE = new Namespace(OperatorId.ZERO, 0);

  private LargeDataSet() {}

  static RecordKey key(int number) {
    return number % 5 == 0
        ? new RecordKey.Field(
            NAMESPACE, Bytes.utf8("map-" + number / 100), Bytes.utf8("field-" + number))
        : new RecordKey.Single(NAMESPACE, Bytes.utf8("record-" + number));
  }

  static Bytes value(int number) {
    byte[] value = new byte[VALUE_BYTES];
    new SplittableRandom(number).nextBytes(value);
    return Bytes.wrap(value);
  }

  static boolean isLongLived(int number) {
    return number / 5 % 10 == 0;
  }

  static Expiration expiration(int number) {
    Duration timeToLive = isLongLived(number) ? Duration.ofDays(20) : Duration.ofHours(1);
    return new Expiration(WRITTEN_SECONDS + timeToLive.toSeconds());
  }

  /**
   * Makes {@code target} a database of {@code count} records: a copy of the one in {@code
   * templates}, which is filled unless an earlier run has done so.
   */
  static void copyTo(Path target, Path templates, StoreEngine engine, int count)
      throws IOException {
    Path template = templates.resolve(engine.name() + "-" + count);
    if (!Files.exists(template)) {
      Path partial = Files.createDirectories(templates).resolve("partial-" + count);
      try (CopyableStore store = engine.open(partial)) {
        fill(store, count);
        awaitCompactions(store);
      }
      Files.move(partial, template);
    }
    try (CopyableStore store = engine.open(template)) {
      store.copyTo(target);
    }
  }

  /**
   * Writes nine tenths shard by shard, as a migration does, and the rest in no order, as clients
   * do. So all levels of RocksDB hold data, and filling takes minutes instead of an hour.
   */
  private static void fill(CopyableStore store, int count) {
    int migrated = count / 10 * 9;
    int[] order = IntStream.concat(byShard(migrated), IntStream.range(migrated, count)).toArray();
    RecordVersion version = new RecordVersion(WRITTEN_SECONDS * 1_000_000);
    long began = System.nanoTime();
    Duration cpuBefore = cpuTime();
    for (int first = 0; first < count; first += BATCH_RECORDS) {
      int end = Math.min(count, first + BATCH_RECORDS);
      List<Merge> batch = new ArrayList<>();
      for (int number : Arrays.copyOfRange(order, first, end)) {
        batch.add(
            new Merge(key(number), StoredRecord.value(value(number), expiration(number), version)));
      }
      store.apply(batch);
      if (end % PROGRESS_RECORDS == 0 || end == count) {
        System.out.printf(
            Locale.ROOT,
            "filled %,d of %,d records in %.0f s, with %d s of CPU time%n",
            end,
            count,
            (System.nanoTime() - began) / 1e9,
            cpuTime().minus(cpuBefore).toSeconds());
      }
    }
  }

  /** Lets RocksDB catch up, so that measurements do not pay for the filling. */
  private static void awaitCompactions(CopyableStore store) {
    await()
        .atMost(Duration.ofHours(1))
        .until(() ->
            store.metrics().stream()
                .noneMatch(
                    metric -> BACKLOG_METRICS.contains(metric.name()) && metric.value() > 0));
  }

  private static IntStream byShard(int count) {
    long[] shardAndNumber = new long[count];
    Arrays.setAll(
        shardAndNumber,
        number -> (long) ShardId.of(key(number).key()).index() << Integer.SIZE | number);
    Arrays.sort(shardAndNumber);
    return Arrays.stream(shardAndNumber).mapToInt(both -> (int) both);
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
