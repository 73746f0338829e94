package network.wcn.domain.replication.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import org.junit.jupiter.api.Test;

class RecordHasherTest {
  private static final long NOW = 50;
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");
  private static final RecordKey KEY = new RecordKey.Field(Namespace.SHARED, A, A);
  private static final RecordHeader HEADER = header(PayloadKind.VALUE, 5, 100, 7);

  private static RecordHeader header(
      PayloadKind kind, long written, long expiration, long changed) {
    return new RecordHeader(
        kind, new RecordVersion(written), new Expiration(expiration), new RecordVersion(changed));
  }

  private static long hash(RecordKey key, RecordHeader header, Bytes value, long nowUnixSeconds) {
    RecordHasher hasher = new RecordHasher();
    hasher.add(key, header, value, nowUnixSeconds);
    return hasher.value();
  }

  @Test
  void everyPartOfARecordAndItsPlaceChangesTheHash() {
    assertThat(
            List.of(
                hash(KEY, HEADER, A, NOW),
                hash(KEY, HEADER, B, NOW),
                hash(KEY, header(PayloadKind.TOMBSTONE, 5, 100, 7), A, NOW),
                hash(KEY, header(PayloadKind.VALUE, 6, 100, 7), A, NOW),
                hash(KEY, header(PayloadKind.VALUE, 5, 101, 7), A, NOW),
                hash(KEY, header(PayloadKind.VALUE, 5, 100, 8), A, NOW),
                hash(new RecordKey.Field(Namespace.OF_NODES, A, A), HEADER, A, NOW),
                hash(new RecordKey.Field(Namespace.SHARED, B, A), HEADER, A, NOW),
                hash(new RecordKey.Field(Namespace.SHARED, A, Bytes.empty()), HEADER, A, NOW),
                hash(new RecordKey.Single(Namespace.SHARED, A), HEADER, A, NOW),
                hash(new RecordKey.Single(Namespace.SHARED, A), HEADER, B, NOW)))
        .doesNotHaveDuplicates();
  }

  @Test
  void anExpiredValueIsHashedLikeOneWhosePayloadWasDropped() {
    assertEquals(
        hash(KEY, HEADER, Bytes.empty(), 100),
        hash(KEY, Retention.withoutPayload(HEADER), Bytes.empty(), 100));
  }
}
