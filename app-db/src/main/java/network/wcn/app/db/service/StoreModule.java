package network.wcn.app.db.service;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import java.nio.file.Path;
import java.util.function.Supplier;
import javax.inject.Singleton;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.admin.OperationSettings;
import network.wcn.app.db.backup.Backups;
import network.wcn.app.db.damage.Scrubber;
import network.wcn.app.db.damage.SelfRepair;
import network.wcn.app.db.health.StoreHealth;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.app.db.service.gc.GcService;
import network.wcn.app.db.service.metrics.StorageAccounting;
import network.wcn.app.db.service.request.InstanceGuard;
import network.wcn.app.db.service.transfer.CompletenessTracker;
import network.wcn.app.db.service.transfer.RebuildListener;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.db.settings.StorageSettings;
import network.wcn.app.db.store.FinalizedRelease;
import network.wcn.app.db.store.ManifestFile;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.app.db.switching.CopyException;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.record.RecordReader;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** Makes a database's store, and the parts that monitor and maintain it. */
@Module
abstract class StoreModule {
  private StoreModule() {}

  /** Runs a step of opening the store, and reports its failure as a failure to start. */
  static <T> T runStartupStep(Path directory, Supplier<T> step) {
    try {
      return step.get();
    } catch (CopyException | StoreException fault) {
      throw new StartException("Failed to open the database in " + directory, fault);
    }
  }

  static RestorableStore openStore(Path directory, Supplier<RestorableStore> open) {
    return runStartupStep(
        directory,
        () -> {
          RestorableStore store = open.get();
          Backups.removeLeftoverCopy(directory);
          return store;
        });
  }

  @Binds
  abstract Metrics metrics(PrometheusMetrics metrics);

  @Binds
  abstract StoreListener listener(StoreHealth health);

  @Binds
  abstract RecordStore recordStore(RestorableStore store);

  @Binds
  abstract RebuildListener rebuildListener(CompletenessTracker completeness);

  @Binds
  abstract RecordReader records(RestorableStore store);

  @Provides
  static StorageSettings storage(DatabaseSettings settings) {
    return settings.storage();
  }

  @Provides
  static OperationSettings operations(DatabaseSettings settings) {
    return settings.operations();
  }

  @Provides
  static Path directory(StorageSettings storage) {
    return storage.directory();
  }

  @Provides
  static PeerId self(DatabaseSettings settings) {
    return settings.common().secretKey().peerId();
  }

  @Provides
  @Singleton
  static StoreHealth health(
      StorageSettings storage, Readiness readiness, Metrics metrics, Ticker ticker) {
    return new StoreHealth(storage.directory(), storage.freeReserve(), readiness, metrics, ticker);
  }

  @Provides
  @Singleton
  static FinalizedRelease finalized(ManifestFile manifest) {
    return new FinalizedRelease(manifest, BuildVersion.current().release());
  }

  @Provides
  @Singleton
  static RestorableStore store(Path directory, SelfRepair repair, Lifecycle lifecycle) {
    return lifecycle.closing("store", openStore(directory, repair::open));
  }

  @Provides
  static ManifestFile manifest(RestorableStore store) {
    return store.manifest();
  }

  @Provides
  @Singleton
  static GcService gc(
      Path directory,
      RestorableStore store,
      FinalizedRelease finalized,
      EngineGcTime gcTime,
      Readiness readiness,
      WallClock clock,
      Ticker ticker) {
    return new GcService(directory, store, finalized::isNative, gcTime, readiness, clock, ticker);
  }

  @Provides
  @Singleton
  static InstanceGuard instanceGuard(
      Path directory,
      RestorableStore store,
      Readiness readiness,
      Metrics metrics,
      WallClock clock,
      Ticker ticker) {
    return runStartupStep(
        directory,
        () -> new InstanceGuard(directory, store.missing(), readiness, metrics, clock, ticker));
  }

  @Provides
  @Singleton
  static CompletenessTracker completeness(
      RestorableStore store, Readiness readiness, Ticker ticker) {
    return new CompletenessTracker(store.missing(), readiness, ticker);
  }

  @Provides
  @Singleton
  static Scrubber scrubber(
      RestorableStore store, StorageSettings storage, Metrics metrics, Lifecycle lifecycle) {
    return lifecycle.closing("scrub", new Scrubber(store, storage, metrics));
  }

  @Provides
  @Singleton
  static StorageAccounting accounting(
      RestorableStore store, WallClock clock, Ticker ticker, Lifecycle lifecycle) {
    return lifecycle.closing(
        "usage scan", new StorageAccounting(store, store.missing()::missingShards, clock, ticker));
  }
}
