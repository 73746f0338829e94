package network.wcn.app.db.service.gc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import network.wcn.adapter.lmdb.LmdbSettings;
import network.wcn.adapter.lmdb.LmdbStoreEngine;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.adapter.rocksdb.RocksStoreEngine;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.app.db.store.GcFile;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.engine.RetentionClock;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs GC on the real engines, with the clocks that a server gives them. */
class GcServiceTest {
  private static final long START = 1_800_000_000L;
  private static final long DAY = 86_400;
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));
  private static final StoredRecord FOR_AN_HOUR =
      StoredRecord.value(
          Bytes.utf8("value"), new Expiration(START + 3_600), new RecordVersion(START * 1_000_000));

  @TempDir private Path directory;
  private final AtomicLong wallSeconds = new AtomicLong(START);
  private final AtomicLong runningSeconds = new AtomicLong();

  /**
   * Starts a database, lets it run under writes, and returns what a compaction leaves of the key.
   */
  private Optional<PayloadKind> kindAfterRunning(
      String name, long seconds, Consumer<RestorableStore> prepare) {
    return kindAfterRunning(name, seconds, prepare, _ -> {});
  }

  private Optional<PayloadKind> kindAfterRunning(
      String name, long seconds, Consumer<RestorableStore> prepare, Consumer<GcService> nodes) {
    WallClock clock = () -> wallSeconds.get() * 1_000_000;
    EngineGcTime engineClock = new EngineGcTime(clock);
    StoreEngine engine =
        name.equals("lmdb")
            ? new LmdbStoreEngine(LmdbSettings.DEFAULT, engineClock)
            : new RocksStoreEngine(
                RocksSettings.of(2, 16 << 20, 1 << 20), engineClock, Metrics.none());
    try (RestorableStore store =
        new RestorableStore(engine, directory, clock, StoreListener.NONE)) {
      prepare.accept(store);
      GcService gc =
          new GcService(
              directory,
              store,
              /* isNative= */ () -> false,
              engineClock,
              new Readiness(),
              clock,
              () -> runningSeconds.get() * 1_000_000_000);
      nodes.accept(gc);
      gc.tick();
      runningSeconds.addAndGet(seconds);
      engineClock.confirm(new RecordVersion(wallSeconds.addAndGet(seconds) * 1_000_000));
      gc.tick();
      store.purge();
      return store.readHeader(KEY).map(RecordHeader::kind);
    }
  }

  private static void write(RestorableStore store) {
    store.missing().release();
    store.apply(List.of(new Merge(KEY, FOR_AN_HOUR)));
  }

  private void peerIsConfirmedAt(long seconds) {
    RepairHistory history =
        new RepairHistory(
            1,
            false,
            new TreeMap<>(
                Map.of(1, new RepairHistory.Peer(1, seconds, seconds, seconds, 0, false))),
            seconds,
            1,
            0);
    GcFile.save(directory, new GcState(GcClock.at(seconds), seconds, START, Optional.of(history)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void aClockAYearAheadPurgesNothingEvenAfterAnotherRestart(String engine) {
    assertThat(kindAfterRunning(engine, 0, GcServiceTest::write)).contains(PayloadKind.VALUE);

    wallSeconds.addAndGet(365 * DAY);

    assertThat(kindAfterRunning(engine, 60, _ -> {})).contains(PayloadKind.VALUE);
    assertThat(kindAfterRunning(engine, 60, _ -> {})).contains(PayloadKind.VALUE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void anExpiredValueStaysAsATombstoneUntilThePeerIsConfirmed(String engine) {
    assertThat(kindAfterRunning(engine, 0, GcServiceTest::write)).contains(PayloadKind.VALUE);

    assertThat(kindAfterRunning(engine, 2 * DAY, _ -> peerIsConfirmedAt(START)))
        .contains(PayloadKind.TOMBSTONE);
    assertThat(kindAfterRunning(engine, 0, _ -> peerIsConfirmedAt(START + 2 * DAY))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"DISK_FULL", "DISK_FAILING", "DISK_READ_ONLY"})
  void aFaultBetweenTwoTicksStartsOneCatchUp(Unready fault) throws IOException {
    WallClock clock = () -> START * 1_000_000;
    Readiness readiness = new Readiness();
    try (TestDatabase shop = new TestDatabase(directory)) {
      GcService gc =
          new GcService(
              shop.database,
              shop.store,
              /* isNative= */ () -> false,
              new EngineGcTime(clock),
              readiness,
              clock,
              () -> 0);
      gc.tick();
      long generation = gc.status().generation();

      readiness.set(fault, true);
      readiness.set(fault, false);
      gc.tick();
      gc.tick();

      assertThat(gc.status().generation()).isEqualTo(generation + 1);
    }
  }

  @Test
  void whatTheEngineHasPurgedDoesNotRaiseTheGcHorizon() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      GcFile.save(shop.database, GcState.lastUsedAt(TestDatabase.NOON));
    }
    RetentionClock.load(directory.resolve("rocksdb"), () -> START * 1_000_000).save();

    try (TestDatabase shop = new TestDatabase(directory)) {
      assertThat(GcFile.read(shop.database, shop.store).gcHorizonSeconds()).isZero();
    }
  }
}
