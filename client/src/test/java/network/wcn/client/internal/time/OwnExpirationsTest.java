package network.wcn.client.internal.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Test;

class OwnExpirationsTest {
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));
  private static final RecordVersion VERSION = new RecordVersion(7);

  private final OwnExpirations own = new OwnExpirations();

  private void write(RecordKey key) {
    own.onWrite(new Operation.SetExp(key, Expiration.ofUnixMillis(100_001), VERSION), VERSION);
  }

  private Optional<Long> read(long seconds, long version, long nowMillis) {
    return own.restore(
            KEY,
            new LiveRecord(Bytes.empty(), new Expiration(seconds), new RecordVersion(version)),
            () -> nowMillis)
        .map(record -> record.expiration().unixMillis());
  }

  @Test
  void onlyTheOwnWriteExpiresAtItsMillisecond() {
    write(KEY);
    assertEquals(Optional.of(100_001L), read(101, 7, 100_000));
    assertEquals(Optional.empty(), read(101, 7, 100_001));
    assertEquals(Optional.of(101_000L), read(101, 8, 100_001));
  }

  @Test
  void aRecordWhoseTtlWasExtendedUnderItsVersionOutlivesTheRememberedExpiration() {
    write(KEY);
    assertEquals(Optional.of(900_000L), read(900, 7, 200_000));
  }

  @Test
  void anExpirationIsForgottenWhenTooManyAreRemembered() {
    write(KEY);
    for (int i = 0; i < 30 * OwnExpirations.SLOTS && own.mayRefine(KEY, new Expiration(101)); i++) {
      write(new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key " + i)));
    }
    assertFalse(own.mayRefine(KEY, new Expiration(101)));
  }
}
