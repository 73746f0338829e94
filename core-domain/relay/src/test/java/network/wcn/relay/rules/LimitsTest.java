package network.wcn.relay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class LimitsTest {
  private static Publication publication(String text, long ttlSeconds) {
    return new Publication(
        new Topic("a".repeat(64)), new Content(Bytes.utf8(text), 0, Bytes.empty()), ttlSeconds);
  }

  private static Refusal refusal(long ttlSeconds) {
    return assertThrows(
            RefusedException.class, () -> Limits.DEFAULT.check(publication("m", ttlSeconds)))
        .kind();
  }

  @Test
  void aMessageLivesFrom30SecondsTo30Days() {
    Limits.DEFAULT.check(publication("m", 30));
    Limits.DEFAULT.check(publication("m", 2_592_000));
    assertEquals(Refusal.TTL_TOO_SHORT, refusal(29));
    assertEquals(Refusal.TTL_TOO_LONG, refusal(2_592_001));
  }

  @Test
  void aBatchOverdrawsTheRateAndTimePaysItBack() {
    RateLimit rate = new RateLimit(2, 0);
    assertTrue(rate.tryTake(25, 0));
    assertFalse(rate.tryTake(1, 2_900_000_000L));
    assertTrue(rate.tryTake(1, 3_100_000_000L));
  }

  @Test
  void pushIdsAreExactInJavaScriptAndLargeEnoughForRust() {
    for (int n = 0; n < 1000; n++) {
      long id = Examples.numbered(n).id().pushId();
      assertTrue(id >= 1_000_000_000L && id < 1L << 53, String.valueOf(id));
    }
  }

  @Test
  void textAndAttestationShareTheSizeOfAMessage() {
    Limits tenBytes = new Limits(10, 1, 1, 1, 30);
    Bytes text = Bytes.utf8("123456");
    Publication fits =
        new Publication(Examples.TOPIC, new Content(text, 0, Bytes.utf8("1234")), 30);
    Publication tooLarge =
        new Publication(Examples.TOPIC, new Content(text, 0, Bytes.utf8("12345")), 30);

    tenBytes.check(fits);
    assertEquals(
        Refusal.PAYLOAD_SIZE,
        assertThrows(RefusedException.class, () -> tenBytes.check(tooLarge)).kind());
  }

  @Test
  void aBucketHoldsTheRequestsOfTenSecondsHoweverLongItRests() {
    RateLimit rate = new RateLimit(2, 0);
    for (long nowNanos : new long[] {0, Duration.ofHours(1).toNanos()}) {
      assertEquals(20, IntStream.range(0, 30).filter(_ -> rate.tryTake(1, nowNanos)).count());
    }
  }

  @Test
  void aRefusalHasTheCodeAndNameOfTheProtocol() {
    assertEquals(3001, Refusal.TOO_MANY_REQUESTS.code());
    assertEquals("TooManyRequests", Refusal.TOO_MANY_REQUESTS.wireName());
  }

  @Test
  void onlyFailuresOfTheRelayAndTheRateLimitAreWorthARetry() {
    assertEquals(
        List.of(Refusal.STORAGE, Refusal.INTERNAL, Refusal.TOO_MANY_REQUESTS),
        Stream.of(Refusal.values()).filter(Refusal::isTransient).toList());
  }
}
