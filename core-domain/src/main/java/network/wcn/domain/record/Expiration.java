package network.wcn.domain.record;

/**
 * The time at which a record expires, as chosen by its client. From then on, reads do not return
 * the record.
 *
 * <p>The protocol counts in whole seconds. An expiration can also have a <em>detail</em>: its
 * {@linkplain #ofUnixMillis millisecond}, or the mark of a {@linkplain #ofDefault default TTL}. The
 * reference drops the detail. Replicas must still agree, so {@link #equals} and {@link #compareTo}
 * ignore it.
 *
 * @param unixSeconds seconds since the Unix epoch, unsigned 64 bits; the record is expired from
 *     this second on
 */
public record Expiration(long unixSeconds) implements Comparable<Expiration> {
  /** The expiration of a record without a TTL, and the latest allowed: the end of the year 9999. */
  public static final Expiration NEVER = new Expiration(253_402_300_799L);

  // Adding a record component would break applications that match this record with a pattern. So
  // the field holds the detail too: TAG in the upper 14 bits, the detail in the next 10, and the
  // seconds in the lower 40.
  private static final long TAG = 0x2b5d;
  private static final int SECONDS_BITS = 40;
  private static final int DETAIL_BITS = 10;
  private static final int DEFAULT_TTL_DETAIL = 1_001;

  /** Returns an expiration that is exact to the millisecond; its second is rounded up. */
  public static Expiration ofUnixMillis(long unixMillis) {
    return new Expiration(Math.ceilDiv(unixMillis, 1_000))
        .withDetail(Math.floorMod(unixMillis - 1, 1_000) + 1);
  }

  /** Returns an expiration that was imposed on a record because its writer did not set a TTL. */
  public static Expiration ofDefault(long unixSeconds) {
    return new Expiration(unixSeconds).withDetail(DEFAULT_TTL_DETAIL);
  }

  @Override
  public long unixSeconds() {
    return detail() == 0 ? unixSeconds : unixSeconds & ((1L << SECONDS_BITS) - 1);
  }

  /** Returns the exact time if it is known, and otherwise the whole second. */
  public long unixMillis() {
    return unixSeconds() * 1_000 - (isExact() ? 1_000 - detail() : 0);
  }

  /** Returns whether this is known to come from {@link #ofDefault}. */
  public boolean isDefault() {
    return detail() == DEFAULT_TTL_DETAIL;
  }

  /** Returns whether this is known to come from {@link #ofUnixMillis}. */
  public boolean isExact() {
    return detail() != 0 && !isDefault();
  }

  /** Returns whether the writer has set a TTL: this is neither {@link #NEVER} nor a default. */
  public boolean isExplicit() {
    return !isDefault() && compareTo(NEVER) < 0;
  }

  /**
   * Compares TTLs as their writers see them: to the millisecond, and with everything that is not
   * {@linkplain #isExplicit explicit} counting as infinite.
   */
  public boolean isLaterThan(Expiration other) {
    return other.isExplicit() && (!isExplicit() || unixMillis() > other.unixMillis());
  }

  /**
   * Returns the detail as formats store it: 0 for none, 1 to 1,000 for how many milliseconds of its
   * last second the record lives, or 1,001 for a default TTL.
   */
  public int detail() {
    long detail = (unixSeconds >>> SECONDS_BITS) - (TAG << DETAIL_BITS);
    return detail > 0 && detail <= DEFAULT_TTL_DETAIL ? (int) detail : 0;
  }

  /**
   * Returns the same second with the given {@link #detail}. The detail is dropped if it is out of
   * range, or if this expiration is {@link #NEVER} or later.
   */
  public Expiration withDetail(int detail) {
    return detail > 0 && detail <= DEFAULT_TTL_DETAIL && compareTo(NEVER) < 0
        ? new Expiration((((TAG << DETAIL_BITS) | detail) << SECONDS_BITS) | unixSeconds())
        : new Expiration(unixSeconds());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Expiration that && unixSeconds() == that.unixSeconds();
  }

  @Override
  public int hashCode() {
    return Long.hashCode(unixSeconds());
  }

  /** Returns whether a record with this expiration has expired at {@code nowUnixSeconds}. */
  public boolean isPast(long nowUnixSeconds) {
    return Long.compareUnsigned(unixSeconds(), nowUnixSeconds) <= 0;
  }

  @Override
  public int compareTo(Expiration other) {
    return Long.compareUnsigned(unixSeconds(), other.unixSeconds());
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(unixSeconds());
  }

  /** Like {@link #isPast}, to the millisecond. */
  public boolean isPastAtMillis(long nowUnixMillis) {
    return isPast(Math.ceilDiv(nowUnixMillis, 1_000)) && unixMillis() <= nowUnixMillis;
  }

  /** Returns whether this ends after {@code other}, to the millisecond. */
  public boolean isAfter(Expiration other) {
    return equals(other) ? unixMillis() > other.unixMillis() : compareTo(other) > 0;
  }
}
