package network.wcn.domain.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoredRecordTest {
  private static final long NOW = 1_770_000_000L;

  private static StoredRecord value(String value, long expiration, long version) {
    return StoredRecord.value(
        Bytes.utf8(value), new Expiration(expiration), new RecordVersion(version));
  }

  @Tag("last-write-wins")
  @Test
  void theGreaterVersionWins() {
    StoredRecord older = value("older", NOW + 10, 1);
    StoredRecord newer = value("newer", NOW + 5, 2);

    assertEquals(newer, older.merge(newer));
    assertEquals(newer, newer.merge(older));
  }

  @Test
  void versionsAreUnsigned() {
    StoredRecord small = value("small", NOW, 1);
    StoredRecord huge = value("huge", NOW, -1L);

    assertEquals(huge, huge.merge(small));
  }

  @Test
  void aLateOlderSetKeepsTheNewerExpiration() {
    StoredRecord set = value("value", NOW + 10, 5);
    StoredRecord setExp =
        StoredRecord.bareExpiration(new Expiration(NOW + 99), new RecordVersion(7));

    StoredRecord merged = setExp.merge(set);

    assertEquals(set.merge(setExp), merged);
    assertEquals(Bytes.utf8("value"), merged.payload());
    assertEquals(new Expiration(NOW + 99), merged.header().expiration());
    assertEquals(new RecordVersion(7), merged.header().version());
    assertEquals(new RecordVersion(5), merged.header().payloadVersion());
  }

  @Test
  void aDeleteBetweenASetAndALaterExpirationStillDeletes() {
    StoredRecord set = value("value", NOW + 10, 5);
    StoredRecord delete = StoredRecord.tombstone(new RecordVersion(6));
    StoredRecord setExp =
        StoredRecord.bareExpiration(new Expiration(NOW + 99), new RecordVersion(7));

    StoredRecord merged = set.merge(setExp).merge(delete);

    assertFalse(merged.isLive(NOW));
    assertEquals(PayloadKind.TOMBSTONE, merged.header().kind());
  }

  @Test
  void ofEqualVersionsTheTombstoneWinsThenTheGreaterBytesThenTheEarlierExpiration() {
    StoredRecord a = value("a", NOW + 1, 5);
    StoredRecord b = value("b", NOW + 1, 5);
    StoredRecord later = value("a", NOW + 2, 5);
    StoredRecord delete = StoredRecord.tombstone(new RecordVersion(5));

    assertEquals(b, a.merge(b));
    assertEquals(a, later.merge(a));
    assertEquals(PayloadKind.TOMBSTONE, a.merge(delete).header().kind());
    assertEquals(a.merge(delete), delete.merge(a));
  }

  @Test
  void aWriteWithTheVersionOfAnExpiredValueDoesNotReviveIt() {
    StoredRecord expired = value("one-time code", NOW - 9, 5);
    StoredRecord empty = value("", NOW + 86_400, 5);

    assertEquals(expired, expired.merge(empty));
    assertEquals(expired, empty.merge(expired));
  }

  @Test
  void payloadBytesCompareUnsigned() {
    StoredRecord low =
        StoredRecord.value(Bytes.of((byte) 0x7f), new Expiration(NOW), new RecordVersion(1));
    StoredRecord high =
        StoredRecord.value(Bytes.of((byte) 0x80), new Expiration(NOW), new RecordVersion(1));

    assertEquals(high, low.merge(high));
  }

  @Test
  void aRecordDiesAtTheExactSecondOfItsExpiration() {
    StoredRecord record = value("x", NOW, 1);

    assertTrue(record.isLive(NOW - 1));
    assertFalse(record.isLive(NOW));
  }

  @Test
  void mergingIsCommutativeAssociativeAndIdempotent() {
    SplittableRandom random = new SplittableRandom(20_260_101);
    for (int round = 0; round < 20_000; round++) {
      StoredRecord a = randomWrite(random);
      StoredRecord b = randomWrite(random);
      StoredRecord c = randomWrite(random);

      assertTrue(List.of(a, b).contains(a.merge(b)), "one of them wins as a whole");
      assertEquals(a.merge(b), b.merge(a));
      assertEquals(a.merge(b).merge(c), a.merge(b.merge(c)));
      assertEquals(a.merge(b), a.merge(b).merge(a));
    }
  }

  @Test
  void aLaterValueKeepsItsOwnTtlAlthoughAnEarlierOneWasRenewedAfterIt() {
    StoredRecord renewed = value("first", NOW + 10, 5).merge(renewalOf(5));
    StoredRecord later = value("second", NOW + 20, 6);

    assertEquals(later, renewed.merge(later));
  }

  @Test
  void aValueWithoutItsPayloadYieldsOnlyToItsRenewalOrALaterWrite() {
    StoredRecord expired = value("v", NOW - 9, 5);
    StoredRecord dropped = StoredRecord.of(expired.header().withoutPayload());
    StoredRecord renewed = expired.merge(renewalOf(5));

    assertEquals(dropped, dropped.merge(value("older", NOW + 10, 4)));
    assertEquals(renewed, dropped.merge(renewed));
  }

  @Test
  void aRenewalNeedsItsValueOrALaterRecord() {
    StoredRecord read = value("read", NOW, 5);
    StoredRecord later = value("later", NOW, 6);
    StoredRecord renewal = renewalOf(5);

    assertEquals(
        Optional.of(new Expiration(NOW + 99)),
        renewal.completedBy(() -> Optional.of(read)).map(whole -> whole.header().expiration()));
    assertEquals(Optional.of(later), renewal.completedBy(() -> Optional.of(later)));
    assertEquals(Optional.empty(), renewal.completedBy(Optional::empty));
    assertEquals(Optional.empty(), renewal.completedBy(() -> Optional.of(value("older", NOW, 4))));
    assertEquals(
        Optional.empty(),
        renewal.completedBy(() -> Optional.of(StoredRecord.of(read.header().withoutPayload()))));
  }

  private static StoredRecord renewalOf(long valueVersion) {
    return StoredRecord.renewal(
        new RecordVersion(valueVersion), new Expiration(NOW + 99), new RecordVersion(7));
  }

  /** Returns a value, a tombstone, or a renewed value whose payload GC may have dropped. */
  private static StoredRecord randomWrite(SplittableRandom random) {
    RecordVersion version = new RecordVersion(random.nextLong(1, 4));
    Expiration expiration = new Expiration(NOW + random.nextInt(3));
    return switch (random.nextInt(3)) {
      case 0 -> StoredRecord.value(Bytes.utf8("v" + random.nextInt(2)), expiration, version);
      case 1 -> StoredRecord.tombstone(version);
      default -> {
        RecordHeader renewed =
            new RecordHeader(
                PayloadKind.VALUE,
                version,
                expiration,
                new RecordVersion(version.micros() + random.nextInt(3)));
        yield version.micros() > 1 && random.nextBoolean()
            ? StoredRecord.of(renewed.withoutPayload())
            : new StoredRecord(renewed, Bytes.utf8("v"));
      }
    };
  }

  @Test
  void headersForeseeWhatAMergeChanges() {
    SplittableRandom random = new SplittableRandom(7);
    for (int pair = 0; pair < 20_000; pair++) {
      StoredRecord stored = randomWrite(random).merge(randomWrite(random));
      StoredRecord incoming =
          random.nextBoolean() ? randomWrite(random) : renewalOf(random.nextInt(4));
      boolean foreseen = StoredRecord.leavesUnchanged(stored.header(), incoming.header());
      if (foreseen) {
        assertEquals(stored, stored.merge(incoming));
      } else if (!stored.header().equals(incoming.header())) {
        assertFalse(stored.equals(stored.merge(incoming)), stored + " and " + incoming);
      }
    }
  }

  @Test
  void aPayloadNewerThanTheRecordIsRefused() {
    assertThrows(
        IllegalArgumentException.class,
        () ->
            new RecordHeader(
                PayloadKind.VALUE,
                new RecordVersion(2),
                new Expiration(NOW),
                new RecordVersion(1)));
  }

  @Test
  void aTombstoneExpiresADayAfterItsVersion() {
    assertEquals(
        new Expiration(5 + 86_400),
        StoredRecord.tombstone(new RecordVersion(5_000_000)).header().expiration());
  }

  @Test
  void aHeaderLosesItsPayloadOnlyOnceThatHasExpired() {
    RecordHeader header =
        StoredRecord.value(Bytes.empty(), new Expiration(100), new RecordVersion(5)).header();

    assertEquals(header, header.withoutExpiredPayload(99));
    assertEquals(PayloadKind.TOMBSTONE, header.withoutExpiredPayload(100).kind());
  }

  @Test
  void timesPrintUnsigned() {
    assertEquals("18446744073709551615", new Expiration(-1).toString());
    assertEquals("18446744073709551615", new RecordVersion(-1).toString());
  }
}
