package network.wcn.domain.replication.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.coordination.ReplicaGroup;
import org.junit.jupiter.api.Test;

class RequestLimitsTest {
  private static final long NOW = ReplicaGroup.NOW;
  private static final Bytes KEY = Bytes.utf8("key");

  private static Optional<Refusal> check(Operation operation) {
    return RequestLimits.DEFAULT.check(operation, NOW);
  }

  private static Operation.Set set(int valueSize, long expiration, long versionSeconds) {
    return new Operation.Set(
        new RecordKey.Single(ReplicaGroup.NAMESPACE, KEY),
        Bytes.wrap(new byte[valueSize]),
        new Expiration(expiration),
        new RecordVersion(versionSeconds * 1_000_000));
  }

  private static void assertInvalid(Operation operation) {
    assertTrue(check(operation).orElseThrow().isInvalid());
  }

  @Test
  void thirtyDaysAndTwoMinutesAreTakenAndNoSecondMore() {
    long latest = NOW + 30 * 86_400 + 120;

    assertEquals(Optional.empty(), check(set(1, latest, NOW)));
    assertInvalid(set(1, latest + 1, NOW));
    assertInvalid(set(1, -1, NOW));
  }

  @Test
  void aVersionTwoMinutesAheadIsTakenAndNoSecondMore() {
    assertEquals(Optional.empty(), check(set(1, NOW + 1, NOW + 120)));
    assertInvalid(set(1, NOW + 1, NOW + 121));
    assertInvalid(
        new Operation.Del(
            new RecordKey.Single(ReplicaGroup.NAMESPACE, KEY), new RecordVersion(-1)));
  }

  @Test
  void aVersionThatNobodyRemembersDeletionsOfIsRefused() {
    assertEquals(Optional.empty(), check(set(1, NOW + 1, NOW - 22 * 3_600)));
    assertInvalid(set(1, NOW + 1, NOW - 22 * 3_600 - 1));
  }

  @Test
  void aRecordThatFitsIntoNoFrameIsRefused() {
    int largest = RequestLimits.MAX_RECORD_BYTES - KEY.size();

    assertEquals(Optional.empty(), check(set(largest, NOW + 1, NOW)));
    assertInvalid(set(largest + 1, NOW + 1, NOW));
  }

  @Test
  void readsHaveNoTimeLimits() {
    assertEquals(
        Optional.empty(),
        check(new Operation.Get(new RecordKey.Single(ReplicaGroup.NAMESPACE, KEY))));
  }

  @Test
  void aReadOfAKeyThatFitsIntoNoFrameIsRefused() {
    Bytes half = Bytes.wrap(new byte[RequestLimits.MAX_RECORD_BYTES / 2 + 1]);
    MapKey map = new MapKey(ReplicaGroup.NAMESPACE, half);

    assertEquals(Optional.empty(), check(new Operation.HCard(map)));
    assertInvalid(new Operation.Get(map.field(half)));
    assertInvalid(new Operation.HScan(map, 1, Optional.of(half)));
  }

  @Test
  void aDatabaseTakesWhatANodeTakesWhoseClockIsAMinuteAhead() {
    long nodeNow = NOW + 60;
    Operation furthest = set(1, nodeNow + 30 * 86_400 + 120, nodeNow + 120);

    assertEquals(Optional.empty(), RequestLimits.DEFAULT.check(furthest, nodeNow));
    assertEquals(Optional.empty(), RequestLimits.OF_DATABASE.check(furthest, NOW));
    assertTrue(RequestLimits.OF_DATABASE.check(furthest, NOW - 1).isPresent());
  }

  @Test
  void aDatabaseTakesRepairsOfAnyAge() {
    assertEquals(
        Optional.empty(), RequestLimits.OF_DATABASE.check(set(1, NOW + 1, NOW - 90 * 86_400), NOW));
  }
}
