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
 * One replica's hash over fields of a map, which shows a node whether the replicas hold the same.
 *
 * @param digest the hash, and which fields it covers
 * @param page the fields themselves, if this replica was asked for them
 */
record PageDigest(ReplicaMetadata.OfDigest digest, @Nullable MapPage page) {
  /** Reads a replica's answer, unless its metadata is none for it. */
  static Optional<PageDigest> of(
      Operation.MapRead read, Answer answer, ReplicaMetadata metadata, long nowUnixSeconds) {
    return switch (metadata) {
      case ReplicaMetadata.OfDigest digest -> Optional.of(new PageDigest(digest, null));
      case ReplicaMetadata.OfPage page
          when read instanceof Operation.HScan scan
              && answer instanceof Answer.Page(MapPage shown)
              && PageMetadataCheck.isSound(page, shown, scan, Scope.LIVE, nowUnixSeconds) ->
          Optional.of(new PageDigest(digest(page, shown, nowUnixSeconds), shown));
      case ReplicaMetadata.OfPage _,
          ReplicaMetadata.OfRecord _,
          ReplicaMetadata.Vote _,
          ReplicaMetadata.Paused _,
          ReplicaMetadata.OfKey _,
          ReplicaMetadata.KeyPromise _,
          ReplicaMetadata.BesideKeyLog _,
          ReplicaMetadata.UnderMapHeader _ ->
          Optional.empty();
    };
  }

  private static ReplicaMetadata.OfDigest digest(
      ReplicaMetadata.OfPage page, MapPage shown, long nowUnixSeconds) {
    RecordHasher hash = new RecordHasher();
    int live = 0;
    for (ReplicaMetadata.FieldHeader field : page.fields()) {
      // Sound metadata has its live fields in the order of the entries.
      Bytes value =
          field.header().isLive(nowUnixSeconds)
              ? shown.entries().get(live++).record().value()
              : Bytes.empty();
      hash.add(field.field(), field.header(), value, nowUnixSeconds);
    }
    Optional<Bytes> until =
        shown.hasNext() ? Optional.of(page.fields().getLast().field()) : Optional.empty();
    return new ReplicaMetadata.OfDigest(live, hash.value(), until, page.endsAtDeadField());
  }
}
