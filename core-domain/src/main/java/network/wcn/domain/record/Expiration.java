package network.wcn.domain.record;

/**
 * When a record expires, as its client chose: from then on, reads no longer return it.
 *
 * @param unixSeconds seconds since the Unix epoch, unsigned 64 bits; the record is dead from this
 *     second on
 */
public record Expiration(long unixSeconds) implements Comparable<Expiration> {
  /** Of a record without a lifetime: the last second of the year 9999. None is later. */
  public static final Expiration NEVER = new Expiration(253_402_300_799L);

  /** Returns whether a record with this expiration is dead at {@code nowUnixSeconds}. */
  public boolean isPast(long nowUnixSeconds) {
    return Long.compareUnsigned(unixSeconds, nowUnixSeconds) <= 0;
  }

  @Override
  public int compareTo(Expiration other) {
    return Long.compareUnsigned(unixSeconds, other.unixSeconds);
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(unixSeconds);
  }

  /**
   * The expiration of nothing.
   *
   * @deprecated use {@code new Expiration(0)}
   */
  @Deprecated public static final Expiration NONE = new Expiration(0);
}
