package network.wcn.app.db.service;

import dagger.BindsInstance;
import dagger.Component;
import java.util.function.Supplier;
import javax.inject.Singleton;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.admin.Administration;
import network.wcn.app.db.damage.Scrubber;
import network.wcn.app.db.damage.SelfRepair;
import network.wcn.app.db.health.StoreHealth;
import network.wcn.app.db.service.commit.GroupCommitter;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.app.db.service.gc.GcService;
import network.wcn.app.db.service.metrics.DatabaseMetricsService;
import network.wcn.app.db.service.metrics.StorageAccounting;
import network.wcn.app.db.service.request.GuardedService;
import network.wcn.app.db.service.request.InstanceGuard;
import network.wcn.app.db.service.request.ReaderThreads;
import network.wcn.app.db.service.transfer.CompletenessTracker;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.db.store.FinalizedRelease;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.switching.SwitchService;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/**
 * The parts of a running database. Dagger creates each part on first use, after its dependencies. A
 * part that has to be closed is registered with the {@link Lifecycle} at that moment, so it is
 * closed before its dependencies.
 *
 * <p>A part whose constructor takes only other parts has {@code @Inject}. The modules make those
 * that need a setting or a callback, or have to be closed.
 */
@Singleton
@Component(modules = {StoreModule.class, RequestsModule.class})
interface DatabaseParts {
  StoreHealth health();

  SelfRepair selfRepair();

  RestorableStore store();

  GcService gc();

  InstanceGuard instanceGuard();

  CompletenessTracker completeness();

  Scrubber scrubber();

  ReaderThreads readers();

  StorageAccounting accounting();

  GroupCommitter committer();

  Administration administration();

  FinalizedRelease finalized();

  RpcTransport transport();

  SwitchService switchService();

  GuardedService requests();

  DatabaseMetricsService metricsService();

  @Component.Factory
  interface Factory {
    DatabaseParts create(
        @BindsInstance DatabaseSettings settings,
        @BindsInstance StoreEngine engine,
        @BindsInstance Supplier<RpcTransport> transports,
        @BindsInstance PrometheusMetrics metrics,
        @BindsInstance WallClock clock,
        @BindsInstance EngineGcTime gcTime,
        @BindsInstance Ticker ticker,
        @BindsInstance Lifecycle lifecycle,
        @BindsInstance Readiness readiness);
  }
}
