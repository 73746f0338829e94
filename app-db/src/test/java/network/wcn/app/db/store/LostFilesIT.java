package network.wcn.app.db.store;

import static network.wcn.app.db.store.UsedDirectory.FILLS_MEMTABLE;
import static network.wcn.app.db.store.UsedDirectory.Outcome.VOTES_WITHOUT_A_WRITE;
import static network.wcn.app.db.store.UsedDirectory.Outcome.VOTES_WITH_ALL_WRITES;
import static network.wcn.app.db.store.UsedDirectory.Outcome.WAITS_FOR_REFILL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.replica.Loss;
import network.wcn.harness.Extended;
import network.wcn.harness.Seeds;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.TestTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a database never votes without a write that it has acknowledged. */
@Extended
class LostFilesIT {
  private static final boolean IS_LONG = TestTier.isLong();

  /** Files that hold no record, and whose loss or age can hide none. */
  private static final String HARMLESS = "(db/)?(LOCK|LOG.*|OPTIONS.*|IDENTITY|lock.mdb|CLOCK)";

  @TempDir private Path parent;

  /** Leaves tables and several logs, of which the oldest holds the only copy of a field. */
  private static List<Path> use(UsedDirectory database) throws IOException {
    List<Path> earlier = new ArrayList<>();
    database.writeRecord(10);
    database.writeField(10);
    earlier.add(database.snapshot());
    database.restart();
    database.writeRecord(10);
    earlier.add(database.snapshot());
    database.store().purge();
    database.writeField(10);
    database.writeRecord(FILLS_MEMTABLE);
    earlier.add(database.snapshot());
    database.writeRecord(10);
    database.writeField(10);
    return earlier;
  }

