package network.wcn.domain.record;

/**
 * Decides when a database may forget expired and deleted records.
 *
 * <p>A dead record goes on blocking older writes that arrive late, so it is forgotten only when
 * none is expected any more:
 *
 * <ul>
 *   <li>a tombstone or a bare expiration lives until {@link #TOMBSTONE_TTL_SECONDS} after its
 *       version;
 *   <li>an expired value keeps its payload for {@link #PAYLOAD_GRACE_SECONDS}, in which a change of
 *       its expiration that was in flight can still save it, and its header as long as a tombstone;
 *   <li>what cannot be right is forgotten at once: a version more than six minutes ahead of the
 *       clock, which nobody could overwrite, and a value that expires later than the longest
 *       lifetime and six minutes from now.
 * </ul>
 *
 * <p>The reference forgets expired values and everything without a value at its first compaction,
 * and takes the last rule alike, with 120 s.
 *
 * @param maxTtlSeconds how far ahead of the clock a value may expire
 * @see "docs/internals/design.md#consistency"
 * @see "docs/internals/protocol.md#stored-form"
 */
public record Retention(long maxTtlSeconds) {
  /** How long after its version a record without payload is remembered. */
  public static final long TOMBSTONE_TTL_SECONDS = 86_400;

  /**
   * The age from which a value is old. A younger one is copied to replicas that lack it: they would
   * remember its deletion. Later a replica may lack it because it forgot the deletion, and the
   * majority decides. It is an hour less because clocks differ and reads take time.
   */
  public static final long OLD_VALUE_AGE_SECONDS = TOMBSTONE_TTL_SECONDS - 3_600;

  /**
   * The former name of {@link #TOMBSTONE_TTL_SECONDS}.
   *
   * @deprecated use that
   */
  @Deprecated public static final long MEMORY_SECONDS = TOMBSTONE_TTL_SECONDS;

  /**
   * The former name of {@link #OLD_VALUE_AGE_SECONDS}.
   *
   * @deprecated use that
   */
  @Deprecated public static final long COPIED_SECONDS = OLD_VALUE_AGE_SECONDS;

  /** How long an expired value keeps its payload. */
  public static final long PAYLOAD_GRACE_SECONDS = 3_600;

  /**
   * How far ahead of a database's clock anything may lie while that clock is right: the two minutes
   * that nodes grant to clients, and one by which the clocks of node and database may differ.
   */
  public static final long LEEWAY_SECONDS = 180;

  /** The same for a clock that is itself behind by the leeway. */
  private static final long MAX_AHEAD_SECONDS = 2 * LEEWAY_SECONDS;

  /**
   * A database's rule. It keeps values of any lifetime, since only nodes know the network's limit.
   */
  public static final Retention STANDARD = new Retention(Expiration.NEVER.unixSeconds());

  /** A time at which nothing is forgotten. */
  public static final long FORGET_NOTHING = -1;

  private static final long MICROS = 1_000_000;

  /** What to do with a stored record. */
  public enum Verdict {
    /** It stays as it is. */
    KEEP,
    /** It becomes a tombstone: {@link Retention#withoutPayload}. */
    DROP_PAYLOAD,
    /** It goes. */
    REMOVE
  }

  /**
   * Checks the time to live.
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
   * Returns {@link #maxTtlSeconds} by its former name.
   *
   * @deprecated use that
   */
  @Deprecated
  public long longestLifetimeSeconds() {
    return maxTtlSeconds;
  }

  /**
   * Returns the time by which a database forgets: its clock, as far as the version of its newest
   * write confirms it. So a clock that jumps makes it forget nothing too early.
   *
   * @param newestWriteSeconds 0 as long as there was none
   * @return seconds since the Unix epoch, or {@link #FORGET_NOTHING}
   */
  public static long confirmedSeconds(long clockUnixSeconds, long newestWriteSeconds) {
    boolean isBehind = newestWriteSeconds - clockUnixSeconds > LEEWAY_SECONDS;
    return isBehind || newestWriteSeconds == 0
        ? FORGET_NOTHING
        : Math.min(clockUnixSeconds, newestWriteSeconds);
  }

  /**
   * Returns whether a write with this version counts as the newest write of {@link
   * #confirmedSeconds}. Other implementations may send versions of the far future: those say
   * nothing about the time.
   */
  public static boolean confirmsClock(long versionSeconds, long clockUnixSeconds) {
    return versionSeconds <= clockUnixSeconds + MEMORY_SECONDS;
  }

  /**
   * Returns the time by which a database forgets, unless that has gone back: then either it or the
   * time before was wrong, and good records could look like ones from the future.
   *
   * @param latestSeconds the latest time by which it has ever forgotten
   * @return {@code nowUnixSeconds}, or {@link #FORGET_NOTHING}
   */
  public static long unlessSetBack(long nowUnixSeconds, long latestSeconds) {
    return latestSeconds - nowUnixSeconds > LEEWAY_SECONDS ? FORGET_NOTHING : nowUnixSeconds;
  }

  /**
   * Judges a record with {@code header}.
   *
   * @param nowUnixSeconds the clock of the database, not negative
   * @throws IllegalArgumentException if {@code nowUnixSeconds} is negative
   */
  public Verdict verdictOn(RecordHeader header, long nowUnixSeconds) {
    if (nowUnixSeconds < 0) {
      throw new IllegalArgumentException(
          "the time for tombstone GC must not be before 1970: " + nowUnixSeconds);
    }
    if (isVersionAhead(header, nowUnixSeconds)) {
      return Verdict.REMOVE;
    }
    if (header.kind() == PayloadKind.VALUE) {
      return verdictOnValue(header, nowUnixSeconds);
    }
    return header.isRemembered(nowUnixSeconds) ? Verdict.KEEP : Verdict.REMOVE;
  }

  private Verdict verdictOnValue(RecordHeader header, long now) {
    long expiresAt = header.expiration().unixSeconds();
    if (!header.expiration().isPast(now)) {
      long latest = now + maxTtlSeconds + MAX_AHEAD_SECONDS;
      return Long.compareUnsigned(expiresAt, latest) > 0 ? Verdict.REMOVE : Verdict.KEEP;
    }
    if (now < expiresAt + PAYLOAD_GRACE_SECONDS) {
      return Verdict.KEEP;
    }
    return header.isRemembered(now) ? Verdict.DROP_PAYLOAD : Verdict.REMOVE;
  }

  private static boolean isVersionAhead(RecordHeader header, long now) {
    long latestMicros = (now + MAX_AHEAD_SECONDS) * MICROS;
    return Long.compareUnsigned(header.version().micros(), latestMicros) > 0;
  }

  /**
   * Returns the header that is left when a value's payload is dropped: a tombstone just older than
   * the value. It blocks every earlier write, but where another replica still has the value because
   * it knows of a later expiration, the value wins.
   */
  public static RecordHeader withoutPayload(RecordHeader value) {
    RecordVersion before = new RecordVersion(value.payloadVersion().micros() - 1);
    return new RecordHeader(
        before.isNone() ? PayloadKind.NONE : PayloadKind.TOMBSTONE,
        before,
        value.expiration(),
        value.expirationVersion());
  }
}
