package network.wcn.domain.replication.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinatorAdmissionTest {
  private static final long NOW = 1_800_000_000;
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));

  @Test
  void aNodeWithAWrongClockSendsTheClientToAnother() {
    assertEquals(
        Optional.empty(),
        CoordinatorAdmission.refusal(new Operation.Get(KEY), false, TimeToLive.MAX, NOW));
    assertTrue(
        CoordinatorAdmission.refusal(new Operation.Get(KEY), true, TimeToLive.MAX, NOW)
            .orElseThrow()
            .isNetwork());
  }

  @ParameterizedTest
  @CsvSource({
    "61,30,is 61 s behind",
    "60,30,",
    "61,62,",
    "61,0,",
    "-121,30,more than 120 s ahead of",
    "79201,30,more than 79200 s behind"
  })
  void aClientsWrongClockIsRefusedWhereItWouldLoseAWrite(
      long lagSeconds, long ttlSeconds, @Nullable String says) {
    RecordVersion version = new RecordVersion((NOW - lagSeconds) * 1_000_000);
    Expiration expiration = new Expiration(NOW - lagSeconds + ttlSeconds);

    for (Operation write :
        List.of(
            new Operation.Set(KEY, Bytes.empty(), expiration, version),
            new Operation.SetExp(KEY, expiration, version))) {
      Optional<Refusal> refusal = CoordinatorAdmission.refusal(write, false, TimeToLive.MAX, NOW);
      if (says == null) {
        assertEquals(Optional.empty(), refusal);
      } else {
        assertThat(refusal.orElseThrow().message().orElseThrow())
            .startsWith("INVALID")
            .contains(says);
      }
    }
  }
}
