package network.wcn.domain.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapState;
import network.wcn.domain.map.MapType;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;

/**
 * The records of a {@link KeySelection} as a replica, or a quorum of replicas, holds them. A view
 * is made for a time that the coordinator guesses, and serves for any time from {@code
 * lastExpiredMillis} on.
 *
 * @param header the stored {@link MapHeader}, whose delete has been applied to the fields
 * @param named one for each of {@link KeySelection#named}, including tombstones and expired
 *     records. Only live records have a payload
 * @param leading the first live fields, with {@linkplain MapState#atomicExpirationOf their own or
 *     inherited} expirations
 * @param dead the fields that the scan has skipped
 * @param hasExpiredFields whether some of those are values whose own TTL has passed
 * @param lastExpiredMillis the latest expiration that this view takes to have passed; 0 for none
 */
public record KeyView(
    Optional<StoredRecord> header,
    List<Optional<StoredRecord>> named,
    List<MapEntry> leading,
    End end,
    DeadFields dead,
    boolean hasExpiredFields,
    long lastExpiredMillis) {
  /** This many records count as part of a response's fixed overhead. */
  private static final int RECORDS_IN_FIXED_OVERHEAD = 3;

  /** Why the scan for leading fields has ended. */
  public enum End {
    /** The scan has found as many as were wanted, which may be none. */
    ENOUGH,
    /** The map has no further live field. */
    END_OF_MAP,
    /** The scan has skipped too many deleted or expired fields. */
    GAVE_UP
  }

  public KeyView {
    named = List.copyOf(named);
    leading = List.copyOf(leading);
  }

  /** Returns a record as it is after any GC that a replica may have run by the given time. */
  public static StoredRecord afterGc(StoredRecord stored, long unixMillis) {
    RecordHeader header =
        stored
            .header()
            .withoutExpiredPayload(
                Math.max(0, unixMillis / 1_000 - Retention.PAYLOAD_GRACE_SECONDS));
    return header.kind() == PayloadKind.VALUE ? stored : StoredRecord.of(header);
  }

  /** Returns a named record as a view has it: with a payload only if it is live. */
  public static StoredRecord inView(
      StoredRecord stored, long unixMillis, UnaryOperator<Bytes> valueMapper) {
    return stored.header().isLiveAtMillis(unixMillis)
        ? new StoredRecord(stored.header(), valueMapper.apply(stored.payload()))
        : afterGc(StoredRecord.of(stored.header()), unixMillis);
  }

  /** Returns this view of {@code selection} with digests in place of its values. */
  public KeyView digest(KeySelection selection, long viewUnixMillis) {
    if (!selection.hasValues()) {
      return this;
    }
    return new KeyView(
        header,
        named.stream()
            .map(record -> record.map(stored -> digestOf(stored, viewUnixMillis)))
            .toList(),
        selection.probes() ? leading : leading.stream().map(KeyView::digestOf).toList(),
        end,
        dead,
        hasExpiredFields,
        lastExpiredMillis);
  }

  private static StoredRecord digestOf(StoredRecord record, long viewUnixMillis) {
    return record.header().isLiveAtMillis(viewUnixMillis)
        ? new StoredRecord(record.header(), KeySnapshot.digestOf(record.payload()))
        : record;
  }

  private static MapEntry digestOf(MapEntry entry) {
    LiveRecord record = entry.record();
    return new MapEntry(
        entry.field(),
        new LiveRecord(
            KeySnapshot.digestOf(record.value()), record.expiration(), record.version()));
  }

  /** Returns whether the two replicas are identical in the selected records. */
  public boolean agreesWith(KeyView other) {
    return named.equals(other.named) && hasLeadingOf(other);
  }

  /** Returns whether the scan for leading fields has the same result in {@code other}. */
  public boolean hasLeadingOf(KeyView other) {
    return header.equals(other.header)
        && leading.equals(other.leading)
        && end == other.end
        && dead.agreesWith(other.dead);
  }

  /** Returns whether this view has all that {@code selection} needs. */
  public boolean covers(KeySelection selection) {
    return named.size() == 1 + selection.fields().size()
        && (end != End.GAVE_UP || selection.probes());
  }

  /** Returns the map's state at the given time. */
  public MapState mapAt(long unixMillis) {
    MapState stored = MapState.of(header).at(unixMillis);
    return header.isEmpty() || header.get().header().isLiveAtMillis(unixMillis)
        ? stored
        : new MapState(
            new MapHeader(MapType.HASH, Expiration.NEVER, stored.header().clearedAt()),
            Optional.empty(),
            MapState.Purge.DONE);
  }

  /** Returns whether the map or a named record has expired, and is not deleted yet. */
  public boolean hasExpiredRecordAt(long unixMillis) {
    return MapState.of(header).hasExpired(unixMillis)
        || named.stream()
            .flatMap(Optional::stream)
            .anyMatch(record -> isExpiredValue(record.header(), unixMillis));
  }

  /** Returns whether the map is empty only because the TTLs of its last fields have passed. */
  public boolean hasOnlyExpiredFields() {
    return hasExpiredFields && leading.isEmpty() && end == End.END_OF_MAP;
  }

  /** Returns whether a record is a value whose own TTL has passed. */
  public static boolean isExpiredValue(RecordHeader record, long unixMillis) {
    return record.kind() == PayloadKind.VALUE && record.expiration().isPastAtMillis(unixMillis);
  }

  /** Returns the latest expiration in this view that has passed at the given time, or 0. */
  public long lastExpiredAt(long unixMillis) {
    return expirations()
        .filter(millis -> millis <= unixMillis)
        .reduce(lastExpiredMillis, Math::max);
  }

  /** Returns whether anything expires after the first time, and no later than the second. */
  public boolean expiresWithin(long afterMillis, long untilMillis) {
    return afterMillis < untilMillis
        && expirations().anyMatch(millis -> millis > afterMillis && millis <= untilMillis);
  }

  private LongStream expirations() {
    LongStream.Builder all = LongStream.builder();
    MapState.of(header).ttl().ifPresent(ttl -> all.add(ttl.expiration().unixMillis()));
    for (Optional<StoredRecord> record : named) {
      if (record.isPresent() && record.get().header().kind() == PayloadKind.VALUE) {
        all.add(record.get().header().expiration().unixMillis());
      }
    }
    leading.forEach(entry -> all.add(entry.record().expiration().unixMillis()));
    return all.build();
  }

  /** Returns what a client sees at the given time. */
  public KeySnapshot snapshotAt(long unixMillis) {
    MapState map = mapAt(unixMillis);
    List<Optional<LiveRecord>> live = new ArrayList<>(named.size());
    for (Optional<StoredRecord> record : named) {
      // The first one is the single record.
      MapState state = live.isEmpty() ? MapState.NONE : map;
      live.add(
          record
              .filter(stored -> state.shows(stored.header(), unixMillis))
              .map(stored ->
                  new LiveRecord(
                      stored.payload(),
                      state.atomicExpirationOf(stored.header()),
                      stored.header().version())));
    }
    List<MapEntry> entries = new ArrayList<>(leading);
    if (isLeadingOutdatedAt(unixMillis)) {
      entries.clear();
    }
    // A header that has been deleted still rules out a TTL note.
    MapHeader shown = header.isPresent() ? map.forClients() : MapHeader.NONE;
    return new KeySnapshot(unixMillis, shown, live, entries, end == End.END_OF_MAP).at(unixMillis);
  }

  /**
   * Returns whether the map's TTL has passed since the view was made, which may hide leading
   * fields.
   */
  public boolean isLeadingOutdatedAt(long unixMillis) {
    return !leading.isEmpty()
        && MapState.of(header)
            .ttl()
            .filter(ttl -> ttl.hasPassed(unixMillis) && !ttl.hasPassed(lastExpiredMillis))
            .isPresent();
  }

  /** Returns the approximate size of a response with this view, without its fixed overhead. */
  public long sizeBytes() {
    long size =
        Math.max(0L, named.size() + leading.size() - RECORDS_IN_FIXED_OVERHEAD)
            * KeySelection.FIELD_OVERHEAD_BYTES;
    for (Optional<StoredRecord> record : named) {
      size += record.map(stored -> stored.payload().size()).orElse(0);
    }
    for (MapEntry entry : leading) {
      size += entry.field().size() + entry.record().value().size();
    }
    return size;
  }

  /** Returns whether this view tells what is live at the given time. */
  public boolean servesAt(long unixMillis) {
    return lastExpiredMillis <= unixMillis && !isLeadingOutdatedAt(unixMillis);
  }
}
