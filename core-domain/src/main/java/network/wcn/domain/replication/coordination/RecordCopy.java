package network.wcn.domain.replication.coordination;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.RequestTrailer.Detail;

/**
 * One replica's reply to the read of a record.
 *
 * @param header empty if the replica has neither a value nor a tombstone. The reference shows only
 *     live values, with one version, or with none if only the expiration was read
 * @param value present if the replica has sent it
 * @param valueHash present if the replica has sent the value or its hash
 * @param mapHeader for a field, the replica's copy of its map's header
 * @param isExact whether the replica has sent its versions and tombstones
 */
public record RecordCopy(
    Optional<RecordHeader> header,
    Optional<Bytes> value,
    Optional<Bytes> valueHash,
    Optional<StoredRecord> mapHeader,
    long clockUnixMillis,
    boolean isExact) {
  private static final RecordVersion UNKNOWN_VERSION = new RecordVersion(1);

  /**
   * Returns the copy in a reply, or empty if the call has failed or the reply contradicts itself.
   */
  public static Optional<RecordCopy> of(
      ReplicaReply reply, Detail detail, CoordinationContext context) {
    long now = context.nowUnixMillis();
    Answer answer = reply.answer().orElse(null);
    if (!(answer instanceof Answer.Found || answer instanceof Answer.Expires)) {
      return Optional.empty();
    }
    Optional<LiveRecord> live =
        answer instanceof Answer.Found(var found)
            ? found.filter(record -> !record.version().isNone())
            : Optional.empty();
    if (!(reply.metadata().orElse(null)
        instanceof ReplicaMetadata.OfRecord(var header, var hidden, var mapHeader, long clock))) {
      return Optional.of(withoutMetadata(answer, live, now));
    }
    if (live.isPresent() && !header.equals(live.map(record -> headerOf(record, header)))) {
      return Optional.empty();
    }
    Optional<Bytes> value =
        live.map(LiveRecord::value).or(() -> detail == Detail.FULL ? hidden : Optional.empty());
    return Optional.of(
        new RecordCopy(
            header,
            value,
            detail == Detail.FULL ? value.map(ReplicaMetadata::hash) : hidden,
            mapHeader,
            clock == 0 ? now : clock,
            /* isExact= */ true));
  }

  /**
   * Returns the header that fits {@code live}, with the payload version of the one that was sent.
   */
  private static RecordHeader headerOf(LiveRecord live, Optional<RecordHeader> sent) {
    RecordVersion ofValue =
        sent.map(RecordHeader::payloadVersion)
            .filter(version -> !version.isNone() && !version.isAfter(live.version()))
            .orElse(live.version());
    return new RecordHeader(PayloadKind.VALUE, ofValue, live.expiration(), live.version());
  }

  private static RecordCopy withoutMetadata(Answer answer, Optional<LiveRecord> live, long now) {
    Optional<Bytes> value = live.map(LiveRecord::value);
    Optional<RecordHeader> header =
        answer instanceof Answer.Expires(var expiration)
            ? expiration.map(
                when -> new RecordHeader(PayloadKind.VALUE, UNKNOWN_VERSION, when, UNKNOWN_VERSION))
            : live.map(record -> headerOf(record, Optional.empty()));
    return new RecordCopy(
        header,
        value,
        value.map(ReplicaMetadata::hash),
        Optional.empty(),
        now,
        /* isExact= */ false);
  }

  RecordCopy withMapHeader(Optional<StoredRecord> other) {
    return new RecordCopy(header, value, valueHash, other, clockUnixMillis, isExact);
  }

  /** Returns this copy as it is at {@code unixMillis}, if its replica's clock is later. */
  public RecordCopy noLaterThan(long unixMillis) {
    return new RecordCopy(
        header, value, valueHash, mapHeader, Math.min(clockUnixMillis, unixMillis), isExact);
  }

  static RecordCopy nothing(long clockUnixMillis) {
    return new RecordCopy(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        clockUnixMillis,
        /* isExact= */ true);
  }

  /** Returns the record. A value that was not sent counts as dropped by GC. */
  public Optional<StoredRecord> record() {
    return header.map(stored ->
        stored.kind() != PayloadKind.VALUE
            ? StoredRecord.of(stored)
            : value
                .map(payload -> new StoredRecord(stored, payload))
                .orElseGet(() -> StoredRecord.of(stored.withoutPayload())));
  }

  /** Returns whether the replicas store the same, or look the same if one is of the reference. */
  boolean agreesWith(RecordCopy other) {
    return (isExact && other.isExact)
        ? header.equals(other.header) && mapHeader.equals(other.mapHeader) && hasValueOf(other)
        : looksLike(other);
  }

  /** Returns whether a client would get the same value and expiration from both. */
  public boolean looksLike(RecordCopy other) {
    return liveUntil().equals(other.liveUntil()) && (liveUntil().isEmpty() || hasValueOf(other));
  }

  /** Returns the expiration, if the record is live by the replica's clock. */
  public Optional<Expiration> liveUntil() {
    return header
        .filter(stored -> stored.isLiveAtMillis(clockUnixMillis))
        .map(RecordHeader::expiration);
  }

  private boolean hasValueOf(RecordCopy other) {
    return valueHash.isEmpty() || other.valueHash.isEmpty() || valueHash.equals(other.valueHash);
  }
}
