package network.wcn.domain.switching;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

class DifferenceTest {
  private static final long NOW = 1_800_000_000L;

  private static RecordVersion version(int step) {
    return new RecordVersion((NOW - 100) * 1_000_000 + step);
  }

  private static StoredRecord value(String text, int step) {
    return StoredRecord.value(Bytes.utf8(text), new Expiration(NOW + 60), version(step));
  }

  private static Difference between(StoredRecord source, StoredRecord copy) {
    return Difference.between(Optional.of(source), Optional.of(copy), NOW);
  }

  @Test
  void aRecordThatTheCopyLacksOrHasOlderIsCopied() {
    Difference expected = new Difference.Outdated(value("new", 2));

    assertEquals(expected, Difference.between(Optional.of(value("new", 2)), Optional.empty(), NOW));
    assertEquals(expected, between(value("new", 2), value("old", 1)));
    assertEquals(expected, between(value("new", 2), StoredRecord.tombstone(version(1))));
  }

  @Test
  void aRecordWhoseTombstoneTheSourceDroppedIsDeletedAndLaterWritesStillWin() {
    StoredRecord copied = value("old", 1);

    StoredRecord tombstone =
        assertInstanceOf(
                Difference.Deleted.class,
                Difference.between(Optional.empty(), Optional.of(copied), NOW))
            .tombstone();

    assertFalse(copied.merge(tombstone).isLive(NOW));
    assertEquals(value("later", 3), tombstone.merge(value("later", 3)));
  }

  @Test
  void aRecordThatWasDeletedAtTheSourceIsDeletedButOneThatExpiredCanStillBeRenewed() {
    StoredRecord expired = StoredRecord.value(Bytes.utf8("v"), new Expiration(NOW), version(5));

    assertEquals(new Difference.Outdated(expired), between(expired, value("v", 1)));
    assertInstanceOf(
        Difference.Deleted.class, between(StoredRecord.tombstone(version(5)), value("v", 1)));
  }

  @Test
  void deadRecordsAreNoDifferenceBecauseEitherSideDropsThemWhenItLikes() {
    Optional<StoredRecord> dead = Optional.of(StoredRecord.tombstone(version(1)));

    assertEquals(new Difference.None(), Difference.between(dead, Optional.empty(), NOW));
    assertEquals(new Difference.None(), Difference.between(Optional.empty(), dead, NOW));
  }

  @Test
  void aProlongedRecordEqualsItsFormWithOneVersion() {
    StoredRecord prolonged =
        value("v", 1).merge(StoredRecord.bareExpiration(new Expiration(NOW + 60), version(2)));

    assertEquals(new Difference.None(), between(prolonged, value("v", 2)));
  }

  @Test
  void anOldValueThatCameBackAtTheSourceDoesNotReplaceANewerOne() {
    assertEquals(new Difference.Superseded(), between(value("old", 1), value("new", 2)));
    assertEquals(
        new Difference.Superseded(), between(value("old", 1), StoredRecord.tombstone(version(2))));
  }

  @Test
  void twoValuesOfOneVersionAreNotCalledEqual() {
    assertEquals(new Difference.Superseded(), between(value("a", 1), value("b", 1)));
  }

  private static Difference whileWritten(StoredRecord source, StoredRecord copy) {
    return Difference.duringDualWrites(Optional.of(source), Optional.of(copy), NOW);
  }

  @Test
  void aWriteThatHasReachedOnlyTheCopySoFarIsLeftAlone() {
    Difference none = new Difference.None();

    assertEquals(
        none, Difference.duringDualWrites(Optional.empty(), Optional.of(value("v", 2)), NOW));
    assertEquals(none, whileWritten(StoredRecord.tombstone(version(1)), value("v", 2)));
    assertEquals(none, whileWritten(value("v", 1), StoredRecord.tombstone(version(2))));
  }

  @Test
  void aValueIsCopiedAlthoughItsNewExpirationCameFirst() {
    StoredRecord expiration = StoredRecord.bareExpiration(new Expiration(NOW + 99), version(2));

    assertEquals(new Difference.Outdated(value("v", 1)), whileWritten(value("v", 1), expiration));
    assertEquals(new Difference.Outdated(value("v", 2)), whileWritten(value("v", 2), expiration));
  }

  @Test
  void aDeletionThatOnlyTheSourceGotIsADifference() {
    StoredRecord deletion = StoredRecord.tombstone(version(2));

    assertEquals(new Difference.Deleted(deletion), whileWritten(deletion, value("v", 1)));
  }

  @Test
  void aCopyIsWrittenToOnlyWhereItIsBehind() {
    StoredRecord record = StoredRecord.tombstone(new RecordVersion(1));

    assertTrue(new Difference.Outdated(record).needsWrite());
    assertTrue(new Difference.Deleted(record).needsWrite());
    assertFalse(new Difference.Superseded().needsWrite());
  }
}
