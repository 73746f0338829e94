package network.wcn.app.db.backup;

import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.adapter.lmdb.LmdbSettings;
import network.wcn.adapter.lmdb.LmdbStoreEngine;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.store.GarbageCollection;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.backup.DatabaseBackupProblem;
import network.wcn.domain.backup.DatabaseBackupStatus;
import network.wcn.domain.disk.GcPolicy;
import network.wcn.harness.CachedKeyDerivation;
import network.wcn.harness.Extended;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks backups of a real RocksDB: what they hold, when they are made, what is left of failed
 * ones.
 */
@ExtendWith(CachedKeyDerivation.class)
@Extended
class BackupIT extends BackupFixture {
  @Tag("restore")
  @Test
  void roundTrip() throws IOException {
    try (TestDatabase shop = TestDatabase.encrypted(directory, "secret")) {
      Backups backups = shop.backups();
      shop.fill(3000, "old", 1);
      List<ExportedRecord> before = recordsOf(shop.store);
      BackupRow row = backups.backUp(shop.store);
      assertEquals(DatabaseBackupStatus.COMPLETED, row.status());
      assertEquals("wcn_db_2025-09-18T12-00-00-000Z.dump", row.fileName());
      assertEquals(Files.size(backups.pathOf(row)), row.meta().sizeBytes());

      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(backups.pathOf(row))));
      BackupManifest manifest = backups.verify(nameOf(row));
      assertEquals(before.size(), manifest.counts().all());

      shop.fill(4000, "new", 2);
      Path restored = backups.restore(Optional.of(shop.store), nameOf(row), false);
      assertEquals(backups.pathOf(row), restored);
      assertEquals(before, recordsOf(shop.store));
      assertEquals("old", shop.valueOf(5));

