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
 * Extra data that our replicas append to an answer, so that a coordinator can compare them:
 * versions and deletions.
 */
public sealed interface ReplicaMetadata {
  /** Returns the 8 bytes that stand for {@code payload} where it is only compared: its XXH3-64. */
  static Bytes hash(Bytes payload) {
    long hash = Hashing.xxh3_64().hashBytesToLong(payload.unsafeArray());
    return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(hash).array());
  }

  /**
   * The record behind the answer to a read of one record, dead or alive.
   *
   * @param header of the record, if there is one
   * @param hiddenPayload what the answer leaves out. For {@link RequestTrailer.Detail#FULL} with
   *     {@link RequestTrailer.Scope#ALL}, the value of a record that expired; for {@link
   *     RequestTrailer.Detail#HEADERS}, the {@link #hash} of a live record's value, since two
   *     writes may carry one version
   */
  record OfRecord(Optional<RecordHeader> header, Optional<Bytes> hiddenPayload)
      implements ReplicaMetadata {}

  /**
   * Everything {@linkplain RecordHeader#isRemembered remembered} behind a cursor: to the last of
   * these fields if the page has a next one, else to the map's end.
   *
   * @param fields in field order, dead ones included
   * @param endsAtDeadField whether the page ends because it has no room for another dead field, so
   *     that no live one need follow; only told for {@link RequestTrailer.Scope#LIVE}
   */
  record OfPage(List<FieldHeader> fields, boolean endsAtDeadField) implements ReplicaMetadata {
    public OfPage {
      fields = List.copyOf(fields);
    }

    /** Makes the metadata of a page that does not say why it ends. */
    public OfPage(List<FieldHeader> fields) {
      this(fields, false);
    }
  }

  /**
   * A hash over what {@link OfPage} would tell: the digest of a page, or of a count.
   *
   * @param liveCount how many live fields it covers
   * @param hash XXH3-64 over every remembered field and its header
   * @param coveredUntil last remembered field of the page; empty when the map's end was reached
   * @param endsAtDeadField as in {@link OfPage}
   */
  record OfDigest(long liveCount, long hash, Optional<Bytes> coveredUntil, boolean endsAtDeadField)
      implements ReplicaMetadata {
    /** Makes a digest that does not say why it ends. */
    public OfDigest(long liveCount, long hash, Optional<Bytes> coveredUntil) {
      this(liveCount, hash, coveredUntil, false);
    }
  }

  /**
   * The metadata of a replica whose tombstone GC lags behind the clock; only told for {@link
   * RequestTrailer.Scope#RETAINED}.
   *
   * @param forgottenByUnixSeconds it still has every dead record that was remembered then
   */
  record Paused(ReplicaMetadata retained, long forgottenByUnixSeconds) implements ReplicaMetadata {}

  /**
   * A field of a map and the header of its record.
   *
   * @param hiddenPayload as in {@link OfRecord}
   */
  record FieldHeader(Bytes field, RecordHeader header, Optional<Bytes> hiddenPayload) {}

  /**
   * The answer to a {@link RequestTrailer.Ballot}.
   *
   * @param outbidBy the ballot for which it is refused; {@link RecordVersion#NONE} if it is granted
   * @param isComplete false if the replica may have lost promises or records of the shard
   * @param accepted with a promise: the log that was accepted last, under its ballot
   * @param digest with a promise: the record, with the {@link #hash} of its value as the payload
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

  /** The metadata of a read to which the replica has applied the range writes in {@code header}. */
  record UnderMapHeader(ReplicaMetadata ofRead, StoredRecord header) implements ReplicaMetadata {}
}
