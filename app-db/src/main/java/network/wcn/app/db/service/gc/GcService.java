package network.wcn.app.db.service.gc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.db.store.GcFile;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a server's {@link DatabaseGc}: saves its state, and passes the GC cutoff to the storage
 * engine. Thread-safe.
 */
public final class GcService {
  private static final Logger log = LoggerFactory.getLogger(GcService.class);
  private static final long SAVE_INTERVAL_SECONDS = 60;
  private static final Set<Unready> FAILURES =
      EnumSet.of(
          Unready.RESTORING,
          Unready.CORRUPT,
          Unready.DISK_FULL,
          Unready.DISK_READ_ONLY,
          Unready.DISK_FAILING,
          Unready.DISK_STALLED);

  private final Path directory;
  private final RestorableStore store;
  private final BooleanSupplier isNative;
  private final EngineGcTime engineGcTime;
  private final Readiness readiness;
  private final WallClock clock;
  private final Ticker ticker;
  private final long startNanos;

  @GuardedBy("this")
  private final DatabaseGc gc;

  @GuardedBy("this")
  private long knownFailures;

  private GcState saved;
  private long nextSaveUptimeSeconds;

  public GcService(
      Path directory,
      RestorableStore store,
      BooleanSupplier isNative,
      EngineGcTime engineGcTime,
      Readiness readiness,
      WallClock clock,
      Ticker ticker) {
    this.directory = directory;
    this.store = store;
    this.isNative = isNative;
    this.engineGcTime = engineGcTime;
    this.readiness = readiness;
    this.clock = clock;
    this.ticker = ticker;
    this.startNanos = ticker.nanos();
    this.saved = GcFile.read(directory, store);
    this.gc = new DatabaseGc(saved, clock.unixMicros());
  }

  public void exportTo(Metrics metrics) {
    metrics.gauge("wcn_db_forgetting_paused", () -> state().clock().jumpSeconds() > 0 ? 1 : 0);
    metrics.gauge(
        "wcn_db_gc_clock_behind_seconds",
        () -> (double) (clock.unixSeconds() - state().clock().unixSeconds()));
  }

  /** Call this every second, from one thread. The state is saved before the engine acts on it. */
  public void tick() {
    GcCutoff cutoff = advance();
    GcState state = state();
    boolean hasJumped = state.clock().jumpSeconds() > 0 && saved.clock().jumpSeconds() == 0;
    if (hasJumped) {
      log.atInfo()
          .addKeyValue("seconds", state.clock().jumpSeconds())
          .log(
              "The database was stopped, or the clock jumped ahead. GC lags by that long for now, in case the clock is wrong");
    }
    if (hasJumped
        || uptimeSeconds() >= nextSaveUptimeSeconds
        || !state.history().equals(saved.history())
        || state.gcHorizonSeconds() - saved.gcHorizonSeconds() > SAVE_INTERVAL_SECONDS) {
      GcFile.save(directory, state);
      saved = state;
      nextSaveUptimeSeconds = uptimeSeconds() + SAVE_INTERVAL_SECONDS;
    }
    engineGcTime.setCutoff(cutoff);
  }

  @CanIgnoreReturnValue
  private synchronized GcCutoff advance() {
    // A failure that began and ended since the last tick may also have cost writes.
    long failures = FAILURES.stream().mapToLong(readiness::occurrencesOf).sum();
    if (failures != knownFailures) {
      knownFailures = failures;
      gc.requestRepair();
    }
    return gc.tick(
        uptimeSeconds(),
        clock.unixSeconds(),
        engineGcTime.newestWriteSeconds(),
        health(),
        isNative.getAsBoolean());
  }

  public DatabaseGc.Health health() {
    List<Unready> reasons = readiness.reasons();
    if (store.missing().count() > 0) {
      return DatabaseGc.Health.INCOMPLETE;
    }
    if (reasons.contains(Unready.DISK_FULL)) {
      return DatabaseGc.Health.DISK_FULL;
    }
    return Collections.disjoint(reasons, FAILURES)
        ? DatabaseGc.Health.OK
        : DatabaseGc.Health.FAILING;
  }

  private long uptimeSeconds() {
    return TimeUnit.NANOSECONDS.toSeconds(ticker.nanos() - startNanos);
  }

  public synchronized GcState state() {
    return gc.state();
  }

  public synchronized RepairReply.Status status() {
    return gc.status();
  }

  /** Returns whether the database has peers, and has yet to fetch the writes that it has missed. */
  public boolean isCatchingUp() {
    RepairReply.Status status = status();
    return !status.history().peers().isEmpty() && !status.isCaughtUp();
  }

  public synchronized RepairReply.Status checkIn(RepairRequest.CheckIn node) {
    advance();
    return gc.checkIn(node, uptimeSeconds());
  }

  public synchronized RepairReply.Status requestRepair() {
    gc.requestRepair();
    return gc.status();
  }
}
