package network.wcn.domain.record;

/**
 * The rules of tombstone GC: decides when a database may remove expired and deleted records.
 *
 * <p>Such a record still has to block older writes that arrive late, so it is kept until no such
 * write is expected:
 *
 * <ul>
 *   <li>A tombstone, or an expiration without a value, is kept for {@link #TOMBSTONE_TTL_SECONDS}
 *       after its version.
 *   <li>An expired value keeps its payload for {@link #PAYLOAD_GRACE_SECONDS}, because a TTL
 *       extension may still be in flight. Its header is kept as long as a tombstone.
 * </ul>
 *
 * <p>A value whose expiration exceeds {@code maxTtlSeconds} by more than six minutes is removed.
 * That rule has no effect in production: databases use {@link #STANDARD}, which accepts any TTL.
 *
 * <p>A version that is ahead of the clock is no reason to remove a record: either clock may be the
 * wrong one.
 *
 * <p>The reference implementation removes expired values and tombstones at its first compaction. It
 * also removes records whose version or TTL is more than 120 s beyond its limits.
 *
 * <p>These are minimum times. {@link GcCutoff} adds the wait for other replicas.
 *
 * @param maxTtlSeconds how far ahead of the clock a value may expire
 * @see "docs/internals/design.md#consistency"
 * @see "docs/internals/protocol.md#stored-form"
 */
public record Retention(long maxTtlSeconds) {
  /** How long a tombstone is kept, counted from its version. */
  public static final long TOMBSTONE_TTL_SECONDS = 86_400;

  /** How long an expired value keeps its payload. */
  public static final long PAYLOAD_GRACE_SECONDS = 3_600;

  /**
   * How far a timestamp may be ahead of a correct database clock: two minutes of skew between
   * client and node, plus one minute between node and database.
   */
  public static final long LEEWAY_SECONDS = 180;

  /** The tolerance when the database's own clock is also behind by {@link #LEEWAY_SECONDS}. */
  private static final long MAX_AHEAD_SECONDS = 2 * LEEWAY_SECONDS;

  /**
   * The rule that databases use. It accepts any TTL, because only nodes know the network's limit.
   */
  public static final Retention STANDARD = new Retention(Expiration.NEVER.unixSeconds());

  /**
   * The expiration of a value that is kept as long as a tombstone. It is later than any that a
   * client may write.
   */
  public static final Expiration WITH_TOMBSTONES =
      new Expiration(Expiration.NEVER.unixSeconds() + 1);

  /** A special GC time that disables GC: no record may be removed. */
  public static final long FORGET_NOTHING = -1;

  /** What to do with a stored record. */
  public enum Verdict {
    /** Keep the record unchanged. */
    KEEP,
    /** Replace the record with a tombstone; see {@link Retention#withoutPayload}. */
    DROP_PAYLOAD,
    /** Remove the record. */
    REMOVE
  }

  /**
   * Checks the TTL.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  public Retention {
    if (maxTtlSeconds <= 0) {
      throw new IllegalArgumentException(
          "the maximum TTL must be at least 1 second, got " + maxTtlSeconds);
    }
  }

  /**
   * Pauses GC if its time has moved backwards. In that case either the current or the earlier time
   * is wrong.
   *
   * @param latestSeconds the latest time that GC has ever used
   * @return {@code nowUnixSeconds}, or {@link #FORGET_NOTHING}
   */
  public static long unlessSetBack(long nowUnixSeconds, long latestSeconds) {
    return latestSeconds - nowUnixSeconds > LEEWAY_SECONDS ? FORGET_NOTHING : nowUnixSeconds;
  }

  /**
   * Decides what GC does with a record with {@code header}.
   *
   * @param nowUnixSeconds the clock of the database, not negative
   * @throws IllegalArgumentException if {@code nowUnixSeconds} is negative
   */
  public Verdict verdictOn(RecordHeader header, long nowUnixSeconds) {
    if (nowUnixSeconds < 0) {
      throw new IllegalArgumentException(
          "the time for tombstone GC must not be before 1970: " + nowUnixSeconds);
    }

    if (expires(header)) {
      return verdictOnValue(header, nowUnixSeconds);
    }
    return isDayOld(header, nowUnixSeconds) ? Verdict.REMOVE : Verdict.KEEP;
  }

  /** Returns whether a record is a value that its expiration ends. */
  static boolean expires(RecordHeader header) {
    return header.kind() == PayloadKind.VALUE && !header.expiration().equals(WITH_TOMBSTONES);
  }

  private Verdict verdictOnValue(RecordHeader header, long now) {
    long expiresAt = header.expiration().unixSeconds();
    if (!header.expiration().isPast(now)) {
      long maxExpirationSeconds = now + maxTtlSeconds + MAX_AHEAD_SECONDS;
      return Long.compareUnsigned(expiresAt, maxExpirationSeconds) > 0
          ? Verdict.REMOVE
          : Verdict.KEEP;
    }
    if (now < expiresAt + PAYLOAD_GRACE_SECONDS) {
      return Verdict.KEEP;
    }
    return isDayOld(header, now) ? Verdict.REMOVE : Verdict.DROP_PAYLOAD;
  }

  /**
   * Returns {@link RecordHeader#withoutPayload}, which an engine stores for {@link
   * Verdict#DROP_PAYLOAD}.
   */
  public static RecordHeader withoutPayload(RecordHeader value) {
    return value.withoutPayload();
  }

  /** Returns whether a record's version is {@link #TOMBSTONE_TTL_SECONDS} old at the given time. */
  public static boolean isDayOld(RecordHeader header, long unixSeconds) {
    return header.version().unixSeconds() + TOMBSTONE_TTL_SECONDS <= unixSeconds;
  }
}
