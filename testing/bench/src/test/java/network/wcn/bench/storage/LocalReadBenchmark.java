package network.wcn.bench.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import network.wcn.adapter.rocksdb.RocksRecordStore;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.WallClock;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the latency of a database's reads on RocksDB, without the network. The whitepaper puts
 * it under 1 ms.
 */
@State(Scope.Benchmark)
@Fork(1)
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 3, time = 2)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class LocalReadBenchmark {
  private static final int MAPS = 2_000;
  private static final int FIELDS_PER_MAP = 100;

  @Param({"10", "100"})
  int pageFields;

  private Path directory = Path.of("");
  private Optional<RocksRecordStore> store = Optional.empty();

  private static MapKey map(int number) {
    return new MapKey(Namespace.SHARED, Bytes.utf8("map-" + number));
  }

  /** Opens the store and fills it with values of 1 KiB. */
  @Setup
  public void open() throws IOException {
    directory = Files.createTempDirectory("wcn-reads-");
    RocksSettings settings =
        RocksSettings.of(Runtime.getRuntime().availableProcessors(), 256L << 20, 64L << 20);
    store =
        Optional.of(
            RocksRecordStore.open(
                directory.resolve("data"), settings, WallClock.system(), Metrics.none()));
    RecordVersion version = new RecordVersion(WallClock.system().unixMicros());
    for (int number = 0; number < MAPS; number++) {
      List<Merge> fields = new ArrayList<>();
      for (int field = 0; field < FIELDS_PER_MAP; field++) {
        Bytes value = Bytes.wrap(EngineBenchmark.value(ThreadLocalRandom.current().nextInt()));
        fields.add(
            new Merge(
                map(number).field(Bytes.utf8("field-" + field)),
                StoredRecord.value(value, Expiration.NEVER, version)));
      }
      store.orElseThrow().apply(fields);
    }
  }

  /** Closes the store and removes its files. */
  @TearDown
  public void close() throws IOException {
    store.orElseThrow().close();
    FileTree.remove(directory);
  }

  /** Reads the first page of a random map. */
  @Benchmark
  public MapEntry hscan() {
    Operation.HScan scan =
        new Operation.HScan(
            map(ThreadLocalRandom.current().nextInt(MAPS)), pageFields, Optional.empty());
    StorageResponse response =
        new StorageReads(
                store.orElseThrow(), PageLimits.DEFAULT, () -> MissingShards.NONE, () -> false)
            .answer(scan, Optional.empty(), System.currentTimeMillis());
    Answer.Page answer = (Answer.Page) ((StorageResponse.Succeeded) response).answer();
    return answer.page().entries().get(pageFields - 1);
  }
}
