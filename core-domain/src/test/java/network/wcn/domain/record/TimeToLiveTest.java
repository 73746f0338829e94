package network.wcn.domain.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeToLiveTest {
  @ParameterizedTest
  @CsvSource({"PT0.9S, 0.9", "PT0S, 0", "PT-5S, -5", "PT720H0.001S, 2592000.001"})
  void lessThanASecondAndMoreThanThirtyDaysAreRefused(Duration duration, String seconds) {
    assertEquals(
        "a TTL must be 1 second to 30 days, got " + seconds + " s",
        assertThrows(IllegalArgumentException.class, () -> new TimeToLive(duration)).getMessage());
  }

  @Test
  void theLongestDurationIsRefusedWithoutAnOverflow() {
    Duration forever = Duration.ofSeconds(Long.MAX_VALUE, 999_999_999);

    assertThrows(IllegalArgumentException.class, () -> new TimeToLive(forever));
  }

  @ParameterizedTest
  @CsvSource({
    "100000000, PT1S, 101",
    "100000001, PT1S, 102",
    "100900000, PT1S, 102",
    "100400000, PT1.5S, 102",
    "100600000, PT1.5S, 103",
    "100000000, PT1.000000001S, 102",
    "100500000, PT720H, 2592101"
  })
  void aRecordLivesAtLeastAsLongAsWasAsked(long nowMicros, Duration duration, long expiresAt) {
    assertEquals(new Expiration(expiresAt), new TimeToLive(duration).expirationFrom(nowMicros));
  }
}
