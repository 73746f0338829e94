package network.wcn.app.db.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.harness.Seeds;
import network.wcn.port.backup.SalvageSink;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.PositionRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the engines recover from each kind of damage. */
class EngineSalvageTest {
  @TempDir private Path directory;

  private static final class Found implements SalvageSink {
    final Map<RecordKey, StoredRecord> records = new HashMap<>();
    final Set<RecordKey> outdated = new HashSet<>();
    final List<String> damage = new ArrayList<>();

    static Found in(DamagedDatabase database) {
      Found found = new Found();
      database.engine.salvage(database.directory, found);
      return found;
    }

    @Override
    public void intact(ExportedRecord row) {
      records.merge(row.key(), row.record(), StoredRecord::merge);
    }

    @Override
    public void possiblyOutdated(ExportedRecord row) {
      outdated.add(row.key());
      intact(row);
    }

    @Override
    public void lost(RecordKey key) {
      damage.add(key.toString());
    }

    @Override
    public void damaged(String description) {
      damage.add(description);
    }

    Set<RecordKey> differences(DamagedDatabase database) {
      return database.written.keySet().stream()
          .filter(key -> !Objects.equals(database.written.get(key), records.get(key)))
          .collect(Collectors.toSet());
    }
  }

  /** With RocksDB, the old versions are in compressed tables, and the new ones in the log. */
  private DamagedDatabase overwritten(String engine) {
    DamagedDatabase database = new DamagedDatabase(directory, engine);
    database.write(1);
    try (RestorableStore store = database.open()) {
      store.purge();
    }
    database.write(2);
    return database;
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void aFlippedBitLosesLittleAndNothingSilently(String engine) throws IOException {
    DamagedDatabase database = overwritten(engine);
    database.open().close();
    SplittableRandom random = new SplittableRandom(Seeds.first(1));
    List<Path> files = database.files(".*sst|MANIFEST.*|CURRENT|data.mdb");
    for (int round = 0; round < Integer.getInteger("wcn.flips", 18); round++) {
      Path file = files.get(round % files.size());
      long size = Files.size(file);
      long anywhere = random.nextLong(size);
      // Half of the flips hit the structure: LMDB's page headers, or the end of RocksDB's files.
      long inStructure =
          engine.equals("lmdb")
              ? anywhere / 4096 * 4096 + anywhere % 40
              : size - 1 - anywhere % 3000;
      assertSurvivesFlip(
          database, file, random.nextBoolean() ? anywhere : inStructure, random.nextInt(Byte.SIZE));
    }
  }

  @Test
  void damagedMetaPagesOfLmdbLoseLittleAndNothingSilently() throws IOException {
    DamagedDatabase database = overwritten("lmdb");
    for (int offset : List.of(0, 41, 80, 128, 144)) {
      for (int page = 0; page < 2; page++) {
        for (int bit = 0; bit < 3; bit++) {
          assertSurvivesFlip(
              database, database.files("data.mdb").getFirst(), page * 4096L + offset, bit);
        }
      }
    }
  }

  private static void assertSurvivesFlip(DamagedDatabase database, Path file, long offset, int bit)
      throws IOException {
    DamagedDatabase.flip(file, offset, bit);
    Found found = Found.in(database);
    DamagedDatabase.flip(file, offset, bit);

    String context = file.getFileName() + " at " + offset + ", bit " + bit + ": " + found.damage;
    Set<RecordKey> wrong = found.differences(database);
    assertTrue(
        wrong.size() <= (found.damage.isEmpty() ? 0 : 30), wrong.size() + " lost, " + context);
    assertTrue(
        wrong.stream().filter(found.records::containsKey).allMatch(found.outdated::contains),
        context);
    assertTrue(database.written.keySet().containsAll(found.records.keySet()), context);
  }

  @Test
  void olderRowsThatADamagedBlockHidAreKeptAndNamed() throws IOException {
    DamagedDatabase database = overwritten("rocksdb");
    database.open().close();
    database.damage(300, 2);

    Found found = Found.in(database);

    assertThat(found.outdated)
        .contains(TestDatabase.key(300))
        .isEqualTo(found.differences(database));
    assertEquals(DamagedDatabase.RECORDS, found.records.size());
  }

  @Test
  void compressedTablesWithoutFootersLoseNothing() throws IOException {
    DamagedDatabase database = overwritten("rocksdb");
    try (RestorableStore store = database.open()) {
      store.purge();
    }
    for (Path table : database.files(".*sst")) {
      DamagedDatabase.flip(table, Files.size(table) - 50, 2);
    }

    Found found = Found.in(database);

    assertThat(found.damage).isNotEmpty();
    assertThat(found.differences(database)).isEmpty();
  }

  @Test
  void aMissingTableIsReported() throws IOException {
    DamagedDatabase database = overwritten("rocksdb");
    database.open().close();
    Path table = database.files(".*sst").getLast();
    Files.delete(table);

    Found found = Found.in(database);

    assertThat(found.damage.toString()).contains(table.getFileName().toString());
    assertEquals(found.differences(database), found.outdated);
  }

  @Test
  void aDamagedLogLosesOnlyOneBatch() throws IOException {
    DamagedDatabase database = overwritten("rocksdb");
    database.damage(100, 2);

    Found found = Found.in(database);

    assertThat(found.differences(database)).hasSize(20);
    assertThat(found.damage).singleElement().asString().contains(".log");
  }

  @Test
  void leavesBelowDestroyedBranchesAreFound() throws IOException {
    DamagedDatabase database = overwritten("lmdb");
    Path file = database.files("data.mdb").getFirst();
    byte[] content = Files.readAllBytes(file);
    for (int page = 0; page < content.length; page += 4096) {
      boolean isBranch = content[page + 10] == 1;
      if (isBranch) {
        Arrays.fill(content, page, page + 4096, (byte) 0);
      }
    }
    Files.write(file, content);

    Found found = Found.in(database);

    assertThat(found.damage).hasSize(1);
    assertThat(found.differences(database)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void removedRowsDoNotComeBack(String engine) {
    DamagedDatabase database = overwritten(engine);
    try (RestorableStore store = database.open()) {
      store.forget(List.of(PositionRange.ALL));
    }

    Found found = Found.in(database);

    assertThat(found.records).isEmpty();
    assertThat(found.damage).isEmpty();
  }
}
