package network.wcn.domain.atomic.log;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.HeaderTtl;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapState;
import network.wcn.domain.map.MapType;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;

/**
 * Collects the records that one atomic step writes, and gives them their versions. An instance is
 * used once.
 *
 * <p>It begins with what has expired: a named record gets a tombstone, and a map a header that
 * hides its fields. So no renewal in flight, and no slower clock, can bring them back.
 *
 * <p>A field is stored for at least as long as it is visible. So GC, repair and backups can treat
 * each record alone, and a header only ever hides fields.
 */
public final class KeyWrites {
  /**
   * How far a tombstone that cancels failed writes is backdated. Clients correct their clocks if
   * those are half a second off, so a later plain write wins.
   */
  private static final long CANCELLING_LAG_MILLIS = 1_000;

  private final MapKey key;
  private final KeyState state;
  private final KeyView view;
  private final List<RecordKey> named;
  private final MapState before;
  private final Map<RecordKey, StoredRecord> writes = new LinkedHashMap<>();
  private MapState map;

  /** New values of fields must exceed this version, or a delete of the map would apply to them. */
  private RecordVersion floor;

  private boolean writesHeader;
  private Expiration replacedTtl = Expiration.NEVER;

  /** Begins the writes of a step on the records of {@code selection}. */
  public KeyWrites(KeySelection selection, KeyState state) {
    this.key = selection.key();
    this.state = state;
    this.view = state.view();
    this.named = selection.named();
    this.before = state.map();
    this.map = before;
    this.floor = before.header().clearedAt();
    this.writesHeader = MapState.of(view.header()).hasExpired(state.nowMillis());
    for (int i = 0; i < named.size(); i++) {
      if (view.named()
          .get(i)
          .filter(record -> KeyView.isExpiredValue(record.header(), state.nowMillis()))
          .isPresent()) {
        edit(i, new KeyChange.Delete(/* cancelsFailedWrites= */ false));
      }
    }
  }

  /** Replaces the map's type and TTL. */
  public void setHeader(MapType type, Optional<HeaderTtl> ttl) {
    replacedTtl = before.header().expiration();
    map =
        new MapState(
            new MapHeader(
                type,
                ttl.map(HeaderTtl::expiration).orElse(Expiration.NEVER),
                map.header().clearedAt()),
            ttl,
            map.purge());
    writesHeader = true;
  }

  /**
   * Deletes all fields: by tombstones if they fit into this update, and otherwise by the header.
   *
   * <p>A plain write may have arrived between the view and the scan. It must stay if it would have
   * changed what the update has read, so the view decides wherever it knows a field.
   */
  void clear(ScannedFields found) {
    floor = found.highest().max(floor).next().max(state.earliest());
    boolean isWholeMapRead = view.end() == KeyView.End.END_OF_MAP;
    if (found.hasMoreFields() && !isWholeMapRead) {
      map =
          new MapState(
              new MapHeader(MapType.HASH, Expiration.NEVER, floor),
              Optional.empty(),
              MapState.Purge.PENDING);
      return;
    }
    Collection<Bytes> names =
        isWholeMapRead
            ? view.leading().stream().map(MapEntry::field).toList()
            : found.fields().keySet();
    deleteExpired(found);
    names.forEach(name -> writes.put(key.field(name), StoredRecord.tombstone(floor)));
    // Index 0 is the single record.
    for (int i = 1; i < named.size(); i++) {
      writes.replace(named.get(i), tombstoneAfter(headerAt(i)));
    }
  }

  /** Deletes the expired values that a scan has found, so that no clock correction revives them. */
  void deleteExpired(ScannedFields found) {
    found
        .fields()
        .forEach((name, stored) -> {
          if (KeyView.isExpiredValue(stored, state.nowMillis())) {
            writes.putIfAbsent(key.field(name), tombstoneAfter(Optional.of(stored)));
          }
        });
  }

  /**
   * Replaces fields that the header hides by tombstones. They are dated now, so that GC waits for
   * all replicas.
   */
  void purge(ScannedFields found, boolean isLast) {
    RecordVersion now = new RecordVersion(state.nowMillis() * 1_000).max(floor);
    found
        .fields()
        .forEach((name, stored) -> {
          RecordVersion version = stored.version().max(now).next();
          RecordHeader hidden =
              new RecordHeader(
                  PayloadKind.VALUE,
                  floor,
                  StoredRecord.tombstone(version).header().expiration(),
                  version);
          writes.put(key.field(name), StoredRecord.of(hidden.withoutPayload()));
        });
    if (isLast) {
      map = new MapState(map.header(), map.ttl(), MapState.Purge.DONE);
    }
  }

