package network.wcn.domain.map;

import java.nio.ByteBuffer;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * The properties of a whole map that clients see: its type, its TTL, and its latest delete. The
 * header is stored as an ordinary record in the map's shard, as part of a {@link MapState}. A map
 * that needs none of these properties has no header.
 *
 * @param expiration the map's expiration; the map has a TTL if this is {@linkplain
 *     Expiration#isExplicit explicit}. For a set or sorted set without a TTL, this is when its last
 *     member expires
 * @param clearedAt fields up to this version are deleted; {@link RecordVersion#NONE} for none.
 *     Replicas apply that when they read a field
 * @param hasHeaderTtl whether this header {@linkplain #forClients shows a client} a {@link
 *     HeaderTtl}
 * @see "docs/internals/map-ttls.md"
 */
public record MapHeader(
    MapType type, Expiration expiration, RecordVersion clearedAt, boolean hasHeaderTtl) {

  /** Represents a map without a header. */
  public static final MapHeader NONE = new MapHeader(MapType.HASH, Expiration.NEVER);

  /** A delete of this version hides no field. */
  private static final RecordVersion BEFORE_ALL = new RecordVersion(1);

  private static final byte FORMAT = 1;

  /** The layout of {@link #FORMAT}. Earlier releases reject it, and would ignore a new flag. */
  private static final byte FORMAT_OF_SORTED_SETS = 3;

  private static final int SET_FLAG = 1;
  private static final int TTL_FLAG = 2;

  static final int EXPIRATION_BYTES = Long.BYTES + Short.BYTES;
  private static final int FIXED_BYTES = 2 + EXPIRATION_BYTES + Long.BYTES;
  private static final int TTL_BYTES = 2 * (EXPIRATION_BYTES + Long.BYTES);

  /** Makes the header of a map that has not been deleted. */
  public MapHeader(MapType type, Expiration expiration) {
    this(type, expiration, RecordVersion.NONE);
  }

  public MapHeader(MapType type, Expiration expiration, RecordVersion clearedAt) {
    this(type, expiration, clearedAt, /* hasHeaderTtl= */ false);
  }

  /** Returns a header for clients. It differs from {@link #NONE} even if it has no property. */
  public static MapHeader forClients(MapType type, Expiration expiration, boolean hasHeaderTtl) {
    return new MapHeader(
        type,
        type.needsHeader() || expiration.isExplicit() ? expiration : Expiration.NEVER,
        BEFORE_ALL,
        hasHeaderTtl);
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

  /** Returns the key to which a single record, a field or a header belongs. */
  public static MapKey ownerOf(RecordKey key) {
    return mapOf(key).orElseGet(() -> new MapKey(key.namespace(), key.key()));
  }

  /** Returns the header in a stored record, even if the record has expired. */
  public static MapHeader of(Optional<StoredRecord> stored) {
    return MapState.of(stored).header();
  }

  /** Returns whether the map has a TTL that has ended. */
  public boolean hasExpired(long nowUnixMillis) {
    return expiration.isExplicit() && expiration.unixMillis() <= nowUnixMillis;
  }

  /**
   * Returns whether a client must wait for the map's conversion: its TTL is only copied into its
   * fields, and such a copy lasts until the end of the TTL's second.
   */
  public boolean needsConversion(long nowUnixMillis) {
    return expiration.isExplicit() && !hasHeaderTtl && !expiration.isPast(nowUnixMillis / 1_000);
  }

  /** Returns whether a field with this expiration is live. */
  public boolean isFieldLive(Expiration fieldExpiration, long nowUnixMillis) {
    return fieldExpiration.unixMillis() > nowUnixMillis
        && !(hasHeaderTtl && hasExpired(nowUnixMillis));
  }

  /** Returns whether the map's delete hides a value. */
  public boolean hides(RecordHeader field) {
    return field.kind() == PayloadKind.VALUE && !field.payloadVersion().isAfter(clearedAt);
  }

  /** Returns {@code field} after the map's delete. */
  public StoredRecord appliedTo(StoredRecord field) {
    return hides(field.header()) ? StoredRecord.tombstone(clearedAt) : field;
  }

  /**
   * Applies the map's delete to a field that is read by its name. Even an absent field gets a
   * tombstone, so that a compare-and-set chooses a version above the delete.
   */
  public Optional<StoredRecord> appliedTo(Optional<StoredRecord> field) {
    if (clearedAt.isNone()) {
      return field;
    }
    StoredRecord tombstone = StoredRecord.tombstone(clearedAt);
    return Optional.of(field.map(tombstone::merge).orElse(tombstone));
  }

  /** Returns the form in messages, which is also the end of the stored form. */
  public Bytes encode() {
    ByteBuffer out =
        ByteBuffer.allocate(FIXED_BYTES + (hasHeaderTtl ? TTL_BYTES : 0))
            .put(type == MapType.SORTED_SET ? FORMAT_OF_SORTED_SETS : FORMAT)
            .put((byte) ((type == MapType.SET ? SET_FLAG : 0) | (hasHeaderTtl ? TTL_FLAG : 0)));
    writeExpiration(out, expiration);
    out.putLong(clearedAt.micros());
    if (hasHeaderTtl) {
      writeExpiration(out.putLong(BEFORE_ALL.micros()), Expiration.NEVER);
      writeExpiration(out.putLong(0), Expiration.NEVER);
    }
    return Bytes.wrap(out.array());
  }

  static void writeExpiration(ByteBuffer out, Expiration expiration) {
    out.putLong(expiration.unixSeconds()).putShort((short) expiration.detail());
  }

  /** Returns the header, unless {@code encoded} is damaged or has a later format. */
  public static Optional<MapHeader> decode(Bytes encoded) {
    if (encoded.size() < FIXED_BYTES
        || (encoded.at(0) != FORMAT && encoded.at(0) != FORMAT_OF_SORTED_SETS)) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(encoded.unsafeArray()).position(1);
    int flags = in.get();
    boolean hasTtlPart = (flags & TTL_FLAG) != 0;
    if (encoded.size() != FIXED_BYTES + (hasTtlPart ? TTL_BYTES : 0)) {
      return Optional.empty();
    }
    MapType ofFlags = (flags & SET_FLAG) != 0 ? MapType.SET : MapType.HASH;
    return Optional.of(
        new MapHeader(
            encoded.at(0) == FORMAT ? ofFlags : MapType.SORTED_SET,
            readExpiration(in),
            new RecordVersion(in.getLong()),
            hasTtlPart && in.getLong() == BEFORE_ALL.micros()));
  }

  /** Reads an expiration as headers store it. */
  public static Expiration readExpiration(ByteBuffer in) {
    return new Expiration(in.getLong()).withDetail(in.getShort());
  }
}
