package network.wcn.bench.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.db.backup.BackupDirectory;
import network.wcn.app.db.backup.BackupSettings;
import network.wcn.app.db.backup.Backups;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.app.db.wiring.engine.EngineChoice;
import network.wcn.bench.load.ProcessMemory;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures a database server with much more data than its cache holds, at several sizes: reads,
 * writes, background work under load, a start after {@code kill -9}, and that expired records leave
 * the disk. Its heap and cache are the same at every size.
 *
 * <p>It compares 2 and 20 million records, which needs 15 GB of disk. {@code -Dwcn.records=A,B}
 * chooses other sizes, {@code -Dwcn.engine=lmdb} the other engine, and {@code -Dwcn.templates=DIR}
 * keeps the filled databases for the next run.
 */
class LargeDatabaseBenchIT {
  private static final String SIZES = System.getProperty("wcn.records", "2000000,20000000");
  private static final String ENGINE = System.getProperty("wcn.engine", "rocksdb");
  private static final Duration PHASE = Duration.ofSeconds(5);
  private static final int STEADY_PER_SECOND = 1_000;
  private static final int AT_FULL_SPEED = 0;

  private static final WallClock WHEN_WRITTEN = () -> LargeDataSet.WRITTEN_SECONDS * 1_000_000;
  private static final String PASSWORD = "password of a benchmark";
  private static final Map<String, String> STORAGE =
      Map.of(
          "STORAGE_BACKEND", ENGINE,
          "ROCKSDB_BLOCK_CACHE_SIZE", Integer.toString(256 << 20),
          "ROCKSDB_WRITE_BUFFER_SIZE", Integer.toString(32 << 20));

  @TempDir private Path directory = Path.of("");

  @Test
  void everyAnswerIsRightAndExpiredRecordsLeaveTheDisk() throws Exception {
    for (String size : SIZES.split(",", -1)) {
      Path home = Files.createDirectory(directory.resolve(size));
      measure(home, Integer.parseInt(size));
      FileTree.remove(home);
    }
  }

  private void measure(Path home, int count) throws Exception {
    Path data = home.resolve("data");
    Path templates = Path.of(System.getProperty("wcn.templates", home.toString()));
    LargeDataSet.copyTo(data, templates, fillingEngine(), count);
    long filledBytes = FileTree.sizeBytes(data);
    System.out.printf(Locale.ROOT, "%n%,d records in %,d MB%n", count, filledBytes / 1_000_000);
    System.out.println(Run.HEADING);

    Map<String, String> backups =
        Map.of(
            "DUMP_DIR", home.resolve("dumps").toString(), "BACKUP_RATE_LIMIT_BYTES_PER_SEC", "0");
    postponeScheduledBackup(home.resolve("empty"), backups);
    try (Run run = new Run("start", data, count, Duration.ofMinutes(1), backups)) {
      run.warmUp(run.load::mix);
      run.underLoad("steady load alone", LargeDatabaseBenchIT::letPhasePass);
      run.underLoad("backup", () -> run.post("/db_dump/v1"));
      run.atFullSpeed("reads", run.load::read);
      evictFromPageCache(data);
      run.atFullSpeed("reads, from disk", run.load::read);
      evictFromPageCache(data);
      run.atFullSpeed("overwrites, from disk", run.load::overwrite);
      run.atFullSpeed("new records", run.load::insert);
      int _ = run.server.process().kill();
    }
    long fullBytes = FileTree.sizeBytes(data);
    try (Run run = new Run("start after kill -9", data, count, Duration.ofDays(2), Map.of())) {
      // The warm-up must write: GC keeps the records that expired after the latest write.
      run.warmUp(run.load::mix);
      run.underLoad("clean-up two days later", () -> run.post("/storage/v1/gc"));
    }
    long leftBytes = FileTree.sizeBytes(data);
    System.out.printf(
        Locale.ROOT, "%,d of %,d MB are left%n", leftBytes / 1_000_000, fullBytes / 1_000_000);
    if (ENGINE.equals("rocksdb")) { // LMDB reuses free pages, and its file never shrinks.
      assertTrue(leftBytes < fullBytes / 5, "a tenth of the records lives");
    }
  }

  /** Returns the server's engine, but without a limit for flushes and compactions. */
  private static StoreEngine fillingEngine() {
    Map<String, String> variables = new HashMap<>(STORAGE);
    variables.put("ROCKSDB_RATELIMITER", Long.toString(1L << 40));
    Environment in = new Environment(variables);
    return in.finish(EngineChoice.from(in)).engine(false, WHEN_WRITTEN, Metrics.none());
  }

