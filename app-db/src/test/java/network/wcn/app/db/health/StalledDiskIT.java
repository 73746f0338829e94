package network.wcn.app.db.health;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.adapter.lmdb.LmdbSettings;
import network.wcn.adapter.lmdb.LmdbStoreEngine;
import network.wcn.app.base.disk.DiskWatchdog;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.harness.Extended;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a database notices calls of its engine that do not return. */
@Timeout(120)
@Extended
class StalledDiskIT {
  @TempDir private Path directory;
  private final AtomicLong nanos = new AtomicLong();
  private final Readiness readiness = new Readiness();
  private final CompletableFuture<Boolean> hangs = new CompletableFuture<>();
  private final CompletableFuture<Boolean> diskIsBack = new CompletableFuture<>();

  /** Returns LMDB, whose stores hang in the method {@code name} until the disk is back. */
  private StoreEngine hangingIn(String name) {
    StoreEngine engine = new LmdbStoreEngine(LmdbSettings.DEFAULT, WallClock.system());
    return (StoreEngine)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {StoreEngine.class},
            (_, method, arguments) -> {
              Object result = method.invoke(engine, arguments);
              return result instanceof CopyableStore store ? hangingIn(name, store) : result;
            });
  }

  private Object hangingIn(String name, CopyableStore store) {
    return Proxy.newProxyInstance(
        getClass().getClassLoader(),
        new Class<?>[] {CopyableStore.class},
        (_, method, arguments) -> {
          if (method.getName().equals(name)) {
            hangs.complete(true);
            diskIsBack.join();
          }
          return method.invoke(store, arguments);
        });
  }

  private static void call(String name, RestorableStore store) {
    switch (name) {
      case "apply" -> store.apply(List.of(TestDatabase.write(0, "value", 0)));
      case "read" -> assertTrue(store.reading(all -> all.read(TestDatabase.key(0))).isEmpty());
      default -> store.export(PositionRange.ALL).close();
    }
  }

  private void awaitReasons(List<Unready> reasons) {
    await().until(readiness::reasons, reasons::equals);
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "read", "export"})
  void itIsNeitherReadyNorLiveUntilTheCallReturns(String name) throws InterruptedException {
    readiness.set(Unready.STARTING, false);
    StoreHealth watch = new StoreHealth(directory, 0, readiness, Metrics.none(), nanos::get);
    try (RestorableStore store =
            new RestorableStore(
                hangingIn(name), directory.resolve("db"), WallClock.system(), watch);
        DiskWatchdog watchdog = watch.watchdog()) {
      watchdog.start(directory);
      Thread caller = Thread.ofPlatform().daemon().start(() -> call(name, store));
      hangs.join();

      nanos.addAndGet(DiskWatchdog.NOT_LIVE_AFTER.toNanos());
      assertFalse(watchdog.isLive());
      awaitReasons(List.of(Unready.DISK_STALLED));

      diskIsBack.complete(true);
      caller.join();
      awaitReasons(List.of());
      assertTrue(watchdog.isLive());
    }
  }
}
