package network.wcn.domain.replication.reads;

import network.wcn.domain.operation.Operation;

/**
 * How much of a map a database reads for one call, so that the call is short and its answer fits
 * into one frame.
 *
 * @param maxEntries the limit on live fields in a page, and separately on the dead ones that it
 *     lists
 * @param maxBytes the limit on a page's fields and values together; its first field may be larger
 * @param maxCounted the limit on fields in one segment of a count or a scan
 * @param hasWholePages whether {@link WholePages} answers a scan without a trailer
 */
public record PageLimits(int maxEntries, int maxBytes, int maxCounted, boolean hasWholePages) {
  /**
   * Sized so that a page fits into one frame with its headers, and a segment is counted in a
   * fraction of a second.
   */
  public static final PageLimits DEFAULT =
      new PageLimits(10_000, 4 << 20, 50_000, /* hasWholePages= */ true);

  /** Newer databases of the reference reject a scan for more fields. */
  public static final int MAX_ENTRIES_OF_REFERENCE = 5_000;

  /**
   * Checks the limits.
   *
   * @throws IllegalArgumentException if one is below 1
   */
  public PageLimits {
    if (maxEntries < 1 || maxBytes < 1 || maxCounted < 1) {
      throw new IllegalArgumentException(
          "a page holds at least one entry and byte, got %d entries, %d bytes, %d counted"
              .formatted(maxEntries, maxBytes, maxCounted));
    }
  }

  /** Creates limits that apply to every request alike. */
  public PageLimits(int maxEntries, int maxBytes, int maxCounted) {
    this(maxEntries, maxBytes, maxCounted, /* hasWholePages= */ false);
  }

  /** Creates limits in which a segment of a count has as many fields as a page. */
  public PageLimits(int maxEntries, int maxBytes) {
    this(maxEntries, maxBytes, maxEntries);
  }

  /** Returns the maximum number of live fields in the page for {@code scan}. */
  public int entriesOf(Operation.HScan scan) {
    return Math.clamp(Integer.toUnsignedLong(scan.count()), 1, maxEntries);
  }
}
