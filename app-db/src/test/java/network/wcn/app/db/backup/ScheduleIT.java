package network.wcn.app.db.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.store.GarbageCollection;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.backup.DatabaseBackupProblem;
import network.wcn.domain.backup.DatabaseBackupStatus;
import network.wcn.domain.disk.GcPolicy;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that backups and clean-ups go on after a wrong clock, a full disk and a hanging backup.
 */
@Extended
class ScheduleIT extends BackupFixture {
  private static final long DAY = 86_400;

  private final AtomicLong nanos = new AtomicLong();
  private boolean isCatchingUp;

  private Housekeeping housekeeping(TestDatabase shop, Backups backups) {
    shop.store.missing().release();
    return housekeepingAsItIs(shop, backups);
  }

  private Housekeeping housekeepingAsItIs(TestDatabase shop, Backups backups) {
    return new Housekeeping(
        shop.store,
        Optional.of(backups),
        new GarbageCollection(shop.store, shop.database, nanos::get),
        new GcPolicy(Duration.ofHours(1), false),
        () -> isCatchingUp,
        nanos::get);
  }

  private static List<DatabaseBackupStatus> statuses(Backups backups) {
    return backups.list(OptionalInt.empty()).reversed().stream().map(BackupRow::status).toList();
  }

  private static long lastSuccess(PrometheusMetrics metrics) {
    Matcher line =
        Pattern.compile("(?m)^wcn_db_backup_last_success_timestamp_seconds (.+)$")
            .matcher(metrics.text());
    assertTrue(line.find());
    return (long) Double.parseDouble(line.group(1));
  }

  @Test
  void aBackupWithTheClockAYearAheadCostsNoDumpNoScheduleAndNoAlert() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      PrometheusMetrics metrics = new PrometheusMetrics(nanos::get);
      Backups backups = shop.backups(metrics);
      Housekeeping housekeeping = housekeeping(shop, backups);
      housekeeping.backUpIfDue();
      shop.clockSeconds.addAndGet(365 * DAY);
      housekeeping.backUpIfDue();

      shop.clockSeconds.set(TestDatabase.NOON + DAY);

