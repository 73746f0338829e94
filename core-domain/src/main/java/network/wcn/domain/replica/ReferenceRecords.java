package network.wcn.domain.replica;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;

/**
 * The rules for records that may come from the reference implementation, whose format is ambiguous.
 *
 * <p>The reference has one version for value and expiration, so a TTL change makes whatever a
 * replica holds look like the latest write. If the replica has missed the value, the result looks
 * like a delete. If it has missed an overwrite or a delete, its stale value looks new. Neither may
 * replace what a majority holds.
 *
 * @see "docs/deploy/mixed-networks.md#consistency"
 */
public final class ReferenceRecords {
  private ReferenceRecords() {}

  /**
   * Returns whether a record is left out of a copy from the reference, because it may be a delete
   * or a mere TTL change. The reference drops it too, at its next compaction. The {@link
   * ReferenceOrigin} keeps real deletes in force.
   */
  public static boolean isAmbiguousDelete(RecordHeader header) {
    return header.kind() == PayloadKind.TOMBSTONE
        && header.payloadVersion().equals(header.version());
  }

  /**
   * Returns whether only a majority can tell which of two copies is right, because the same TTL
   * change may have been applied to different values.
   *
   * @param winner the copy that a merge would choose
   * @param hasOrigin whether one of the two databases has a recent {@link ReferenceOrigin}
   */
  public static boolean areDisputed(StoredRecord loser, StoredRecord winner, boolean hasOrigin) {
    RecordHeader header = winner.header();
    boolean hasOneVersion = header.payloadVersion().equals(header.version());
    boolean haveSameTtlChange =
        loser.header().version().equals(header.version())
            && loser.header().expiration().equals(header.expiration());
    // A later TTL change hides where the winner's value has its version from.
    return !valueOf(loser).equals(valueOf(winner))
        && (hasOneVersion ? haveSameTtlChange : hasOrigin);
  }

  private static Optional<Bytes> valueOf(StoredRecord record) {
    return record.header().kind() == PayloadKind.VALUE
        ? Optional.of(record.payload())
        : Optional.empty();
  }
}
