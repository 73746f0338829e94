package network.wcn.domain.replication.coordination;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer.Detail;

/**
 * One replica's answer to a read of a record, in a form that shows whether a quorum agrees.
 *
 * @param hasMetadata whether the replica sent the record's header; replicas of the reference do not
 * @param header the header of the stored record, even if it is deleted or expired; empty without
 *     metadata
 * @param expiration the expiration of the live record, if there is one
 * @param version the version of the live record, if there is one and the answer includes it
 * @param valueHash {@link ReplicaMetadata#hash} of the live record's value, if the answer includes
 *     it
 * @param value the live record itself, if it was requested
 */
record ComparableAnswer(
    boolean hasMetadata,
    Optional<RecordHeader> header,
    Optional<Expiration> expiration,
    Optional<RecordVersion> version,
    Optional<Bytes> valueHash,
    Optional<LiveRecord> value) {

  /**
   * Converts a replica's answer.
   *
   * @param requested the requested detail; for headers only, this implementation returns no record
   * @return empty if the answer has the wrong type or contradicts its metadata; the reply is then
   *     ignored
   */
  static Optional<ComparableAnswer> of(
      Answer answer, Optional<ReplicaMetadata> metadata, Detail requested, long nowUnixSeconds) {
    return switch (metadata.orElse(null)) {
      case null -> withoutMetadata(answer);
      case ReplicaMetadata.OfRecord(var header, var hidden)
          when isConsistent(answer, header, requested, nowUnixSeconds) ->
          Optional.of(withMetadata(header, answer, hidden, nowUnixSeconds));
      case ReplicaMetadata unused -> Optional.empty();
    };
  }

  private static Optional<ComparableAnswer> withoutMetadata(Answer answer) {
    return switch (answer) {
      case Answer.Found(var record) -> {
        Optional<LiveRecord> live = record.filter(r -> !r.version().isNone());
        yield Optional.of(withoutMetadata(live.map(LiveRecord::expiration), live));
      }
      case Answer.Expires(var expiration) ->
          Optional.of(withoutMetadata(expiration, Optional.empty()));
      case Answer unused -> Optional.empty();
    };
  }

  private static ComparableAnswer withoutMetadata(
      Optional<Expiration> expiration, Optional<LiveRecord> live) {
    return new ComparableAnswer(
        /* hasMetadata= */ false,
        Optional.empty(),
        expiration,
        live.map(LiveRecord::version),
        live.map(ComparableAnswer::hash),
        live);
  }

  private static boolean isConsistent(
      Answer answer, Optional<RecordHeader> header, Detail requested, long nowUnixSeconds) {
    return switch (answer) {
      case Answer.Found(var record) when requested == Detail.FULL && header.isPresent() ->
          ReplicaState.isConsistent(header.get(), record, nowUnixSeconds);
      case Answer.Found(var record) -> record.isEmpty();
      case Answer.Expires(var expiration) ->
          expiration.equals(
              header.filter(h -> h.isLive(nowUnixSeconds)).map(RecordHeader::expiration));
      case Answer unused -> false;
    };
  }

  private static ComparableAnswer withMetadata(
      Optional<RecordHeader> header,
      Answer answer,
      Optional<Bytes> hiddenValueHash,
      long nowUnixSeconds) {
    Optional<LiveRecord> value = valueIn(answer);
    Optional<RecordHeader> live = header.filter(h -> h.isLive(nowUnixSeconds));
    return new ComparableAnswer(
        /* hasMetadata= */ true,
        header
            .filter(h -> h.isRemembered(nowUnixSeconds))
            .map(h -> h.withoutExpiredPayload(nowUnixSeconds)),
        // Prefer the answer's expiration, because the header is sent without Expiration.detail().
        answer instanceof Answer.Expires(var expiration)
            ? expiration
            : live.map(RecordHeader::expiration),
        live.map(RecordHeader::version),
        live.isEmpty()
            ? Optional.empty()
            : value.map(ComparableAnswer::hash).or(() -> hiddenValueHash),
        value);
  }

  private static Bytes hash(LiveRecord record) {
    return ReplicaMetadata.hash(record.value());
  }

  private static Optional<LiveRecord> valueIn(Answer answer) {
    return answer instanceof Answer.Found(var record) ? record : Optional.empty();
  }

  /** Returns whether the two answers are equal in everything that both include. */
  boolean agreesWith(ComparableAnswer other) {
    if (hasMetadata && other.hasMetadata) {
      return header.equals(other.header) && equalIfKnown(valueHash, other.valueHash);
    }
    return expiration.equals(other.expiration)
        && equalIfKnown(version, other.version)
        && equalIfKnown(valueHash, other.valueHash);
  }

  private static <T> boolean equalIfKnown(Optional<T> left, Optional<T> right) {
    return left.isEmpty() || right.isEmpty() || left.equals(right);
  }
}
