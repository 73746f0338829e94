package network.wcn.app.db.backup;

import static network.wcn.adapter.rocksdb.RocksSettings.WalRecovery.REFUSE;
import static network.wcn.harness.Waiting.await;
import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.adapter.rocksdb.RocksStoreEngine;
import network.wcn.app.db.store.Replacement;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.SavedReplica;
import network.wcn.app.db.store.StoreListener;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.StoreMetric;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a store can be closed and opened again while it is used. */
@Extended
class ReopeningIT {
  private static final Duration DRAIN = Duration.ofSeconds(10);

  @TempDir Path directory; // set by JUnit

  private final Ear ear = new Ear();

  /** Hears, and refuses writes if it is told to. */
  private static final class Ear implements StoreListener {
    private final List<String> heard = new ArrayList<>();
    private boolean refuses;

    @Override
    public void restoring(boolean holds) {
      heard.add("restoring " + holds);
    }

    @Override
    public void replaced() {
      heard.add("replaced");
    }

    @Override
    public void writing(List<Merge> merges) {
      if (refuses) {
        throw new StoreException(StoreException.Kind.DISK_FULL, "as it was told to");
      }
    }

    @Override
    public void failed(StoreException fault) {
      heard.add("failed " + fault.kind());
    }
  }

  private RestorableStore heardStore(TestDatabase shop) {
    return new RestorableStore(shop.engine, directory.resolve("heard"), WallClock.system(), ear);
  }

  private static StoreException.Kind faultOf(Runnable call) {
    return assertThrows(StoreException.class, call::run).kind();
  }

  @Test
  void everythingIsThereAfterReopeningAndExportsBreakOff() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory);
        RestorableStore store = heardStore(shop)) {
      store.apply(List.of(TestDatabase.write(1, "v", 1)));
      List<ExportedRecord> before = recordsOf(store);
      try (ExportCursor inFlight = store.export(PositionRange.ALL)) {
        store.reopen(DRAIN);
        assertEquals(StoreException.Kind.CLOSED, faultOf(inFlight::next));
      }

      store.probe();
      assertEquals(before, recordsOf(store));
      assertEquals(List.of("failed CLOSED"), ear.heard);
    }
  }

  @Test
  void aStoreThatCannotBeOpenedIsClosedUntilItCan() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory);
        RestorableStore store = heardStore(shop)) {
      store.apply(List.of(TestDatabase.write(1, "v", 1)));
      shop.engine.failNextOpening();

      assertEquals(StoreException.Kind.IO, faultOf(() -> store.reopen(DRAIN)));
      assertEquals(StoreException.Kind.CLOSED, faultOf(() -> store.read(TestDatabase.key(1))));
      assertEquals(StoreException.Kind.CLOSED, faultOf(store::probe));

      store.reopen(DRAIN);
      assertEquals("v", store.read(TestDatabase.key(1)).orElseThrow().payload().toUtf8());
    }
  }

  @Test
  void aStoreWhoseDirectoryWasRemovedLacksEverythingOnceItIsOpenAgain() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory);
        RestorableStore store = heardStore(shop)) {
      SavedReplica missing = store.missing();
      assertEquals(
          ShardSet.EMPTY,
          missing.merge(missing.merge(MissingShards.NONE).without(ShardSet.ALL)).shards());
      store.reopen(DRAIN);
      assertEquals(0, missing.count());

      FileTree.remove(directory.resolve("heard"));
      store.reopen(DRAIN);

      assertEquals(ShardId.COUNT, missing.count());
    }
  }

  /** It is asked for faults every second, also while it cannot be opened. */
  @Test
  void aStoreThatWasClosedForOverADayLacksNothingOnceItIsOpenAgain() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      SavedReplica missing = shop.store.missing();
      MissingShards _ = missing.merge(missing.merge(MissingShards.NONE).without(ShardSet.ALL));
      shop.engine.failNextOpening();
      assertEquals(StoreException.Kind.IO, faultOf(() -> shop.store.reopen(DRAIN)));

      shop.clockSeconds.addAndGet(90_000);
      assertEquals(StoreException.Kind.CLOSED, faultOf(shop.store::checkBackground));
      shop.store.reopen(DRAIN);

      assertEquals(0, missing.count());
    }
  }

  @Test
  void whoListensCanRefuseWritesAndIsToldLikeOfAnyFault() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory);
        RestorableStore store = heardStore(shop)) {
      ear.refuses = true;

      assertEquals(
          StoreException.Kind.DISK_FULL,
          faultOf(() -> store.apply(List.of(TestDatabase.write(1, "v", 1)))));

      assertEquals(List.of(), recordsOf(store));
      assertEquals(List.of("failed DISK_FULL"), ear.heard);
    }
  }

  @Test
  void aRestoreIsHeardFromItsBeginToItsEnd() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory);
        RestorableStore store = heardStore(shop)) {
      Replacement replacement = new Replacement(directory.resolve("heard"), Instant.EPOCH);
      store.copyTo(replacement.stagingDirectory());

      store.replace(replacement, DRAIN);

      assertEquals(List.of("restoring true", "replaced", "restoring false"), ear.heard);
    }
  }

  private TestDatabase slowlyCompacting() throws IOException {
    return new TestDatabase(
        directory,
        clock ->
            new RocksStoreEngine(
                new RocksSettings(
                    16 << 20, 4096, 1 << 20, 8, 1, 8, 2, 4, 1 << 20, false, REFUSE, false),
                clock,
                Metrics.none()));
  }

  private static boolean isCompacting(StoreMetric metric) {
    return metric.name().equals("wcn_rocksdb_running_compactions") && metric.value() > 0;
  }

  @Test
  void nobodyWaitsUntilAPurgeHasEnded() throws Exception {
    Random random = new Random(1);
    try (TestDatabase shop = new TestDatabase(directory)) {
      for (int number = 0; number < 80; number++) {
        StringBuilder value = new StringBuilder();
        random.ints(100_000, '!', '~').forEach(value::appendCodePoint);
        shop.store.apply(List.of(TestDatabase.write(number, value.toString(), 1)));
      }
      shop.store.purge();
    }
    try (TestDatabase shop = slowlyCompacting()) {
      CompletableFuture<StoreException.Kind> fault = new CompletableFuture<>();
      Thread purging =
          Thread.ofPlatform().start(() -> fault.complete(faultOf(() -> shop.store.purge())));
      await().until(() -> shop.store.metrics().stream().anyMatch(ReopeningIT::isCompacting));

      shop.store.reopen(Duration.ZERO);

      assertEquals(StoreException.Kind.CLOSED, fault.join());
      purging.join();
      assertEquals(80, recordsOf(shop.store).size());
    }
  }

  @Test
  void aRestoreThatIsBrokenOffLeavesNothing() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      BackupRow row = backups.backUp(shop.store);
      StoreListener interrupting =
          new StoreListener() {
            @Override
            public void restoring(boolean holds) {
              Thread.currentThread().interrupt();
            }
          };
      shop.store.close();
      try (RestorableStore store =
          new RestorableStore(shop.engine, shop.database, WallClock.system(), interrupting)) {
        assertThrows(
            BackupException.class,
            () -> backups.restore(Optional.of(store), Optional.of(row.fileName()), false));
        assertTrue(Thread.interrupted());
        assertFalse(Files.exists(shop.database.resolve("restoring")));
      }
    }
  }
}
