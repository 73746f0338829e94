package network.wcn.app.db.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.inject.Inject;
import javax.inject.Singleton;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.db.backup.BackupDirectory;
import network.wcn.app.db.backup.BackupException;
import network.wcn.app.db.backup.Backups;
import network.wcn.app.db.backup.Housekeeping;
import network.wcn.app.db.backup.SelfTest;
import network.wcn.app.db.backup.SpaceWatch;
import network.wcn.app.db.store.GarbageCollection;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** Starts the scheduled backups, garbage collection and admin port of a database server. */
@Singleton
public final class Administration {

  private static final List<String> BACKUP_PATH_PREFIXES = List.of("/db_dump/v1", "/pg_dump/v1");
  private static final String OLD_CODE_PREFIX = "PG_";

  private final OperationSettings settings;
  private final StoreEngine engine;
  private final RestorableStore store;
  private final Path database;
  private final PeerId peer;
  private final Readiness readiness;
  private final Metrics metrics;
  private final WallClock clock;
  private final Ticker ticker;

  @Inject
  public Administration(
      OperationSettings settings,
      StoreEngine engine,
      RestorableStore store,
      Path database,
      PeerId peer,
      Readiness readiness,
      Metrics metrics,
      WallClock clock,
      Ticker ticker) {
    this.settings = settings;
    this.engine = engine;
    this.store = store;
    this.database = database;
    this.peer = peer;
    this.readiness = readiness;
    this.metrics = metrics;
    this.clock = clock;
    this.ticker = ticker;
  }

  /**
   * Starts the threads and the admin port, which serves the same {@code health} routes as the
   * metrics port.
   */
  public void start(
      Lifecycle lifecycle, Map<String, Supplier<HttpReply>> health, BooleanSupplier isCatchingUp) {
    Optional<Backups> backups = backups();
    GarbageCollection garbage = new GarbageCollection(store, database, ticker);
    Housekeeping housekeeping =
        new Housekeeping(store, backups, garbage, settings.gc(), isCatchingUp, ticker);
    lifecycle.onClose("housekeeping", housekeeping);
    lifecycle.onClose("admin", listen(health, backups, garbage));
    housekeeping.start();
    SpaceWatch space = new SpaceWatch(store.space(), backups, metrics, ticker);
    lifecycle.onClose("space watch", space);
    space.start();
  }

  /** Opens the admin port. If its address is not available yet, the port opens later. */
  AdminPort listen(
      Map<String, Supplier<HttpReply>> health,
      Optional<Backups> backups,
      GarbageCollection garbage) {
    Map<String, Map<String, Function<AdminRequest, HttpReply>>> routes = new LinkedHashMap<>();
    health.forEach((path, reply) -> routes.put(path, Map.of("GET", _ -> reply.get())));
    Instant launched = clock.now();
    routes.put("/status", Map.of("GET", _ -> status(backups, launched)));
    settings
        .admin()
        .password()
        .ifPresent(password -> {
          routes.put(
              "/storage/v1/gc",
              Map.of(
                  "POST",
                  request -> BackupRoutes.authorized(request, password, _ -> collect(garbage))));
          backups.ifPresent(enabledBackups -> addBackupRoutes(routes, enabledBackups, password));
        });
    return new AdminPort(settings.admin(), address -> new AdminServer(address, routes, ticker));
  }

  /** Returns the backups, if there is a directory for them. */
  Optional<Backups> backups() {
    if (settings.backup().directory().isEmpty()) {
      return Optional.empty();
    }
    try {
      BackupDirectory directory = BackupDirectory.open(settings.backup().directory().get());
      Backups backups =
          new Backups(engine, database, directory, settings.backup(), metrics, clock, ticker);
      if (settings.backup().testsItself()) {
        SelfTest.run(engine, directory, clock.now());
      }
      return Optional.of(backups);
    } catch (BackupException fault) {
      throw new StartException("Backups are unavailable (" + fault.problem() + ")", fault);
    }
  }

  private void addBackupRoutes(
      Map<String, Map<String, Function<AdminRequest, HttpReply>>> routes,
      Backups backups,
      AdminPassword password) {
    for (String prefix : BACKUP_PATH_PREFIXES) {
      BackupRoutes handlers =
          new BackupRoutes(
              backups,
              store,
              password,
              settings.admin().listRequiresPassword(),
              prefix.startsWith("/pg") ? OLD_CODE_PREFIX : "");
      routes.put(prefix, Map.of("GET", handlers::list, "POST", handlers::create));
      routes.put(prefix + "/restore", Map.of("POST", handlers::restore));
    }
  }

  private static HttpReply collect(GarbageCollection garbage) {
    try {
      return garbage
          .run()
          .map(done -> AdminReply.success(done.json()))
          .orElseGet(() ->
              AdminReply.failure(409, "GC_IN_PROGRESS", "Garbage collection is already running"));
    } catch (StoreException fault) {
      return AdminReply.failure(500, "GC_FAILED", String.valueOf(fault.getMessage()));
    }
  }

  private HttpReply status(Optional<Backups> backups, Instant launched) {
    ObjectNode status = AdminReply.object();
    status.put("is_db_connected", store.isOpen());
    status.put("is_db_backup_checked", backups.isPresent() && settings.backup().testsItself());
    status.put(
        "latest_backup_time",
        backups
            .flatMap(Backups::lastSuccess)
            .map(BackupRow::createdAt)
            .map(Instant::toString)
            .orElse(null));
    backups.flatMap(Backups::progress).ifPresent(text -> status.put("progress", text));
    status.put("peer_id", peer.toString());
    status.put("launch_time", launched.toString());
    status.putNull("git_hash");
    status.put("version", BuildVersion.current().text());
    status.putNull("cluster_version");
    status.putNull("keyspace_version");
    status.put(
        "state", readiness.reasons().isEmpty() ? "serving" : readiness.reasons().getFirst().text());
    return HttpReply.json(200, status.toString());
  }
}
