package network.wcn.domain.map;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;

/**
 * All that a map's header record says: the {@link MapHeader}, the {@link HeaderTtl}, and whether
 * deleted fields have yet to be removed.
 *
 * <p>A map's <em>generation</em> is a range of versions: a delete hides all values up to {@link
 * MapHeader#clearedAt}, and an expiry all up to {@link HeaderTtl#covers}.
 *
 * @see "docs/internals/map-ttls.md"
 */
public record MapState(MapHeader header, Optional<HeaderTtl> ttl, Purge purge) {
  public static final MapState NONE = new MapState(MapHeader.NONE, Optional.empty(), Purge.DONE);

  private static final byte FORMAT = 2;
  private static final int PURGE_PENDING_FLAG = 1;
  private static final int TTL_FLAG = 2;
  private static final int COPIES_FLAG = 4;
  private static final int UNTIL_END_FLAG = 8;
  private static final int FIXED_BYTES = 2;
  private static final int TTL_BYTES = MapHeader.EXPIRATION_BYTES + Long.BYTES;

  /** What becomes of the fields that a delete of the whole map hides. */
  public enum Purge {
    /** Some may still be stored, so the header must be kept. */
    PENDING,
    /** A quorum has tombstones for all of them. */
    DONE
  }

  /** Returns the state in a stored header, even if that record has expired. */
  public static MapState of(Optional<StoredRecord> stored) {
    return stored.flatMap(record -> decode(record.payload())).orElse(NONE);
  }

  public static MapState read(RecordReader records, MapKey map) {
    return of(records.read(MapHeader.keyOf(map)));
  }

  public boolean hasExpired(long nowUnixMillis) {
    return ttl.isPresent() && ttl.get().hasPassed(nowUnixMillis);
  }

  /** Returns this state, or {@link #expired} once the map's TTL has passed. */
  public MapState at(long nowUnixMillis) {
    return hasExpired(nowUnixMillis) ? expired() : this;
  }

  /**
   * Returns the state in which the fields under the map's TTL are deleted. Only an atomic update
   * may store it, or a tombstone that follows from it: any other copy of the header may have missed
   * a renewal.
   */
  public MapState expired() {

    return new MapState(
        new MapHeader(
            MapType.HASH, Expiration.NEVER, ttl.orElseThrow().covers().max(header.clearedAt())),
        Optional.empty(),
        Purge.PENDING);
  }

  /** Returns the Unix second from which this state hides stored fields, if it ever does. */
  public OptionalLong hidesFieldsFrom() {
    return purge == Purge.PENDING
        ? OptionalLong.of(0)
        : ttl.stream().mapToLong(each -> each.expiration().unixSeconds()).findAny();
  }

  /** Returns when a stored value stops being visible, unless a delete of the map hides it. */
  public Expiration endOf(RecordHeader field) {
    return ttl.isPresent()
            && ttl.get().appliesTo(field)
            && field.expiration().isAfter(ttl.get().expiration())
        ? ttl.get().expiration()
        : field.expiration();
  }

  /** Returns whether a stored field is visible. */
  public boolean shows(RecordHeader field, long nowUnixMillis) {
    return field.kind() == PayloadKind.VALUE
        && !header.hides(field)
        && !endOf(field).isPastAtMillis(nowUnixMillis);
  }

  /** Returns the expiration that a plain read reports. */
  public Expiration plainExpirationOf(RecordHeader field) {
    return ttl.isPresent() ? ttl.get().effective(field) : field.expiration();
  }

  /** Returns the expiration that an atomic read reports. */
  public Expiration atomicExpirationOf(RecordHeader field) {
    return ttl.isPresent() ? ttl.get().ownOrInherited(field) : field.expiration();
  }

  /** Returns the header that clients get. They see a default TTL only on the fields. */
  public MapHeader forClients() {
    return MapHeader.forClients(
        header.type(),
        header.expiration(),
        ttl.filter(own -> own.expiration().isExplicit()).isPresent());
  }

  /**
   * Returns the record that stores this state, or a tombstone if none is needed. After the last
   * purge it is kept as long as a tombstone, because repair may bring it to a replica before the
   * tombstones of the fields.
   */
  public StoredRecord toRecord(RecordVersion version) {
    if (hidesFieldsFrom().isPresent()) {
      return StoredRecord.value(encode(), Expiration.NEVER, version);
    }
    long keptSeconds =
        Math.max(
            header.type().needsHeader() || header.expiration().isExplicit()
                ? header.expiration().unixSeconds()
                : 0,
            header.clearedAt().isNone()
                ? 0
                : version.unixSeconds() + Retention.TOMBSTONE_TTL_SECONDS);
    return keptSeconds == 0
        ? StoredRecord.tombstone(version)
        : StoredRecord.value(encode(), new Expiration(keptSeconds), version);
  }

  /**
   * Like {@link #toRecord}, for an update that has replaced the map's TTL. A header stays until
   * that TTL would have ended, because without one a TTL note could bring it back.
   */
  public StoredRecord toRecordReplacing(Expiration replaced, RecordVersion version) {
    if (!replaced.isExplicit() || header.type().needsHeader() || hidesFieldsFrom().isPresent()) {
      return toRecord(version);
    }
    long keptSeconds = version.unixSeconds() + Retention.TOMBSTONE_TTL_SECONDS;
    return StoredRecord.value(
        encode(), new Expiration(Math.max(keptSeconds, replaced.unixSeconds())), version);
  }

  private Bytes encode() {
    int flags =
        (purge == Purge.PENDING ? PURGE_PENDING_FLAG : 0)
            | (ttl.isPresent() ? TTL_FLAG : 0)
            | (ttl.filter(HeaderTtl::hasCopies).isPresent() ? COPIES_FLAG : 0)
            | (ttl.filter(HeaderTtl::coversUntilEnd).isPresent() ? UNTIL_END_FLAG : 0);
    ByteBuffer out =
        ByteBuffer.allocate(FIXED_BYTES + (ttl.isPresent() ? TTL_BYTES : 0))
            .put(FORMAT)
            .put((byte) flags);
    ttl.ifPresent(
        each -> MapHeader.writeExpiration(out.putLong(each.highest().micros()), each.expiration()));
    return Bytes.wrap(out.array()).concat(header.encode());
  }

  private static Optional<MapState> decode(Bytes encoded) {
    if (encoded.size() < FIXED_BYTES + TTL_BYTES || encoded.at(0) != FORMAT) {
      // Format 1 is a bare header, and does not say whether its delete has been purged.
      return MapHeader.decode(encoded)
          .map(header ->
              new MapState(
                  header,
                  Optional.empty(),
                  header.clearedAt().isNone() ? Purge.DONE : Purge.PENDING));
    }
    ByteBuffer in = ByteBuffer.wrap(encoded.unsafeArray()).position(1);
    int flags = in.get();
    Optional<HeaderTtl> ttl =
        (flags & TTL_FLAG) == 0 ? Optional.empty() : Optional.of(readTtl(in, flags));
    Purge purge = (flags & PURGE_PENDING_FLAG) == 0 ? Purge.DONE : Purge.PENDING;
    return MapHeader.decode(encoded.slice(in.position(), encoded.size()))
        .map(header -> new MapState(header, ttl, purge));
  }

  private static HeaderTtl readTtl(ByteBuffer in, int flags) {
    RecordVersion highest = new RecordVersion(in.getLong());
    return new HeaderTtl(
        MapHeader.readExpiration(in),
        highest,
        (flags & COPIES_FLAG) != 0,
        (flags & UNTIL_END_FLAG) != 0);
  }
}
