package network.wcn.domain.replication.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredField;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.MapSummary;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.index.FieldRun;

/**
 * Builds a database's answer to a request for the next fields of a map, or for their number.
 *
 * <p>A page ends before the first live field that does not fit, so replicas with the same live
 * fields end it at the same one. It ends earlier only if it lists many dead fields.
 */
final class PageBuilder {
  private final RequestTrailer.Page wanted;
  private final long maxCount;
  private final PageLimits limits;
  private final FieldWalk walk;
  private final List<MapEntry> entries = new ArrayList<>();
  private final List<StoredField> listedDead = new ArrayList<>(0);
  private long count;
  private long bytes;
  private long hash;
  private long liveSum;
  private Optional<Bytes> last = Optional.empty();

  /** Begins a page of at most {@code maxCount} live fields. */
  PageBuilder(
      RequestTrailer.Page wanted,
      long maxCount,
      PageLimits limits,
      Optional<StoredRecord> header,
      long unixMillis,
      long gcHorizonSeconds) {
    this.wanted = wanted;
    this.maxCount = maxCount;
    this.limits = limits;
    this.walk =
        new FieldWalk(
            header, unixMillis, gcHorizonSeconds, this::addLive, this::addDead, this::addRun);
  }

  FieldWalk walk() {
    return walk;
  }

  private boolean addLive(
      Bytes field, RecordHeader header, int valueBytes, Supplier<Bytes> payload) {
    boolean usesValue = !wanted.isCount() && wanted.detail() != Detail.HEADERS;
    if (count == maxCount || !(wanted.isCount() || reserve(field, usesValue ? valueBytes : 0))) {
      return false;
    }
    count++;
    last = Optional.of(field);
    Bytes value = usesValue ? payload.get() : Bytes.empty();
    long ofVersion = MapSummary.hashOf(field, header.version());
    liveSum += ofVersion;
    hash += MapSummary.pageHashOf(ofVersion, header, value);
    if (wanted.detail() != Detail.DIGEST) {
      Expiration expiration =
          wanted.viewUnixMillis().isPresent()
              ? walk.map().atomicExpirationOf(header)
              : walk.map().plainExpirationOf(header);
      entries.add(new MapEntry(field, new LiveRecord(value, expiration, header.version())));
    }
    return true;
  }

  private boolean addRun(FieldRun run, boolean isLive) {
    if (wanted.listsDead()) {
      return false;
    }
    if (!isLive) {
      return true;
    }
    if (!wanted.isCount()
        || wanted.detail() != Detail.DIGEST
        || count + run.liveCount() > maxCount) {
      return false;
    }
    count += run.liveCount();
    last = run.lastLive();
    liveSum += run.versionSum();
    hash += run.countHash();
    return true;
  }

  private boolean addDead(StoredField field) {
    if (!wanted.listsDead()) {
      return true;
    }
    if (listedDead.size() == limits.maxEntries() || !reserve(field.name(), 0)) {
      return false;
    }
    last = Optional.of(field.name());
    listedDead.add(field);
    return true;
  }

  /** Returns whether a field fits. The first one always does. */
  private boolean reserve(Bytes field, int valueBytes) {
    bytes += (long) field.size() + valueBytes;
    return last.isEmpty() || bytes <= limits.maxBytes();
  }

  MapPage page() {
    return new MapPage(entries, walk.isStopped());
  }

  ReplicaMetadata.OfPage digest() {
    return new ReplicaMetadata.OfPage(
        count,
        hash + walk.headerHash(),
        walk.isStopped() ? last : Optional.empty(),
        walk.dead(),
        listedDead,
        liveSum);
  }
}
