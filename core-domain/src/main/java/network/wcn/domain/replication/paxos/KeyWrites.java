package network.wcn.domain.replication.paxos;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.HeaderTtl;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;

/**
 * Collects the records that one atomic update writes, and gives them their versions. An instance is
 * used once.
 *
 * <p>The invariant is that a field is stored for at least as long as it is visible. So GC, repair
 * and backups can treat each record alone, and a header only ever hides fields.
 *
 * @see "docs/internals/map-ttls.md"
 */
public final class KeyWrites {
  /**
   * How far a tombstone that cancels failed writes is backdated. Clients correct their clocks if
   * those are half a second off, so a later plain write wins.
   */
  private static final long CANCELLING_LAG_MICROS = 1_000_000;

  private final MapKey key;
  private final KeyView view;
  private final List<RecordKey> named;
  private final RecordVersion requested;
  private final long nowUnixMillis;

  /** The map before this update. If it has expired, this update makes that final. */
  private final MapState before;

  private final Map<RecordKey, StoredRecord> writes = new LinkedHashMap<>();
  private MapState map;

  /** New values of fields must exceed this version, or a delete of the map would apply to them. */
  private RecordVersion floor;

  private boolean writesHeader;
  private Expiration replacedTtl = Expiration.NEVER;

  /**
   * Begins an update that writes nothing.
   *
   * @param view the records of {@code selection}
   * @param requested the time of the request
   */
  public KeyWrites(
      KeySelection selection, KeyView view, RecordVersion requested, long nowUnixMillis) {
    this.key = selection.key();
    this.view = view;
    this.named = selection.named();
    this.requested = requested;
    this.nowUnixMillis = nowUnixMillis;
    this.before = MapState.of(view.header()).at(nowUnixMillis);
    this.map = before;
    this.floor = before.header().clearedAt();
  }

  /**
   * Stores the header in the current format.
   *
   * @param copiedTtl a TTL that only the fields have, as copies; not explicit if there is none
   */
  public void convert(Expiration copiedTtl, ScannedFields found) {
    if (copiedTtl.isExplicit()) {
      HeaderTtl ttl = new HeaderTtl(copiedTtl, above(found.highest()), /* hasCopies= */ true);
      map = new MapState(withExpiration(copiedTtl), Optional.of(ttl), map.purge());
    }
    writesHeader = true;
  }

  /** Changes the header for a map that has become empty, or whose fields are all edited. */
  void editHeader(KeyChange.HeaderEdit edit) {
    map =
        new MapState(
            new MapHeader(edit.isSet(), edit.expiration(), map.header().clearedAt()),
            Optional.empty(),
            map.purge());
    writesHeader = true;
  }

  /**
   * Deletes all fields: by tombstones if they fit into this update, and otherwise by the header.
   *
   * <p>A plain write may have arrived between the view and the scan. It must stay if it would have
   * changed what the update has read, so the view decides wherever it knows a field.
   */
  void clear(KeyChange.HeaderEdit edit, ScannedFields found) {
    floor = above(found.highest());
    boolean isWholeMapRead = view.end() == KeyView.End.END_OF_MAP;
    boolean usesHeader = found.hasMoreNames() && !isWholeMapRead;
    if (!usesHeader) {
      List<Bytes> names =
          isWholeMapRead ? view.leading().stream().map(MapEntry::field).toList() : found.names();
      names.forEach(name -> writes.put(key.field(name), StoredRecord.tombstone(floor)));
      // Index 0 is the single record.
      for (int i = 1; i < named.size(); i++) {
        Optional<StoredRecord> read = view.named().get(i);
        writes.replace(
            named.get(i), belowDelayedWrites(tombstoneFor(read), read, RecordVersion.NONE));
      }
    }
    map =
        new MapState(
            new MapHeader(
                edit.isSet(), edit.expiration(), usesHeader ? floor : map.header().clearedAt()),
            edit.replacedExpiration().flatMap(unused -> ttlOf(edit.expiration(), floor)),
            usesHeader ? MapState.Purge.PENDING : map.purge());
    writesHeader = true;
  }

