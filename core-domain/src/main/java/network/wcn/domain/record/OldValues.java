package network.wcn.domain.record;

import network.wcn.domain.Bytes;

/**
 * Tells which values are so old that replicas may have forgotten their deletion, and how to remove
 * one. Reads and copies of shards let the majority decide whether such a value counts.
 *
 * @see "docs/internals/consistency.md#deletes-and-tombstone-gc"
 */
public final class OldValues {
  private OldValues() {}

  /** Returns whether {@code header} is that of a value that may have been deleted and forgotten. */
  public static boolean isOldValue(RecordHeader header, long nowUnixSeconds) {
    return header.kind() == PayloadKind.VALUE && isOld(header.payloadVersion(), nowUnixSeconds);
  }

  /** Returns whether a delete that followed a write with this version may have been forgotten. */
  public static boolean isOld(RecordVersion version, long nowUnixSeconds) {
    return version.unixSeconds() + Retention.OLD_VALUE_AGE_SECONDS <= nowUnixSeconds;
  }

  /** Returns whether replicas no longer remember a deletion with this version. */
  public static boolean isForgotten(RecordVersion deleted, long nowUnixSeconds) {
    return deleted.unixSeconds() + Retention.TOMBSTONE_TTL_SECONDS <= nowUnixSeconds;
  }

  /**
   * Returns a tombstone that beats the value with {@code header}, and nothing that was written
   * since. Where the expiration is as old as the value, its version is greater than both: replicas
   * of the reference take no other, and may know the value by the later of its two versions.
   */
  public static StoredRecord removal(RecordHeader header, long nowUnixSeconds) {
    RecordVersion greater = new RecordVersion(header.version().micros() + 1);
    return new StoredRecord(
        isOld(header.version(), nowUnixSeconds)
            ? new RecordHeader(PayloadKind.TOMBSTONE, greater, header.expiration(), greater)
            : new RecordHeader(
                PayloadKind.TOMBSTONE,
                header.payloadVersion(),
                header.expiration(),
                header.version()),
        Bytes.empty());
  }
}
