package network.wcn.domain.record;

import static network.wcn.domain.record.Retention.Verdict.DROP_PAYLOAD;
import static network.wcn.domain.record.Retention.Verdict.KEEP;
import static network.wcn.domain.record.Retention.Verdict.REMOVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import network.wcn.domain.Bytes;
import network.wcn.domain.record.Retention.Verdict;
import network.wcn.domain.replication.admission.RequestLimits;
import org.junit.jupiter.api.Test;

/** Checks when a database may forget expired and deleted records. */
final class RetentionTest {
  private static final long NOW = 1_770_000_000L;
  private static final long HOUR = 3_600;
  private static final long DAY = 86_400;
  private static final RecordVersion WRITTEN_NOW = new RecordVersion(NOW * 1_000_000);

  private static Verdict verdictOn(StoredRecord row, long now) {
    return Retention.STANDARD.verdictOn(row.header(), now);
  }

  private static StoredRecord value(long expiresAt, RecordVersion version) {
    return StoredRecord.value(Bytes.utf8("v"), new Expiration(expiresAt), version);
  }

  @Test
  void aLiveValueIsKeptHoweverOldItIs() {
    assertEquals(KEEP, verdictOn(value(NOW + 1, new RecordVersion(1)), NOW));
  }

  @Test
  void anExpiredValueKeepsItsPayloadForAnHour() {
    StoredRecord expired = value(NOW, WRITTEN_NOW);
    assertEquals(KEEP, verdictOn(expired, NOW));
    assertEquals(KEEP, verdictOn(expired, NOW + HOUR - 1));
    assertEquals(DROP_PAYLOAD, verdictOn(expired, NOW + HOUR));
  }

  @Test
  void anExpiredValueIsRememberedForADayAfterItsVersion() {
    StoredRecord expired = value(NOW, WRITTEN_NOW);
    assertEquals(DROP_PAYLOAD, verdictOn(expired, NOW + DAY - 1));
    assertEquals(REMOVE, verdictOn(expired, NOW + DAY));
  }

  @Test
  void anExpiredValueOfAnOldVersionGoesAfterTheHour() {
    StoredRecord expired = value(NOW, new RecordVersion((NOW - 10 * DAY) * 1_000_000));
    assertEquals(KEEP, verdictOn(expired, NOW + HOUR - 1));
    assertEquals(REMOVE, verdictOn(expired, NOW + HOUR));
  }

  @Test
  void aTombstoneIsRememberedForADay() {
    StoredRecord deleted = StoredRecord.tombstone(WRITTEN_NOW);
    assertEquals(KEEP, verdictOn(deleted, NOW + DAY - 1));
    assertEquals(REMOVE, verdictOn(deleted, NOW + DAY));
  }

  @Test
  void aBareExpirationIsRememberedForADayHoweverFarItPoints() {
    StoredRecord bare = StoredRecord.bareExpiration(new Expiration(NOW + 30 * DAY), WRITTEN_NOW);
    assertEquals(KEEP, verdictOn(bare, NOW + DAY - 1));
    assertEquals(REMOVE, verdictOn(bare, NOW + DAY));
  }

  private static StoredRecord dropped(StoredRecord expired) {
    return new StoredRecord(Retention.withoutPayload(expired.header()), Bytes.empty());
  }

  @Test
  void aDroppedPayloadStillBlocksEveryEarlierWrite() {
    StoredRecord left = dropped(value(NOW, WRITTEN_NOW));
    RecordVersion justBefore = new RecordVersion(WRITTEN_NOW.micros() - 1);
    assertEquals(left, left.merge(value(NOW + DAY, justBefore)));
  }

  @Test
  void aValueThatWasExtendedElsewhereSurvivesWhereItsPayloadWasDropped() {
    StoredRecord expired = value(NOW, WRITTEN_NOW);
    StoredRecord extended =
        expired.merge(
            StoredRecord.bareExpiration(
                new Expiration(NOW + DAY), new RecordVersion(WRITTEN_NOW.micros() + 1)));
    assertEquals(extended, dropped(expired).merge(extended));
  }

  @Test
  void theOldestValueOfAllLeavesABareExpiration() {
    StoredRecord left = dropped(value(NOW, new RecordVersion(1)));
    assertEquals(StoredRecord.bareExpiration(new Expiration(NOW), new RecordVersion(1)), left);
  }

  @Test
  void aValueMayLiveForEverButHaveNoImpossibleExpiration() {
    assertEquals(KEEP, verdictOn(value(Expiration.NEVER.unixSeconds(), WRITTEN_NOW), NOW));
    assertEquals(REMOVE, verdictOn(value(-1L, WRITTEN_NOW), NOW));
  }

  @Test
  void aRecordIsKeptHoweverFarAheadItsVersionIs() {
    RecordVersion ahead = new RecordVersion((NOW + 2 * HOUR) * 1_000_000);

    assertEquals(KEEP, verdictOn(value(NOW + DAY, ahead), NOW));
    assertEquals(KEEP, verdictOn(value(NOW + DAY, new RecordVersion(-1L)), NOW));
    assertEquals(KEEP, verdictOn(StoredRecord.tombstone(ahead), NOW));
  }

  @Test
  void aDatabaseWhoseClockIsBehindKeepsWhatANodeTookIn() {
    RequestLimits door = RequestLimits.DEFAULT;
    RecordVersion furthest = new RecordVersion((NOW + door.maxVersionAheadSeconds()) * 1_000_000);
    long latest = NOW + door.maxTtlSeconds() + door.ttlLeewaySeconds();
    assertEquals(KEEP, verdictOn(value(latest, furthest), NOW - Retention.LEEWAY_SECONDS));
  }

  @Test
  void aClockBefore1970IsRefused() {
    StoredRecord deleted = StoredRecord.tombstone(WRITTEN_NOW);
    assertThrows(IllegalArgumentException.class, () -> verdictOn(deleted, -1));
  }

  @Test
  void aTimeThatWentBackByMoreThanThreeMinutesForgetsNothing() {
    assertEquals(1_000, Retention.unlessSetBack(1_000, 1_180));
    assertEquals(Retention.FORGET_NOTHING, Retention.unlessSetBack(1_000, 1_181));
  }

  @Test
  void aValueMayLiveForAtLeastASecond() {
    assertEquals(1, new Retention(1).maxTtlSeconds());
    assertThrows(IllegalArgumentException.class, () -> new Retention(0));
  }
}