      shop.fill(10, "after", 3);
      assertEquals("after", shop.valueOf(5));
    }
  }

  @Test
  void roundTripOnLmdb() throws IOException {
    try (TestDatabase shop =
        new TestDatabase(directory, clock -> new LmdbStoreEngine(LmdbSettings.DEFAULT, clock))) {
      Backups backups = shop.backups();
      shop.fill(3000, "old", 1);
      assertTrue(shop.store.copyBytes() > 3000 * 3, "bytes of " + shop.store.copyBytes());
      List<ExportedRecord> before = recordsOf(shop.store);
      BackupRow row = backups.backUp(shop.store);
      assertEquals(before.size(), backups.verify(nameOf(row)).counts().all());

      shop.fill(4000, "new", 2);
      backups.restore(Optional.of(shop.store), nameOf(row), false);
      assertEquals(before, recordsOf(shop.store));
      shop.fill(10, "after", 3);
      assertEquals("after", shop.valueOf(5));
    }
  }

  @Tag("backup-directory")
  @Test
  void location() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      BackupRow row = shop.backups().backUp(shop.store);
      assertEquals(Set.of(row.fileName(), "catalog.jsonl"), namesIn(shop.dumpDirectory));
      assertFalse(Files.exists(shop.database.resolve("backup-copy")));
    }
  }

  @Test
  void everyWriteThatWasAcknowledgedBeforeIsInTheDump() throws Exception {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      AtomicInteger acknowledged = new AtomicInteger(-1);
      AtomicBoolean isOver = new AtomicBoolean();
      CountDownLatch begun = new CountDownLatch(200);
      Thread writer =
          Thread.ofPlatform()
              .start(() -> {
                for (int number = 0; !isOver.get(); number++) {
                  shop.store.apply(List.of(TestDatabase.write(number, "v" + number, number)));
                  acknowledged.set(number);
                  begun.countDown();
                }
              });
      begun.await();
      int before = acknowledged.get();
      BackupRow row = backups.backUp(shop.store);
      isOver.set(true);
      writer.join();
      int after = acknowledged.get();

      backups.restore(Optional.of(shop.store), nameOf(row), false);
      int last = -1;
      for (int number = 0; number <= after; number++) {
        if (!shop.valueOf(number).equals("(nothing)")) {
          last = number;
        }
      }
      assertTrue(last >= before, "acknowledged before " + before + ", last in the dump " + last);
      for (int number = Math.max(0, last - 400); number <= last; number++) {
        assertEquals("v" + number, shop.valueOf(number), "a hole below " + last);
      }
    }
  }

  @Test
  void oneBackupRunsAtATime() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      BackupDirectory other = BackupDirectory.open(shop.dumpDirectory);
      try (ProcessLock _ = other.lock()) {
        assertProblem(DatabaseBackupProblem.BACKUP_IN_PROGRESS, () -> backups.backUp(shop.store));
      }
      assertEquals(List.of(), backups.list(OptionalInt.empty()));
      backups.backUp(shop.store);
    }
  }

  @Test
  void aBackupThatFailsIsNotedAndLeavesNoFile() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.store.close();
      assertProblem(DatabaseBackupProblem.DUMP_FAILED, () -> backups.backUp(shop.store));
      BackupRow row = backups.list(OptionalInt.empty()).getFirst();
      assertEquals(DatabaseBackupStatus.FAILED, row.status());
      assertTrue(row.meta().error().orElseThrow().contains("closed"), row.toString());
      assertEquals(Set.of("catalog.jsonl"), namesIn(shop.dumpDirectory));
    }
  }

  @Test
  void aBackupForWhoseCopyThereIsNoSpaceIsNotBegun() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.engine.claimCopyBytes(1L << 60);
      shop.store.reopen(Duration.ofSeconds(10));
      assertProblem(DatabaseBackupProblem.DUMP_FAILED, () -> backups.backUp(shop.store));
      BackupRow row = backups.list(OptionalInt.empty()).getFirst();
      assertTrue(row.meta().error().orElseThrow().contains("1152921504606846976"), row.toString());
    }
  }

  @Test
  void whatWasInterruptedIsNotedAtTheNextStart() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      BackupDirectory dumps = BackupDirectory.open(shop.dumpDirectory);
      BackupRow row = BackupRow.begun("some-id", shop.now());
      dumps.catalog().put(row);
      Files.writeString(dumps.partialOf(row), "half");
      Files.writeString(
          shop.dumpDirectory.resolve("catalog.jsonl"),
          Files.readString(shop.dumpDirectory.resolve("catalog.jsonl")) + "{\"dump_id\":\"to");
      BackupRow found = shop.backups().list(OptionalInt.empty()).getFirst();
      assertEquals(DatabaseBackupStatus.FAILED, found.status());
      assertEquals(Optional.of("interrupted"), found.meta().error());
      assertEquals(Set.of("catalog.jsonl"), namesIn(shop.dumpDirectory));
    }
  }

  @Tag("daily-backup")
  @Test
  void automatic() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      shop.store.missing().release();
      Backups backups = shop.backups();
      Housekeeping chores =
          new Housekeeping(
              shop.store,
              Optional.of(backups),
              new GarbageCollection(shop.store, shop.database, Ticker.system()),
              new GcPolicy(Duration.ofDays(1), false),
              () -> false,
              Ticker.system());
      for (int day = 0; day < 10; day++) {
        chores.backUpIfDue();
        chores.backUpIfDue();
        assertEquals(day + 1, backups.list(OptionalInt.empty()).size(), "on day " + day);
        shop.clockSeconds.addAndGet(Duration.ofDays(1).toSeconds());
      }
      // The last run was on day 9: what is older than day 2 is gone.
      assertEquals(
          8,
          backups.list(OptionalInt.empty()).stream()
              .filter(row -> row.status() == DatabaseBackupStatus.COMPLETED)
              .count());
      assertEquals(9, namesIn(shop.dumpDirectory).size());
      assertEquals(7, backups.list(OptionalInt.of(7)).size());
    }
  }

  @Test
  void missingOldDumpsCountAsDeletedAndFailedRemovalsAreReported() throws IOException {
    PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
    try (TestDatabase shop = new TestDatabase(directory, "BACKUP_RETENTION_DAYS", "1")) {
      Backups backups = shop.backups(metrics);
      BackupRow gone = backups.backUp(shop.store);
      shop.clockSeconds.addAndGet(1);
      BackupRow stays = backups.backUp(shop.store);
      Files.delete(backups.pathOf(gone));
      Files.delete(backups.pathOf(stays));
      Files.createDirectories(backups.pathOf(stays).resolve("not empty"));

      shop.clockSeconds.addAndGet(Duration.ofDays(8).toSeconds());
      backups.backUp(shop.store);

      List<DatabaseBackupStatus> statuses =
          backups.list(OptionalInt.empty()).reversed().stream().map(BackupRow::status).toList();
      assertEquals(
          List.of(
              DatabaseBackupStatus.DELETED,
              DatabaseBackupStatus.COMPLETED,
              DatabaseBackupStatus.COMPLETED),
          statuses);
      assertTrue(metrics.text().contains("wcn_db_backup_deleted_total 1"));
      assertTrue(metrics.text().contains("wcn_db_backup_delete_failures_total 1"));
    }
  }

  @Test
  void longWorkThatNobodyWatchesIsToldInTheLogEveryTenSeconds() {
    AtomicLong seconds = new AtomicLong();
    WorkProgress progress = new WorkProgress(() -> seconds.get() * 1_000_000_000);
    progress.begin("Working", 40_000);
    for (int second = 0; second < 35; second++) {
      seconds.set(second);
      progress.advance(1_000);
      progress.advance(1_000);
    }
    assertEquals(3, progress.loggedLines());
  }

  @Test
  void theSelfTestPassesAndLeavesNothing() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      SelfTest.run(shop.engine, backups.backupDirectory(), shop.now());
      assertEquals(Set.of(), namesIn(shop.dumpDirectory));
      shop.engine.failNextOpening();
      assertProblem(
          DatabaseBackupProblem.DUMP_FAILED,
          () -> SelfTest.run(shop.engine, backups.backupDirectory(), shop.now()));
    }
  }

  @Test
  void garbageIsCollectedOnDemand() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      shop.fill(2000, "x".repeat(1000), 1);
      GarbageCollection garbage = new GarbageCollection(shop.store, shop.database, Ticker.system());
      assertEquals(0, garbage.run().orElseThrow().removed());
      shop.clockSeconds.addAndGet(Duration.ofDays(3).toSeconds());
      GarbageCollection.Outcome outcome = garbage.run().orElseThrow();
      assertEquals(2000, outcome.removed());
      assertEquals(List.of(), recordsOf(shop.store));
      assertTrue(outcome.bytesAfter() < outcome.bytesBefore(), outcome.toString());
    }
  }

  @Test
  void theCopyOfAnInterruptedBackupIsRemovedEvenIfThereIsNoSpaceForAnother() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      Path left = Files.createDirectory(shop.database.resolve("backup-copy"));
      Files.writeString(left.resolve("data"), "half");
      shop.engine.claimCopyBytes(1L << 60);
      shop.store.reopen(Duration.ofSeconds(10));

      assertProblem(DatabaseBackupProblem.DUMP_FAILED, () -> backups.backUp(shop.store));

      assertFalse(Files.exists(left));
    }
  }
}
