package network.wcn.tck.storage;

import java.util.Collection;
import java.util.Comparator;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;

/**
 * Computes which record a set of writes must leave, whatever their order.
 *
 * <p>The newest payload and the newest expiration win, each by its own version. Engines use {@link
 * StoredRecord#merge}; the tests use this second implementation to check them.
 *
 * @see "docs/internals/design.md#consistency"
 */
final class ExpectedMerge {
  private static final Comparator<StoredRecord> PAYLOAD =
      Comparator.comparing((StoredRecord row) -> row.header().payloadVersion())
          .thenComparingInt(row -> rank(row.header().kind()))
          .thenComparing(StoredRecord::payload);

  private static final Comparator<StoredRecord> EXPIRATION =
      Comparator.comparing((StoredRecord row) -> row.header().expirationVersion())
          .thenComparing(row -> row.header().expiration(), Comparator.reverseOrder());

  private ExpectedMerge() {}

  private static int rank(PayloadKind kind) {
    return switch (kind) {
      case NONE -> 0;
      case VALUE -> 1;
      case TOMBSTONE -> 2;
    };
  }

  /** Returns what all of {@code writes}, at least one, leave in any order. */
  static StoredRecord of(Collection<StoredRecord> writes) {
    StoredRecord payload = writes.stream().max(PAYLOAD).orElseThrow();
    StoredRecord expiration = writes.stream().max(EXPIRATION).orElseThrow();
    RecordHeader header =
        new RecordHeader(
            payload.header().kind(),
            payload.header().payloadVersion(),
            expiration.header().expiration(),
            expiration.header().expirationVersion());
    boolean isValue = payload.header().kind() == PayloadKind.VALUE;
    return new StoredRecord(header, isValue ? payload.payload() : Bytes.empty());
  }
}
