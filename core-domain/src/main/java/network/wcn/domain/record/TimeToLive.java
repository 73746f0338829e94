package network.wcn.domain.record;

import java.math.BigDecimal;
import java.time.Duration;

/**
 * How long a client wants a record to live, counted from its write.
 *
 * <p>The network keeps expirations in whole seconds. They are rounded up, so a record lives at
 * least as long as was asked, and less than a second longer.
 *
 * @param duration {@link #MIN} to {@code max}, inclusive; fractions of a second count
 * @param max what the network allows
 */
public record TimeToLive(Duration duration, Duration max) {
  /** The shortest time to live. */
  public static final Duration MIN = Duration.ofSeconds(1);

  /** The longest time to live that every network allows. */
  public static final Duration MAX = Duration.ofDays(30);

  /** The TTL of a record that never expires. */
  public static final Duration UNLIMITED = Duration.ofSeconds(Long.MAX_VALUE);

  /**
   * Checks the range.
   *
   * @throws IllegalArgumentException if {@code duration} is outside of it
   */
  public TimeToLive {
    if (duration.compareTo(MIN) < 0 || duration.compareTo(max) > 0) {
      throw new IllegalArgumentException(
          "a TTL must be 1 second to %s, got %s"
              .formatted(
                  describe(max),
                  duration.equals(UNLIMITED) ? "unlimited" : inSeconds(duration) + " s"));
    }
  }

  /** Creates a TTL of at most {@link #MAX}, which every network allows. */
  public TimeToLive(Duration duration) {
    this(duration, MAX);
  }

  /** Formats a network's maximum TTL for messages. */
  public static String describe(Duration max) {
    return max.equals(UNLIMITED) ? "unlimited" : max.toDays() + " days";
  }

  /** Returns the expiration of a record that is written at {@code nowUnixMicros}, rounded up. */
  public Expiration expirationFrom(long nowUnixMicros) {
    if (duration.toSeconds() >= Expiration.NEVER.unixSeconds() - nowUnixMicros / 1_000_000 - 1) {
      return Expiration.NEVER;
    }
    long endMicros =
        nowUnixMicros
            + duration.toSeconds() * 1_000_000
            + Math.ceilDiv(duration.toNanosPart(), 1_000);
    return new Expiration(Math.ceilDiv(endMicros, 1_000_000));
  }

  /** Returns the milliseconds, rounded up, or the largest long if there are more. */
  public long millis() {
    return duration.toSeconds() >= Long.MAX_VALUE / 1_000
        ? Long.MAX_VALUE
        : duration.toSeconds() * 1_000 + Math.ceilDiv(duration.toNanosPart(), 1_000_000);
  }

  private static String inSeconds(Duration duration) {
    return BigDecimal.valueOf(duration.getSeconds())
        .add(BigDecimal.valueOf(duration.getNano(), 9))
        .stripTrailingZeros()
        .toPlainString();
  }
}
