package network.wcn.adapter.lmdb;

import static network.wcn.port.storage.StoreException.Kind.DISK_FULL;
import static network.wcn.tck.storage.StoreAssertions.assertFault;
import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.StoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a memory map that was full is larger once the database is opened again. */
final class MapGrowthTest {
  private static final LmdbSettings SMALL = new LmdbSettings(16, 0, 1 << 20);
  private static final int RECORDS = 40_000;
  private static final int BATCH = 1_000;
  private static final long MONTH_SECONDS = 30 * 86_400;

  private final AtomicLong seconds = new AtomicLong(Generations.NOW);

  @TempDir Path directory;

  private LmdbRecordStore open(LmdbSettings settings) {
    return LmdbRecordStore.open(directory.resolve("db"), settings, () -> seconds.get() * 1_000_000);
  }

  private static double mapBytes(LmdbRecordStore store) {
    return Generations.metric(store, "wcn_lmdb_map_bytes");
  }

  private static void write(LmdbRecordStore store, int from, int to) {
    List<Merge> batch = new ArrayList<>(to - from);
    for (int i = from; i < to; i++) {
      batch.add(new Merge(Generations.key(i), Generations.record(i)));
    }
    store.apply(batch);
  }

  private static void checkFirst(LmdbRecordStore store, int count) {
    for (int i = 0; i < count; i++) {
      assertEquals(Optional.of(Generations.record(i)), store.read(Generations.key(i)));
    }
  }

  /** Writes batches until the map is full, and returns how many records there are then. */
  private static int fill(LmdbRecordStore store, int from) {
    for (int next = from; next < RECORDS; next += BATCH) {
      try {
        write(store, next, next + BATCH);
      } catch (StoreException full) {
        assertEquals(DISK_FULL, full.kind(), full::toString);
        return next;
      }
    }
    return RECORDS;
  }

  @Test
  void aMapThatIsLargerThanTheAddressSpaceIsMadeSmaller() {
    LmdbSettings tooLarge = new LmdbSettings(16, 0, 1L << 60);
    try (LmdbRecordStore store = open(tooLarge)) {
      write(store, 0, BATCH);
    }

    try (LmdbRecordStore store = open(tooLarge)) {
      checkFirst(store, BATCH);
    }
  }

  @Test
  void everythingIsWrittenAndReadThoughTheMapWasFull() {
    int written = 0;
    int openings = 0;
    for (double last = 0; written < RECORDS; openings++) {
      try (LmdbRecordStore store = open(SMALL)) {
        assertTrue(mapBytes(store) > last, "it is no larger than before");
        last = mapBytes(store);
        store.probe();
        written = fill(store, written);
        checkFirst(store, written);
        if (written < RECORDS) {
          assertFault(DISK_FULL, store::probe);
        }
      }
    }
    assertTrue(openings > 3, "it was opened " + openings + " times");
    try (LmdbRecordStore store = open(SMALL)) {
      checkFirst(store, RECORDS);
      assertEquals(RECORDS, recordsOf(store).size());
    }
  }

  @Test
  void whatIsExpiredIsForgottenOnceAFullMapIsLarger() {
    int written;
    try (LmdbRecordStore store = open(SMALL)) {
      written = fill(store, 0);
    }
    seconds.addAndGet(MONTH_SECONDS);
    try (LmdbRecordStore store = open(SMALL)) {
      store.purge();
      assertEquals(written, store.forgotten());
      assertEquals(List.of(), recordsOf(store));
    }
  }
}
