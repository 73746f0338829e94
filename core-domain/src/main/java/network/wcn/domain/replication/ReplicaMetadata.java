package network.wcn.domain.replication;

import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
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
   * @param header the record's header, if there is one
   * @param hiddenPayload what the answer leaves out. For {@link RequestTrailer.Detail#FULL} with
   *     {@link RequestTrailer.Scope#ALL}, the value of a record that expired, or no bytes for a
   *     live value that may have been copied from the reference; for {@link
   *     RequestTrailer.Detail#HEADERS}, the {@link #hash} of a live record's value, since two
   *     writes may carry one version
   */
  record OfRecord(Optional<RecordHeader> header, Optional<Bytes> hiddenPayload)
      implements ReplicaMetadata {}

  /**
   * The headers of all {@linkplain RecordHeader#isRemembered retained} fields after a cursor. They
   * cover the map up to the last listed field if another page follows, and otherwise to its end.
   *
   * @param fields in field order, including deleted and expired ("dead") fields
   * @param endsAtDeadField whether the page ends because it has no room for another dead field, in
   *     which case no live field may follow; only set for {@link RequestTrailer.Scope#LIVE}
   */
  record OfPage(List<FieldHeader> fields, boolean endsAtDeadField) implements ReplicaMetadata {
    public OfPage {
      fields = List.copyOf(fields);
    }

    /** Makes the metadata of a page that does not say why it ends. */
    public OfPage(List<FieldHeader> fields) {
      this(fields, /* endsAtDeadField= */ false);
    }
  }

  /**
   * A hash over the contents of an {@link OfPage}: the digest of a page, or of a count.
   *
   * @param liveCount how many live fields it covers
   * @param hash XXH3-64 over every retained field and its header
   * @param coveredUntil the last retained field of the page; empty when the map's end was reached
   * @param endsAtDeadField as in {@link OfPage}
   */
  record OfDigest(long liveCount, long hash, Optional<Bytes> coveredUntil, boolean endsAtDeadField)
      implements ReplicaMetadata {
    /** Makes a digest that does not say why it ends. */
    public OfDigest(long liveCount, long hash, Optional<Bytes> coveredUntil) {
      this(liveCount, hash, coveredUntil, /* endsAtDeadField= */ false);
    }
  }

  /**
   * The metadata of a replica whose tombstone GC lags behind the clock; only sent for {@link
   * RequestTrailer.Scope#RETAINED}.
   *
   * @param forgottenByUnixSeconds the replica's GC horizon: it still has every tombstone and
   *     expired record that had to be retained at that time
   */
  record Paused(ReplicaMetadata retained, long forgottenByUnixSeconds) implements ReplicaMetadata {}

  /**
   * A field of a map and the header of its record.
   *
   * @param hiddenPayload as in {@link OfRecord}
   */
  record FieldHeader(Bytes field, RecordHeader header, Optional<Bytes> hiddenPayload) {}

  /**
   * An acceptor's reply to a prepare or accept request. A granted prepare request is a promise.
   *
   * @param outbidBy the promised ballot that made the acceptor reject the request; {@link
   *     RecordVersion#NONE} if the request is granted
   * @param isComplete false if the replica may have lost promises or records of the shard
   * @param accepted in a promise: the acceptor's state, with the last accepted log as the payload
   *     and its ballot as the payload version
   * @param digest in a promise: the record, with the {@link #hash} of its value as the payload
   */
  record Vote(
      RecordVersion outbidBy,
      boolean isComplete,
      Optional<StoredRecord> accepted,
      Optional<StoredRecord> digest)
      implements ReplicaMetadata {}

  /** The answer to {@link ReplicaRequest.ReadKey}. */
  record OfKey(KeyView view, LogStatus log, long clockUnixMillis) implements ReplicaMetadata {}

  /**
   * The promise for a {@link ReplicaRequest.PrepareKey}.
   *
   * @param holds how many writes of the accepted log the replica has stored
   * @param view empty if it is too large
   * @param recordLogs the status of each named record's own log
   */
  record KeyPromise(
      Vote vote,
      LogStatus.Holds holds,
      Optional<KeyView> view,
      List<LogStatus> recordLogs,
      long clockUnixMillis)
      implements ReplicaMetadata {
    public KeyPromise {
      recordLogs = List.copyOf(recordLogs);
    }
  }

  /** The promise for a record whose key has had an atomic update lately. */
  record BesideKeyLog(Vote vote, LogStatus keyLog) implements ReplicaMetadata {}

  /** The metadata of a read of a map or a field, with the replica's copy of the map's header. */
  record UnderMapHeader(ReplicaMetadata ofRead, StoredRecord header) implements ReplicaMetadata {}

  /** As {@link UnderMapHeader}, if the TTL in that header has passed by the replica's clock. */
  record UnderExpiredMapHeader(UnderMapHeader read) implements ReplicaMetadata {}

  /**
   * The answer to {@link ReplicaRequest.ScanFields}.
   *
   * @param highest a version that no scanned field exceeds, even after an unfinished
   *     compare-and-set
   * @param hasMoreNames whether the filter selects more of the scanned fields than one update
   *     rewrites
   * @param resumeAfter where to continue; empty at the end of the map
   */
  record OfFields(
      RecordVersion highest, List<Bytes> names, boolean hasMoreNames, Optional<Bytes> resumeAfter)
      implements ReplicaMetadata {
    public OfFields {
      names = List.copyOf(names);
    }
  }
}
