package network.wcn.domain.replication.coordination;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.reads.RecordHasher;
import org.jspecify.annotations.Nullable;

/**
 * One replica's hash over fields of a map, by which a coordinator compares the replicas.
 *
 * @param digest the hash, and which fields it covers
 * @param page the fields themselves, if this replica was asked for them
 */
record PageDigest(ReplicaMetadata.OfDigest digest, @Nullable MapPage page) {
  /** Converts a replica's answer; returns empty if the metadata does not match it. */
  static Optional<PageDigest> of(
      Operation.MapRead read, Answer answer, ReplicaMetadata metadata, long nowUnixSeconds) {
    return switch (metadata) {
      case ReplicaMetadata.OfDigest digest -> Optional.of(new PageDigest(digest, null));
      case ReplicaMetadata.OfPage page
          when read instanceof Operation.HScan scan
              && answer instanceof Answer.Page(MapPage visible)
              && PageMetadataCheck.isValid(page, visible, scan, Scope.LIVE, nowUnixSeconds) ->
          Optional.of(new PageDigest(digest(page, visible, nowUnixSeconds), visible));
      case ReplicaMetadata.OfPage unused -> Optional.empty();
      case ReplicaMetadata.OfRecord unused -> Optional.empty();
      case ReplicaMetadata.Vote unused -> Optional.empty();
      case ReplicaMetadata.Paused unused -> Optional.empty();
      case ReplicaMetadata.OfKey unused -> Optional.empty();
      case ReplicaMetadata.KeyPromise unused -> Optional.empty();
      case ReplicaMetadata.BesideKeyLog unused -> Optional.empty();
      case ReplicaMetadata.UnderMapHeader unused -> Optional.empty();
      case ReplicaMetadata.UnderExpiredMapHeader unused -> Optional.empty();
      case ReplicaMetadata.OfFields unused -> Optional.empty();
    };
  }

  private static ReplicaMetadata.OfDigest digest(
      ReplicaMetadata.OfPage page, MapPage visible, long nowUnixSeconds) {
    RecordHasher hash = new RecordHasher();
    int live = 0;
    for (ReplicaMetadata.FieldHeader field : page.fields()) {
      // Valid metadata lists its live fields in the order of the entries.
      Bytes value =
          field.header().isLive(nowUnixSeconds)
              ? visible.entries().get(live++).record().value()
              : Bytes.empty();
      hash.add(field.field(), field.header(), value, nowUnixSeconds);
    }
    Optional<Bytes> until =
        visible.hasNext() ? Optional.of(page.fields().getLast().field()) : Optional.empty();
    return new ReplicaMetadata.OfDigest(live, hash.value(), until, page.endsAtDeadField());
  }
}