  /** Backs up an empty database: a server that finds no backup makes one as soon as it starts. */
  private static void postponeScheduledBackup(Path empty, Map<String, String> variables)
      throws IOException {
    Environment in = new Environment(variables);
    StoreEngine engine = fillingEngine();
    try (RestorableStore store =
        new RestorableStore(engine, empty, WHEN_WRITTEN, StoreListener.NONE)) {
      var _ =
          new Backups(
                  engine,
                  empty,
                  BackupDirectory.open(Path.of(variables.get("DUMP_DIR"))),
                  in.finish(BackupSettings.from(in)),
                  Metrics.none(),
                  WHEN_WRITTEN,
                  Ticker.system())
              .backUp(store);
    }
  }

  /** Makes reads go to the disk, as they do where the data is larger than the memory. */
  private static void evictFromPageCache(Path data) throws IOException, InterruptedException {
    // A compaction may delete a file meanwhile, so the status tells nothing.
    String evict =
        "find \"$0\" -type f -exec dd if={} iflag=nocache count=0 status=none ';' ; true";
    ChildProcess.run(new ProcessBuilder("sh", "-c", evict, data.toString()));
  }

  private static Duration letPhasePass() throws InterruptedException {
    Thread.sleep(PHASE);
    return PHASE;
  }

  /** One server process from its start on, which prints a row for each measurement. */
  private static final class Run implements AutoCloseable {
    static final String HEADING =
        "%-26s %8s %8s %9s %8s %8s %7s %9s"
            .formatted(
                "", "time, s", "CPU, s", "calls/s", "p50, ms", "p99, ms", "failed", "peak, MB");

    private final int adminPort = TestPorts.reserve();
    private final WallClock clock;
    private final DatabaseServer server;
    private final LargeDataLoad load;

    /** Starts the server at the time when the records have that {@code age}. */
    Run(String name, Path data, int count, Duration age, Map<String, String> backups)
        throws IOException, InterruptedException {
      long shiftMicros =
          (LargeDataSet.WRITTEN_SECONDS + age.toSeconds()) * 1_000_000
              - WallClock.system().unixMicros();
      clock = TimeShiftedDatabase.clock(shiftMicros);
      Map<String, String> variables = new HashMap<>(STORAGE);
      variables.putAll(backups);
      variables.put("ADMIN_SERVER_PORT", Integer.toString(adminPort));
      variables.put("ADMIN_PASSWORD", PASSWORD);
      long began = System.nanoTime();
      server = new DatabaseServer(TimeShiftedDatabase.command(shiftMicros), data, variables);
      server.awaitServing();
      System.out.printf(
          Locale.ROOT,
          "%-26s %8.1f %8.1f%n",
          name,
          (System.nanoTime() - began) / 1e9,
          cpuSeconds());
      load = new LargeDataLoad(server.target("primary"), clock, count);
    }

    private double cpuSeconds() {
      return server.process().handle().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    void warmUp(LargeDataLoad.Step step) throws Exception {
      for (int i = 0; i < 2; i++) {
        Histogram _ = load.during(LargeDatabaseBenchIT::letPhasePass, step, AT_FULL_SPEED);
      }
      long _ = load.takeFailedAttempts();
    }

    void atFullSpeed(String name, LargeDataLoad.Step step) throws Exception {
      measure(name, LargeDatabaseBenchIT::letPhasePass, step, AT_FULL_SPEED);
    }

    void underLoad(String name, Callable<?> work) throws Exception {
      measure(name, work, load::mix, STEADY_PER_SECOND);
    }

    private void measure(String name, Callable<?> work, LargeDataLoad.Step step, int perSecond)
        throws Exception {
      ProcessMemory.resetPeak(server.process().handle());
      double cpuBefore = cpuSeconds();
      long began = System.nanoTime();
      Histogram micros = load.during(work, step, perSecond);
      double seconds = (System.nanoTime() - began) / 1e9;
      System.out.printf(
          Locale.ROOT,
          "%-26s %8.1f %8.1f %,9.0f %8.1f %8.1f %7d %,9d%n",
          name,
          seconds,
          cpuSeconds() - cpuBefore,
          micros.getTotalCount() / seconds,
          micros.getValueAtPercentile(50) / 1e3,
          micros.getValueAtPercentile(99) / 1e3,
          load.takeFailedAttempts(),
          ProcessMemory.peak(server.process().handle()) / 1_000_000);
    }

    String post(String path) throws IOException, InterruptedException {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort + path))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString("{\"password\": \"" + PASSWORD + "\"}"))
              .build();
      try (HttpClient client = HttpClient.newHttpClient()) {
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response::body);
        return response.body();
      }
    }

    @Override
    public void close() {
      load.close();
      server.close();
    }
  }
}
