package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.single;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replica.ReferenceRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas 0 and 1 have missed a write, and then get a new expiration for their old value. */
class ReferenceValueVoteTest {
  private static final long HOUR_MICROS = 3_600_000_000L;
  private static final StoredRecord NEW_EXPIRATION =
      StoredRecord.bareExpiration(new Expiration(NOW + 2_000), version(3));

  private final ReplicaGroup group = new ReplicaGroup(5);

  private void missWriteAndProlongOn(int... prolonged) {
    group.store(single(), value("stale", 1), 0, 1, 2, 3, 4);
    group.store(single(), value("acknowledged", 2), 2, 3, 4);
    group.store(single(), NEW_EXPIRATION, prolonged);
  }

  private void get() {
    group.beginWithThree(new Operation.Get(single()));
    group.settle();
  }

  private void assertNothingIsLost() {
    for (int replica = 2; replica < 5; replica++) {
      assertEquals("acknowledged", group.replica(replica).single.orElseThrow().payload().toUtf8());
    }
  }

  private String answer() {
    return ((Answer.Found) group.answer()).record().orElseThrow().value().toUtf8();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void theOldValueOfAReplicaOfTheReferenceIsOutvoted(int replicasOfTheReference) {
    missWriteAndProlongOn(0, 1, 2, 3, 4);
    for (int replica = 0; replica < replicasOfTheReference; replica++) {
      group.makePlain(replica);
    }

    get();

    assertEquals("acknowledged", answer());
    assertNothingIsLost();
  }

  @Test
  void aReadFailsAndRepairsNothingWhileTheDecidingReplicaIsDown() {
    missWriteAndProlongOn(0, 1, 2, 3, 4);
    group.makePlain(0, 1, 2, 3, 4);
    group.kill(4);

    get();

    assertTrue(group.refusal().isNetwork());
    assertNothingIsLost();
  }

  @Test
  void aStaleValueThatWasCopiedFromTheReferenceIsOutvotedAndReplacedAfterAnotherTtlChange() {
    group.store(single(), value("acknowledged", -4 * HOUR_MICROS), 1, 2, 3, 4);
    group.store(single(), value("stale", -3 * HOUR_MICROS), 0);
    group.store(single(), NEW_EXPIRATION, 0, 1, 2, 3, 4);
    group.justImported(0);

    get();

    assertEquals("acknowledged", answer());
    assertEquals("acknowledged", group.replica(0).single.orElseThrow().payload().toUtf8());
  }

  @Test
  void aTombstoneThatAnEarlierReleaseMadeOfATtlChangeIsOutvotedAndReplaced() {
    RecordVersion hoursAgo = version(-3 * HOUR_MICROS);
    Expiration expiration = NEW_EXPIRATION.header().expiration();
    group.store(
        single(), StoredRecord.value(Bytes.utf8("acknowledged"), expiration, hoursAgo), 1, 2, 3, 4);
    group.store(
        single(),
        new StoredRecord(
            new RecordHeader(PayloadKind.TOMBSTONE, hoursAgo, expiration, hoursAgo), Bytes.empty()),
        0);
    group.makePlain(1, 2, 3, 4);

    get();

    assertEquals("acknowledged", answer());
    assertTrue(group.replica(0).single.orElseThrow().isLive(NOW));
  }

  @Test
  void aTtlChangeDoesNotUndoADeleteThatAReplicaOfTheReferenceHasMissed() {
    group.store(single(), value("stale", 1), 0, 1, 2, 3, 4);
    group.store(single(), StoredRecord.tombstone(version(2)), 1, 2, 3, 4);
    group.store(single(), NEW_EXPIRATION, 0, 1, 2, 3, 4);
    group.makePlain(0);

    get();

    assertEquals(new Answer.Found(Optional.empty()), group.answer());
  }

  @Test
  void replicasThatHaveOnlyATtlChangeDeleteNoValue() {
    long hoursAgo = -3 * HOUR_MICROS;
    group.store(single(), ReplicaGroup.expired(Bytes.utf8("acknowledged"), hoursAgo), 0, 1, 2);
    group.store(
        single(),
        StoredRecord.bareExpiration(new Expiration(NOW + 1_000), version(hoursAgo + 1)),
        0,
        1,
        3,
        4);
    group.makePlain(0, 1, 2);

    get();

    assertTrue(group.replica(0).single.orElseThrow().isLive(NOW));
  }

  @Test
  void aCopiedStaleValueIsOutvotedWhileATtlChangeHasReachedOnlyItsReplica() {
    group.store(single(), value("acknowledged", 2), 1, 2, 3, 4);
    group.store(single(), value("stale", 2), 0);
    group.store(single(), NEW_EXPIRATION, 0);
    group.justImported(0);

    get();

    assertEquals("acknowledged", answer());
    assertNothingIsLost();
  }

  @Test
  void aDatabaseThatWasJustImportedTellsThatOnlyItsExpirationIsNew() {
    missWriteAndProlongOn(0);
    group.justImported(0, 1, 2, 3, 4);

    get();

    assertEquals("acknowledged", answer());
    assertNothingIsLost();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVoteDoesNotUndoAWriteInFlightThatATtlChangeHasOvertaken(boolean isImported) {
    group.store(single(), value("previous", 1), 0, 1, 2, 3, 4);
    group.store(single(), value("acknowledged", 2), 0);
    group.store(single(), NEW_EXPIRATION, 0, 1, 2, 3, 4);
    if (isImported) {
      group.justImported(0);
    } else {
      group.makePlain(0);
    }

    get();
    group.store(single(), value("acknowledged", 2), 1, 2, 3, 4);

    assertNothingIsLost();
  }

  @Test
  void aVoteDoesNotDeleteAFirstWriteInFlight() {
    group.store(single(), value("acknowledged", 2), 0);
    group.store(single(), NEW_EXPIRATION, 0, 1, 2, 3, 4);
    group.makePlain(0);

    get();
    group.store(single(), value("acknowledged", 2), 1, 2, 3, 4);

    assertNothingIsLost();
  }

  @Test
  void aStaleValueIsOutvotedBeforeASecondTtlChangeHasReachedIt() {
    missWriteAndProlongOn(0, 1, 2, 3, 4);
    group.store(single(), value("acknowledged", 2), 1);
    group.store(
        single(), StoredRecord.bareExpiration(new Expiration(NOW + 3_000), version(4)), 1, 2, 3, 4);
    group.makePlain(0);

    get();

    assertEquals("acknowledged", answer());
    assertNothingIsLost();
  }

  @Test
  void aDeletedValueIsOutvotedBeforeASecondTtlChangeHasReachedIt() {
    group.store(single(), value("stale", 2), 0);
    group.store(single(), StoredRecord.tombstone(version(1)).merge(NEW_EXPIRATION), 1, 2, 3, 4);
    group.makePlain(0);

    get();

    assertEquals(new Answer.Found(Optional.empty()), group.answer());
  }

  @Test
  void aMajorityThatLacksTheLatestTtlChangeKeepsItsValueAndGetsThatTtl() {
    missWriteAndProlongOn(0, 1);
    group.makePlain(2, 3, 4);

    get();

    assertEquals("acknowledged", answer());
    assertEquals(
        NEW_EXPIRATION.header().expiration(),
        ((Answer.Found) group.answer()).record().orElseThrow().expiration());
  }

  @Test
  void aPageCountsTheHoldersOfAValueWhateverTheirTtl() {
    RecordKey field = ReplicaGroup.field("f");
    group.store(field, value("stale", 1), 0, 1);
    group.store(field, value("acknowledged", 2), 2, 3, 4);
    group.store(field, NEW_EXPIRATION, 0, 1, 2, 3);
    group.makePlain(0, 1, 2, 3, 4);

    group.begin(
        new Operation.HScan(new MapKey(field.namespace(), field.key()), 10, Optional.empty()));
    group.settle();

    assertEquals(
        "acknowledged",
        ((Answer.Page) group.answer()).page().entries().getFirst().record().value().toUtf8());
  }

  @Test
  void aStaleValueIsOutvotedByReplicasThatLackItsTtlChange() {
    missWriteAndProlongOn(0);
    group.store(single(), value("acknowledged", 2), 1);
    group.makePlain(0);

    get();

    assertEquals("acknowledged", answer());
    assertNothingIsLost();
  }

  @Test
  void aBackdatedCommitInFlightIsNotUndone() {
    StoredRecord chosen = value("acknowledged", -300_000_000);
    group.store(single(), value("previous", -4 * HOUR_MICROS), 0, 1, 2, 3, 4);
    group.store(single(), chosen, 0);
    group.makePlain(0);

    get();
    group.store(single(), chosen, 1, 2, 3, 4);

    assertNothingIsLost();
  }

  @ParameterizedTest
  @CsvSource({"TOMBSTONE, false", "TOMBSTONE, true", "VALUE, false", "VALUE, true"})
  void whatAnEarlierReleaseHasCopiedIsOutvotedAfterTheReferenceHasLeft(
      PayloadKind kind, boolean isPage) {
    RecordKey field = ReplicaGroup.field("f");
    RecordVersion hoursAgo = version(-3 * HOUR_MICROS);
    Expiration expiration = NEW_EXPIRATION.header().expiration();
    group.store(field, value("acknowledged", -4 * HOUR_MICROS), 1, 2, 3, 4);
    group.store(field, StoredRecord.bareExpiration(expiration, hoursAgo), 1, 2, 3, 4);
    group.store(
        field,
        new StoredRecord(new RecordHeader(kind, hoursAgo, expiration, hoursAgo), Bytes.empty()),
        0);

    group.beginWithThree(
        isPage
            ? new Operation.HScan(new MapKey(field.namespace(), field.key()), 10, Optional.empty())
            : new Operation.Get(field));
    group.settle();

    assertThat(IntStream.range(0, 5))
        .map(replica -> group.replica(replica).read(field).orElseThrow().payload().toUtf8())
        .containsOnly("acknowledged");
  }

  @Test
  void aLockThatWasRenewedAndReleasedIsNotTakenForAnExpiredCopy() {
    Expiration end = new Expiration(NOW + 3_600);
    RecordHeader renewed =
        new RecordHeader(
            PayloadKind.VALUE, version(-4 * HOUR_MICROS), end, version(-4 * HOUR_MICROS + 1_000));
    RecordHeader released =
        new RecordHeader(
            PayloadKind.TOMBSTONE,
            version(-4 * HOUR_MICROS + 1),
            end,
            version(-4 * HOUR_MICROS + 1_001));

    assertThat(ReferenceRecords.mayBeExpiredCopyOf(released, renewed, NOW)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, VALUE", "2, VALUE", "3, TOMBSTONE"})
  void aRenewedValueOutvotesAMinorityOfExpiredCopies(int expiredCount, PayloadKind expected) {
    StoredRecord renewed = value("acknowledged", -4 * HOUR_MICROS).merge(NEW_EXPIRATION);
    StoredRecord repairedByReference =
        StoredRecord.value(
            renewed.payload(), new Expiration(NOW - 7_200), version(-3 * HOUR_MICROS));
    StoredRecord expired =
        new StoredRecord(repairedByReference.header().withoutExpiredPayload(NOW), Bytes.empty());
    group.store(single(), expired, IntStream.range(1, 1 + expiredCount).toArray());
    group.store(single(), renewed, 0);
    group.store(single(), renewed, IntStream.range(1 + expiredCount, 5).toArray());

    get();

    assertThat(IntStream.range(0, 5))
        .map(replica -> group.replica(replica).single.orElseThrow().header().kind())
        .containsOnly(expected);
  }

  @ParameterizedTest
  @CsvSource({"false, VALUE", "true, TOMBSTONE"})
  void onlyAFinalizedNetworkCompletesAnOldDeleteThatHalfOfTheRunningReplicasHave(
      boolean isNative, PayloadKind expected) {
    if (isNative) {
      group.finalizeRelease("0.9.0");
    }
    group.store(single(), value("deleted", -4 * HOUR_MICROS), 0, 1, 2, 3, 4);
    group.store(single(), StoredRecord.tombstone(version(-3 * HOUR_MICROS)), 0, 1);
    group.store(single(), NEW_EXPIRATION, 0, 1, 2, 3);
    group.kill(4);

    get();

    assertThat(List.of(2, 3))
        .map(replica -> group.replica(replica).single.orElseThrow().header().kind())
        .containsOnly(expected);
  }

  @Test
  void aDeletedValueIsOutvotedByReplicasThatHaveOnlyALaterTtlChange() {
    group.store(single(), value("stale", 2), 0);
    group.store(single(), NEW_EXPIRATION, 1, 2, 3, 4);
    group.makePlain(0);

    get();

    assertEquals(new Answer.Found(Optional.empty()), group.answer());
  }

  @Test
  void aTtlChangeDoesNotReviveAValueWhoseTombstonesArePurged() {
    group.store(single(), ReplicaGroup.twoDaysOld("stale"), 0);
    group.store(single(), NEW_EXPIRATION, 0, 3, 4);
    group.makePlain(0, 3, 4);

    get();

    assertEquals(new Answer.Found(Optional.empty()), group.answer());
    assertThat(group.replica(1).single).isEmpty();
  }

  /** Only replica 0 is stale. Replica 5 joins, and has not copied the value yet. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTtlChangeThatHasReachedOnlyAJoinerDoesNotSpreadAStaleValue(boolean hasReachedJoiner) {
    ReplicaGroup moving = new ReplicaGroup(6);
    moving.makePlain(0);
    moving.store(single(), value("stale", 1), 0);
    moving.store(single(), value("acknowledged", 2), 1, 2, 3, 4);
    moving.store(single(), NEW_EXPIRATION, 0, 1, 2, 3, 4);
    if (hasReachedJoiner) {
      moving.store(
          single(), StoredRecord.bareExpiration(new Expiration(NOW + 3_000), version(4)), 5);
    }

    moving.begin(
        new Operation.Get(single()),
        ReplicaGroup.joint(List.of(0, 1, 2, 3, 4), List.of(0, 1, 2, 3, 5)));
    moving.deliver(5, 0, 1, 2, 3, 4);
    moving.settle();

    assertEquals(
        "acknowledged", ((Answer.Found) moving.answer()).record().orElseThrow().value().toUtf8());
    assertThat(IntStream.rangeClosed(1, 5))
        .map(replica -> moving.replica(replica).single.orElseThrow().payload().toUtf8())
        .containsOnly("acknowledged");
  }
}
