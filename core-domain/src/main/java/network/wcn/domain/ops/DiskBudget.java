package network.wcn.domain.ops;

import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.verified.SignedRecord;

/**
 * Divides the free space of a database's disk, so that a full disk can always be emptied.
 *
 * <p>As the disk fills up, backups stop first, then writes of values, and deletes last. The space
 * that compactions need is set aside beforehand, because only they free deleted values.
 *
 * @param roomBytes free space, after everything that the engine still has to flush
 * @param compactionBytes the temporary space of the engine's largest compaction
 * @param reserveBytes STORAGE_FREE_RESERVE_BYTES; with 0 nothing is set aside
 * @see "docs/operate/disk.md"
 */
public record DiskBudget(long roomBytes, long compactionBytes, long reserveBytes) {
  /** Which writes a database accepts. */
  public enum Level {
    ALL_WRITES,
    /** Those that {@link DiskBudget#mayUseReserve}. */
    DELETES_AND_TTLS,
    /** Those of which one {@link DiskBudget#freesSpace}. */
    DELETES_OF_STORED_VALUES,
    NO_WRITES
  }

  /** Returns the free space below which values are refused. Half the reserve is for deletes. */
  public long keptFreeBytes() {
    return reserveBytes == 0 ? 0 : Math.max(reserveBytes, compactionBytes + reserveBytes / 2);
  }

  /** Returns how much can be written before values are refused; negative once they are. */
  public long writableBytes() {
    return roomBytes - keptFreeBytes();
  }

  /**
   * Returns the space that backups may take; negative if they have to give some back. The margin
   * lets writes continue meanwhile.
   */
  public long spareBytes() {
    return writableBytes() - keptFreeBytes() / 2;
  }

  /**
   * Returns which writes are accepted.
   *
   * @param uncompactedDeleteBytes the size of the tombstones written since the last compaction.
   *     Where they take the space of compactions, they wait for the next one
   */
  public Level level(long uncompactedDeleteBytes) {
    if (writableBytes() >= 0) {
      return Level.ALL_WRITES;
    }
    if (writableBytes() >= -reserveBytes / 2) {
      return Level.DELETES_AND_TTLS;
    }
    return roomBytes >= reserveBytes / 8 && uncompactedDeleteBytes < reserveBytes / 8
        ? Level.DELETES_OF_STORED_VALUES
        : Level.NO_WRITES;
  }

  /**
   * Returns whether a write may use the reserve. That holds for deletes and TTL changes, for empty
   * values, which carry the TTL of a Redis hash, and for the progress of a migration, which may
   * move data away. A compare-and-set is refused at its first step, so that its outcome is known.
   */
  public static boolean mayUseReserve(RecordKey key, StoredRecord incoming) {
    return !key.namespace().equals(Namespace.OF_BALLOTS)
        && (incoming.payload().isEmpty()
            || isDelete(key, incoming)
            || key.namespace().equals(Namespace.OF_NODES));
  }

  /** Returns whether a write deletes its record. In a verified namespace that is a signed value. */
  public static boolean isDelete(RecordKey key, StoredRecord incoming) {
    return incoming.header().kind() == PayloadKind.TOMBSTONE
        || (key.namespace().isVerified() && SignedRecord.isDeletion(incoming.payload()));
  }

  /** Returns whether a write deletes a stored value, or notes the progress of a migration. */
  public static boolean freesSpace(RecordKey key, StoredRecord incoming, RecordReader stored) {
    return key.namespace().equals(Namespace.OF_NODES)
        || (isDelete(key, incoming)
            && stored.readHeader(key).filter(old -> old.kind() == PayloadKind.VALUE).isPresent());
  }
}
