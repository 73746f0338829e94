package network.wcn.domain.record;

import java.time.Duration;
import java.util.Optional;

/**
 * Chooses expirations for writers that may leave out the TTL or ask for too long a one, as Redis
 * clients do. An expiration that the writer did not ask for is {@linkplain Expiration#ofDefault
 * marked}, so that it cannot be mistaken for the writer's own.
 *
 * @param defaultTtl of a record that is written without a TTL; it is capped at {@code maxTtl}.
 *     {@link TimeToLive#UNLIMITED} if nobody has chosen one
 * @param maxTtl what the network allows
 * @param shortensTtls whether a TTL above {@code maxTtl} is capped instead of rejected
 */
public record TtlPolicy(Duration defaultTtl, Duration maxTtl, boolean shortensTtls) {
  /** How far an expiration may exceed the maximum TTL, because its writer's clock is ahead. */
  public static final long LEEWAY_SECONDS = 120;

  /**
   * Returns whether a record may be stored without a TTL: either the network keeps it forever, or
   * somebody has chosen the default TTL.
   */
  public boolean acceptsRecordsWithoutTtl() {
    return !defaultTtl.equals(TimeToLive.UNLIMITED) || maxTtl.equals(TimeToLive.UNLIMITED);
  }

  /**
   * Returns the expiration of a record that is written without a TTL. Unless such records are
   * {@linkplain #acceptsRecordsWithoutTtl accepted}, it may only stand in until the same atomic
   * step sets a TTL.
   */
  public Expiration defaultExpiration(long nowUnixMillis) {
    Duration ttl = defaultTtl.compareTo(maxTtl) < 0 ? defaultTtl : maxTtl;
    return Expiration.ofDefault(expirationAfter(ttl, nowUnixMillis).unixSeconds());
  }

  /** Returns the latest expiration that the network allows. */
  public Expiration latest(long nowUnixMillis) {
    return expirationAfter(maxTtl, nowUnixMillis);
  }

  /** Returns whether {@code wanted} exceeds the maximum by more than clocks may differ. */
  public static boolean isFarAfter(Expiration wanted, Expiration maxExpiration) {
    return wanted.unixSeconds() - maxExpiration.unixSeconds() > LEEWAY_SECONDS;
  }

  /** Returns what is stored for a writer that asks for {@code wanted}, or empty to reject it. */
  public Optional<Expiration> grant(Expiration wanted, long nowUnixMillis) {
    Expiration maxExpiration = latest(nowUnixMillis);
    if (wanted.unixMillis() <= maxExpiration.unixMillis()) {
      return Optional.of(wanted);
    }
    // Some servers round up to a second, so a TTL that was read back can exceed the maximum.
    if (wanted.unixMillis() >= maxExpiration.unixMillis() + 1_000 && !shortensTtls) {
      return Optional.empty();
    }
    return Optional.of(
        wanted.isExplicit() ? maxExpiration : Expiration.ofDefault(maxExpiration.unixSeconds()));
  }

  private static Expiration expirationAfter(Duration ttl, long nowUnixMillis) {
    return ttl.toSeconds() >= Expiration.NEVER.unixSeconds() - nowUnixMillis / 1_000 - 1
        ? Expiration.NEVER
        : Expiration.ofUnixMillis(nowUnixMillis + ttl.toMillis());
  }
}
