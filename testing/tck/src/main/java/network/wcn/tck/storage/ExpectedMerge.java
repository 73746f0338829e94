package network.wcn.tck.storage;

import java.util.Comparator;
import java.util.List;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;

/**
 * Computes which record a sequence of writes must leave.
 *
 * <p>Of whole records, the one with the newest value wins, and then the one with the newest TTL,
 * whatever their order. A bare TTL change applies only to the value that it meets. Engines use
 * {@link StoredRecord#merge}; the tests use this second implementation to check them.
 *
 * @see "docs/internals/design.md#consistency"
 */
final class ExpectedMerge {
  private static final Comparator<RecordHeader> TTL =
      Comparator.comparing(RecordHeader::expirationVersion)
          .thenComparing(RecordHeader::expiration, Comparator.reverseOrder());

  private static final Comparator<RecordHeader> HEADER =
      Comparator.comparing(RecordHeader::valueVersion)
          .thenComparing(ExpectedMerge::isDelete)
          .thenComparing(TTL)
          .thenComparing(header -> header.kind() == PayloadKind.VALUE);

  private static final Comparator<StoredRecord> WHOLE =
      Comparator.comparing(StoredRecord::header, HEADER).thenComparing(StoredRecord::payload);

  private ExpectedMerge() {}

  /** A tombstone with two versions is no delete, but a value whose payload GC has dropped. */
  private static boolean isDelete(RecordHeader header) {
    return header.kind() == PayloadKind.TOMBSTONE
        && header.payloadVersion().equals(header.expirationVersion());
  }

  /** Returns what {@code writes}, at least one, leave in this order. */
  static StoredRecord of(List<StoredRecord> writes) {
    return writes.stream().reduce(ExpectedMerge::ofTwo).orElseThrow();
  }

  private static StoredRecord ofTwo(StoredRecord first, StoredRecord second) {
    if (first.isTtlChange() == second.isTtlChange()) {
      return WHOLE.compare(first, second) >= 0 ? first : second;
    }
    return first.isTtlChange() ? renewed(second, first.header()) : renewed(first, second.header());
  }

  private static StoredRecord renewed(StoredRecord whole, RecordHeader change) {
    RecordHeader header = whole.header();
    if (header.kind() != PayloadKind.VALUE || TTL.compare(change, header) <= 0) {
      return whole;
    }
    return new StoredRecord(
        new RecordHeader(
            PayloadKind.VALUE,
            header.payloadVersion(),
            change.expiration(),
            change.expirationVersion()),
        whole.payload());
  }
}