  /** Changes the map's TTL, or removes it, given all fields whose stored expirations do not fit. */
  void expire(KeyChange.HeaderEdit edit, ScannedFields found) {
    // The header of a set has to outlive the members that prepareExpire has extended.
    Expiration ofHeader =
        edit.isSet() && edit.expiration().isDefault()
            ? withMargin(edit.expiration())
            : edit.expiration();
    map =
        new MapState(
            new MapHeader(edit.isSet(), ofHeader, map.header().clearedAt()),
            ttlOf(edit.expiration(), above(found.highest())),
            map.purge());
    replacedTtl = edit.replacedExpiration().orElseThrow();
    extend(found, unused -> edit.expiration().isExplicit() ? Expiration.NEVER : edit.expiration());
    writesHeader = true;
  }

  /**
   * Extends some fields ahead of a TTL change that has too many for one update. If the map has a
   * TTL, that still ends them.
   */
  void prepareExpire(KeyChange.HeaderEdit edit, ScannedFields found) {
    Expiration current = edit.replacedExpiration().orElseThrow();
    MapHeader old = map.header();
    Expiration later = withMargin(edit.expiration());
    if (current.isExplicit()) {
      boolean hasCopies = map.ttl().map(HeaderTtl::hasCopies).orElse(true);
      map =
          new MapState(
              withExpiration(current),
              Optional.of(new HeaderTtl(current, above(floor), hasCopies)),
              map.purge());
    } else if (old.isSet() && old.expiration().compareTo(edit.expiration()) < 0) {
      // The header of a set has to outlive its members, also those that a retry extends.
      map = new MapState(withExpiration(withMargin(later)), map.ttl(), map.purge());
    }
    extend(
        found,
        stored -> {
          if (!edit.expiration().isExplicit()) {
            return later;
          }
          return current.isExplicit()
              ? Expiration.NEVER
              : Collections.max(List.of(stored, later.withDetail(stored.detail())));
        });
  }

  private static Expiration withMargin(Expiration expiration) {
    return Expiration.ofDefault(
        Math.min(
            expiration.unixSeconds() + FieldFilter.RETRY_MARGIN_SECONDS,
            Expiration.NEVER.unixSeconds()));
  }

  private MapHeader withExpiration(Expiration expiration) {
    MapHeader old = map.header();
    return new MapHeader(old.isSet(), expiration, old.clearedAt());
  }

  /** Replaces fields that the header hides by tombstones. */
  void purge(ScannedFields found, boolean isLast) {
    forEach(
        found,
        (field, stored) -> {
          if (stored.stream()
              .noneMatch(record ->
                  record.header().payloadVersion().isAfter(before.header().clearedAt()))) {
            writes.put(field, tombstoneFor(stored));
          } else {
            // A stale replica may have no room for the new value, and would report the old again.
            writes.put(field, StoredRecord.tombstone(before.header().clearedAt()));
          }
        });
    if (isLast) {
      map = new MapState(map.header(), map.ttl(), MapState.Purge.DONE);
    }
  }

  private void extend(ScannedFields found, UnaryOperator<Expiration> extended) {
    forEach(
        found,
        (field, stored) -> {
          Optional<Expiration> live =
              stored
                  .map(StoredRecord::header)
                  .filter(header -> header.kind() == PayloadKind.VALUE)
                  .map(RecordHeader::expiration)
                  .filter(expiration -> expiration.unixMillis() > nowUnixMillis);
          if (live.isEmpty()) {
            // A stale replica has a copy that would look live once the header has changed.
            writes.put(field, tombstoneFor(stored));
          } else if (found.filter().followsMap(live.get())) {
            put(
                field,
                StoredRecord.bareExpiration(
                    extended.apply(live.get()), versionAfter(stored, before.header().clearedAt())));
          } else {
            // Repeat the field's own TTL, or a stale replica would report the field again.
            writes.put(
                field,
                StoredRecord.bareExpiration(live.get(), stored.orElseThrow().header().version()));
          }
        });
  }

  private StoredRecord tombstoneFor(Optional<StoredRecord> stored) {
    return StoredRecord.tombstone(versionAfter(stored, RecordVersion.NONE));
  }

  private void forEach(ScannedFields found, BiConsumer<RecordKey, Optional<StoredRecord>> action) {
    Set<Bytes> names = new HashSet<>(found.names());
    for (int i = 0; i < named.size(); i++) {
      if (named.get(i) instanceof RecordKey.Field field && names.contains(field.field())) {
        action.accept(field, before.header().appliedTo(view.named().get(i)));
      }
    }
  }

