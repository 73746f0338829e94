package network.wcn.gateway.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.RecordHandle;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordVersion;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ExactEndsTest {
  private final InMemoryNetwork network = new InMemoryNetwork();
  @AutoClose private final WcnClient client = network.connect();
  private final Records records = client.namespace(SecretKey.random());
  private final RecordHandle record = records.at("key");
  private final ExactEnds ends = new ExactEnds(network::now);
  private final long end = (network.now().getEpochSecond() + 100) * 1000 + 1;
  private final RecordVersion version = record.set(Bytes.empty(), Value.expirationOf(end));

  @Test
  void aRecordWhoseLifetimeWasExtendedUnderItsVersionOutlivesTheRememberedEnd() {
    ends.add(record, version, end);
    long later = end + 999_999;
    LiveRecord extended = new LiveRecord(Bytes.empty(), Value.expirationOf(later), version);

    network.advance(Duration.ofSeconds(200));

    assertEquals(
        Optional.of(new Value(Bytes.empty(), later)), ends.valueOf(record.key(), extended));
  }

  @Test
  void theOldestEndIsForgottenWhenTooManyAreRemembered() {
    ends.add(record, version, end);
    for (int i = 1; i < ExactEnds.MAX_REMEMBERED; i++) {
      ends.add(records.at("key " + i), version, end);
    }
    assertTrue(ends.has(record.key()));

    ends.add(records.at("one more"), version, end);

    assertFalse(ends.has(record.key()));
  }
}
