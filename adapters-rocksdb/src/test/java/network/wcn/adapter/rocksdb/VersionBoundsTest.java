package network.wcn.adapter.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.KeyPosition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.StoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that skipping the lookup before a write never changes what a real store holds. */
class VersionBoundsTest {
  private static final long NOW = 1_770_000_000L;
  private static final Expiration TOMORROW = new Expiration(NOW + 86_400);
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));

  @TempDir Path directory; // set by JUnit

  private RocksRecordStore open() {
    return RocksRecordStore.open(
        directory.resolve("db"), TestSettings.SMALL, () -> NOW * 1_000_000, Metrics.none());
  }

  private static RecordVersion version(long secondsFromNow) {
    return new RecordVersion((NOW + secondsFromNow) * 1_000_000);
  }

  private static StoredRecord value(long secondsFromNow) {
    return StoredRecord.value(
        Bytes.utf8("at " + secondsFromNow), TOMORROW, version(secondsFromNow));
  }

  private static void scan(RocksRecordStore store) {
    store.export(PositionRange.ALL).forEach(_ -> {});
  }

  private RocksRecordStore reopenedWith(StoredRecord record) {
    try (RocksRecordStore store = open()) {
      store.apply(List.of(new Merge(KEY, record)));
    }
    return open();
  }

  @Test
  void anOlderWriteLosesAfterARestartAndAScan() {
    try (RocksRecordStore store = reopenedWith(value(-1))) {
      scan(store);
      store.apply(List.of(new Merge(KEY, value(-2))));

      assertEquals(Optional.of(version(-1)), store.versionBound(KEY));
      assertEquals(Optional.of(value(-1)), store.read(KEY));
    }
  }

  @Test
  void partialScansGiveNoBound() {
    try (RocksRecordStore store = reopenedWith(value(0))) {
      store.export(PositionRange.ALL).close();
      store.export(PositionRange.ALL, Optional.of(KEY)).forEach(_ -> {});
      store.export(new PositionRange(0, KeyPosition.of(KEY.key()) - 1)).forEach(_ -> {});

      assertEquals(Optional.empty(), store.versionBound(KEY));
    }
  }

  @Test
  void aScanThatSkipsADamagedRecordGivesNoBound() {
    VersionBounds bounds = new VersionBounds();
    ExportCursor damaged =
        new ExportCursor() {
          private int calls;

          @Override
          public Optional<ExportedRecord> next() {
            if (calls++ == 0) {
              throw new StoreException(StoreException.Kind.CORRUPT, "a damaged row");
            }
            return Optional.empty();
          }

          @Override
          public void close() {}
        };
    ExportCursor observed = bounds.observe(damaged, PositionRange.ALL);

    assertThrows(StoreException.class, observed::next);
    assertEquals(Optional.empty(), observed.next());
    assertEquals(Optional.empty(), bounds.of(KEY));
  }

  @Test
  void aWriteDuringAScanRaisesTheBound() {
    try (RocksRecordStore store = reopenedWith(value(-2))) {
      ExportCursor running = store.export(PositionRange.ALL);
      store.apply(List.of(new Merge(KEY, value(0))));
      running.forEach(_ -> {});

      assertEquals(Optional.of(version(0)), store.versionBound(KEY));
    }
  }

  @Test
  void aFutureVersionBlocksWritesAndAffectsOnlyItsShard() {
    try (RocksRecordStore store = reopenedWith(value(3_600))) {
      scan(store);
      var write = new ReplicaRequest.Write(new Operation.Del(KEY, version(0)), false);

      assertTrue(FutureVersions.blocks(write, store, NOW, NOW));
      assertEquals(
          Optional.of(RecordVersion.NONE),
          store.versionBound(new RecordKey.Single(Namespace.SHARED, Bytes.utf8("other"))));
    }
  }

  @Test
  void reorderedWritesGiveTheSameRecordsAsMerging() {
    SplittableRandom random = new SplittableRandom(1);
    Map<RecordKey, StoredRecord> expected = new HashMap<>();
    List<RecordKey> keys =
        List.of(KEY, new RecordKey.Field(Namespace.SHARED, KEY.key(), Bytes.utf8("field")));
    try (RocksRecordStore store = open()) {
      scan(store);
      for (int second = -600; second < 0; second += 2) {
        List<Merge> batch = new ArrayList<>();
        for (int left = random.nextInt(1, 4); left > 0; left--) {
          batch.add(
              new Merge(
                  keys.get(random.nextInt(keys.size())),
                  anyWrite(random, version(second - random.nextInt(6)))));
        }
        store.apply(batch);
        batch.forEach(merge -> expected.merge(merge.key(), merge.incoming(), StoredRecord::merge));
        expected.forEach((key, record) -> assertEquals(Optional.of(record), store.read(key)));
      }
    }
  }

  /**
   * Returns a value, a delete, a TTL change, or a copied record with an old value and a new TTL.
   */
  private static StoredRecord anyWrite(SplittableRandom random, RecordVersion version) {
    return switch (random.nextInt(4)) {
      case 0 -> StoredRecord.value(Bytes.utf8("v" + random.nextInt(9)), TOMORROW, version);
      case 1 -> StoredRecord.tombstone(version);
      case 2 -> StoredRecord.bareExpiration(TOMORROW, version);
      default -> value(-1_000).merge(StoredRecord.bareExpiration(TOMORROW, version));
    };
  }
}
