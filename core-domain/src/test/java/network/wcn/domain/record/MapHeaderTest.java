package network.wcn.domain.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

/** Checks which fields the range writes of a map's header change. */
class MapHeaderTest {
  private static final long NOW = 1_800_000_000;
  private static final Expiration ORIGINAL = Expiration.ofUnixMillis((NOW + 5) * 1_000 - 700);
  private static final Expiration TARGET = Expiration.ofDefault(NOW + 100);

  /**
   * The TTL was changed at {@link #NOW} and again 20 s later; the map was cleared a minute before.
   */
  private static final MapHeader HEADER =
      new MapHeader(
          false,
          Expiration.ofUnixMillis((NOW + 100) * 1_000 - 1),
          at(-60),
          Optional.of(new MapHeader.TtlChange(at(20), TARGET, at(0), ORIGINAL)));

  private static RecordVersion at(long seconds) {
    return new RecordVersion((NOW + seconds) * 1_000_000);
  }

  private static StoredRecord field(long writtenAt, Expiration expiration) {
    return StoredRecord.value(Bytes.utf8("v"), expiration, at(writtenAt));
  }

  private static Expiration shown(long writtenAt, Expiration expiration) {
    return HEADER.appliedTo(field(writtenAt, expiration)).header().expiration();
  }

  @Test
  void fieldsThatHaveTheMapsTtlFollowItEvenIfTheirStoredOneHasEnded() {
    assertThat(
            List.of(
                shown(-9, ORIGINAL),
                shown(-9, Expiration.NEVER),
                shown(-9, new Expiration(NOW + 5)),
                shown(9, Expiration.ofDefault(NOW + 10))))
        .containsOnly(TARGET);
  }

  @Test
  void aFieldsOwnTtlIsKeptUnlessItIsLonger() {
    Expiration shorter = Expiration.ofUnixMillis((NOW + 50) * 1_000);
    assertEquals(shorter, shown(-9, shorter));
    assertEquals(TARGET, shown(-9, Expiration.ofUnixMillis((NOW + 500) * 1_000)));
  }

  @Test
  void whatHadExpiredOrIsWrittenLaterIsLeftAlone() {
    for (StoredRecord field :
        List.of(
            field(-9, Expiration.ofDefault(NOW - 1)),
            field(9, new Expiration(NOW + 10)),
            field(21, Expiration.NEVER))) {
      assertEquals(field, HEADER.appliedTo(field));
    }
  }

  @Test
  void aClearDeletesEarlierFieldsAndGivesAbsentOnesATombstone() {
    StoredRecord tombstone = StoredRecord.tombstone(at(-60));
    assertEquals(tombstone, HEADER.appliedTo(field(-61, Expiration.NEVER)));
    assertThat(HEADER.appliedTo(Optional.empty())).contains(tombstone);
  }

  @Test
  void aSweptFieldNeedsNoFurtherWrite() {
    assertThat(HEADER.writeFor(HEADER.appliedTo(field(-9, ORIGINAL)).header())).isEmpty();
    assertThat(HEADER.writeFor(HEADER.appliedTo(field(-61, ORIGINAL)).header())).isEmpty();
  }

  @Test
  void theRecordOutlivesTheRangeWritesAndIsDeletedIfItSaysNothing() {
    assertTrue(HEADER.toRecord(at(21)).isLive(NOW + Duration.ofDays(29).toSeconds()));
    assertEquals(StoredRecord.tombstone(at(21)), MapHeader.NONE.toRecord(at(21)));
  }

  @Test
  void aDamagedHeaderIsUnreadable() {
    Bytes form = HEADER.encode();
    assertThat(MapHeader.decode(form)).contains(HEADER);
    assertThat(MapHeader.decode(form.slice(0, form.size() - 1))).isEmpty();
  }

  @Test
  void aNewFieldWhoseOwnTtlEndsInTheSameSecondOutlivesAnExpiredHeader() {
    MapHeader expired = new MapHeader(false, Expiration.ofUnixMillis(5_200));

    assertThat(expired.isFieldLive(Expiration.ofUnixMillis(5_900), 5_500)).isTrue();
    assertThat(expired.isFieldLive(Expiration.ofDefault(6), 5_500)).isFalse();
  }
}