  /** Stores a field without an expiration, so that only the map's TTL ends it. */
  public void followMap(Bytes name, RecordHeader stored) {
    putField(
        key.field(name),
        StoredRecord.renewal(stored.payloadVersion(), Expiration.NEVER, stored.version().next()));
  }

  /**
   * Applies an edit to the record with this index in the selection, and returns the version that
   * clients see.
   */
  @CanIgnoreReturnValue
  public RecordVersion edit(int index, KeyChange.Edit edit) {
    RecordKey record = named.get(index);
    Optional<RecordHeader> current = headerAt(index);
    RecordVersion value =
        valueVersionAfter(current, record instanceof RecordKey.Field ? floor : RecordVersion.NONE);
    // A plain write may have replaced a higher version, and fencing tokens must not fall.
    RecordVersion version = versionAfter(current, value).max(state.log().latest().next());
    StoredRecord write =
        switch (edit) {
          case KeyChange.Put(Bytes bytes, Expiration expiration) ->
              new StoredRecord(
                  new RecordHeader(PayloadKind.VALUE, value, toStore(record, expiration), version),
                  bytes);
          case KeyChange.Expire(Expiration expiration) ->
              StoredRecord.renewal(
                  current.map(RecordHeader::payloadVersion).orElse(RecordVersion.NONE),
                  toStore(record, expiration),
                  version);
          case KeyChange.Delete(boolean cancelsFailedWrites) when cancelsFailedWrites ->
              StoredRecord.tombstone(
                  versionAfter(current, value)
                      .max(new RecordVersion((state.nowMillis() - CANCELLING_LAG_MILLIS) * 1_000)));
          case KeyChange.Delete unused -> tombstone(value, versionAfter(current, value));
        };
    if (record instanceof RecordKey.Field) {
      putField(record, write);
    } else {
      writes.put(record, write);
    }
    return write.header().version();
  }

  private Optional<RecordHeader> headerAt(int index) {
    return view.named().get(index).map(StoredRecord::header);
  }

  /**
   * A field's default TTL is kept in the header, which must not end before the fields' own TTLs.
   */
  private Expiration toStore(RecordKey record, Expiration wanted) {
    if (!(record instanceof RecordKey.Field) || map.ttl().isEmpty()) {
      return wanted;
    }
    HeaderTtl ttl = map.ttl().get();
    if (ttl.expiration().isDefault() && wanted.compareTo(ttl.expiration()) > 0) {
      setHeader(map.header().type(), HeaderTtl.ofDefault(wanted, ttl.covers()));
    }
    return wanted.isDefault() ? Expiration.NEVER : wanted;
  }

  private void putField(RecordKey record, StoredRecord write) {
    writes.put(record, write);
    if (write.header().kind() != PayloadKind.TOMBSTONE) {
      map =
          new MapState(
              map.header(),
              map.ttl().map(ttl -> ttl.covering(write.header().payloadVersion())),
              map.purge());
    }
  }

  /**
   * Only just above the old value's, so that a plain write that this step has not seen still wins.
   */
  private RecordVersion valueVersionAfter(
      Optional<RecordHeader> current, RecordVersion hiddenUpTo) {
    return current
        .map(RecordHeader::valueVersion)
        .orElse(RecordVersion.NONE)
        .max(hiddenUpTo)
        .next()
        .max(state.earliest());
  }

  private static RecordVersion versionAfter(Optional<RecordHeader> current, RecordVersion value) {
    return current.map(header -> header.version().next()).orElse(value).max(value);
  }

  private StoredRecord tombstoneAfter(Optional<RecordHeader> current) {
    RecordVersion value = valueVersionAfter(current, RecordVersion.NONE);
    return tombstone(value, versionAfter(current, value));
  }

  private static StoredRecord tombstone(RecordVersion value, RecordVersion version) {
    StoredRecord plain = StoredRecord.tombstone(version);
    return value.equals(version)
        ? plain
        : StoredRecord.of(
            new RecordHeader(PayloadKind.VALUE, value, plain.header().expiration(), version)
                .withoutPayload());
  }

  /** Returns the log with these writes, and with the header first if it has changed. */
  public KeyLog toLog() {
    if (!writesHeader && map.equals(before)) {
      return state.log().withWrites(writes, state.nowMillis());
    }
    Map<RecordKey, StoredRecord> all = new LinkedHashMap<>();
    RecordVersion version = versionAfter(view.header().map(StoredRecord::header), state.earliest());
    all.put(MapHeader.keyOf(key), map.toRecordReplacing(replacedTtl, version));
    all.putAll(writes);
    return state.log().withWrites(all, state.nowMillis());
  }
}
