package network.wcn.domain.replication.reads;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapState;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.MapSummary;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageResponse;

/**
 * Answers the reads that nodes send to a database, from its stored records.
 *
 * @param missing the shards in which the database may have lost acknowledged writes. It refuses
 *     reads of them, so that it cannot count towards a quorum with incomplete data
 * @param isOverdue whether the caller has timed out, which aborts the scan of a large map
 * @param gcHorizonSeconds all replicas have the records that were a day old at this Unix time
 */
public record StorageReads(
    RecordReader records,
    PageLimits limits,
    Supplier<MissingShards> missing,
    BooleanSupplier isOverdue,
    LongSupplier gcHorizonSeconds) {
  /** Creates the reads of a database that has removed no tombstone. */
  public StorageReads(
      RecordReader records,
      PageLimits limits,
      Supplier<MissingShards> missing,
      BooleanSupplier isOverdue) {
    this(records, limits, missing, isOverdue, () -> 0);
  }

  /** Returns a copy for one call, with another reader of the same database. */
  public StorageReads from(RecordReader other, BooleanSupplier isCallOverdue) {
    return new StorageReads(other, limits, missing, isCallOverdue, gcHorizonSeconds);
  }

  /**
   * Returns whether the database holds every write to the shard of {@code key} that it has
   * acknowledged.
   */
  public boolean isComplete(MapKey key) {
    MissingShards missingShards = missing.get();
    return missingShards.shards().isEmpty()
        || !missingShards.shards().contains(ShardId.of(key.key()))
        || key.namespace().equals(Namespace.OF_NODES);
  }

  /**
   * Answers a read.
   *
   * @param requested the metadata that the coordinator wants, and the time that decides what has
   *     expired. Without it, the database's clock does
   */
  public StorageResponse answer(
      Operation.Read read, Optional<RequestTrailer.Read> requested, long clockUnixMillis) {
    MapKey key = new MapKey(read.namespace(), read.key());
    if (!isComplete(key)) {
      return StorageResponse.of(Refusal.refilling());
    }
    // The coordinator's time is in seconds, so the clock decides within that second.
    long now =
        requested
            .map(wanted -> wanted.nowUnixSeconds() * 1_000)
            .map(second -> Math.clamp(clockUnixMillis, second, Math.max(second, second + 999)))
            .orElse(clockUnixMillis);
    return switch (read) {
      case Operation.RecordRead ofRecord when requested.isPresent() ->
          readStored(ofRecord, requested.get(), clockUnixMillis);
      case Operation.RecordRead ofRecord -> StorageResponse.of(readPlain(ofRecord, now));
      case Operation.HCard unused ->
          StorageResponse.of(
              new Answer.Cardinality(
                  build(
                          key,
                          Optional.empty(),
                          plain(/* isCount= */ true),
                          Long.MAX_VALUE,
                          limits,
                          now)
                      .digest()
                      .liveCount()));
      case Operation.HScan scan when requested.isEmpty() && limits.hasWholePages() ->
          WholePages.answer(scan, wider -> readPlain(scan, wider, now));
      case Operation.HScan scan ->
          StorageResponse.of(new Answer.Page(readPlain(scan, limits, now)));
    };
  }

  /** Answers a page or a segment of a count, with its digest. */
  public StorageResponse answer(ReplicaRequest.ReadPage request, long clockUnixMillis) {
    Operation.MapRead read = request.operation();
    if (!isComplete(read.mapKey())) {
      return StorageResponse.of(Refusal.refilling());
    }
    RequestTrailer.Page wanted = request.wanted();
    long now = wanted.viewUnixMillis().orElse(clockUnixMillis);
    PageBuilder built =
        read instanceof Operation.HScan scan
            ? build(
                read.mapKey(),
                scan.cursor(),
                wanted,
                wanted.isCount() ? limits.maxCounted() : limits.entriesOf(scan),
                limits,
                now)
            : build(read.mapKey(), Optional.empty(), wanted, limits.maxCounted(), limits, now);
    ReplicaMetadata.OfPage digest = built.digest();
    return new StorageResponse.Succeeded(
        read instanceof Operation.HScan
            ? new Answer.Page(built.page())
            : new Answer.Cardinality(digest.liveCount()),
        Optional.of(digest));
  }

  /** Returns the summary of a map, unless that has more fields than one segment of a count. */
  public Optional<MapSummary> summary(MapKey map, long unixMillis) {
    ReplicaMetadata.OfPage counted =
        build(
                map,
                Optional.empty(),
                plain(/* isCount= */ true),
                limits.maxCounted(),
                limits,
                unixMillis)
            .digest();
    return Optional.of(MapSummary.of(counted, unixMillis))
        .filter(unused -> counted.until().isEmpty());
  }

  private static RequestTrailer.Page plain(boolean isCount) {
    return new RequestTrailer.Page(
        isCount ? Detail.DIGEST : Detail.FULL,
        isCount,
        /* listsDead= */ false,
        OptionalLong.empty());
  }

  private MapPage readPlain(Operation.HScan scan, PageLimits pageLimits, long now) {
    RequestTrailer.Page wanted = plain(/* isCount= */ false);
    return build(scan.mapKey(), scan.cursor(), wanted, pageLimits.entriesOf(scan), pageLimits, now)
        .page();
  }

  private PageBuilder build(
      MapKey map,
      Optional<Bytes> after,
      RequestTrailer.Page wanted,
      long maxCount,
      PageLimits pageLimits,
      long now) {
    PageBuilder page =
        new PageBuilder(
            wanted,
            maxCount,
            pageLimits,
            records.read(MapHeader.keyOf(map)),
            now,
            gcHorizonSeconds.getAsLong());
    FieldVisitor untilOverdue =
        (field, header, size, payload) ->
            !isOverdue.getAsBoolean() && page.walk().visit(field, header, size, payload);
    records.visitMap(map, after, page.walk().with(untilOverdue, unused -> true));
    return page;
  }

  private Answer readPlain(Operation.RecordRead read, long now) {
    Optional<StoredRecord> stored = readRecord(read);
    MapState map = MapState.of(readMapHeader(read));
    return answerOf(read, stored.flatMap(record -> LiveRecord.of(record, map, now)));
  }

  /**
   * A coordinator may repair other replicas with this answer. It therefore gets the stored
   * expiration and the header, and applies the map's TTL itself.
   */
  private StorageResponse readStored(
      Operation.RecordRead read, RequestTrailer.Read wanted, long clockUnixMillis) {
    // The header is read last, so that it is not older than an update that wrote the field.
    Optional<StoredRecord> found = readRecord(read);
    Optional<StoredRecord> mapHeader = readMapHeader(read);
    Optional<StoredRecord> stored = MapHeader.of(mapHeader).appliedTo(found);
    Optional<LiveRecord> live =
        stored.flatMap(record -> LiveRecord.of(record, wanted.nowUnixSeconds()));
    Optional<Bytes> hidden = Optional.empty();
    if (read instanceof Operation.Get && wanted.detail() != Detail.FULL) {
      hidden = live.map(record -> ReplicaMetadata.hash(record.value()));
      live = Optional.empty();
    } else if (read instanceof Operation.Get && live.isEmpty() && wanted.scope() == Scope.ALL) {
      hidden =
          stored
              .filter(record -> record.header().kind() == PayloadKind.VALUE)
              .map(StoredRecord::payload);
    }
    return new StorageResponse.Succeeded(
        answerOf(read, live),
        Optional.of(
            new ReplicaMetadata.OfRecord(
                stored.map(StoredRecord::header), hidden, mapHeader, clockUnixMillis)));
  }

  private Optional<StoredRecord> readRecord(Operation.RecordRead read) {
    return read instanceof Operation.Get
        ? records.read(read.recordKey())
        : records.readHeader(read.recordKey()).map(StoredRecord::of);
  }

  private Optional<StoredRecord> readMapHeader(Operation.RecordRead read) {
    return read.recordKey() instanceof RecordKey.Field field
        ? records.read(MapHeader.keyOf(field.map()))
        : Optional.empty();
  }

  private static Answer answerOf(Operation.RecordRead read, Optional<LiveRecord> live) {
    return read instanceof Operation.Get
        ? new Answer.Found(live)
        : new Answer.Expires(live.map(LiveRecord::expiration));
  }
}
