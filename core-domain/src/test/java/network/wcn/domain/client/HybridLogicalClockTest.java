package network.wcn.domain.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the versions that a client gives to its writes. */
class HybridLogicalClockTest {
  private static final long NOON = 1_800_000_000_000_000L;

  private static final RecordKey KEY = key("key");

  private final HybridLogicalClock clock = new HybridLogicalClock();

  private static RecordKey key(String name) {
    return new RecordKey.Single(new Namespace(OperatorId.ZERO, 0), Bytes.utf8(name));
  }

  @Tag("last-write-wins")
  @Test
  void followsTheTimeOfDay() {
    assertEquals(new RecordVersion(NOON), clock.next(KEY, NOON));
    assertEquals(new RecordVersion(NOON + 7), clock.next(KEY, NOON + 7));
  }

  @Test
  void growsWhileTheTimeOfDayStandsStillOrJumpsBack() {
    RecordVersion first = clock.next(KEY, NOON);
    RecordVersion second = clock.next(KEY, NOON);
    RecordVersion third = clock.next(KEY, NOON - 60_000_000L);
    assertTrue(second.isAfter(first));
    assertTrue(third.isAfter(second));
  }

  @Test
  void forgetsAJumpThatWasTooFarAheadForNodes() {
    RecordVersion _ = clock.next(KEY, NOON + 3_600_000_000L);
    assertEquals(new RecordVersion(NOON), clock.next(KEY, NOON));
  }

  @Test
  void overridesWhatWasReadFromAClockThatRunsAhead() {
    RecordVersion foreign = new RecordVersion(NOON + 119_000_000L);
    clock.observe(KEY, foreign, NOON);
    assertTrue(clock.next(KEY, NOON).isAfter(foreign));
  }

  @Test
  void overridesWhatWasReadAlsoIfItsOwnTimeIsHoursBehindAndWritesOthersByThat() {
    RecordVersion ofNow = new RecordVersion(NOON + 3_600_000_000L);
    clock.observe(KEY, ofNow, NOON);
    RecordVersion first = clock.next(KEY, NOON);
    assertTrue(first.isAfter(ofNow));
    clock.observe(KEY, ofNow, NOON); // by a read that began earlier
    assertTrue(clock.next(KEY, NOON).isAfter(first));
    assertTrue(ofNow.isAfter(clock.next(key("other"), NOON)));
  }

  @Test
  void aVersionFromTheFutureRaisesOnlyItsOwnRecord() {
    clock.observe(KEY, new RecordVersion(NOON + 100_000_000L), NOON);
    RecordVersion _ = clock.next(KEY, NOON);

    assertEquals(new RecordVersion(NOON + 7), clock.next(key("other"), NOON + 7));
  }

  @Test
  void overridesEveryFieldOfALargeScanFromTheFuture() {
    RecordVersion foreign = new RecordVersion(NOON + 100_000_000L);
    for (int i = 0; i < 5_000; i++) {
      clock.observe(key("field " + i), foreign, NOON);
    }
    assertTrue(clock.next(key("field 0"), NOON).isAfter(foreign));
  }

  @Test
  void ignoresVersionsThatNobodyCanHaveWritten() {
    clock.observe(KEY, new RecordVersion(-1), NOON);
    assertEquals(new RecordVersion(NOON), clock.next(KEY, NOON));
  }

  @Test
  void aWriteFollowsWhatAReadOrAPageHasShown() {
    LiveRecord ahead =
        new LiveRecord(Bytes.empty(), new Expiration(1), new RecordVersion(NOON + 50));
    MapKey map = new MapKey(Namespace.SHARED, Bytes.utf8("map"));
    Bytes field = Bytes.utf8("field");

    clock.observe(new Operation.Get(KEY), new Answer.Found(Optional.of(ahead)), NOON);
    clock.observe(
        new Operation.HScan(map, 10, Optional.empty()),
        new Answer.Page(new MapPage(List.of(new MapEntry(field, ahead)), false)),
        NOON);

    assertEquals(new RecordVersion(NOON + 60), clock.next(KEY, NOON));
    assertEquals(new RecordVersion(NOON + 60), clock.next(map.field(field), NOON));
  }

  @Test
  void aWriteAtTheVeryTimeOfAVersionThatWasReadComesAfterIt() {
    clock.observe(KEY, new RecordVersion(NOON + 50), NOON);

    assertEquals(new RecordVersion(NOON + 60), clock.next(KEY, NOON + 50));
  }

  @Test
  void aVersionOfThePresentRaisesThoseOfAllRecords() {
    clock.observe(KEY, new RecordVersion(NOON), NOON);

    assertEquals(new RecordVersion(NOON + 1), clock.next(key("other"), NOON));
  }

  @Test
  void noVersionIsMoreThanTwoMinutesAheadOfAClockThatWasSetBack() {
    var _ = clock.next(KEY, NOON + HybridLogicalClock.MAX_AHEAD_MICROS);

    assertEquals(new RecordVersion(NOON), clock.next(KEY, NOON));
  }

  @Test
  void withTheNetworksTimeItFollowsOnlyVersionsThatNodesAccept() {
    clock.observe(KEY, new RecordVersion(NOON + 7_200_000_000L), NOON);
    assertEquals(new RecordVersion(NOON), clock.nextAtNetworkTime(KEY, NOON));

    clock.observe(KEY, new RecordVersion(NOON + 50), NOON);
    assertEquals(new RecordVersion(NOON + 60), clock.nextAtNetworkTime(KEY, NOON));
  }
}
