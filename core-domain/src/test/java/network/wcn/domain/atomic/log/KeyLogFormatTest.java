package network.wcn.domain.atomic.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

class KeyLogFormatTest {
  private static final MapKey KEY = new MapKey(Namespace.SHARED, Bytes.utf8("key"));

  private static KeyLog renewalOf(RecordVersion value) {
    RecordVersion version = new RecordVersion(9);
    StoredRecord renewal = StoredRecord.renewal(value, new Expiration(100), version);
    return new KeyLog(
        Map.of(KEY.field(Bytes.utf8("f")), renewal),
        /* decidedAtMillis= */ 1,
        version,
        List.of(),
        RecordVersion.NONE,
        Optional.empty());
  }

  @Test
  void aRenewalKeepsTheVersionOfItsValue() {
    KeyLog log = renewalOf(new RecordVersion(5));

    assertEquals(Optional.of(log), KeyLogFormat.decode(KEY, KeyLogFormat.encode(log)));
  }

  @Test
  void withoutItsEndARenewalIsTheBareTtlChangeOfThePreviousRelease() {
    Bytes encoded = KeyLogFormat.encode(renewalOf(new RecordVersion(5)));

    assertEquals(
        Optional.of(renewalOf(RecordVersion.NONE)),
        KeyLogFormat.decode(KEY, encoded.slice(0, encoded.size() - Long.BYTES)));
  }
}
