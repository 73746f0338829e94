package network.wcn.bench.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import network.wcn.adapter.lmdb.LmdbRecordStore;
import network.wcn.adapter.lmdb.LmdbSettings;
import network.wcn.adapter.rocksdb.RocksRecordStore;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.WallClock;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.rocksdb.RocksDBException;

/** Measures reads and durable writes of our storage engines and of plain RocksDB. */
@State(Scope.Benchmark)
@Fork(1)
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 5, time = 2)
@OutputTimeUnit(TimeUnit.SECONDS)
public class EngineBenchmark {
  private static final int BATCH = 100;
  private static final int VALUE_BYTES = 1_024;
  private static final byte[] RANDOM_BYTES = randomBytes();

  @Param({"bare-rocksdb", "rocksdb", "lmdb"})
  String engine = "";

  @Param("200000")
  int records;

  private Path directory = Path.of("");
  private Optional<TestedEngine> store = Optional.empty();

  private static byte[] randomBytes() {
    byte[] bytes = new byte[1 << 20];
    new SplittableRandom(1).nextBytes(bytes);
    return bytes;
  }

  /** Returns a value that does not compress. */
  static byte[] value(int number) {
    byte[] value = new byte[VALUE_BYTES];
    int from = Math.floorMod(number * 61, RANDOM_BYTES.length - VALUE_BYTES);
    System.arraycopy(RANDOM_BYTES, from, value, 0, VALUE_BYTES);
    return value;
  }

  /** Opens the engine and fills it. */
  @Setup
  public void open() throws IOException, RocksDBException {
    directory = Files.createTempDirectory("wcn-engine-");
    RocksSettings settings =
        RocksSettings.of(Runtime.getRuntime().availableProcessors(), 256L << 20, 64L << 20);
    WallClock clock = WallClock.system();
    TestedEngine opened =
        switch (engine) {
          case "rocksdb" ->
              new PortEngine(
                  RocksRecordStore.open(
                      directory.resolve("data"), settings, clock, Metrics.none()));
          case "lmdb" ->
              new PortEngine(
                  LmdbRecordStore.open(directory.resolve("data"), LmdbSettings.DEFAULT, clock));
          default -> new BareRocksDb(directory, settings);
        };
    for (int first = 0; first < records; first += BATCH) {
      opened.write(IntStream.range(first, first + BATCH).toArray());
    }
    store = Optional.of(opened);
  }

  /** Closes the engine and removes its files. */
  @TearDown
  public void close() throws IOException {
    store.orElseThrow().close();
    FileTree.remove(directory);
  }

  /** Reads one record. */
  @Benchmark
  public int read() {
    return store.orElseThrow().read(ThreadLocalRandom.current().nextInt(records));
  }

  /** Writes 100 records in one batch, on stable storage when it ends. */
  @Benchmark
  @OperationsPerInvocation(BATCH)
  public void durableWrite() {
    store.orElseThrow().write(ThreadLocalRandom.current().ints(BATCH, 0, records).toArray());
  }
}
