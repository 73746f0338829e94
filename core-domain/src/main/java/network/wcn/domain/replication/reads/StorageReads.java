package network.wcn.domain.replication.reads;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapHeaderReader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replica.ReferenceOrigin;
import network.wcn.domain.replication.ReplicaMetadata;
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
 * @param origin the shards whose tombstones may be missing because they were copied from the
 *     reference. There the database replies without metadata, as the reference does, except for a
 *     live record whose expiration is newer than its value
 * @param gcHorizonSeconds the GC horizon: the Unix time up to which GC may have purged tombstones;
 *     it never decreases
 */
public record StorageReads(
    RecordReader records,
    PageLimits limits,
    Supplier<MissingShards> missing,
    BooleanSupplier isOverdue,
    Supplier<ReferenceOrigin> origin,
    LongSupplier gcHorizonSeconds) {
  /**
   * Creates the reads of a database that has lost no tombstones, and keeps none longer than a day.
   */
  public StorageReads(
      RecordReader records,
      PageLimits limits,
      Supplier<MissingShards> missing,
      BooleanSupplier isOverdue) {
    this(records, limits, missing, isOverdue, () -> ReferenceOrigin.NONE, () -> Long.MAX_VALUE);
  }

  /** Returns a copy for one call, with another reader of the same database. */
  public StorageReads from(RecordReader other, BooleanSupplier isCallOverdue) {
    return new StorageReads(other, limits, missing, isCallOverdue, origin, gcHorizonSeconds);
  }

  /**
   * Answers a read as {@link #answer} does, but first applies the map's header, and expires records
   * to the millisecond by the database's clock ({@link ExactExpiry}).
   *
   * <p>A coordinator that asks for metadata may repair other replicas with the answer. It therefore
   * gets the stored expirations and the header, and applies the map's TTL itself. Only pages and
   * counts leave out the fields of an expired map.
   */
  public StorageResponse answerAt(
      Operation.Read read, Optional<RequestTrailer.Read> requested, long clockUnixMillis) {
    long now = requested.map(RequestTrailer.Read::nowUnixSeconds).orElse(clockUnixMillis / 1_000);
    Optional<StoredRecord> header =
        read instanceof Operation.RecordRead recordRead
                && recordRead.recordKey() instanceof RecordKey.Single
            ? Optional.empty()
            : records.read(MapHeader.keyOf(new MapKey(read.namespace(), read.key())));
    MapState map = MapState.of(header);
    boolean hasExpired =
        header.isPresent() && new ExactExpiry(records, now, clockUnixMillis).hasExpired(map);
    MapState applied =
        hasExpired && (requested.isEmpty() || read instanceof Operation.MapRead)
            ? map.expired()
            : map;
    RecordReader visible =
        new ExactExpiry(MapHeaderReader.of(records, applied.header()), now, clockUnixMillis);
    // The header travels with the metadata, so that cannot be left out as the reference does.
    Supplier<ReferenceOrigin> shownOrigin =
        !map.equals(MapState.NONE) ? () -> ReferenceOrigin.NONE : origin;
    StorageResponse response =
        new StorageReads(visible, limits, missing, isOverdue, shownOrigin, gcHorizonSeconds)
            .answer(read, requested, now);
    if (header.isEmpty()
        || !(response instanceof StorageResponse.Succeeded(var answer, var metadata))) {
      return response;
    }
    Optional<StoredRecord> latest =
        map.ttl().isEmpty() || hasExpired ? header : rereadHeader(read, map).or(() -> header);
    if (metadata.isEmpty()) {
      return StorageResponse.of(
          MapState.of(latest)
              .ttl()
              .map(ttl -> FieldAnswers.under(ttl, hasExpired, valueVersionOf(read), answer))
              .orElse(answer));
    }
    var underHeader = new ReplicaMetadata.UnderMapHeader(metadata.get(), latest.orElseThrow());
    return new StorageResponse.Succeeded(
        answer,
        Optional.of(
            hasExpired ? new ReplicaMetadata.UnderExpiredMapHeader(underHeader) : underHeader));
  }

  /**
   * Returns the current header if it still has a TTL, and hides the same fields. An update may have
   * written a field since the first read, and only its header says that this field expires.
   */
  private Optional<StoredRecord> rereadHeader(Operation.Read read, MapState first) {
    Optional<StoredRecord> header =
        records.read(MapHeader.keyOf(new MapKey(read.namespace(), read.key())));
    MapState map = MapState.of(header);
    return header.filter(unused ->
        map.ttl().isPresent() && map.header().clearedAt().equals(first.header().clearedAt()));
  }

  private RecordVersion valueVersionOf(Operation.Read read) {
    return read instanceof Operation.RecordRead field
        ? records
            .readHeader(field.recordKey())
            .map(RecordHeader::payloadVersion)
            .orElse(RecordVersion.NONE)
        : RecordVersion.NONE;
  }

  /**
   * Answers a read.
   *
   * @param requested the metadata that the coordinator wants besides the plain answer. It also sets
   *     the time, so that all replicas agree on what has expired
   * @param clockUnixSeconds the time that decides expiry if no metadata is requested
   */
  public StorageResponse answer(
      Operation.Read read, Optional<RequestTrailer.Read> requested, long clockUnixSeconds) {
    if (isShardMissing(read)) {
      return StorageResponse.of(Refusal.refilling());
    }
    long now = requested.map(RequestTrailer.Read::nowUnixSeconds).orElse(clockUnixSeconds);
    Optional<RequestTrailer.Read> metadataToSend =
        !mayLackTombstones(read, now) || hasLaterTtlChange(read, now)
            ? requested
            : Optional.empty();
    boolean wantsRetained =
        metadataToSend.isPresent() && metadataToSend.get().scope() == Scope.RETAINED;
    if (requested.isEmpty()
        && read instanceof Operation.HScan scan
        && limits.maxWholeEntries() > 0) {
      MapPage whole = readWholePage(scan, now);
      if (!WholePages.isCut(scan, whole) && WholePages.fitsFrame(whole)) {
        return StorageResponse.of(new Answer.Page(whole));
      }
    }
    if (!wantsRetained) {
      return answer(read, metadataToSend, now, now);
    }
    StorageResponse.Succeeded response =
        answer(read, metadataToSend, now, Math.min(now, gcHorizonSeconds.getAsLong()));
    // Read the horizon again, because GC may have advanced during the read.
    long horizonAfterRead = gcHorizonSeconds.getAsLong();
    return horizonAfterRead < now
        ? new StorageResponse.Succeeded(
            response.answer(),
            response
                .metadata()
                .map(retained -> new ReplicaMetadata.Paused(retained, horizonAfterRead)))
        : response;
  }

  private StorageResponse.Succeeded answer(
      Operation.Read read,
      Optional<RequestTrailer.Read> metadataToSend,
      long now,
      long horizonSeconds) {
    Optional<Detail> detail = metadataToSend.map(RequestTrailer.Read::detail);
    Scope scope = metadataToSend.map(RequestTrailer.Read::scope).orElse(Scope.ALL);
    return switch (read) {
      case Operation.Get get -> readRecord(get, detail, scope, now);
      case Operation.GetExp getExp -> readExpiration(getExp, detail, now);
      case Operation.HCard hcard -> count(hcard, detail.isPresent(), scope, now);
      case Operation.HScan hscan when scope == Scope.COUNT -> countNextSegment(hscan, now);
      case Operation.HScan hscan -> readPage(hscan, metadataToSend, now, horizonSeconds);
    };
  }

  private boolean mayLackTombstones(Operation.Read read, long nowUnixSeconds) {
    ReferenceOrigin copied = origin.get();
    return copied.isRecent(nowUnixSeconds) && copied.shards().contains(ShardId.of(read.key()));
  }

  /**
   * Returns whether a live record's expiration is newer than its value. A plain answer has only one
   * version, which would make that value look newer than it is.
   */
  private boolean hasLaterTtlChange(Operation.Read read, long nowUnixSeconds) {
    return read instanceof Operation.RecordRead recordRead
        && records
            .readHeader(recordRead.recordKey())
            .filter(h -> h.isLive(nowUnixSeconds) && !h.payloadVersion().equals(h.version()))
            .isPresent();
  }

  /**
   * Returns whether the database holds every write to the shard of {@code key} that it has
   * acknowledged.
   */
  public boolean isComplete(RecordKey key) {
    return !isShardMissing(new Operation.Get(key));
  }

  private boolean isShardMissing(Operation.Read read) {
    MissingShards missingShards = missing.get();
    return !missingShards.shards().isEmpty()
        && missingShards.shards().contains(ShardId.of(read.key()))
        && !read.namespace().equals(Namespace.OF_NODES);
  }

  private StorageResponse.Succeeded readRecord(
      Operation.RecordRead read, Optional<Detail> detail, Scope scope, long nowUnixSeconds) {
    Optional<StoredRecord> stored = records.read(read.recordKey());
    if (detail.isPresent() && detail.get() != Detail.FULL) {
      ReplicaMetadata headerAndHash =
          new ReplicaMetadata.OfRecord(
              stored.map(StoredRecord::header),
              stored
                  .filter(record -> record.isLive(nowUnixSeconds))
                  .map(record -> ReplicaMetadata.hash(record.payload())));
      return new StorageResponse.Succeeded(
          new Answer.Found(Optional.empty()), Optional.of(headerAndHash));
    }
    Answer answer =
        new Answer.Found(stored.flatMap(record -> LiveRecord.of(record, nowUnixSeconds)));
    if (detail.isEmpty()) {
      return new StorageResponse.Succeeded(answer, Optional.empty());
    }
    ReplicaMetadata metadata =
        new ReplicaMetadata.OfRecord(
            stored.map(StoredRecord::header),
            stored
                .filter(unused -> scope.showsExpiredValues())
                .filter(record -> record.header().kind() == PayloadKind.VALUE)
                .filter(record ->
                    !record.isLive(nowUnixSeconds) || mayLackTombstones(read, nowUnixSeconds))
                .map(record -> record.isLive(nowUnixSeconds) ? Bytes.empty() : record.payload()));
    return new StorageResponse.Succeeded(answer, Optional.of(metadata));
  }

  private StorageResponse.Succeeded readExpiration(
      Operation.RecordRead read, Optional<Detail> detail, long nowUnixSeconds) {
    Optional<RecordHeader> header = records.readHeader(read.recordKey());
    Answer answer =
        new Answer.Expires(
            header.filter(h -> h.isLive(nowUnixSeconds)).map(RecordHeader::expiration));
    return new StorageResponse.Succeeded(
        answer, detail.map(unused -> new ReplicaMetadata.OfRecord(header, Optional.empty())));
  }

  private StorageResponse.Succeeded count(
      Operation.HCard hcard, boolean wantsDigest, Scope scope, long nowUnixSeconds) {
    long maxFields = scope == Scope.COUNT ? limits.maxCounted() : Long.MAX_VALUE;
    FieldCounter counter = new FieldCounter(maxFields, nowUnixSeconds, wantsDigest);
    visit(hcard.mapKey(), Optional.empty(), counter);
    ReplicaMetadata.OfDigest digest = counter.digest();
    return new StorageResponse.Succeeded(
        new Answer.Cardinality(digest.liveCount()),
        wantsDigest ? Optional.of(digest) : Optional.empty());
  }

  /** Counts a later segment of a map, which the coordinator requests as a scan. */
  private StorageResponse.Succeeded countNextSegment(Operation.HScan hscan, long nowUnixSeconds) {
    FieldCounter counter =
        new FieldCounter(limits.maxCounted(), nowUnixSeconds, /* hashes= */ true);
    visit(hscan.mapKey(), hscan.cursor(), counter);
    ReplicaMetadata.OfDigest digest = counter.digest();
    return new StorageResponse.Succeeded(
        new Answer.Page(new MapPage(List.of(), digest.coveredUntil().isPresent())),
        Optional.of(digest));
  }

  private StorageResponse.Succeeded readPage(
      Operation.HScan hscan,
      Optional<RequestTrailer.Read> requested,
      long nowUnixSeconds,
      long horizonSeconds) {
    PageBuilder page =
        new PageBuilder(limits.entriesOf(hscan), limits, nowUnixSeconds, horizonSeconds, requested);
    visit(hscan.mapKey(), hscan.cursor(), page);
    return page.build();
  }

  private MapPage readWholePage(Operation.HScan scan, long now) {
    PageLimits whole = WholePages.limits(limits);
    PageBuilder builder = new PageBuilder(whole.entriesOf(scan), whole, now, now, Optional.empty());
    visit(scan.mapKey(), scan.cursor(), builder);
    return builder.page();
  }

  private void visit(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    records.visitMap(
        map,
        after,
        (field, header, size, payload) ->
            !isOverdue.getAsBoolean() && visitor.visit(field, header, size, payload));
  }
}
