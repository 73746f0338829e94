package network.wcn.adapter.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the lookups of a real store, and checks that no merge uses an outdated row. */
class RowsForUpdateTest {
  private static final long NOW_MICROS = 1_770_000_000_000_000L;
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));
  private static final StoredRecord TTL_CHANGE =
      StoredRecord.bareExpiration(Expiration.NEVER, new RecordVersion(NOW_MICROS + 9));

  private final RocksRecordStore store;

  RowsForUpdateTest(@TempDir Path directory) {
    store =
        RocksRecordStore.open(
            directory.resolve("db"),
            TestSettings.WITH_STATISTICS,
            () -> NOW_MICROS,
            Metrics.none());
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static StoredRecord value(int version, int sizeBytes) {
    return StoredRecord.value(
        Bytes.wrap(new byte[sizeBytes]), Expiration.NEVER, new RecordVersion(NOW_MICROS + version));
  }

  private double lookups() {
    return store.metrics().stream()
        .filter(metric -> metric.name().equals("wcn_rocksdb_number_keys_read"))
        .findAny()
        .orElseThrow()
        .value();
  }

  private void write(StoredRecord record) {
    store.apply(List.of(new Merge(KEY, record)));
  }

  private double lookupsToWrite(StoredRecord record) {
    double before = lookups();
    write(record);
    return lookups() - before;
  }

  @Test
  void aKeptHeaderSavesTheLookupOfAMergeButNeverStandsForTheValue() {
    write(value(1, 8));
    assertEquals(Optional.of(value(1, 8).header()), store.readHeaderForUpdate(KEY));
    assertEquals(0, lookupsToWrite(value(2, 8)));

    write(TTL_CHANGE);

    assertEquals(Optional.of(value(2, 8).merge(TTL_CHANGE)), store.readForUpdate(KEY));
  }

  @Test
  void aMergeDoesNotRepeatTheLookupOfAnAbsentOrStoredRow() {
    assertEquals(Optional.empty(), store.readForUpdate(KEY));
    assertEquals(0, lookupsToWrite(value(1, 8)));

    assertEquals(Optional.of(value(1, 8)), store.readForUpdate(KEY));
    assertEquals(0, lookupsToWrite(TTL_CHANGE));
    assertEquals(Optional.of(value(1, 8).merge(TTL_CHANGE)), store.read(KEY));
  }

  @Test
  void aKeptRowFollowsLaterWrites() {
    var _ = store.readForUpdate(KEY);
    write(value(2, 8));

    assertEquals(0, lookupsToWrite(value(1, 8)));
    assertEquals(Optional.of(value(2, 8)), store.read(KEY));
    assertEquals(Optional.of(value(2, 8)), store.readForUpdate(KEY));
  }

  @Test
  void aRowIsKeptOnlyUntilTheNextBackgroundCheck() {
    var _ = store.readForUpdate(KEY);
    write(value(2, 8));

    store.checkBackground();

    assertEquals(1, lookupsToWrite(value(1, 8)));
  }

  @Test
  void aRowOfADroppedRangeDoesNotReturn() {
    write(value(1, 8));
    var _ = store.readForUpdate(KEY);

    store.forget(List.of(PositionRange.ALL));
    write(TTL_CHANGE);

    assertEquals(Optional.of(TTL_CHANGE), store.read(KEY));
  }

  @Test
  void aRowAboveTheMemoryLimitIsLookedUpAgain() {
    write(value(1, 5 << 20));
    var _ = store.readForUpdate(KEY);

    assertEquals(1, lookupsToWrite(value(2, 8)));
  }
}
