package network.wcn.domain.replication.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageResponse;
import org.jspecify.annotations.Nullable;

/**
 * Builds a database's answer to a request for the next fields of a map.
 *
 * <p>A page ends before the first live field that does not fit. After many deleted or expired
 * fields it ends earlier; then {@code hasNext} is true, and the coordinator looks further. Replicas
 * that hold the same records end a page at the same field.
 */
final class PageBuilder implements FieldVisitor {
  private final int maxLiveCount;
  private final PageLimits limits;
  private final long nowUnixSeconds;
  private final long gcHorizonSeconds;
  private final @Nullable Detail detail;
  private final Scope scope;

  private final List<MapEntry> entries = new ArrayList<>();
  private final List<ReplicaMetadata.FieldHeader> headers = new ArrayList<>();
  private final RecordHasher digest = new RecordHasher();
  private long bytes;
  private int liveCount;
  private int deadCount;
  private @Nullable Bytes lastField;
  private boolean isTruncated;
  private boolean endsAtDeadField;

  /**
   * Begins a page.
   *
   * @param maxLiveCount the maximum number of live entries
   * @param gcHorizonSeconds the GC horizon: deleted and expired fields are included if they had to
   *     be retained at that time
   * @param requested the metadata that the coordinator has requested; empty for a plain request
   */
  PageBuilder(
      int maxLiveCount,
      PageLimits limits,
      long nowUnixSeconds,
      long gcHorizonSeconds,
      Optional<RequestTrailer.Read> requested) {
    this.maxLiveCount = maxLiveCount;
    this.limits = limits;
    this.nowUnixSeconds = nowUnixSeconds;
    this.gcHorizonSeconds = gcHorizonSeconds;
    this.detail = requested.map(RequestTrailer.Read::detail).orElse(null);
    this.scope = requested.map(RequestTrailer.Read::scope).orElse(Scope.ALL);
  }

  @Override
  public boolean visit(
      Bytes field, RecordHeader header, int payloadSizeBytes, Supplier<Bytes> payload) {
    boolean alive = header.isLive(nowUnixSeconds);
    if (!alive && (detail == null || !header.isRemembered(gcHorizonSeconds))) {
      return true;
    }
    long size = (long) field.size() + (alive || scope.showsExpiredValues() ? payloadSizeBytes : 0);
    boolean exceedsMaxBytes = liveCount + deadCount > 0 && bytes + size > limits.maxBytes();
    if (exceedsMaxBytes
        || (alive && liveCount == maxLiveCount)
        || (!alive && deadCount == limits.maxEntries())) {
      isTruncated = true;
      endsAtDeadField = !alive && scope == Scope.LIVE;
      return false;
    }
    bytes += size;
    lastField = field;
    if (alive) {
      liveCount++;
    } else {
      deadCount++;
    }
    addField(field, header, alive, payload);
    return true;
  }

  private void addField(Bytes field, RecordHeader header, boolean alive, Supplier<Bytes> payload) {
    boolean includesValues = detail == null || detail == Detail.FULL;
    if (alive && includesValues) {
      entries.add(
          new MapEntry(
              field, new LiveRecord(payload.get(), header.expiration(), header.version())));
    }
    if (detail == Detail.DIGEST) {
      digest.add(field, header, alive ? payload.get() : Bytes.empty(), nowUnixSeconds);
    } else if (detail != null) {
      boolean includesExpiredValue =
          includesValues
              && !alive
              && scope.showsExpiredValues()
              && header.kind() == PayloadKind.VALUE;
      headers.add(
          new ReplicaMetadata.FieldHeader(
              field, header, includesExpiredValue ? Optional.of(payload.get()) : Optional.empty()));
    }
  }

  MapPage page() {
    return new MapPage(entries, isTruncated);
  }

  StorageResponse.Succeeded build() {
    Answer answer = new Answer.Page(page());
    if (detail == null) {
      return new StorageResponse.Succeeded(answer, Optional.empty());
    }
    Optional<Bytes> until = isTruncated ? Optional.ofNullable(lastField) : Optional.empty();
    ReplicaMetadata metadata =
        detail == Detail.DIGEST
            ? new ReplicaMetadata.OfDigest(liveCount, digest.value(), until, endsAtDeadField)
            : new ReplicaMetadata.OfPage(headers, endsAtDeadField);
    return new StorageResponse.Succeeded(answer, Optional.of(metadata));
  }
}
