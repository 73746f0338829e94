package network.wcn.app.db.service.gc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import network.wcn.adapter.lmdb.LmdbSettings;
import network.wcn.adapter.lmdb.LmdbStoreEngine;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.handler.MapSweep;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a database stores the result of range writes, also after a restart or a failure. */
class MapSweeperTest {
  private static final MapKey MAP = new MapKey(Namespace.SHARED, Bytes.utf8("map"));
  private static final int FIELDS = 1_200;

  private final WallClock clock = WallClock.system();
  private final RecordVersion now = new RecordVersion(clock.unixMicros());
  private final LmdbStoreEngine engine = new LmdbStoreEngine(LmdbSettings.DEFAULT, clock);

  @TempDir Path directory;

  private RestorableStore open() {
    return new RestorableStore(engine, directory.resolve("db"), clock, StoreListener.NONE);
  }

  private static MapSweeper sweeperOf(RecordStore store, BooleanSupplier hasRoom) {
    return new MapSweeper(
        store,
        merges -> {
          if (!hasRoom.getAsBoolean()) {
            return Optional.of(Refusal.diskFull());
          }
          store.apply(merges);
          return Optional.empty();
        },
        Ticker.system(),
        Metrics.none());
  }

  private void storeFields(RecordStore store) {
    StoredRecord value = StoredRecord.value(Bytes.utf8("v"), Expiration.NEVER, now);
    store.apply(
        IntStream.range(0, FIELDS)
            .mapToObj(i -> new Merge(MAP.field(Bytes.utf8("f" + i)), value))
            .toList());
  }

  private void clear(RecordStore store, int microsLater) {
    RecordVersion version = new RecordVersion(now.micros() + microsLater);
    MapHeader header = new MapHeader(false, Expiration.NEVER, version, Optional.empty());
    assertThat(store.apply(List.of(new Merge(MapHeader.keyOf(MAP), header.toRecord(version)))))
        .hasSize(1);
  }

  private static int storedValues(RecordStore store) {
    AtomicInteger count = new AtomicInteger();
    store.visitMap(
        MAP,
        Optional.empty(),
        (_, header, _, _) -> count.addAndGet(header.kind() == PayloadKind.VALUE ? 1 : 0) >= 0);
    return count.get();
  }

  @Test
  void aMapThatWasClearedBeforeARestartIsSweptAfterIt() {
    try (RestorableStore store = open()) {
      storeFields(store);
      clear(store, 1);
    }
    try (RestorableStore store = open()) {
      assertEquals(FIELDS, storedValues(store));
      sweeperOf(store, () -> true).sweepListed();

      assertEquals(0, storedValues(store));
      assertThat(MapSweep.listedIn(store)).isEmpty();
    }
  }

  @Test
  void theListOutlivesTheShardThatItIsStoredIn() {
    try (RestorableStore store = open()) {
      clear(store, 1);
      ShardId shard = ShardId.of(MapSweep.PENDING_SWEEPS.key());

      store.forget(List.of(PositionRange.of(new ShardSet.Range(shard, shard))));

      assertThat(MapSweep.listedIn(store)).hasSize(1);
    }
  }

  @Test
  void aSweepThatTheDiskRefusesStaysListed() {
    try (RestorableStore store = open()) {
      storeFields(store);
      clear(store, 1);
      AtomicInteger pages = new AtomicInteger();
      sweeperOf(store, () -> pages.incrementAndGet() == 1).sweepListed();

      assertThat(storedValues(store)).isBetween(1, FIELDS - 1);
      assertThat(MapSweep.listedIn(store)).hasSize(1);
    }
  }

  @Test
  void aRangeWriteDuringASweepIsListedAgain() {
    try (RestorableStore store = open()) {
      storeFields(store);
      clear(store, 1);
      sweeperOf(
              store,
              () -> {
                clear(store, 2);
                return true;
              })
          .sweepListed();

      assertThat(MapSweep.listedIn(store)).hasSize(1);
    }
  }
}
