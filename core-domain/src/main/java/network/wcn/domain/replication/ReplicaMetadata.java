package network.wcn.domain.replication;

import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredField;
import network.wcn.domain.record.StoredRecord;

/**
 * Extra data that replicas of this implementation append to an answer, so that a coordinator can
 * compare their versions and tombstones.
 */
public sealed interface ReplicaMetadata {
  /** Returns the 8-byte XXH3-64 hash that replaces {@code payload} where it is only compared. */
  static Bytes hash(Bytes payload) {
    long hash = Hashing.xxh3_64().hashBytesToLong(payload.unsafeArray());
    return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(hash).array());
  }

  /**
   * The stored record behind the answer to a read of one record, even if it is deleted or expired.
   *
   * @param hiddenPayload what the answer leaves out: an expired value for {@link
   *     RequestTrailer.Scope#ALL}, or the {@link #hash} of a live value for {@link
   *     RequestTrailer.Detail#HEADERS}, since two writes may carry one version
   * @param mapHeader for a field, the replica's copy of its map's header. The answer has that
   *     header's delete applied, but not its TTL
   * @param clockUnixMillis the replica's time, or 0 if it has sent none
   */
  record OfRecord(
      Optional<RecordHeader> header,
      Optional<Bytes> hiddenPayload,
      Optional<StoredRecord> mapHeader,
      long clockUnixMillis)
      implements ReplicaMetadata {
    public OfRecord(Optional<RecordHeader> header, Optional<Bytes> hiddenPayload) {
      this(header, hiddenPayload, Optional.empty(), /* clockUnixMillis= */ 0);
    }
  }

  /**
   * The digest of a page, or of a segment of a count.
   *
   * @param hash covers the live fields and the map's header
   * @param until the last field that is covered; empty if the map ends
   * @param listedDead the dead fields, if they were asked for
   * @param liveSum as in {@link MapSummary}
   */
  record OfPage(
      long liveCount,
      long hash,
      Optional<Bytes> until,
      DeadFields dead,
      List<StoredField> listedDead,
      long liveSum)
      implements ReplicaMetadata {
    /** Returns whether the two replicas are identical in this part of the map. */
    public boolean agreesWith(OfPage other) {
      return liveCount == other.liveCount
          && hash == other.hash
          && until.equals(other.until)
          && dead.agreesWith(other.dead);
    }
  }

  /** The answer to {@link ReplicaRequest.ReadKey}. */
  record OfKey(KeyView view, LogStatus log, long clockUnixMillis) implements ReplicaMetadata {}

  /**
   * An acceptor's reply to a prepare or accept request.
   *
   * @param outbidBy the promised ballot that made the acceptor reject the request; {@link
   *     RecordVersion#NONE} if the request is granted
   * @param isComplete false if the replica may have lost promises or records of the shard
   * @param promise present if a prepare request is granted
   */
  record Vote(RecordVersion outbidBy, boolean isComplete, Optional<Promise> promise)
      implements ReplicaMetadata {}

  /**
   * What an acceptor knows of a key when it promises.
   *
   * @param log the log that it has accepted last, in its stored form
   * @param view empty if it is too large
   * @param horizon requests up to this time may have been decided outside the log
   * @param lapsedBefore no log with a lower ballot has to be completed once it is an hour old
   */
  record Promise(
      LogStatus status,
      Optional<Bytes> log,
      Optional<KeyView> view,
      RecordVersion horizon,
      RecordVersion lapsedBefore,
      long clockUnixMillis) {}

  /**
   * The answer to {@link ReplicaRequest.ScanFields}.
   *
   * @param highest a version that no scanned field exceeds
   * @param latest the latest expiration of a scanned value that does not follow the map's TTL
   * @param hasMoreFields whether the filter selects more of the scanned fields than one update
   *     rewrites
   * @param resumeAfter where to continue; empty at the end of the map
   */
  record OfFields(
      RecordVersion highest,
      Expiration latest,
      List<StoredField> fields,
      boolean hasMoreFields,
      Optional<Bytes> resumeAfter)
      implements ReplicaMetadata {}
}
