package network.wcn.app.db.service;

import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.wcn.app.base.disk.DiskGauges;
import network.wcn.app.base.disk.DiskWatchdog;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.base.http.HealthRoutes;
import network.wcn.app.base.http.HttpAccess;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.ServedPorts;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.metrics.SystemGauges;
import network.wcn.app.db.health.StoreHealth;
import network.wcn.app.db.service.commit.GroupCommitter;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.app.db.service.metrics.EngineMetrics;
import network.wcn.app.db.service.request.GuardedService;
import network.wcn.app.db.service.request.InstanceGuard;
import network.wcn.app.db.service.request.OldCallerFence;
import network.wcn.app.db.service.request.ReaderThreads;
import network.wcn.app.db.service.transfer.CompletenessTracker;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.db.store.DiskSpace;
import network.wcn.app.db.store.FinalizedRelease;
import network.wcn.app.db.store.LastUse;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.SavedReplica;
import network.wcn.app.db.store.StoreListener;
import network.wcn.app.db.switching.CopyException;
import network.wcn.app.db.switching.CopyTarget;
import network.wcn.app.db.switching.LiveSwitch;
import network.wcn.app.db.switching.LocalDatabase;
import network.wcn.app.db.switching.SwitchService;
import network.wcn.domain.release.Release;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** Starts a database server: its store, its threads, its two RPC ports and its HTTP ports. */
public final class DatabaseServer {

  /** If no read begins for this long, the liveness check fails, so that the server is restarted. */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

  private final DatabaseSettings settings;
  private final StoreEngine engine;
  private final Provider<RpcTransport> transports;
  private final PrometheusMetrics metrics;
  private final WallClock clock;
  private final EngineGcTime gcTime;
  private final Ticker ticker;
  private volatile Optional<DiskSpace> space = Optional.empty();
  private volatile Optional<SavedReplica> missing = Optional.empty();

  @Inject
  public DatabaseServer(
      DatabaseSettings settings,
      StoreEngine engine,
      Provider<RpcTransport> transports,
      PrometheusMetrics metrics,
      WallClock clock,
      EngineGcTime gcTime,
      Ticker ticker) {
    this.settings = settings;
    this.engine = engine;
    this.transports = transports;
    this.metrics = metrics;
    this.clock = clock;
    this.gcTime = gcTime;
    this.ticker = ticker;
  }

  /**
   * Lets {@code work} store the records of a network backup before the server starts, which accepts
   * the loss of later writes. A new database stays incomplete.
   */
  public void fill(Consumer<CopyTarget> work) {
    try (RestorableStore store =
        StoreModule.openStore(
            settings.storage().directory(),
            () ->
                new RestorableStore(
                    engine, settings.storage().directory(), clock, StoreListener.NONE))) {
      store.missing().inheritLoss(clock.unixMicros());
      work.accept(new LocalDatabase(store, settings.storage().directory()));
    }
  }

  public void start(Lifecycle lifecycle, Readiness readiness) {
    start(lifecycle, readiness, new ServedPorts(lifecycle));
  }

  /** Starts the server within a larger process, and opens its ports through {@code ports}. */
  public void start(Lifecycle lifecycle, Readiness readiness, ServedPorts ports) {
    lifecycle.setGrace(settings.common().shutdownGrace());
    AtomicReference<BooleanSupplier> livenessCheck = new AtomicReference<>(() -> true);
    Map<String, Supplier<HttpReply>> health =
        HealthRoutes.of(metrics, readiness, () -> livenessCheck.get().getAsBoolean());
    ports.openHttp(settings.common().metricsPort(), health, HttpAccess.OPEN);

    DatabaseParts parts =
        DaggerDatabaseParts.factory()
            .create(
                settings,
                engine,
                transports::get,
                metrics,
                clock,
                gcTime,
                ticker,
                lifecycle,
                readiness);
    DiskWatchdog disk = lifecycle.closing("disk watchdog", parts.health().watchdog());
    disk.start(settings.storage().directory());
    openStore(parts);
    monitorStore(parts, lifecycle, readiness);

    ReaderThreads readers = parts.readers();
    parts.accounting().start();
    GroupCommitter committer = parts.committer();
    livenessCheck.set(
        () -> disk.isLive() && !readers.areStuck(STALL_TIMEOUT) && committer.isAlive());
    exportGauges(parts.store());
    parts.administration().start(lifecycle, health, parts.gc()::isCatchingUp);
    serve(parts, ports);
  }

