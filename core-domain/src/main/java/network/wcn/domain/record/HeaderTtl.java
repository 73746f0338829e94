package network.wcn.domain.record;

import java.util.Collections;
import java.util.List;

/**
 * A map's TTL, stored in its header and nowhere else. It can only shorten the life of a field: a
 * field that follows it is stored with a later expiration, usually {@link Expiration#NEVER}.
 *
 * @param covers the values up to this version expire with the map. Only plain writes can be later
 * @param hasCopies whether fields may still have the copy of {@code expiration} that an earlier
 *     release gave them
 */
public record HeaderTtl(Expiration expiration, RecordVersion covers, boolean hasCopies) {
  public boolean hasPassed(long nowUnixMillis) {
    return expiration.unixMillis() <= nowUnixMillis;
  }

  /** Returns the expiration by which atomic reads and updates say that a field follows this TTL. */
  public Expiration inherited() {
    return Expiration.ofDefault(expiration.unixSeconds());
  }

  public boolean isInherited(Expiration ofField) {
    return ofField.isDefault() && ofField.equals(expiration);
  }

  /**
   * Returns whether a field expires with the map at the latest, given what a read returns of it.
   */
  public boolean appliesTo(RecordVersion version, Expiration stored) {
    return !version.isAfter(covers) || isInherited(stored);
  }

  /**
   * Returns the expiration that a plain read reports: the earlier of the field's and the map's. The
   * map's is rounded up to a second, so that it does not become the field's own TTL if a client
   * writes it back.
   */
  public Expiration effective(RecordVersion version, Expiration stored) {
    return appliesTo(version, stored) && stored.unixMillis() > expiration.unixMillis()
        ? expiration.withDetail(0)
        : stored;
  }

  /**
   * Returns the expiration that an atomic read reports: the field's own, even if the map expires
   * sooner, or else {@link #inherited}.
   */
  public Expiration ownOrInherited(RecordVersion version, Expiration stored) {
    boolean follows =
        stored.isExact()
            ? hasCopies && stored.unixMillis() == expiration.unixMillis()
            : appliesTo(version, stored) && stored.compareTo(expiration) >= 0;
    return follows ? inherited() : stored;
  }

  /** Returns this TTL after an atomic update has written {@code field}. */
  public HeaderTtl after(RecordHeader field) {
    return new HeaderTtl(expiration, Collections.max(List.of(covers, field.version())), hasCopies);
  }
}
