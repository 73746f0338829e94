package network.wcn.domain.replication.reads;

import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;

/**
 * Decides when a request without a trailer gets all the fields that it asks for, beyond the usual
 * {@link PageLimits}.
 *
 * <p>The reference's databases never end a page early. Unless three pages match, its coordinator
 * returns the fields that three have, and says that more follow only if three say so. A shorter
 * page from us would thus end the map. It is harmless only if the whole page exceeds a frame,
 * because the reference's databases then fail.
 */
final class WholePages {
  private static final int FRAME_BYTES = 8 << 20;

  /** The result's tag, and the flag that more follows. */
  private static final int FLAG_BYTES = 2;

  /**
   * At most the size of the trailer that has the milliseconds of a page's expirations, besides
   * those.
   */
  private static final int DETAILS_HEADER_BYTES = 16;

  private WholePages() {}

  static PageLimits limits(PageLimits usual) {
    return new PageLimits(usual.maxWholeEntries(), FRAME_BYTES);
  }

  /** Returns whether a limit has ended the page before the requested number of fields. */
  static boolean isCut(Operation.HScan scan, MapPage page) {
    return page.hasNext() && page.entries().size() < Integer.toUnsignedLong(scan.count());
  }

  static boolean fitsFrame(MapPage page) {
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
