package network.wcn.port.storage;

import network.wcn.domain.record.RecordKey;

/** Tells whether a write changed the stored record, was older than it, or was refused. */
public sealed interface MergeResult {
  static MergeResult of(boolean isChanged) {
    return isChanged ? Stored.INSTANCE : Unchanged.INSTANCE;
  }

  /** Refuses a key that is longer than {@code longest} bytes. */
  static MergeResult tooLong(RecordKey key, int longest) {
    return new Refused(
        "key and field have %s bytes, but the limit is %s".formatted(key.sizeBytes(), longest));
  }

  record Stored() implements MergeResult {
    public static final Stored INSTANCE = new Stored();
  }

  /** The merge did not change the stored record. */
  record Unchanged() implements MergeResult {
    public static final Unchanged INSTANCE = new Unchanged();
  }

  /** The engine cannot store this record. The rest of the batch is not affected. */
  record Refused(String reason) implements MergeResult {}
}
