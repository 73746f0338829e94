package network.wcn.domain.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.admission.RequestLimits;
import org.junit.jupiter.api.Test;

class CountedTtlsTest {
  private static final long NOW = 1_800_000_000;
  private static final long NOW_MILLIS = NOW * 1_000;

  private static CountedTtls ttlOf(Expiration end, long ttlMillis) {
    CountedTtls.Collector ttls = new CountedTtls.Collector();
    var _ = ttls.add(end, ttlMillis);
    return ttls.toTtls();
  }

  @Test
  void anExactTtlStaysExact() {
    Expiration end = Expiration.ofUnixMillis(NOW_MILLIS + 500);

    assertEquals(NOW_MILLIS + 580, ttlOf(end, 500).countFrom(NOW_MILLIS + 80, end).unixMillis());
  }

  @Test
  void aRoundedTtlIsRoundedUpAgain() {
    Expiration end = new Expiration(NOW + 2);

    Expiration counted = ttlOf(end, 2_000).countFrom(NOW_MILLIS + 80, end);

    assertEquals(NOW_MILLIS + 3_000, counted.unixMillis());
    assertFalse(counted.isExact());
  }

  @Test
  void anAbsoluteTimeStays() {
    Expiration absolute = Expiration.ofUnixMillis(NOW_MILLIS + 501);
    CountedTtls ttls = ttlOf(Expiration.ofUnixMillis(NOW_MILLIS + 500), 500);

    assertEquals(NOW_MILLIS + 501, ttls.countFrom(NOW_MILLIS + 80, absolute).unixMillis());
  }

  @Test
  void theMaximumTtlAppliesToTheDurationToo() {
    assertFalse(isRefused(Duration.ofDays(30)));
    assertTrue(isRefused(Duration.ofDays(31)));
  }

  private static boolean isRefused(Duration ttl) {
    Expiration end = new Expiration(NOW + 2);
    RecordVersion time = new RecordVersion(NOW_MILLIS * 1_000);
    RecordKey key = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("lock"));
    Operation update =
        new Operation.Update(
            new Operation.Set(key, Bytes.empty(), end, time),
            Condition.ABSENT,
            /* id= */ 1,
            new Turn(time, /* holdMillis= */ 0),
            /* acknowledgedId= */ 0,
            ttlOf(end, ttl.toMillis()));
    return RequestLimits.DEFAULT.check(update, NOW).isPresent();
  }
}
