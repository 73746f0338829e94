package network.wcn.app.db.backup;

import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.assertj.core.api.Assertions.assertThat;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.app.db.store.GcFile;
import network.wcn.app.db.store.Replacement;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.backup.DatabaseBackupProblem;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.replica.Provenance;
import network.wcn.harness.CachedKeyDerivation;
import network.wcn.harness.Extended;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.storage.engine.StoreDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that backups can be restored into a real RocksDB, and that failures and crashes meanwhile
 * do no harm.
 */
@ExtendWith(CachedKeyDerivation.class)
@Extended
class RestoreIT extends BackupFixture {
  @Test
  void whoeverCallsDuringARestoreIsToldSoAndNothingElse() throws Exception {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.fill(2000, "old", 1);
      BackupRow row = backups.backUp(shop.store);
      shop.fill(2000, "new", 2);

      AtomicBoolean isOver = new AtomicBoolean();
      Set<StoreException.Kind> faults = ConcurrentHashMap.newKeySet();
      Set<String> seen = ConcurrentHashMap.newKeySet();
      List<Thread> readers = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        readers.add(
            Thread.ofPlatform()
                .start(() -> {
                  while (!isOver.get()) {
                    try {
                      seen.add(shop.valueOf(7));
                    } catch (StoreException fault) {
                      faults.add(fault.kind());
                    }
                  }
                }));
      }
      for (int round = 0; round < 3; round++) {
        shop.clockSeconds.incrementAndGet();
        backups.restore(Optional.of(shop.store), nameOf(row), false);
        assertEquals("old", shop.valueOf(7));
      }
      isOver.set(true);
      for (Thread reader : readers) {
        reader.join();
      }
      assertTrue(Set.of(StoreException.Kind.RESTORING).containsAll(faults), faults.toString());
      assertTrue(Set.of("old", "new").containsAll(seen), seen.toString());
    }
  }

  @Test
  void restoredRecordsHaveTheRepairRoundOfTheirBackup() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      long roundSeconds = shop.clockSeconds.get() - 3_600;
      saveRound(shop, roundSeconds);
      BackupRow row = backups.backUp(shop.store);
      long laterRoundSeconds = shop.clockSeconds.addAndGet(60);
      shop.store.missing().inheritLoss(7);

      backups.restore(Optional.of(shop.store), nameOf(row), false);

      Provenance provenance = shop.store.missing().replica().provenance();
      assertEquals(roundSeconds, provenance.roundOfRecords(laterRoundSeconds));
      assertEquals(7, provenance.acceptedLossMicros());
    }
  }

  @Test
  void aNewBackupOfADatabaseThatWasAwayForDaysIsRestoredOnlyOnPurpose() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      saveRound(shop, shop.clockSeconds.get() - 3 * 86_400);
      BackupRow row = backups.backUp(shop.store);

      assertProblem(
          DatabaseBackupProblem.DUMP_TOO_OLD,
          () -> backups.restore(Optional.of(shop.store), nameOf(row), false));
      backups.restore(Optional.of(shop.store), nameOf(row), true);
    }
  }

  private static void saveRound(TestDatabase shop, long roundSeconds) {
    var peers = new TreeMap<>(Map.of(1, new RepairHistory.Peer(1, 0, 0, 0, 0, false)));
    var history = new RepairHistory(1, false, peers, roundSeconds, 1, 0);
    GcFile.save(shop.database, new GcState(GcClock.at(roundSeconds), 0, 0, Optional.of(history)));
  }

  @Test
  void watchesAreToldOnceTheRestoredValuesCanBeRead() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.fill(10, "old", 1);
      BackupRow row = backups.backUp(shop.store);
      shop.fill(10, "new", 2);
      List<String> seen = new ArrayList<>();
      shop.store.afterReopening(() -> seen.add(shop.valueOf(7)));

      backups.restore(Optional.of(shop.store), nameOf(row), false);

      assertEquals(List.of("old"), seen);
    }
  }

  @Test
  void aRestoreThatCannotBeOpenedIsUndone() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.fill(100, "old", 1);
      BackupRow row = backups.backUp(shop.store);
      shop.fill(100, "new", 2);
      List<ExportedRecord> before = recordsOf(shop.store);
      shop.engine.failNextOpening();
      assertProblem(
          DatabaseBackupProblem.RESTORE_FAILED,
          () -> backups.restore(Optional.of(shop.store), nameOf(row), false));
      assertEquals(before, recordsOf(shop.store));
      shop.fill(10, "newer", 3);
      assertEquals("newer", shop.valueOf(3));
      assertEquals(List.of(), leftovers(shop.database));
    }
  }

  @Test
  void aRestoreThatIsUndoneDoesNotHideALostLog() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.store.missing().markComplete();
      BackupRow row = backups.backUp(shop.store);
      shop.fill(10, "acknowledged", 1);
      for (Path file : FileTree.filesOf(shop.database)) {
        if (file.toString().endsWith(".log")) {
          Files.delete(file);
        }
      }
      shop.engine.failNextOpening();

      assertProblem(
          DatabaseBackupProblem.RESTORE_FAILED,
          () -> backups.restore(Optional.of(shop.store), nameOf(row), false));

      assertFalse(shop.store.missing().replica().hasNoMissingShards());
    }
  }

  @Test
  void aServerThatSwitchesIsNotRestored() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      BackupRow row = backups.backUp(shop.store);
      shop.fill(10, "new", 1);
      Path switchFile = Files.createFile(shop.database.resolve("SWITCH"));

      assertProblem(
          DatabaseBackupProblem.RESTORE_FAILED,
          () -> backups.restore(Optional.of(shop.store), nameOf(row), false));

      assertEquals("new", shop.valueOf(3));
      assertTrue(Files.exists(switchFile));
    }
  }

  private static List<String> leftovers(Path database) throws IOException {
    return namesIn(database).stream().filter(name -> name.startsWith("re")).sorted().toList();
  }

  /** Prepares the restore of a database with old values into one with new ones. */
  private Replacement prepared(TestDatabase shop) throws IOException {
    shop.fill(10, "old", 1);
    Replacement replacement = new Replacement(shop.database, Instant.EPOCH);
    shop.store.copyTo(replacement.stagingDirectory());
    shop.fill(10, "new", 2);
    return replacement;
  }

  private String valueAfterRestart() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      return shop.valueOf(3);
    }
  }

  @Test
  void aCrashBeforeTheDecisionLeavesTheDatabaseAsItWas() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      prepared(shop);
    }
    assertEquals("new", valueAfterRestart());
    assertEquals(List.of(), leftovers(directory.resolve("rocksdb")));
  }

  /** The renames that an opening does after the decision, each of which a crash may be behind. */
  private static final List<List<String>> RENAMES =
      List.of(
          List.of("FORMAT", "replaced-1970-01-01T00-00-00Z/FORMAT"),
          List.of("restored-1970-01-01T00-00-00Z/FORMAT", "FORMAT"),
          List.of("db", "replaced-1970-01-01T00-00-00Z/db"),
          List.of("restored-1970-01-01T00-00-00Z/db", "db"));

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void aCrashAfterTheDecisionIsFinishedByTheNextStart(int renames) throws IOException {
    StoreEngine engine;
    Path database = directory.resolve("rocksdb");
    try (TestDatabase shop = new TestDatabase(directory)) {
      engine = shop.engine;
      prepared(shop).commit();
    }
    Path kept = Files.createDirectory(database.resolve("replaced-1970-01-01T00-00-00Z"));
    for (List<String> rename : RENAMES.subList(0, renames)) {
      Files.move(database.resolve(rename.getFirst()), database.resolve(rename.getLast()));
    }

    assertEquals("old", valueAfterRestart());
    assertEquals(List.of("replaced-1970-01-01T00-00-00Z"), leftovers(database));
    assertEquals(10, recordsOf(engine.examine(kept)).size());
  }

  @Test
  void aStoreThatCannotBeOpenedAfterARestoreKeepsItsOldRecords() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Replacement replacement = prepared(shop);
      shop.engine.failNextOpenings(3);
      assertThrows(
          StoreException.class, () -> shop.store.replace(replacement, Duration.ofSeconds(10)));
      assertFalse(shop.store.isOpen());
      assertThrows(StoreException.class, () -> shop.store.reopen(Duration.ofSeconds(10)));
      assertFalse(shop.store.isOpen());

      shop.store.reopen(Duration.ofSeconds(10));
      assertEquals("new", shop.valueOf(3));
    }
  }

  @Test
  void aDatabaseThatIsOpenIsNotReplacedWithoutIt() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.fill(10, "mine", 1);
      BackupRow row = backups.backUp(shop.store);
      assertProblem(
          DatabaseBackupProblem.RESTORE_FAILED,
          () -> backups.restore(Optional.empty(), nameOf(row), false));
      shop.fill(10, "later", 2);
      assertEquals("later", shop.valueOf(3));
    }
  }

  @Test
  void whatAnotherProcessIsRestoringIsNotTakenForALeftover() throws IOException {
    Replacement replacement;
    try (TestDatabase shop = new TestDatabase(directory)) {
      replacement = prepared(shop);
    }
    try (ProcessLock _ = StoreDirectory.lock(directory.resolve("rocksdb"))) {
      StoreException fault = assertThrows(StoreException.class, () -> new TestDatabase(directory));
      assertEquals(StoreException.Kind.LOCKED, fault.kind());
      assertTrue(Files.exists(replacement.stagingDirectory()));
    }
  }

  @Test
  void whatWasThereBeforeARestoreIsKeptUntilTheFirstBackupAfterTheRebuild() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      shop.fill(10, "old", 1);
      BackupRow row = backups.backUp(shop.store);
      shop.fill(10, "new", 2);
      backups.restore(Optional.of(shop.store), nameOf(row), false);
      Path kept = shop.database.resolve("replaced-2025-09-18T12-00-00Z");
      assertEquals(10, recordsOf(shop.engine.examine(kept)).size());
      shop.clockSeconds.incrementAndGet();
      backups.backUp(shop.store);
      assertTrue(Files.exists(kept));

      shop.store.missing().markComplete();
      shop.clockSeconds.incrementAndGet();
      backups.backUp(shop.store);
      assertFalse(Files.exists(kept));
    }
  }

  @Test
  void aDatabaseThatIsGoneIsRestoredWithoutAServer() throws IOException {
    BackupRow row;
    List<ExportedRecord> before;
    Backups backups;
    try (TestDatabase shop = new TestDatabase(directory)) {
      backups = shop.backups();
      shop.fill(50, "precious", 1);
      before = recordsOf(shop.store);
      row = backups.backUp(shop.store);
    }
    network.wcn.port.storage.engine.FileTree.remove(directory.resolve("rocksdb"));
    backups.restore(Optional.empty(), nameOf(row), false);
    try (TestDatabase shop = new TestDatabase(directory)) {
      assertEquals(before, recordsOf(shop.store));
    }
  }

  @Test
  void aDumpOfYesterdayIsRestoredOnlyOnPurpose() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      BackupRow row = backups.backUp(shop.store);
      backups.requireRecent(nameOf(row), "--accept-old");

      shop.clockSeconds.addAndGet(86_400);

      assertProblem(
          DatabaseBackupProblem.DUMP_TOO_OLD,
          () -> backups.requireRecent(nameOf(row), "--accept-old"));
    }
  }

  @Test
  void aDumpOfAnotherSecretOrWithAChangedByteIsRefused() throws IOException {
    BackupRow row;
    try (TestDatabase shop = TestDatabase.encrypted(directory, "old")) {
      shop.fill(100, "v", 1);
      row = shop.backups().backUp(shop.store);
      Path dump = shop.dumpDirectory.resolve(row.fileName());
      byte[] whole = Files.readAllBytes(dump);
      byte[] changed = whole.clone();
      changed[changed.length / 2] ^= 1;
      Files.write(dump, changed);
      Backups backups = shop.backups();
      assertProblem(DatabaseBackupProblem.INVALID_DUMP_FILE, () -> backups.verify(nameOf(row)));
      assertProblem(
          DatabaseBackupProblem.INVALID_DUMP_FILE,
          () -> backups.restore(Optional.of(shop.store), nameOf(row), false));
      assertEquals("v", shop.valueOf(3));
      Files.write(dump, whole);
    }
    try (TestDatabase shop = TestDatabase.encrypted(directory, "new")) {
      assertProblem(
          DatabaseBackupProblem.INVALID_DUMP_FILE, () -> shop.backups().verify(nameOf(row)));
    }
    String old = directory.resolve("old").toString();
    try (TestDatabase shop =
        TestDatabase.encrypted(directory, "new", "ENCRYPTION_SECRET_FILE_PATH_OLD", old)) {
      assertEquals(100, shop.backups().verify(nameOf(row)).counts().all());
    }
  }

  @Test
  void onlyCompletedDumpsInsideOfTheDirectoryAreRestored() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      Backups backups = shop.backups();
      BackupRow row = backups.backUp(shop.store);
      Path dump = backups.pathOf(row);
      Path outside = directory.resolve("outside.dump");
      Files.copy(dump, outside);
      Files.copy(dump, shop.dumpDirectory.resolve("uploaded.dump"));
      Files.createSymbolicLink(shop.dumpDirectory.resolve("link.dump"), outside);
      Files.createDirectory(shop.dumpDirectory.resolve("folder.dump"));
      Optional<RestorableStore> store = Optional.of(shop.store);
      for (String path :
          List.of(
              "",
              "a\0b",
              outside.toString(),
              "../outside.dump",
              "link.dump",
              "uploaded.dump",
              "catalog.jsonl")) {
        assertProblem(
            DatabaseBackupProblem.INVALID_DUMP_PATH,
            () -> backups.restore(store, Optional.of(path), false));
      }
      assertProblem(
          DatabaseBackupProblem.INVALID_DUMP_PATH,
          () -> backups.restore(store, Optional.empty(), false));
      assertProblem(
          DatabaseBackupProblem.DUMP_FILE_NOT_FOUND,
          () -> backups.restore(store, Optional.of("absent.dump"), false));
      assertProblem(
          DatabaseBackupProblem.INVALID_DUMP_FILE,
          () -> backups.restore(store, Optional.of("folder.dump"), false));
      backups.restore(store, Optional.of(dump.toString()), false);
    }
  }

  @Test
  void earlierReleasesRefuseADirectoryItsBackupAndItsRestore() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      String mark = "(needs release " + ReleaseFence.OWN + " or later)";
      assertThat(shop.database.resolve("FORMAT")).content().contains(mark);
      Backups backups = shop.backups();
      shop.fill(10, "old", 1);
      BackupRow backup = backups.backUp(shop.store);
      Path unpacked = Files.createDirectory(directory.resolve("unpacked"));

      BackupManifest manifest =
          new DatabaseBackupReader(List.of())
              .extract(shop.dumpDirectory.resolve(backup.fileName()), unpacked);
      backups.restore(Optional.of(shop.store), nameOf(backup), false);

      assertThat(manifest.encode().toUtf8()).contains("\"finalized\":\"" + ReleaseFence.OWN);
      assertThat(unpacked.resolve("FORMAT")).content().contains(mark);
      assertThat(shop.database.resolve("FORMAT")).content().contains(mark);
    }
  }
}
