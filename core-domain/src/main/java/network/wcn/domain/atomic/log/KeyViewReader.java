package network.wcn.domain.atomic.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapState;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.FieldWalk;

/**
 * Reads one replica's {@link KeyView}. An instance is used once. {@link KeySelection} defines named
 * records, leading fields and probes.
 */
final class KeyViewReader {

  private final KeySelection selection;
  private final Detail detail;
  private final long unixMillis;
  private final long gcHorizonSeconds;
  private final List<MapEntry> leading = new ArrayList<>();
  private MapState map = MapState.NONE;
  private int deadFieldsLeft;
  private long sizeBytes;

  /**
   * Prepares a read.
   *
   * @param detail {@code FULL} for values, {@code DIGEST} for their digests, and {@code HEADERS}
   *     for the digests of named records only
   * @param maxDeadFields how many deleted or expired fields the scan skips before it gives up
   */
  KeyViewReader(
      KeySelection selection,
      Detail detail,
      long unixMillis,
      long gcHorizonSeconds,
      int maxDeadFields) {
    this.selection = selection;
    this.detail = detail;
    this.unixMillis = unixMillis;
    this.gcHorizonSeconds = gcHorizonSeconds;
    this.deadFieldsLeft = maxDeadFields;
  }

  /** Returns the view, or empty if it has more than {@code maxBytes}. */
  Optional<KeyView> read(RecordReader records, long maxBytes) {
    Optional<StoredRecord> header =
        records
            .read(MapHeader.keyOf(selection.key()))
            .map(stored -> KeyView.afterGc(stored, unixMillis));
    MapHeader storedHeader = MapHeader.of(header);
    FieldWalk walk =
        new FieldWalk(
            header,
            unixMillis,
            gcHorizonSeconds,
            this::addLeading,
            unused -> --deadFieldsLeft >= 0,
            (unused, isLive) -> !isLive);
    map = walk.map();
    List<Optional<StoredRecord>> named = new ArrayList<>();
    long lastExpiredMillis = 0;
    boolean hasLiveField = false;
    for (RecordKey key : selection.named()) {
      Optional<StoredRecord> found =
          selection.hasValues() ? records.read(key) : records.readHeader(key).map(StoredRecord::of);
      if (key instanceof RecordKey.Field) {
        found = storedHeader.appliedTo(found);
        hasLiveField |= found.filter(field -> map.shows(field.header(), unixMillis)).isPresent();
      }
      if (found.filter(record -> KeyView.isExpiredValue(record.header(), unixMillis)).isPresent()) {
        lastExpiredMillis =
            Math.max(lastExpiredMillis, found.orElseThrow().header().expiration().unixMillis());
      }
      named.add(found.map(record -> KeyView.inView(record, unixMillis, this::valueOrDigest)));
      if (sizeBytes > maxBytes) {
        return Optional.empty();
      }
    }
    KeyView.End end = KeyView.End.ENOUGH;
    DeadFields dead = DeadFields.NONE;
    if (selection.leadingCount() > 0 || (selection.probes() && !hasLiveField)) {
      records.visitMap(selection.key(), Optional.empty(), walk);
      end =
          deadFieldsLeft < 0
              ? KeyView.End.GAVE_UP
              : (walk.isStopped() ? KeyView.End.ENOUGH : KeyView.End.END_OF_MAP);
      // A scan that gave up does not claim that any field is absent.
      dead = end == KeyView.End.GAVE_UP ? dead : walk.dead();
    }
    KeyView view =
        new KeyView(
            header,
            named,
            leading,
            end,
            dead,
            walk.hasExpiredFields(),
            Math.max(lastExpiredMillis, walk.lastExpiredMillis()));
    return Optional.of(view).filter(unused -> Math.max(sizeBytes, view.sizeBytes()) <= maxBytes);
  }

  private Bytes valueOrDigest(Bytes value) {
    // Digests count with the size of their values, which the coordinator may have to read.
    sizeBytes += detail == Detail.HEADERS ? 0 : value.size();
    return detail == Detail.FULL || !selection.hasValues() ? value : KeySnapshot.digestOf(value);
  }

  private boolean addLeading(Bytes field, RecordHeader header, int size, Supplier<Bytes> payload) {
    boolean hasValue = selection.hasValues() && !selection.probes() && detail != Detail.HEADERS;
    Bytes value = hasValue ? valueOrDigest(payload.get()) : Bytes.empty();
    sizeBytes += field.size();
    leading.add(
        new MapEntry(
            field, new LiveRecord(value, map.atomicExpirationOf(header), header.version())));
    return leading.size() < selection.leadingCount() && sizeBytes <= RequestLimits.MAX_RECORD_BYTES;
  }
}