  private static Optional<HeaderTtl> ttlOf(Expiration expiration, RecordVersion covers) {
    return Optional.of(new HeaderTtl(expiration, covers, /* hasCopies= */ false))
        .filter(unused -> expiration.isExplicit());
  }

  /**
   * Deletes a single record that has just expired, which a slower clock would show beside the new
   * fields.
   */
  void deleteJustExpiredSingle() {
    boolean hasJustExpired =
        view.named()
            .getFirst()
            .map(single -> nowUnixMillis - single.header().expiration().unixMillis())
            .filter(millis -> millis >= 0 && millis < KeyView.JUST_EXPIRED_SECONDS * 1_000)
            .isPresent();
    if (hasJustExpired) {
      edit(0, new KeyChange.Delete(/* cancelsFailedWrites= */ false));
    }
  }

  /** Applies an edit to the record with this index in the selection. */
  public void edit(int index, KeyChange.Edit edit) {
    RecordKey record = named.get(index);
    Optional<StoredRecord> current = view.named().get(index);
    RecordVersion recordFloor = record instanceof RecordKey.Field ? floor : RecordVersion.NONE;
    RecordVersion next = versionAfter(current, recordFloor);
    put(
        record,
        switch (edit) {
          case KeyChange.Expire(Expiration expiration) ->
              StoredRecord.bareExpiration(toStore(record, expiration), next);
          case KeyChange.Delete(boolean cancelsFailedWrites) when cancelsFailedWrites ->
              StoredRecord.tombstone(
                  new RecordVersion(
                      Math.max(next.micros(), requested.micros() - CANCELLING_LAG_MICROS)));
          case KeyChange.Delete unused ->
              belowDelayedWrites(StoredRecord.tombstone(next), current, recordFloor);
          case KeyChange.Put(Bytes value, Expiration expiration) ->
              belowDelayedWrites(
                  StoredRecord.value(value, toStore(record, expiration), next),
                  current,
                  recordFloor);
        });
  }

  private Expiration toStore(RecordKey record, Expiration wanted) {
    boolean followsMap =
        record instanceof RecordKey.Field
            && map.ttl().filter(ttl -> ttl.isInherited(wanted)).isPresent();
    return followsMap ? Expiration.NEVER : wanted;
  }

  private void put(RecordKey record, StoredRecord write) {
    writes.put(record, write);
    if (record instanceof RecordKey.Field
        && write.header().kind() != PayloadKind.TOMBSTONE
        && map.ttl().isPresent()) {
      map =
          new MapState(
              map.header(), Optional.of(map.ttl().get().after(write.header())), map.purge());
    }
  }

  /** Returns all writes, with the header first if it has changed. */
  public Map<RecordKey, StoredRecord> toRecords() {
    if (!writesHeader && map.equals(MapState.of(view.header()))) {
      return writes;
    }
    Map<RecordKey, StoredRecord> all = new LinkedHashMap<>();
    all.put(
        MapHeader.keyOf(key),
        map.toRecordReplacing(replacedTtl, versionAfter(view.header(), map.versionFloor())));
    all.putAll(writes);
    return all;
  }

  /**
   * Lowers the payload version as a compare-and-set does, so that the write does not hide a delayed
   * plain write that a TTL change has overtaken.
   */
  private StoredRecord belowDelayedWrites(
      StoredRecord write, Optional<StoredRecord> current, RecordVersion recordFloor) {
    return current
        .map(StoredRecord::header)
        .filter(old ->
            old.payloadVersion().isAfter(recordFloor)
                && DecisionLog.hasRecentTtlChange(old, nowUnixMillis / 1_000))
        .map(old -> DecisionLog.directlyAfterValueOf(old, write, requested))
        .orElse(write);
  }

  private RecordVersion above(RecordVersion version) {
    return DecisionLog.nextVersion(
        Math.max(version.micros(), before.versionFloor().micros()), requested);
  }

  private RecordVersion versionAfter(Optional<StoredRecord> current, RecordVersion recordFloor) {
    long currentMicros = current.map(record -> record.header().version().micros()).orElse(0L);
    return DecisionLog.nextVersion(Math.max(currentMicros, recordFloor.micros()), requested);
  }
}
