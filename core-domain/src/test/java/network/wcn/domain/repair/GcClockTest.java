package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GcClockTest {
  private static final long NOON = 1_800_000_000L;

  private static RecordVersion at(long unixSeconds) {
    return new RecordVersion(unixSeconds * 1_000_000);
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "1000,    0,   -1, nothing is removed before the first write",
    "9000, 1000, 1000, a jump counts only once a write confirms it",
    "1000, 1180, 1000, a fast client does not advance the time",
    "1000, 1181,   -1, nothing is removed while the clock is behind",
  })
  void gcNeverPassesTheNewestWrite(long wall, long newestWrite, long expected, String why) {
    assertThat(GcClock.at(wall).expirySeconds(wall, newestWrite)).as(why).isEqualTo(expected);
  }

  @Test
  void aVersionFromTheFutureSaysNothingAboutTheTime() {
    long limit = NOON + Retention.LEEWAY_SECONDS;

    assertThat(GcClock.newestWrite(NOON, at(limit), NOON)).isEqualTo(limit);
    assertThat(GcClock.newestWrite(NOON, at(limit + 1), NOON)).isEqualTo(NOON);
    assertThat(GcClock.newestWrite(NOON, new RecordVersion(-1), NOON)).isEqualTo(NOON);
  }

  @Test
  void aRepairOfAnOldRecordDoesNotTurnTheTimeBack() {
    assertThat(GcClock.newestWrite(NOON, at(NOON - 7_200), NOON)).isEqualTo(NOON);
  }

  @Test
  void gcResumesWithTheFirstWriteAfterAClockCorrection() {
    assertThat(GcClock.newestWrite(NOON + 7_200, at(NOON), NOON)).isEqualTo(NOON);
  }
}
