package network.wcn.app.db.store;

import static network.wcn.app.db.backup.TestDatabase.NOON;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.adapter.lmdb.LmdbSettings;
import network.wcn.adapter.lmdb.LmdbStoreEngine;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.adapter.rocksdb.RocksStoreEngine;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.harness.Directories;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.WallClock;

/** A real database that remembers what it has acknowledged, and judges copies of its directory. */
final class UsedDirectory implements AutoCloseable {
  static final WallClock CLOCK = () -> NOON * 1_000_000;

  /** A value of this size fills one of RocksDB's memtables: the next write begins another log. */
  static final int FILLS_MEMTABLE = 70_000;

  /** What a server does with a directory. */
  enum Outcome {
    REFUSES_TO_START,
    WAITS_FOR_REFILL,
    VOTES_WITH_ALL_WRITES,
    VOTES_WITHOUT_A_WRITE
  }

  final Path path;
  private final StoreEngine engine;
  private final List<Merge> acknowledged = new ArrayList<>();
  private RestorableStore store;
  private int copies;

  /** Makes a database that votes, in a new directory below {@code parent}. */
  UsedDirectory(Path parent, String engineName) {
    path = parent.resolve("database");
    engine = engine(engineName, RocksSettings.WalRecovery.REFUSE);
    store = open(path);
    store.missing().markComplete();
  }

  static StoreEngine engine(String name, RocksSettings.WalRecovery recovery) {
    return name.equals("lmdb")
        ? new LmdbStoreEngine(new LmdbSettings(16, 0, 1 << 30), CLOCK)
        : new RocksStoreEngine(
            new RocksSettings(16 << 20, 4096, 64 << 10, 4, 1, 2, 1, 1, 0, false, recovery, false),
            CLOCK,
            Metrics.none());
  }

  RestorableStore open(Path directory) {
    return new RestorableStore(engine, directory, CLOCK, StoreListener.NONE);
  }

  RestorableStore store() {
    return store;
  }

  void writeRecord(int bytes) {
    write(2 * acknowledged.size(), bytes);
  }

  void writeField(int bytes) {
    write(2 * acknowledged.size() + 1, bytes);
  }

  private void write(int number, int bytes) {
    Merge merge = TestDatabase.write(number, "v".repeat(bytes), 0);
    store.apply(List.of(merge));
    acknowledged.add(merge);
  }

  void restart() {
    store.close();
    store = open(path);
  }

  /** Returns a copy of the directory as kill -9 would leave it now, or as it was closed. */
  Path snapshot() throws IOException {
    Path copy = path.resolveSibling("copy-" + copies++);
    while (true) {
      try {
        List<String> before = listing();
        copy(path, copy);
        if (before.equals(listing())) {
          return copy;
        }
      } catch (NoSuchFileException _) {
        // The engine has tidied up meanwhile.
      }
    }
  }

  private List<String> listing() throws IOException {
    return FileTree.filesOf(path).stream()
        .map(file -> file + " " + file.toFile().length())
        .toList();
  }

  static void copy(Path from, Path to) throws IOException {
    FileTree.remove(to);
    Directories.copy(from, to);
  }

  static List<Path> logsIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("db"))) {
      return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
  }

  Outcome outcomeOf(Path directory) {
    try (RestorableStore opened = open(directory)) {
      if (!opened.missing().replica().hasNoMissingShards()) {
        return Outcome.WAITS_FOR_REFILL;
      }
      return acknowledged.stream()
              .allMatch(merge -> opened.read(merge.key()).equals(Optional.of(merge.incoming())))
          ? Outcome.VOTES_WITH_ALL_WRITES
          : Outcome.VOTES_WITHOUT_A_WRITE;
    } catch (StoreException refusal) {
      String message = String.valueOf(refusal.getMessage());
      if (!message.contains(directory.toString()) || !message.contains("empty")) {
        throw new AssertionError("a refusal names the place and the remedy", refusal);
      }
      return Outcome.REFUSES_TO_START;
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
