package network.wcn.domain.replication.reads;

import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;

/**
 * Answers a scan without a trailer as the reference's databases do: with all the fields that it
 * asks for, or not at all.
 *
 * <p>Unless three pages match, the reference's coordinator returns the fields that three have, and
 * says that more follow only if three say so. A shorter page from us would thus end the map. And if
 * only our databases answered, it would drop each field on which any of them differs.
 */
final class WholePages {
  private static final int FRAME_BYTES = 8 << 20;
  private static final PageLimits LIMITS =
      new PageLimits(PageLimits.MAX_ENTRIES_OF_REFERENCE, FRAME_BYTES);

  /** The result's tag, and the flag that more follows. */
  private static final int FLAG_BYTES = 2;

  /**
   * At most the size of the trailer that has the milliseconds of a page's expirations, besides
   * those.
   */
  private static final int DETAILS_HEADER_BYTES = 16;

  private WholePages() {}

  static StorageResponse answer(Operation.HScan scan, Function<PageLimits, MapPage> read) {
    long count = Integer.toUnsignedLong(scan.count());
    if (count <= LIMITS.maxEntries()) {
      MapPage page = read.apply(LIMITS);
      if (!(page.hasNext() && page.entries().size() < count) && fitsFrame(page)) {
        return StorageResponse.of(new Answer.Page(page));
      }
    }
    return StorageResponse.of(
        Refusal.invalid(
            "through a node of the reference, a page has at most 5,000 fields and 8 MiB"));
  }

  private static boolean fitsFrame(MapPage page) {
    long bytes = FLAG_BYTES + varintBytes(page.entries().size());
    boolean hasDetails = false;
    for (MapEntry entry : page.entries()) {
      LiveRecord record = entry.record();
      bytes +=
          sizeOf(entry.field())
              + sizeOf(record.value())
              + varintBytes(record.expiration().unixSeconds())
              + varintBytes(record.version().micros());
      hasDetails |= record.expiration().detail() != 0;
    }
    long detailBytes =
        hasDetails ? DETAILS_HEADER_BYTES + (long) Short.BYTES * page.entries().size() : 0;
    return bytes + detailBytes <= FRAME_BYTES;
  }

  private static long sizeOf(Bytes bytes) {
    return varintBytes(bytes.size()) + bytes.size();
  }

  private static long varintBytes(long value) {
    return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(value | 1), 7);
  }
}