  @ParameterizedTest
  @CsvSource({"rocksdb, true", "rocksdb, false", "lmdb, true", "lmdb, false"})
  void noFaultOfAnyFileLetsItVoteWithoutAWrite(String engine, boolean isKilled) throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, engine)) {
      List<Path> earlier = use(database);
      if (!isKilled) {
        database.store().close();
      }
      Path stopped = database.snapshot();

      for (FileFault fault : FileFault.allOf(stopped, earlier)) {
        UsedDirectory.Outcome outcome = database.outcomeOf(fault.inCopyOf(stopped));

        assertNotEquals(VOTES_WITHOUT_A_WRITE, outcome, fault.toString());
        if (fault.file().matches(HARMLESS)) {
          assertEquals(VOTES_WITH_ALL_WRITES, outcome, fault.toString());
        }
      }
      assertEquals(VOTES_WITH_ALL_WRITES, database.outcomeOf(stopped));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void noFaultOfOurOwnFilesLetsAnIncompleteDatabaseVote(String engine) throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, engine)) {
      database.writeRecord(10);
      Path complete = database.snapshot();
      database.store().missing().markIncomplete();
      Path stopped = database.snapshot();

      for (FileFault fault : FileFault.allOf(stopped, List.of(complete))) {
        if (fault.file().matches("MANIFEST|COMMITTED")) {
          assertEquals(
              WAITS_FOR_REFILL, database.outcomeOf(fault.inCopyOf(stopped)), fault.toString());
        }
      }
      for (String name : List.of("MANIFEST", "COMMITTED")) {
        Files.delete(stopped.resolve(name));
      }
      assertEquals(WAITS_FOR_REFILL, database.outcomeOf(stopped));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDatabaseWhoseLogsWereRemovedOrEmptiedVotesOnlyOnceItIsRefilled(boolean isRemoved)
      throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, "rocksdb")) {
      database.writeRecord(10);
      database.store().close();
      for (Path log : UsedDirectory.logsIn(database.path)) {
        Files.delete(log);
        if (!isRemoved) {
          Files.createFile(log);
        }
      }

      database.restart();
      assertEquals(ShardId.COUNT, database.store().missing().count());
      database.writeRecord(10);
      database.restart();
      assertEquals(ShardId.COUNT, database.store().missing().count(), "after a restart");

      database.store().missing().markComplete();
      database.restart();
      assertEquals(0, database.store().missing().count());
    }
  }

  @Test
  void aLogThatIsRemovedWhileTheServerRunsIsMissedAtTheNextOpening() throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, "rocksdb")) {
      Files.delete(UsedDirectory.logsIn(database.path).getFirst());
      database.writeRecord(10);

      database.store().reopen(Duration.ofSeconds(10));

      assertEquals(ShardId.COUNT, database.store().missing().count());
    }
  }

  /** An opening gives up the old logs in one edit, and adds their content in later ones. */
  @Test
  void noCutOfTheManifestOfAnOpeningHidesAWrite() throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, "rocksdb")) {
      database.writeField(10);
      database.writeRecord(10);
      database.restart();
      database.writeRecord(10);
      Path stopped = database.snapshot();
      String manifest = "db/" + Files.readString(stopped.resolve("db/CURRENT")).strip();
      Bytes whole = Bytes.wrap(Files.readAllBytes(stopped.resolve(manifest)));

      for (int size = whole.size() - 1; size > 0; size -= IS_LONG ? 7 : 100) {
        FileFault cut = new FileFault(manifest, Optional.of(whole.slice(0, size)));
        assertNotEquals(
            VOTES_WITHOUT_A_WRITE, database.outcomeOf(cut.inCopyOf(stopped)), cut.toString());
      }
    }
  }

  @Test
  void aLossIsRememberedIfTheServerDiesRightAfterTheEngineHasOpened() throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, "rocksdb")) {
      database.writeRecord(10);
      Path stopped = database.snapshot();
      Files.write(UsedDirectory.logsIn(stopped).getFirst(), new byte[0]);
      var engine = UsedDirectory.engine("rocksdb", RocksSettings.WalRecovery.REFUSE);

      assertTrue(LossCheck.run(engine, stopped, UsedDirectory.CLOCK).isLost());
      engine.open(stopped).close();

      assertEquals(WAITS_FOR_REFILL, database.outcomeOf(stopped));
    }
  }

  @Test
  void writesThatWereGivenUpBehindDamageAreRefilled() throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, "rocksdb")) {
      database.writeRecord(100);
      database.writeRecord(100);
      Path stopped = database.snapshot();
      Path log = UsedDirectory.logsIn(stopped).getFirst();
      byte[] content = Files.readAllBytes(log);
      content[50] ^= 1;
      Files.write(log, content);
      var lenient = UsedDirectory.engine("rocksdb", RocksSettings.WalRecovery.PREFIX);

      try (var store =
          new RestorableStore(lenient, stopped, UsedDirectory.CLOCK, StoreListener.NONE)) {
        assertEquals(ShardId.COUNT, store.missing().count());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void anOlderCopyOfAllTheEnginesFilesIsNoticed(String engine) throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, engine)) {
      database.writeRecord(10);
      Path older = database.snapshot();
      Path withoutCommitted = database.snapshot();
      database.restart();
      database.writeRecord(10);
      for (String name : List.of("COMMITTED", "MANIFEST")) {
        Files.copy(
            database.path.resolve(name), older.resolve(name), StandardCopyOption.REPLACE_EXISTING);
      }
      Files.delete(withoutCommitted.resolve("COMMITTED"));

      assertEquals(WAITS_FOR_REFILL, database.outcomeOf(older));
      assertEquals(WAITS_FOR_REFILL, database.outcomeOf(withoutCommitted));
    }
  }

  /** What was not synced is lost or torn: the latest positions, and a write that had not ended. */
  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void aPowerCutIsNoLoss(String engine) throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, engine)) {
      List<Path> earlier = use(database);
      Path stopped = database.snapshot();
      byte[] committed = Files.readAllBytes(earlier.getLast().resolve("COMMITTED"));
      committed[9] ^= 1;
      Files.write(stopped.resolve("COMMITTED"), committed);
      Files.write(stopped.resolve("MANIFEST.partial"), new byte[100]);
      if (engine.equals("rocksdb")) {
        Files.write(
            UsedDirectory.logsIn(stopped).getLast(), new byte[5_000], StandardOpenOption.APPEND);
      }

      assertEquals(VOTES_WITH_ALL_WRITES, database.outcomeOf(stopped));
    }
  }

  /** Kills it after every step of a random history, and then also damages its logs and MANIFEST. */
  @Test
  void rocksDbTellsEveryCrashFromEveryLoss() throws IOException {
    long seed = Seeds.first(1);
    Random random = new Random(seed);
    List<Path> earlier = new ArrayList<>();
    try (UsedDirectory database = new UsedDirectory(parent, "rocksdb")) {
      for (int step = 0; step < (IS_LONG ? 60 : 10); step++) {
        switch (random.nextInt(12)) {
          case 0 -> database.restart();
          case 1 -> database.store().purge();
          case 2 -> database.store().probe();
          case 6 -> database.store().reclaim();
          case 3, 4, 5 -> database.writeField(random.nextInt(3) == 0 ? FILLS_MEMTABLE : 10);
          default -> database.writeRecord(random.nextBoolean() ? FILLS_MEMTABLE : 10);
        }
        Path killed = database.snapshot();
        String when = "seed " + seed + ", step " + step;

        for (FileFault fault : FileFault.allOf(killed, earlier)) {
          if (fault.file().matches("db/(MANIFEST.*|.*log)")
              && random.nextInt(IS_LONG ? 1 : 3) == 0) {
            assertNotEquals(
                VOTES_WITHOUT_A_WRITE,
                database.outcomeOf(fault.inCopyOf(killed)),
                when + ", " + fault);
          }
        }
        assertEquals(VOTES_WITH_ALL_WRITES, database.outcomeOf(database.snapshot()), when);
        earlier.add(killed);
        if (earlier.size() > 6) {
          FileTree.remove(earlier.removeFirst());
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"COMMITTED", "GC", "IDENTITY.json", "IMPORT", "MANIFEST", "SWITCH"})
  void noSafeguardVanishesSilently(String name) throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, "lmdb")) {
      GcFile.save(database.path, GcState.lastUsedAt(TestDatabase.NOON));
      for (String other : List.of("IDENTITY.json", "IMPORT", "SWITCH")) {
        Files.createFile(database.path.resolve(other));
      }
      database.store().checkBackground();
      Path stopped = database.snapshot();
      Path damaged = new FileFault(name, Optional.empty()).inCopyOf(stopped);

      assertEquals(VOTES_WITH_ALL_WRITES, database.outcomeOf(stopped));
      try (RestorableStore store = database.open(damaged)) {
        assertEquals(Loss.Cause.LOST, store.missing().replica().loss().orElseThrow().cause());
        store.missing().release();
      }
      assertEquals(VOTES_WITH_ALL_WRITES, database.outcomeOf(damaged));
    }
  }

  @Test
  void aFileThatTheDatabaseHasDeletedIsNotMissed() throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, "lmdb")) {
      Files.createFile(database.path.resolve("SWITCH"));
      database.store().checkBackground();

      database.store().manifest().deleteFile("SWITCH");

      assertEquals(VOTES_WITH_ALL_WRITES, database.outcomeOf(database.snapshot()));
    }
  }

  @Test
  void aLossIsRememberedIfNoManifestCanBeSavedAfterIt() throws IOException {
    try (UsedDirectory database = new UsedDirectory(parent, "lmdb")) {
      Path stopped = database.snapshot();
      Files.delete(stopped.resolve("COMMITTED"));
      var engine = UsedDirectory.engine("lmdb", RocksSettings.WalRecovery.REFUSE);
      assertTrue(LossCheck.run(engine, stopped, UsedDirectory.CLOCK).isLost());
      Files.createDirectories(stopped.resolve("MANIFEST.partial/in the way"));

      assertEquals(WAITS_FOR_REFILL, database.outcomeOf(stopped));
      assertEquals(WAITS_FOR_REFILL, database.outcomeOf(stopped));
    }
  }

  @Test
  void theCommitPositionOfRelease040IsRead() throws IOException {
    assertEquals(
        Optional.of(new CommitFile.Content(1, 171_798_699_041L)),
        CommitFile.read(Path.of("src/test/resources/formats/files-218232fd")));
  }
}
