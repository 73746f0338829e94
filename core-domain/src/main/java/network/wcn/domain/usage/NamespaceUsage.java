package network.wcn.domain.usage;

/**
 * The storage and traffic of one namespace. Operations are counted since a node's start.
 *
 * @param records live single records and fields
 * @param bytes the size of their keys, fields and values
 * @param rejected requests that a quota or rate limit has refused
 * @param requestsPerSecond the recent rate of reads, writes and rejected requests
 */
public record NamespaceUsage(
    long records, long bytes, long reads, long writes, long rejected, long requestsPerSecond) {
  public static final NamespaceUsage NONE = stored(0, 0);

  public static NamespaceUsage stored(long records, long bytes) {
    return new NamespaceUsage(
        records,
        bytes,
        /* reads= */ 0,
        /* writes= */ 0,
        /* rejected= */ 0,
        /* requestsPerSecond= */ 0);
  }

  public NamespaceUsage plus(NamespaceUsage other) {
    return new NamespaceUsage(
        records + other.records,
        bytes + other.bytes,
        reads + other.reads,
        writes + other.writes,
        rejected + other.rejected,
        requestsPerSecond + other.requestsPerSecond);
  }

  NamespaceUsage withStorageScaledBy(double factor) {
    return new NamespaceUsage(
        Math.round(records * factor),
        Math.round(bytes * factor),
        reads,
        writes,
        rejected,
        requestsPerSecond);
  }
}
