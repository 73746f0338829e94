package network.wcn.domain.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.StoredRecord;

/**
 * The records of a {@link KeySelection} as a replica, or a quorum of replicas, holds them. The
 * expiry of named records is evaluated in whole seconds, so that clock skew does not make the views
 * differ.
 *
 * @param header the stored {@link MapHeader}, whose delete has been applied to the fields
 * @param named one for each of {@link KeySelection#named}, including tombstones and expired
 *     records. Only live records have a payload
 * @param leading the first live fields
 * @param skippedHash covers the fields that the scan has skipped although they may be live
 *     elsewhere. Its lower half covers those of which this replica has only the expiration, and
 *     those that {@linkplain #JUST_EXPIRED_SECONDS have just expired} or that a pending update may
 *     renew. Its upper half covers the other deleted and expired fields, because a failed delete
 *     may have reached only this replica. A half is 0 if there are none
 */
public record KeyView(
    Optional<StoredRecord> header,
    List<Optional<StoredRecord>> named,
    List<MapEntry> leading,
    End end,
    long skippedHash) {
  /**
   * A record that has expired so recently can still be live for a replica whose clock is behind, or
   * for a pending update. No coordinator works on an update for longer, because it times out.
   */
  public static final long JUST_EXPIRED_SECONDS = 10;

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

  /**
   * Returns a record in the form in which views compare it at the given second: absent if GC may
   * purge it, and without a payload unless it is live.
   */
  public static Optional<StoredRecord> normalized(
      Optional<StoredRecord> stored, long unixSeconds, UnaryOperator<Bytes> valueMapper) {
    return stored
        .filter(record -> record.header().isRemembered(unixSeconds))
        .map(record ->
            record.isLive(unixSeconds)
                ? new StoredRecord(record.header(), valueMapper.apply(record.payload()))
                : new StoredRecord(
                    record.header().withoutExpiredPayload(unixSeconds), Bytes.empty()));
  }

  /** Joins the halves of a {@link #skippedHash()}. */
  public static long skippedHash(int deadHash, int renewableHash) {
    return ((long) deadHash << Integer.SIZE) | Integer.toUnsignedLong(renewableHash);
  }

  /** Returns whether the scan has skipped a field that a pending update may renew. */
  public boolean hasSkippedRenewable() {
    return (int) skippedHash != 0;
  }

  /** Returns this view of {@code selection} with digests in place of its values. */
  public KeyView digest(KeySelection selection) {
    if (!selection.hasValues()) {
      return this;
    }
    return new KeyView(
        header,
        named.stream().map(record -> record.map(KeyView::digestOf)).toList(),
        selection.probes() ? leading : leading.stream().map(KeyView::digestOf).toList(),
        end,
        skippedHash);
  }

  private static StoredRecord digestOf(StoredRecord record) {
    return record.header().kind() == PayloadKind.VALUE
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

  /** Returns whether the scan for leading fields has the same result in {@code other}. */
  public boolean hasLeadingOf(KeyView other) {
    return leading.equals(other.leading) && end == other.end && skippedHash == other.skippedHash;
  }

  /** Returns whether this view has all that {@code selection} needs. */
  public boolean covers(KeySelection selection) {
    return named.size() == 1 + selection.fields().size()
        && (end != End.GAVE_UP || selection.probes());
  }

  /** Returns the records that are live at the view's second; see {@link KeySnapshot#at}. */
  public KeySnapshot snapshot(long unixSeconds) {
    return snapshotAt(unixSeconds * 1_000);
  }

  /** Returns what a client sees at a time that is not before the view's. */
  public KeySnapshot snapshotAt(long unixMillis) {
    MapState stored = MapState.of(header);
    MapState map = stored.at(unixMillis);
    Predicate<LiveRecord> isLeft =
        field -> !stored.hasExpiredField(field.version(), field.expiration(), unixMillis);
    List<Optional<LiveRecord>> live = new ArrayList<>(named.size());
    for (Optional<StoredRecord> record : named) {
      boolean isUnderTtl = !live.isEmpty() && stored.ttl().isPresent();
      live.add(
          record.flatMap(each ->
              isUnderTtl
                  ? LiveRecord.of(map.header().appliedTo(each), unixMillis / 1_000)
                      .filter(isLeft)
                      .map(field -> shown(map, field))
                  : LiveRecord.of(each, unixMillis / 1_000)));
    }

    List<MapEntry> entries = new ArrayList<>(leading.size());
    for (MapEntry entry : leading) {
      LiveRecord field = entry.record();
      if (isLeft.test(field)) {
        entries.add(new MapEntry(entry.field(), shown(map, field)));
      }
    }
    // A header that has been deleted still rules out a TTL note.
    MapHeader shown = header.isPresent() ? map.forClients() : MapHeader.NONE;
    return new KeySnapshot(unixMillis, shown, live, entries, end == End.END_OF_MAP).at(unixMillis);
  }

  private static LiveRecord shown(MapState map, LiveRecord field) {
    return map.ttl()
        .map(ttl ->
            new LiveRecord(
                field.value(),
                ttl.ownOrInherited(field.version(), field.expiration()),
                field.version()))
        .orElse(field);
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
}
