package network.wcn.app.base.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.thread.FatalErrors;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks a server as not ready, and later as not live, while a disk I/O call hangs. The server is
 * ready again within a second after the call returns. Thread-safe.
 *
 * <p>The watchdog times the calls that go through {@link #timed}, and its own probe, which checks
 * the free space and fsyncs a small file every five seconds. The probe covers idle servers, and
 * files that a library writes. A call that fails is not a stall: its caller reports the error.
 *
 * <pre>{@code
 * DiskWatchdog disk = new DiskWatchdog(readiness, metrics, ticker);
 * lifecycle.onClose("disk watchdog", disk);
 * disk.start(directory);
 * HealthRoutes.of(metrics, readiness, disk::isLive);
 * }</pre>
 *
 * @see "docs/operate/recovery.md#full-or-failing-disks"
 */
public final class DiskWatchdog implements DiskCalls, AutoCloseable {
  /** A server is not ready while a call has been running for this long. */
  public static final Duration NOT_READY_AFTER = Duration.ofSeconds(15);

  /** A server is not live while a call has been running for this long. */
  public static final Duration NOT_LIVE_AFTER = Duration.ofSeconds(60);

  private static final Logger log = LoggerFactory.getLogger(DiskWatchdog.class);
  private static final long CHECK_INTERVAL_SECONDS = 1;
  private static final Duration MAX_CHECK_GAP = Duration.ofSeconds(5);
  private static final long PROBE_INTERVAL_SECONDS = 5;
  private static final int PROBE_BYTES = 512;

  private final Readiness readiness;
  private final Ticker ticker;
  private final Metrics.Counter stalls;
  private final Set<Call> runningCalls = ConcurrentHashMap.newKeySet();

  /** Two threads, because the probe may hang. */
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          2, Thread.ofPlatform().name("disk-watchdog-", 0).daemon().factory());

  private volatile boolean isStalled;
  private long lastCheckNanos;

  private record Call(Thread caller, String description, long startNanos) {}

  /**
   * Makes a watchdog that times calls, and reports stalls once it is {@linkplain #start started}.
   */
  public DiskWatchdog(Readiness readiness, Metrics metrics, Ticker ticker) {
    this.readiness = readiness;
    this.ticker = ticker;
    this.lastCheckNanos = ticker.nanos();
    this.stalls = metrics.counter("wcn_disk_stalls");
    metrics.gauge("wcn_disk_oldest_call_seconds", () -> oldestAge().toMillis() / 1000.0);
  }

  /** Begins to check the calls, and to probe {@code directory}, which need not exist yet. */
  public void start(Path directory) {
    repeat(this::check, CHECK_INTERVAL_SECONDS);
    repeat(() -> probe(directory), PROBE_INTERVAL_SECONDS);
  }

  private void repeat(Runnable task, long seconds) {
    Future<?> _ =
        threads.scheduleWithFixedDelay(
            FatalErrors.reporting(task), seconds, seconds, TimeUnit.SECONDS);
  }

  @Override
  public <T> T timed(String description, Supplier<T> call) {
    Call timed = new Call(Thread.currentThread(), description, ticker.nanos());
    runningCalls.add(timed);
    try {
      return call.get();
    } finally {
      runningCalls.remove(timed);
    }
  }

  /** Returns whether the server is not ready because of a stall. */
  public boolean isStalled() {
    return isStalled;
  }

  /** Returns false while a call has been running for {@link #NOT_LIVE_AFTER}. Never waits. */
  public boolean isLive() {
    return oldestAge().compareTo(NOT_LIVE_AFTER) < 0;
  }

  private Optional<Call> oldest() {
    long now = ticker.nanos();
    return runningCalls.stream().max(Comparator.comparingLong(call -> now - call.startNanos));
  }

  private Duration oldestAge() {
    return oldest().map(this::ageOf).orElse(Duration.ZERO);
  }

  private Duration ageOf(Call call) {
    return Duration.ofNanos(ticker.nanos() - call.startNanos);
  }

  /** Updates the readiness. Logging comes last, because the log may be on the stalled disk. */
  void check() {
    long sinceLastNanos = ticker.nanos() - lastCheckNanos;
    lastCheckNanos += sinceLastNanos;
    if (sinceLastNanos > MAX_CHECK_GAP.toNanos()) {
      // This check is late, so the whole process was paused. Skip it, because the disk calls have
      // had no time to return.
      return;
    }
    Optional<Call> stalled = oldest().filter(call -> ageOf(call).compareTo(NOT_READY_AFTER) >= 0);
    if (stalled.isPresent() == isStalled) {
      return;
    }
    isStalled = stalled.isPresent();
    readiness.set(Unready.DISK_STALLED, isStalled);
    if (stalled.isPresent()) {
      stalls.increment();
      log.atError()
          .addKeyValue("call", stalled.get().description)
          .addKeyValue("caller", stalled.get().caller.getName())
          .addKeyValue("seconds", ageOf(stalled.get()).toSeconds())
          .addKeyValue("advice", Unready.DISK_STALLED.advice())
          .log("The disk is not responding; the server is not ready until it does");
    } else {
      log.info("The disk is responding again");
    }
  }

  void probe(Path directory) {
    boolean _ = timed("a test write in " + directory, () -> tryWriting(directory));
  }

  private static boolean tryWriting(Path directory) {
    try {
      long _ = Files.getFileStore(directory).getUsableSpace();
      FileTree.tryWriting(directory, PROBE_BYTES);
      return true;
    } catch (IOException e) {
      log.atDebug().setCause(e).log("A test write to the disk failed");
      return false;
    }
  }

  /** Stops the threads without waiting for them, because the probe may hang. */
  @Override
  public void close() {
    threads.shutdown();
  }
}
