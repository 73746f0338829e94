package network.wcn.domain.map;

import java.util.Optional;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;

/**
 * A map's TTL, stored in its header and nowhere else. A field lives until the earlier of its own
 * expiration and this one. A field without a TTL of its own is stored with {@link
 * Expiration#NEVER}.
 *
 * @param expiration {@linkplain Expiration#isDefault a default} if no writer has asked for a TTL
 * @param highest the highest version of a value that an atomic step has seen or written
 * @param hasCopies whether fields may still have the copy of {@code expiration} that they got
 *     before the map was converted
 * @param coversUntilEnd whether plain writes that are made before it ends expire with the map too
 */
public record HeaderTtl(
    Expiration expiration, RecordVersion highest, boolean hasCopies, boolean coversUntilEnd) {
  /** Creates a TTL that covers no version above {@code covers}. */
  public HeaderTtl(Expiration expiration, RecordVersion covers, boolean hasCopies) {
    this(expiration, covers, hasCopies, /* coversUntilEnd= */ false);
  }

  /**
   * Returns the TTL of a map whose fields have versions up to {@code highest}. An explicit one also
   * covers the plain writes that are made until it ends.
   */
  public static HeaderTtl of(Expiration expiration, RecordVersion highest) {
    return new HeaderTtl(expiration, highest, /* hasCopies= */ false, expiration.isExplicit());
  }

  /**
   * Returns the version up to which values expire with the map. It is not stored, because release
   * 0.8.0 would date its writes above it, where they hide plain writes.
   */
  public RecordVersion covers() {
    return coversUntilEnd
        ? highest.max(new RecordVersion(expiration.unixMillis() * 1_000 - 1))
        : highest;
  }

  public boolean hasPassed(long nowUnixMillis) {
    return expiration.unixMillis() <= nowUnixMillis;
  }

  /** Returns whether a field expires with the map at the latest. */
  public boolean appliesTo(RecordHeader field) {
    return !field.payloadVersion().isAfter(covers());
  }

  /**
   * Returns the expiration that a plain read reports: the earlier of the field's and the map's. The
   * map's is rounded up to a second.
   */
  public Expiration effective(RecordHeader field) {
    return appliesTo(field) && field.expiration().isAfter(expiration)
        ? (expiration.isDefault() ? expiration : expiration.withDetail(0))
        : field.expiration();
  }

  /**
   * Returns the expiration that an atomic read reports: the field's own, even if the map expires
   * sooner, or else the map's second, marked as a default.
   */
  public Expiration ownOrInherited(RecordHeader field) {
    Expiration stored = field.expiration();
    boolean follows =
        isCopy(stored) || (appliesTo(field) && !stored.isExplicit() && !expiration.isAfter(stored));
    return follows ? Expiration.ofDefault(expiration.unixSeconds()) : stored;
  }

  /** Returns whether a field's expiration is a copy of this one, which may be rounded up. */
  public boolean isCopy(Expiration ofField) {
    return hasCopies
        && ofField.equals(expiration)
        && (!ofField.isExact() || ofField.unixMillis() == expiration.unixMillis());
  }

  /** Returns this TTL after an atomic update has written a value with {@code version}. */
  public HeaderTtl covering(RecordVersion version) {
    return new HeaderTtl(expiration, highest.max(version), hasCopies, coversUntilEnd);
  }

  /** Returns a default TTL that lasts until {@code until}, or none if that is never. */
  public static Optional<HeaderTtl> ofDefault(Expiration until, RecordVersion highest) {
    return Optional.of(Expiration.ofDefault(until.unixSeconds()))
        .filter(Expiration::isDefault)
        .map(expiration -> of(expiration, highest));
  }
}
