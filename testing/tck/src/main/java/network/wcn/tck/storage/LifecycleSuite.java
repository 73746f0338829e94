package network.wcn.tck.storage;

import static network.wcn.tck.storage.Arbitraries.map;
import static network.wcn.tck.storage.Arbitraries.single;
import static network.wcn.tck.storage.Arbitraries.tombstone;
import static network.wcn.tck.storage.Arbitraries.value;
import static network.wcn.tck.storage.StoreAssertions.assertFault;
import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import org.junit.jupiter.api.Test;

/** Tests how a storage engine opens, closes, purges old records, and serves many threads. */
public abstract class LifecycleSuite extends StoreSuite {
  private static final RecordKey KEY = single("key");
  private static final long DAY_SECONDS = 86_400;

  protected LifecycleSuite(StoreFactory factory) {
    super(factory);
  }

  @Test
  void everyRecordIsThereAfterReopening() {
    List<StoredRecord> rows = Arbitraries.conflicts();
    for (int i = 0; i < rows.size(); i++) {
      apply(single("k" + i), rows.get(i));
      apply(map("m").field(Bytes.utf8("f" + i)), rows.get(i));
    }
    var before = recordsOf(store);
    for (int i = 0; i < 3; i++) {
      reopen();
      assertEquals(before, recordsOf(store));
    }
  }

  @Test
  void anOpenStoreCannotBeOpenedAgain() {
    assertFault(StoreException.Kind.LOCKED, () -> open("store").close());
    apply(KEY, value("v", 100, 1));
    assertEquals(Optional.of(value("v", 100, 1)), store.read(KEY));
    assertFault(StoreException.Kind.LOCKED, () -> open("store").close());
  }

  @Test
  void twoStoresAreIsolated() {
    try (RecordStore other = open("other")) {
      apply(KEY, value("v", 100, 1));
      assertEquals(Optional.empty(), other.read(KEY));
    }
  }

  @Test
  void callsOnAClosedStoreFail() {
    store.close();
    store.close();
    assertFault(StoreException.Kind.CLOSED, () -> store.read(KEY));
    assertFault(StoreException.Kind.CLOSED, () -> store.readHeader(KEY));
    assertFault(StoreException.Kind.CLOSED, () -> fields(map("m")));
    assertFault(StoreException.Kind.CLOSED, () -> apply(KEY, tombstone(1)));
    assertFault(StoreException.Kind.CLOSED, () -> store.export(PositionRange.ALL).close());
    assertFault(StoreException.Kind.CLOSED, store::purge);
    assertFault(StoreException.Kind.CLOSED, store::probe);
    assertFault(StoreException.Kind.CLOSED, store::checkBackground);
    assertFault(StoreException.Kind.CLOSED, store::metrics);
  }

  @Test
  void aProbeChangesNoRecord() {
    store.probe();
    assertEquals(List.of(), recordsOf(store));
    apply(KEY, value("v", 100, 1));
    apply(map("m").field(Bytes.utf8("f")), value("v", 100, 1));
    var before = recordsOf(store);
    store.probe();
    assertEquals(before, recordsOf(store));
    reopen();
    assertEquals(before, recordsOf(store));
  }

  @Test
  void aHealthyStoreReportsNoBackgroundFault() {
    apply(KEY, value("v", 100, 1));
    store.purge();
    store.checkBackground();
    store.checkBackground();
  }

  @Test
  void metricsHaveNames() {
    assertFalse(store.metrics().isEmpty());
    store.metrics().forEach(metric -> assertFalse(metric.name().isEmpty()));
  }

  @Test
  void aPurgeFollowsTheRetentionRules() {
    List<Long> elapsedTimes =
        List.of(
            0L,
            99L,
            100L,
            3_600L,
            3_699L,
            3_700L,
            DAY_SECONDS - 1,
            DAY_SECONDS,
            DAY_SECONDS + 100,
            40 * DAY_SECONDS);
    List<StoredRecord> rows = new ArrayList<>(Arbitraries.conflicts());
    rows.add(value("far", 30 * DAY_SECONDS + 120, 1));
    rows.add(value("years", 4_000 * DAY_SECONDS, 1));
    rows.add(value("future", 100, 120_000_000));
    rows.add(value("too much future", 100, 120_000_001));
    for (long elapsedSeconds : elapsedTimes) {
      clock.set(Arbitraries.NOW);
      try (RecordStore fresh = open("after" + elapsedSeconds)) {
        for (int i = 0; i < rows.size(); i++) {
          StoredRecord row = rows.get(i);
          fresh.apply(List.of(new Merge(single("k" + i), row)));
          fresh.apply(List.of(new Merge(map("m").field(Bytes.utf8("f" + i)), row)));
        }
        clock.set(Arbitraries.NOW + elapsedSeconds);
        fresh.purge();
        for (int i = 0; i < rows.size(); i++) {
          Optional<StoredRecord> expected =
              FakeRecordStore.afterGc(rows.get(i), Arbitraries.NOW + elapsedSeconds);
          String message = rows.get(i) + " after " + elapsedSeconds + " s";
          assertEquals(expected, fresh.read(single("k" + i)), message);
          assertEquals(expected, fresh.read(map("m").field(Bytes.utf8("f" + i))), message);
        }
      }
    }
  }

  @Test
  void whatWasAcknowledgedIsSeenByEveryReader() throws InterruptedException {
    int writes = 600;
    AtomicLong acknowledged = new AtomicLong();
    AtomicInteger failures = new AtomicInteger();
    apply(KEY, value("v0", 100, 0));
    List<Thread> readers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      readers.add(
          Thread.ofPlatform()
              .uncaughtExceptionHandler((_, _) -> failures.incrementAndGet())
              .start(() -> readUntil(writes, acknowledged)));
    }
    for (int i = 1; i <= writes; i++) {
      apply(KEY, value("v" + i, 100, i));
      acknowledged.set(i);
    }
    for (Thread reader : readers) {
      reader.join();
    }
    assertEquals(0, failures.get());
  }

  private void readUntil(long last, AtomicLong acknowledged) {
    long known;
    do {
      known = acknowledged.get();
      assertNotOlderThan(known, store.read(KEY).orElseThrow().header());
      assertNotOlderThan(known, store.readHeader(KEY).orElseThrow());
    } while (known < last);
  }

  private static void assertNotOlderThan(long acknowledged, RecordHeader seen) {
    RecordHeader oldestAllowed = value("v" + acknowledged, 100, acknowledged).header();
    assertTrue(seen.equals(oldestAllowed) || seen.version().isAfter(oldestAllowed.version()));
  }

  @Test
  void purgingWhileOthersReadAndWriteLosesNothing() throws InterruptedException {
    int writes = 400;
    AtomicInteger failures = new AtomicInteger();
    Thread writer =
        Thread.ofPlatform()
            .uncaughtExceptionHandler((_, _) -> failures.incrementAndGet())
            .start(() -> {
              for (int i = 1; i <= writes; i++) {
                apply(single("k" + i % 50), value("v" + i, 100, i));
                apply(
                    single("dead" + i % 50),
                    value("v" + i, -2 * DAY_SECONDS, i - 2 * DAY_SECONDS * 1_000_000));
              }
            });
    do {
      store.purge();
    } while (writer.isAlive());
    writer.join();
    store.purge();
    assertEquals(0, failures.get());
    for (int i = writes - 49; i <= writes; i++) {
      assertEquals(Optional.of(value("v" + i, 100, i)), store.read(single("k" + i % 50)));
      assertEquals(Optional.empty(), store.read(single("dead" + i % 50)));
    }
  }
}