  private void openStore(DatabaseParts parts) {
    requireServable();
    FinalizedRelease finalized = parts.finalized();
    metrics.gauge(
        "wcn_db_finalized_release",
        () -> finalized.releases().finalized().map(Release::number).orElse(0));
    space = Optional.of(parts.store().space());
    missing = Optional.of(parts.store().missing());
    GivenUpCheck givenUp = new GivenUpCheck(parts.gc(), finalized, parts.store().missing(), clock);
    givenUp.start();
    parts.health().runEverySecond(givenUp::repeat);
    parts.store().lastUse().awaitClock();
    parts.gc().tick();
    parts.gc().exportTo(metrics);
  }

  /**
   * Starts the background checks. The health check and the self-repair are created before the
   * store, but must be closed before it, so they are registered with the lifecycle only here.
   */
  private static void monitorStore(DatabaseParts parts, Lifecycle lifecycle, Readiness readiness) {
    StoreHealth health = lifecycle.closing("store watch", parts.health());
    InstanceGuard guard = parts.instanceGuard();
    CompletenessTracker completeness = parts.completeness();
    health.start(parts.store());
    completeness.updateReadiness();
    health.runEverySecond(completeness::updateReadiness);
    health.runEverySecond(guard::updateReadiness);
    LastUse lastUse = parts.store().lastUse();
    Runnable checkClock = () -> readiness.set(Unready.CLOCK_SET_BACK, lastUse.secondsBehind() > 0);
    checkClock.run();
    health.runEverySecond(checkClock);
    health.runEverySecond(parts.gc()::tick);
    parts.scrubber().start();
    lifecycle.closing("self-repair", parts.selfRepair()).start(parts.store());
  }

  private void serve(DatabaseParts parts, ServedPorts ports) {
    OldCallerFence fence = new OldCallerFence(parts.transport(), parts.finalized());
    fence.refresh();
    parts.health().runEverySecond(fence::refresh);
    // Creating the service starts it.
    SwitchService _ = parts.switchService();
    GuardedService requests = parts.requests();
    ports.openRpc(
        parts.transport(),
        server("primary", settings.common().primaryPort(), Priority.HIGH),
        List.of(requests));
    ports.openRpc(
        parts.transport(),
        server("secondary", settings.common().secondaryPort(), Priority.LOW),
        List.of(requests, parts.metricsService()));
  }

  /**
   * Returns how many bytes a backup may write to {@code place}; unlimited if that is not on the
   * database's disk.
   */
  public long spareBytesAt(Path place) {
    return space
        .filter(disk -> disk.holds(place))
        .map(DiskSpace::spareBytes)
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Returns the latest second in which the database was created or restored, or may have lost
   * writes in another way; empty until it is open.
   */
  public Optional<Instant> latestLoss() {
    return missing.map(file ->
        Instant.EPOCH
            .plus(file.missingShards().since(), ChronoUnit.MICROS)
            .truncatedTo(ChronoUnit.SECONDS));
  }

  private void requireServable() {
    Path directory = settings.storage().directory();
    try {
      LiveSwitch.requireServable(directory);
    } catch (CopyException | StoreException fault) {
      throw new StartException("Failed to open the database in " + directory, fault);
    }
  }

  private void exportGauges(RestorableStore store) {
    metrics.gauge(
        "wcn_db_dropped_shards", () -> store.missing().replica().dropped().movedAway().count());
    metrics.gauge("wcn_db_missing_shards", () -> store.missing().count());
    metrics.gauge("wcn_db_map_index_bytes", store::mapIndexBytes);
    SystemGauges.register(metrics);
    DiskGauges diskGauges = new DiskGauges(metrics);
    SystemGauges.registerDisk(diskGauges, settings.storage().directory());
    diskGauges.gauge(
        "wcn_db_directory_bytes", () -> FileTree.sizeBytes(settings.storage().directory()));
    metrics.gauge("wcn_db_version", () -> (double) BuildVersion.current().number());
    EngineMetrics.export(store, diskGauges, ticker);
  }

  private ServerSettings server(String name, int port, Priority priority) {
    DatabaseSettings.Limits limits = settings.limits();
    return new ServerSettings(
        name,
        port,
        limits.connectionTimeout(),
        limits.maxConnections(),
        limits.maxConnectionsPerIp(),
        limits.maxConnectionRatePerIp(),
        limits.maxConcurrentRpcs(),
        limits.maxIdleConnectionTimeout(),
        priority,
        // Nodes call by IPv4, and a firewall that guards a database may not cover IPv6.
        settings.common().bindAddress().orElse(ServerSettings.ALL_IPV4));
  }
}
