package network.wcn.domain.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

class MapHeaderTest {
  private static final RecordVersion CLEARED_AT = new RecordVersion(100);
  private static final MapHeader CLEARED =
      new MapHeader(MapType.HASH, Expiration.NEVER, CLEARED_AT);

  private static StoredRecord field(long versionMicros) {
    return StoredRecord.value(Bytes.utf8("v"), Expiration.NEVER, new RecordVersion(versionMicros));
  }

  @Test
  void aDeleteHidesEarlierFieldsAndGivesAbsentOnesATombstone() {
    StoredRecord tombstone = StoredRecord.tombstone(CLEARED_AT);

    assertThat(CLEARED.appliedTo(field(100))).isEqualTo(tombstone);
    assertThat(CLEARED.appliedTo(field(101))).isEqualTo(field(101));
    assertThat(CLEARED.appliedTo(Optional.empty())).contains(tombstone);
  }

  @Test
  void aHeaderThatSaysNothingIsDeleted() {
    assertEquals(StoredRecord.tombstone(CLEARED_AT), MapState.NONE.toRecord(CLEARED_AT));
  }

  @Test
  void aTtlCoversPlainWritesUntilItsEndButStoresNoVersionOfTheFuture() {
    Expiration end = Expiration.ofUnixMillis(5_000);
    MapState map =
        new MapState(
            new MapHeader(MapType.HASH, end, RecordVersion.NONE),
            Optional.of(HeaderTtl.of(end, new RecordVersion(7))),
            MapState.Purge.DONE);

    StoredRecord stored = map.toRecord(new RecordVersion(8));

    assertEquals(7, ByteBuffer.wrap(stored.payload().toArray()).getLong(2));
    assertEquals(4_999_999, MapState.of(Optional.of(stored)).ttl().orElseThrow().covers().micros());
  }

  @Test
  void aDamagedHeaderIsUnreadable() {
    MapHeader header = MapHeader.forClients(MapType.SET, Expiration.ofUnixMillis(5_200), true);
    Bytes form = header.encode();

    assertThat(MapHeader.decode(form)).contains(header);
    assertThat(MapHeader.decode(form.slice(0, form.size() - 1))).isEmpty();
  }

  @Test
  void aCopiedTtlNeedsConversionUntilItsSecondHasEnded() {
    MapHeader copied = new MapHeader(MapType.HASH, Expiration.ofUnixMillis(5_200));

    assertThat(copied.needsConversion(5_999)).isTrue();
    assertThat(copied.needsConversion(6_000)).isFalse();
  }
}
