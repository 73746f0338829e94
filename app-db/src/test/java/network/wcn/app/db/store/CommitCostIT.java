package network.wcn.app.db.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.harness.Extended;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.Merge;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures what {@link CommitFile} adds to a commit of one small record, and prints the medians.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Extended
class CommitCostIT {
  private static final int ROUNDS = 40;
  private static final int COMMITS_PER_ROUND = 100;

  @TempDir private Path directory;

  private static long timed(CopyableStore store, int number) {
    List<Merge> batch = List.of(TestDatabase.write(2 * number, "v".repeat(100), 0));
    long begun = System.nanoTime();
    store.apply(batch);
    return System.nanoTime() - begun;
  }

  private static long medianMicros(long[] nanos) {
    return Arrays.stream(nanos).sorted().toArray()[nanos.length / 2] / 1_000;
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void everyCommitIsNoted(String name) throws IOException {
    StoreEngine engine = UsedDirectory.engine(name, RocksSettings.WalRecovery.REFUSE);
    long[] bareNanos = new long[ROUNDS * COMMITS_PER_ROUND];
    long[] notedNanos = new long[bareNanos.length];
    Path database = directory.resolve("noted");
    try (CopyableStore bare = engine.open(directory.resolve("bare"));
        RestorableStore noted =
            new RestorableStore(engine, database, UsedDirectory.CLOCK, StoreListener.NONE)) {
      // In turns, so that both meet the same load.
      for (int first = 0; first < bareNanos.length; first += COMMITS_PER_ROUND) {
        for (int i = first; i < first + COMMITS_PER_ROUND; i++) {
          bareNanos[i] = timed(bare, i);
        }
        for (int i = first; i < first + COMMITS_PER_ROUND; i++) {
          notedNanos[i] = timed(noted, i);
        }
        noted.checkBackground();
      }
      assertEquals(noted.commitPosition(), CommitFile.read(database).orElseThrow().position());
    }
    System.out.printf(
        "%s: %d us a commit, %d us with COMMITTED%n",
        name, medianMicros(bareNanos), medianMicros(notedNanos));
  }
}
