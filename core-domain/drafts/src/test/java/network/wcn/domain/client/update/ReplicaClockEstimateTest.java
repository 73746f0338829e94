package network.wcn.domain.client.update;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaClockEstimateTest {
  private static final ClientTime SENT = new ClientTime(900, -100_000_000);
  private static final ClientTime RECEIVED = new ClientTime(1_000, 0);

  private final ReplicaClockEstimate estimate = new ReplicaClockEstimate();

  @ParameterizedTest
  @CsvSource({"950, 1000", "1300, 1350", "600, 700"})
  void theRoundTripIsNotMistakenForAnOffset(long replicaMillis, long expectedMillis) {
    estimate.onSnapshot(replicaMillis, SENT, RECEIVED);

    assertEquals(OptionalLong.of(expectedMillis), estimate.unixMillisAt(RECEIVED));
  }

  @Test
  void aClockThatSeemsRightOnlyBecauseOfALateReplyIsCorrected() {
    ClientTime received = new ClientTime(1_300, 300_000_000);

    estimate.onSnapshot(1_300, SENT, received);

    assertEquals(OptionalLong.of(1_650), estimate.unixMillisAt(received));
  }

  @ParameterizedTest
  @CsvSource({
    "9999, 9999, true",
    "10000, 10000, false",
    "49, 0, true",
    "50, 0, false",
    "0, 49, true",
    "0, 50, false",
    "-1, 0, false"
  })
  void aSampleLastsTenSecondsUnlessTheWallClockJumps(
      long wallMillis, long monotonicMillis, boolean isValid) {
    estimate.onSnapshot(1_000, SENT, RECEIVED);

    ClientTime later = new ClientTime(1_000 + wallMillis, monotonicMillis * 1_000_000);

    assertEquals(isValid, estimate.unixMillisAt(later).isPresent());
  }

  @ParameterizedTest
  @CsvSource({"41000, 100", "900, 4000", "500, 500"})
  void aReadIsNoSampleIfItIsSlowOrTheClockIsSetBack(long sentUnixMillis, long tookMillis) {
    ClientTime sent = new ClientTime(sentUnixMillis, -tookMillis * 1_000_000);

    estimate.onSnapshot(sentUnixMillis, sent, RECEIVED);

    assertEquals(OptionalLong.empty(), estimate.unixMillisAt(RECEIVED));
  }
}
