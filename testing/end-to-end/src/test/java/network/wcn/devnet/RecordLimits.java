package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.replication.admission.RequestLimits;

/** Checks records of the shortest life and the largest size on a network that is running. */
final class RecordLimits {
  private static final Duration LONG = Duration.ofMinutes(10);

  private RecordLimits() {}

  static void assertExpiredRecordsDoNotComeBack(Records records) {
    Bytes key = Bytes.utf8("session");
    Bytes field = Bytes.utf8("f");
    records.set(key, Bytes.utf8("secret"), TimeToLive.MIN);
    records.hset(key, field, Bytes.utf8("secret"), TimeToLive.MIN);
    await("the field does not expire").until(() -> records.hget(key, field).isEmpty());

    records.setExp(key, LONG);
    records.hsetExp(key, field, LONG);

    assertEquals(Optional.empty(), records.get(key));
    assertEquals(Optional.empty(), records.hget(key, field));
  }

  static void assertAMailboxIsReadPastExpiredMessages(Records records, int messages) {
    Bytes key = Bytes.utf8("mailbox");
    Bytes last = Bytes.utf8("z0000");
    Bytes message = random(64 << 10);
    for (int i = 0; i < messages; i++) {
      records.hset(key, Bytes.utf8("m%04d".formatted(i)), message, TimeToLive.MIN);
    }
    records.hset(key, last, Bytes.utf8("live"), LONG);
    await("the messages do not expire").until(() -> records.hcard(key) == 1);

    MapPage page = records.hscan(key, 10, Optional.empty());

    assertEquals(List.of(last), page.entries().stream().map(MapEntry::field).toList());
    assertFalse(page.hasNext());
  }

  static void assertTheLargestRecordIsStored(Records records) {
    Bytes key = Bytes.utf8("largest");
    Bytes value = random(RequestLimits.MAX_RECORD_BYTES - key.size());

    await("the record is not stored")
        .ignoreException(OperationException.class)
        .untilAsserted(() -> records.set(key, value, LONG));

    Optional<LiveRecord> stored =
        await("the record is not read")
            .ignoreException(OperationException.class)
            .until(() -> records.get(key), _ -> true);
    assertTrue(stored.map(LiveRecord::value).filter(value::equals).isPresent());
  }

  private static Bytes random(int size) {
    byte[] bytes = new byte[size];
    new Random(1).nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}
