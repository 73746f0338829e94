package network.wcn.app.db.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.app.db.settings.StorageSettings;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.WallClock;

/** A real database whose files a test damages. */
final class DamagedDatabase {
  static final int RECORDS = 600;
  static final WallClock CLOCK = () -> TestDatabase.NOON * 1_000_000;

  final Path directory;
  final StorageSettings settings;
  final StoreEngine engine;
  final Map<RecordKey, StoredRecord> written = new HashMap<>();

  DamagedDatabase(Path directory, String engineName) {
    this.directory = directory;
    settings =
        StorageSettings.from(
            new Environment(
                Map.of(
                    "ROCKSDB_DIR",
                    directory.toString(),
                    "STORAGE_BACKEND",
                    engineName,
                    "ROCKSDB_WRITE_BUFFER_SIZE",
                    "1048576")));
    engine = settings.engine().engine(true, CLOCK, Metrics.none());
  }

  RestorableStore open() {
    return new RestorableStore(engine, directory, CLOCK, StoreListener.NONE);
  }

  /** Writes all records in batches of 20. RocksDB keeps them in its log until the next opening. */
  void write(int version) {
    try (RestorableStore store = open()) {
      store.missing().markComplete();
      for (int first = 0; first < RECORDS; first += 20) {
        List<Merge> batch =
            IntStream.range(first, first + 20)
                .mapToObj(number ->
                    TestDatabase.write(
                        number,
                        marker(number, version) + "x".repeat(number == 7 ? 40_000 : 100),
                        version))
                .toList();
        store.apply(batch);
        batch.forEach(merge -> written.put(merge.key(), merge.incoming()));
      }
    }
  }

  /** Writes all records, and damages the last one. */
  void writeAndDamage() throws IOException {
    write(1);
    open().close();
    damage(RECORDS - 1, 1);
  }

  private static String marker(int number, int version) {
    return "value " + number + " of " + version;
  }

  /** Flips a bit in every uncompressed copy of a value. */
  void damage(int number, int version) throws IOException {
    for (Path file : files(".*")) {
      String content = Files.readString(file, StandardCharsets.ISO_8859_1);
      for (MatchResult found :
          Pattern.compile(marker(number, version)).matcher(content).results().toList()) {
        flip(file, found.start(), 0);
      }
    }
  }

  List<Path> files(String pattern) throws IOException {
    return FileTree.filesOf(directory.resolve("db")).stream()
        .filter(
            file -> file.getFileName().toString().matches(pattern) && file.toFile().length() > 0)
        .toList();
  }

  static void flip(Path file, long offset, int bit) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(offset);
      int old = bytes.read();
      bytes.seek(offset);
      bytes.write(old ^ (1 << bit));
    }
  }

  Map<RecordKey, StoredRecord> stored() {
    Map<RecordKey, StoredRecord> found = new HashMap<>();
    try (RestorableStore store = open()) {
      store.export(PositionRange.ALL).forEach(each -> found.put(each.key(), each.record()));
    }
    return found;
  }

  Map<RecordKey, StoredRecord> readableByKey() {
    Map<RecordKey, StoredRecord> found = new HashMap<>();
    try (RestorableStore store = open()) {
      for (RecordKey key : written.keySet()) {
        try {
          found.put(key, store.read(key).orElseThrow());
        } catch (StoreException fault) {
          assertThat(fault).hasMessageContaining("wcn db salvage");
        }
      }
    }
    return found;
  }
}
