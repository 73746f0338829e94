package network.wcn.domain.record;

import java.nio.ByteBuffer;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;

/**
 * The properties of a whole map: whether it is a set, its TTL, and the latest delete and TTL change
 * of all its fields. The header is stored as an ordinary record in the map's shard. A map that
 * needs none of these properties has no header.
 *
 * <p>That delete and that TTL change are called <em>range writes</em>. Replicas apply them when
 * they {@linkplain MapHeaderReader read} a field. Once release 0.8.0 is finalized, a {@link
 * HeaderTtl} takes the place of the TTL change; see {@link MapState}.
 *
 * @param expiration the map's expiration; the map has a TTL if this is {@linkplain
 *     Expiration#isExplicit explicit}. For a set without a TTL, this is when its last member
 *     expires
 * @param clearedAt fields up to this version are deleted; {@link RecordVersion#NONE} for none
 * @see "docs/internals/map-ttls.md"
 */
public record MapHeader(
    boolean isSet, Expiration expiration, RecordVersion clearedAt, Optional<TtlChange> ttlChange) {
  /** Represents a map without a header. */
  public static final MapHeader NONE = new MapHeader(/* isSet= */ false, Expiration.NEVER);

  /** A range write of this version changes no field. */
  private static final RecordVersion BEFORE_ALL = new RecordVersion(1);

  private static final Optional<TtlChange> HEADER_TTL_MARK =
      Optional.of(
          new TtlChange(BEFORE_ALL, Expiration.NEVER, RecordVersion.NONE, Expiration.NEVER));

  /** How long a range write is kept. Replicas normally store its result within a minute. */
  private static final long RANGE_WRITE_RETENTION_SECONDS = TimeToLive.MAX.toSeconds();

  private static final byte FORMAT = 1;
  private static final int SET_FLAG = 1;
  private static final int TTL_CHANGE_FLAG = 2;
  static final int EXPIRATION_BYTES = Long.BYTES + Short.BYTES;
  private static final int FIXED_BYTES = 2 + EXPIRATION_BYTES + Long.BYTES;
  private static final int TTL_CHANGE_BYTES = 2 * (EXPIRATION_BYTES + Long.BYTES);

  /**
   * Changes the expiration of a map's fields, except those whose own TTL ends sooner. Several
   * changes may follow each other before a replica has stored the result of the first, so {@code
   * since} and {@code original} record the state before the first change.
   *
   * @param target the fields' new expiration. It is marked as a default TTL, so that the next
   *     change recognizes these fields
   * @param since the time of the first of the consecutive changes. Fields that had expired by then
   *     stay expired
   * @param original the map's expiration before that first change
   */
  public record TtlChange(
      RecordVersion version, Expiration target, RecordVersion since, Expiration original) {
    /** Returns whether this change replaces the expiration of {@code field}. */
    boolean appliesTo(RecordHeader field) {
      if (field.kind() != PayloadKind.VALUE || !version.isAfter(field.version())) {
        return false;
      }
      Expiration fieldExpiration = field.expiration();
      if (fieldExpiration.isExact()) {
        // Replace an exact TTL if it came from the map, or if it expires after the new one.
        return fieldExpiration.unixMillis() == original.unixMillis()
            || fieldExpiration.compareTo(target) > 0;
      }
      // Replace any other TTL, but do not revive a field that had already expired.
      boolean followsMapTtl = fieldExpiration.isDefault() || since.isAfter(field.version());
      return !fieldExpiration.isPast((followsMapTtl ? since : version).unixSeconds());
    }
  }

  /** Makes a header without range writes. */
  public MapHeader(boolean isSet, Expiration expiration) {
    this(isSet, expiration, RecordVersion.NONE, Optional.empty());
  }

  /**
   * Returns a header for clients, with range writes that change nothing. They make a client of
   * 0.7.0 ignore the notes of earlier releases and, with {@code hasHeaderTtl}, leave the fields'
   * TTLs to the servers.
   */
  public static MapHeader forClients(boolean isSet, Expiration expiration, boolean hasHeaderTtl) {
    return new MapHeader(
        isSet,
        isSet || expiration.isExplicit() ? expiration : Expiration.NEVER,
        BEFORE_ALL,
        hasHeaderTtl ? HEADER_TTL_MARK : Optional.empty());
  }

  /** Returns whether this header {@linkplain #forClients shows a client} a {@link HeaderTtl}. */
  public boolean hasHeaderTtl() {
    return ttlChange.equals(HEADER_TTL_MARK);
  }

  /** Returns where the header of {@code map} is stored. */
  public static RecordKey keyOf(MapKey map) {
    return new RecordKey.Field(Namespace.OF_MAP_HEADERS, map.key(), map.namespace().toBytes());
  }

  /**
   * Returns the map whose header is stored at {@code key}, or empty if the key is not a header's.
   */
  public static Optional<MapKey> mapOf(RecordKey key) {
    return key instanceof RecordKey.Field header
            && header.namespace().equals(Namespace.OF_MAP_HEADERS)
            && header.field().size() == Namespace.SIZE_BYTES
        ? Optional.of(new MapKey(Namespace.fromBytes(header.field()), header.key()))
        : Optional.empty();
  }

  /**
   * Returns the header in a stored record, even if the record has expired: after a long downtime,
   * the results of its range writes may not be stored in the fields yet.
   */
  public static MapHeader of(Optional<StoredRecord> stored) {
    return MapState.of(stored).header();
  }

  /** Returns whether the map has a TTL that has ended. */
  public boolean hasExpired(long nowUnixMillis) {
    return expiration.isExplicit() && expiration.unixMillis() <= nowUnixMillis;
  }

  /**
   * Returns whether a field with this expiration is live. The fields of a large map have the map's
   * expiration only to the second.
   */
  public boolean isFieldLive(Expiration fieldExpiration, long nowUnixMillis) {
    return fieldExpiration.unixMillis() > nowUnixMillis
        && !(hasExpired(nowUnixMillis)
            && (hasHeaderTtl()
                || (fieldExpiration.isDefault() && fieldExpiration.equals(expiration))));
  }

  /** Returns whether a range write may change fields. */
  public boolean hasRangeWrites() {
    return rangeVersion().isAfter(BEFORE_ALL);
  }

  /** Returns the version of the latest range write, or {@link RecordVersion#NONE}. */
  public RecordVersion rangeVersion() {
    return ttlChange
        .map(TtlChange::version)
        .filter(version -> version.isAfter(clearedAt))
        .orElse(clearedAt);
  }

  /**
   * Returns the plain write that is equivalent to the range writes, or empty if they do not change
   * {@code field}.
   */
  public Optional<StoredRecord> writeFor(RecordHeader field) {
    if (!field.payloadVersion().isAfter(clearedAt)) {
      return field.kind() == PayloadKind.VALUE
          ? Optional.of(StoredRecord.tombstone(clearedAt))
          : Optional.empty();
    }
    return ttlChange
        .filter(change -> change.appliesTo(field))
        .map(change -> StoredRecord.bareExpiration(change.target, change.version));
  }

  /** Returns {@code field} after the range writes. */
  public StoredRecord appliedTo(StoredRecord field) {
    return writeFor(field.header()).map(field::merge).orElse(field);
  }

  /**
   * Applies the range writes to a field that is read by its name. In a cleared map, even an absent
   * field gets a tombstone, so that a compare-and-set chooses a version above the clear.
   */
  public Optional<StoredRecord> appliedTo(Optional<StoredRecord> field) {
    Optional<StoredRecord> updated = field.map(this::appliedTo);
    if (clearedAt.isNone()) {
      return updated;
    }
    StoredRecord tombstone = StoredRecord.tombstone(clearedAt);
    return Optional.of(updated.map(tombstone::merge).orElse(tombstone));
  }

  /** Returns the record that stores this header, or a tombstone if none is needed. */
  public StoredRecord toRecord(RecordVersion version) {
    long keepUntilSeconds =
        Math.max(
            isSet || expiration.isExplicit() ? expiration.unixSeconds() : 0,
            rangeVersion().isNone()
                ? 0
                : rangeVersion().unixSeconds() + RANGE_WRITE_RETENTION_SECONDS);
    return keepUntilSeconds == 0
        ? StoredRecord.tombstone(version)
        : StoredRecord.value(encode(), new Expiration(keepUntilSeconds), version);
  }

  /**
   * Returns this header without the range writes whose results all replicas have long since stored.
   */
  public MapHeader withoutOldRangeWrites(long nowUnixSeconds) {
    boolean isRecent =
        rangeVersion().unixSeconds() + RANGE_WRITE_RETENTION_SECONDS > nowUnixSeconds;
    boolean carriesMapTtl = expiration.isExplicit() && ttlChange.isPresent();
    return isRecent || carriesMapTtl ? this : new MapHeader(isSet, expiration);
  }

  /** Returns the stored form. */
  public Bytes encode() {
    ByteBuffer out =
        ByteBuffer.allocate(FIXED_BYTES + (ttlChange.isPresent() ? TTL_CHANGE_BYTES : 0))
            .put(FORMAT)
            .put((byte) ((isSet ? SET_FLAG : 0) | (ttlChange.isPresent() ? TTL_CHANGE_FLAG : 0)));
    writeExpiration(out, expiration);
    out.putLong(clearedAt.micros());
    ttlChange.ifPresent(change -> {
      writeExpiration(out.putLong(change.version.micros()), change.target);
      writeExpiration(out.putLong(change.since.micros()), change.original);
    });
    return Bytes.wrap(out.array());
  }

  static void writeExpiration(ByteBuffer out, Expiration expiration) {
    out.putLong(expiration.unixSeconds()).putShort((short) expiration.detail());
  }

  /** Returns the header, unless {@code encoded} is damaged or has a later format. */
  public static Optional<MapHeader> decode(Bytes encoded) {
    if (encoded.size() < FIXED_BYTES || encoded.at(0) != FORMAT) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(encoded.unsafeArray()).position(1);
    int flags = in.get();
    boolean hasChange = (flags & TTL_CHANGE_FLAG) != 0;
    if (encoded.size() != FIXED_BYTES + (hasChange ? TTL_CHANGE_BYTES : 0)) {
      return Optional.empty();
    }
    Expiration expiration = readExpiration(in);
    RecordVersion clearedAt = readVersion(in);
    Optional<TtlChange> change =
        hasChange
            ? Optional.of(
                new TtlChange(
                    readVersion(in), readExpiration(in), readVersion(in), readExpiration(in)))
            : Optional.empty();
    return Optional.of(new MapHeader((flags & SET_FLAG) != 0, expiration, clearedAt, change));
  }

  static Expiration readExpiration(ByteBuffer in) {
    return new Expiration(in.getLong()).withDetail(in.getShort());
  }

  private static RecordVersion readVersion(ByteBuffer in) {
    return new RecordVersion(in.getLong());
  }
}
