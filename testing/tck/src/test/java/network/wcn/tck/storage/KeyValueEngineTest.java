package network.wcn.tck.storage;

import static network.wcn.harness.Waiting.await;
import static network.wcn.tck.storage.StoreAssertions.assertFault;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.engine.KeyValueEngine;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.StoreFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the engine kit adds beyond the contract that the suites check. */
class KeyValueEngineTest {
  private static final RecordKey KEY = Arbitraries.single("key");
  private static final StoredRecord VALUE = Arbitraries.value("v", 100, 1);
  private static final List<Merge> BATCH = List.of(new Merge(KEY, VALUE));

  private final SettableClock clock = new SettableClock(Arbitraries.NOW);
  private MemoryKeyValueStore rows = new MemoryKeyValueStore();
  private final StoreEngine engine =
      new KeyValueEngine(
          new StoreFormat("test", 1), (_, _) -> rows, /* keepHistory= */ false, clock);

  @TempDir private Path directory;

  @Test
  void rowsKeepTheirFirstFormat() {
    try (RecordStore store = engine.open(directory)) {
      store.apply(BATCH);
    }

    assertThat(rows.rows.entrySet())
        .map(row -> row.getKey().toHex() + " " + row.getValue().toHex())
        .containsExactly(
            "009f9ffa277c5883390000001900ab00000000000000000000000000000000000000006b6579"
                + " 110000000069800ee4000649ce3d40a001000649ce3d40a001760e340732",
            "02 0000000000000001a41f31c1");
  }

  @Test
  void aFlippedBitIsCorruption() {
    try (RecordStore store = engine.open(directory)) {
      store.apply(BATCH);
      byte[] stored = rows.rows.firstEntry().getValue().unsafeArray();
      stored[stored.length - Integer.BYTES - 1] ^= 1;

      assertFault(StoreException.Kind.CORRUPT, () -> store.read(KEY));
      assertFault(StoreException.Kind.CORRUPT, store::purge);
    }
  }

  @Test
  void missingAndOutdatedFilesAreALoss() throws IOException {
    try (RecordStore store = engine.open(directory)) {
      store.apply(BATCH);
    }

    assertThat(engine.findLoss(directory, 1).orElseThrow()).contains("missing");
    Files.createFile(directory.resolve("db/rows"));
    assertThat(engine.findLoss(directory, 1)).isEmpty();
    assertThat(engine.findLoss(directory, 2).orElseThrow()).contains("commit 1 instead of 2");
  }

  @Test
  void expiredRecordsAreRemovedInTheBackground() {
    try (CopyableStore store = engine.open(directory)) {
      store.apply(BATCH);

      clock.set(Arbitraries.NOW + Duration.ofDays(2).toSeconds());

      await().until(() -> store.forgotten() == 1);
      assertThat(store.read(KEY)).isEmpty();
    }
  }

  @Test
  void aLibrarysExceptionBecomesAStoreException() {
    rows =
        new MemoryKeyValueStore() {
          @Override
          public void write(Map<Bytes, Bytes> puts, Set<Bytes> deletes) {
            throw new IllegalStateException("No space left on device");
          }
        };

    try (RecordStore store = engine.open(directory)) {
      assertFault(StoreException.Kind.DISK_FULL, () -> store.apply(BATCH));
    }
  }
}
