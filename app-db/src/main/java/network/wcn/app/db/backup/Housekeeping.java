package network.wcn.app.db.backup;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import network.wcn.app.db.store.GarbageCollection;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.disk.GcPolicy;
import network.wcn.domain.replica.Loss;
import network.wcn.port.storage.StoreException;
import network.wcn.port.thread.FatalErrors;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the scheduled backups and garbage collections. Each task has its own thread, so that one
 * that fails or hangs does not stop the other. They take turns, because a collection during a
 * backup would double the files on disk.
 *
 * <p>Each task checks once a minute whether it is due, so attempts are at least a minute apart.
 */
public final class Housekeeping implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);
  private static final long POLL_SECONDS = 60;

  /** After this time a running task may be hanging, so the other task stops waiting for it. */
  private static final Duration MAX_EXCLUSIVE_TIME = Duration.ofHours(6);

  /** How long after the start a backup waits for the writes that the database has missed. */
  private static final Duration MAX_CATCH_UP_TIME = Duration.ofHours(1);

  private final RestorableStore store;
  private final Optional<Backups> backups;
  private final GarbageCollection garbage;
  private final GcPolicy gcPolicy;
  private final BooleanSupplier isCatchingUp;
  private final Deadline catchUpDeadline;
  private final Ticker ticker;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          2, Thread.ofPlatform().name("housekeeping-", 0).daemon().factory());

  /** Until when the running task excludes the other one; empty while neither runs. */
  private final AtomicReference<Optional<Deadline>> exclusiveUntil =
      new AtomicReference<>(Optional.empty());

  private volatile long lastCollectionNanos;

  public Housekeeping(
      RestorableStore store,
      Optional<Backups> backups,
      GarbageCollection garbage,
      GcPolicy gcPolicy,
      BooleanSupplier isCatchingUp,
      Ticker ticker) {
    this.store = store;
    this.backups = backups;
    this.garbage = garbage;
    this.gcPolicy = gcPolicy;
    this.isCatchingUp = isCatchingUp;
    this.catchUpDeadline = Deadline.after(ticker, MAX_CATCH_UP_TIME);
    this.ticker = ticker;
    this.lastCollectionNanos = ticker.nanos();
  }

  public void start() {
    schedule(this::backUpIfDue, 0);
    schedule(this::collectIfDue, POLL_SECONDS / 2);
  }

  private void schedule(Runnable task, long delaySeconds) {
    Future<?> _ =
        threads.scheduleWithFixedDelay(
            FatalErrors.reporting(() -> runAndLogErrors(task)),
            delaySeconds,
            POLL_SECONDS,
            TimeUnit.SECONDS);
  }

  private static void runAndLogErrors(Runnable task) {
    try {
      task.run();
    } catch (BackupException fault) {
      log.atWarn()
          .addKeyValue("problem", fault.problem())
          .addKeyValue("reason", fault.getMessage())
          .log("No backup was made");
    } catch (StoreException fault) {
      log.atError().addKeyValue("kind", fault.kind()).setCause(fault).log("Housekeeping failed");
    } catch (RuntimeException bug) {
      log.error("Housekeeping failed unexpectedly", bug);
    }
  }

  void backUpIfDue() {
    // The backup of a database that is still being filled would look whole.
    backups
        .filter(known -> known.isDue() && !isEmptyStart())
        .filter(_ -> catchUpDeadline.hasPassed(ticker) || !isCatchingUp.getAsBoolean())
        .ifPresent(known -> runUnlessBusy(() -> known.backUp(store)));
  }

  private boolean isEmptyStart() {
    return store
        .missing()
        .replica()
        .loss()
        .filter(loss -> loss.cause() == Loss.Cause.EMPTY)
        .isPresent();
  }

  void collectIfDue() {
    if (gcPolicy.isDue(Duration.ofNanos(ticker.nanos() - lastCollectionNanos))) {
      runUnlessBusy(this::collect);
    }
  }

  /**
   * Runs {@code task}, unless the other task is running. A skipped task is still due at the next
   * poll.
   */
  private void runUnlessBusy(Runnable task) {
    Optional<Deadline> otherDeadline = exclusiveUntil.get();
    Optional<Deadline> ownDeadline = Optional.of(Deadline.after(ticker, MAX_EXCLUSIVE_TIME));
    if (otherDeadline.map(end -> end.hasPassed(ticker)).orElse(true)
        && exclusiveUntil.compareAndSet(otherDeadline, ownDeadline)) {
      try {
        task.run();
      } finally {
        exclusiveUntil.compareAndSet(ownDeadline, Optional.empty());
      }
    }
  }

  private void collect() {
    lastCollectionNanos = ticker.nanos();
    garbage
        .run()
        .ifPresent(outcome ->
            log.atInfo()
                .addKeyValue("removed", outcome.removed())
                .addKeyValue("bytes_before", outcome.bytesBefore())
                .addKeyValue("bytes_after", outcome.bytesAfter())
                .addKeyValue("millis", outcome.durationMillis())
                .log("Collected garbage"));
  }

  /** Stops the threads. Waits at most 10 s for a running backup or garbage collection. */
  @Override
  public void close() {
    threads.shutdown();
    try {
      if (!threads.awaitTermination(10, TimeUnit.SECONDS)) {
        log.warn("Shutdown interrupted a backup or garbage collection");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