      assertEquals(TestDatabase.NOON / DAY, lastSuccess(metrics) / DAY);
      housekeeping.backUpIfDue();
      assertEquals(TestDatabase.NOON + DAY, lastSuccess(metrics));
      assertEquals(Collections.nCopies(3, DatabaseBackupStatus.COMPLETED), statuses(backups));
    }
  }

  @Test
  void onAFullDiskOutdatedDumpsMakeRoomButNotTheLastOne() throws Exception {
    try (SizedDisk disk = SizedDisk.mount(directory.resolve("dumps"), 1);
        TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      for (int day = 0; day < 3; day++) {
        shop.clockSeconds.addAndGet(DAY);
        backups.backUp(shop.store);
      }
      disk.fill(0);
      assertProblem(DatabaseBackupProblem.DUMP_FAILED, () -> backups.backUp(shop.store));
      assertEquals(Collections.nCopies(3, DatabaseBackupStatus.COMPLETED), statuses(backups));

      shop.clockSeconds.addAndGet(10 * DAY);
      backups.backUp(shop.store);

      assertEquals(
          List.of(
              DatabaseBackupStatus.DELETED,
              DatabaseBackupStatus.DELETED,
              DatabaseBackupStatus.COMPLETED,
              DatabaseBackupStatus.COMPLETED),
          statuses(backups));
    }
  }

  @Test
  void theLastDumpOnTheDiskStaysIfALaterOneWasDeletedByHand() throws Exception {
    try (SizedDisk disk = SizedDisk.mount(directory.resolve("dumps"), 1);
        TestDatabase shop = new TestDatabase(directory)) {
      Path first = shop.backUp();
      shop.clockSeconds.addAndGet(DAY);
      Files.delete(shop.backUp());
      disk.fill(0);
      shop.clockSeconds.addAndGet(10 * DAY);

      assertProblem(DatabaseBackupProblem.DUMP_FAILED, shop::backUp);

      assertTrue(Files.exists(first));
    }
  }

  @Test
  void aDumpWhoseEndWasNotNotedIsFoundAgain() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      BackupRow row = backups.backUp(shop.store);
      backups.backupDirectory().catalog().put(BackupRow.begun(row.id(), row.createdAt()));

      assertEquals(List.of(DatabaseBackupStatus.COMPLETED), statuses(shop.backups()));
    }
  }

  /** Lets all records expire, and returns how many are left after a look at the schedule. */
  private int recordsAfter(Duration time, TestDatabase shop, Housekeeping housekeeping) {
    shop.clockSeconds.set(TestDatabase.NOON + 3 * DAY);
    nanos.addAndGet(time.toNanos());
    housekeeping.collectIfDue();
    return (int) RecordCounts.of(shop.store.export(PositionRange.ALL)).all();
  }

  @Test
  void aBackupThatFailsDoesNotStopTheCleanUp() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Housekeeping housekeeping = housekeeping(shop, shop.backups());
      shop.fill(10, "v", 1);

      FileTree.remove(shop.dumpDirectory);

      assertProblem(DatabaseBackupProblem.DUMP_FAILED, housekeeping::backUpIfDue);

      assertEquals(0, recordsAfter(Duration.ofHours(1), shop, housekeeping));
    }
  }

  @Test
  void theCleanUpWaitsForABackupButNotForEver() throws Exception {
    try (TestDatabase shop = new TestDatabase(directory)) {
      shop.fill(10, "v", 1);
      CompletableFuture<Void> begun = new CompletableFuture<>();
      CompletableFuture<Void> mayEnd = new CompletableFuture<>();
      Ticker hanging =
          () -> {
            begun.complete(null);
            mayEnd.join();
            return 0;
          };
      BackupDirectory dumps = BackupDirectory.open(shop.dumpDirectory);
      Backups backups =
          new Backups(
              shop.engine, shop.database, dumps, shop.settings(), Metrics.none(), () -> 0, hanging);
      Housekeeping housekeeping = housekeeping(shop, backups);
      Thread backup = Thread.ofPlatform().daemon().start(housekeeping::backUpIfDue);
      begun.join();

      assertEquals(10, recordsAfter(Duration.ofHours(1), shop, housekeeping));
      assertEquals(0, recordsAfter(Duration.ofHours(5), shop, housekeeping));

      mayEnd.complete(null);
      backup.join();
    }
  }

  @Test
  void aDatabaseThatHasLostItsDataAddsNoBackupToTheGoodOnes() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      Housekeeping chores = housekeeping(shop, backups);
      chores.backUpIfDue();

      shop.store.missing().markIncomplete();

      BackupException refusal =
          assertThrows(BackupException.class, () -> backups.backUp(shop.store));
      assertTrue(String.valueOf(refusal.getMessage()).contains("has lost data"));
    }
  }

  @Test
  void aNewDatabaseMakesItsFirstBackupOnceItIsFilled() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      Housekeeping chores = housekeepingAsItIs(shop, backups);
      chores.backUpIfDue();
      assertEquals(List.of(), statuses(backups));

      shop.store.missing().markComplete();
      chores.backUpIfDue();

      assertEquals(List.of(DatabaseBackupStatus.COMPLETED), statuses(backups));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBackupWaitsAnHourForTheWritesThatItsDatabaseHasMissed(boolean catchesUp)
      throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.store.missing().markComplete();
      Housekeeping chores = housekeepingAsItIs(shop, backups);
      isCatchingUp = true;
      chores.backUpIfDue();
      assertEquals(List.of(), statuses(backups));

      isCatchingUp = !catchesUp;
      nanos.addAndGet(Duration.ofMinutes(catchesUp ? 1 : 61).toNanos());
      chores.backUpIfDue();

      assertEquals(List.of(DatabaseBackupStatus.COMPLETED), statuses(backups));
    }
  }

  @Test
  void aDatabaseThatASwitchIsStillFillingMakesNoBackup() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      shop.store.missing().release();
      Files.copy(
          Path.of("src/test/resources/formats/files-218232fd/SWITCH"),
          shop.database.resolve("SWITCH"));

      BackupException refusal =
          assertThrows(BackupException.class, () -> shop.backups().backUp(shop.store));

      assertTrue(String.valueOf(refusal.getMessage()).contains("wcn db switch status"));
    }
  }
}
