package network.wcn.gateway.command;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.record.TimeToLive;

/** How long a record is to live. The network ends records at whole seconds, and rounds up. */
sealed interface Lifetime {
  /** Returns what the client library is given at this time; nothing if the lifetime is over. */
  Optional<Duration> timeToLive(long nowUnixMillis);

  /** Counted from the write. */
  record For(long millis) implements Lifetime {
    @Override
    public Optional<Duration> timeToLive(long nowUnixMillis) {
      return millis <= 0 ? Optional.empty() : Optional.of(withinLimits(millis));
    }
  }

  /** Up to a point in time. */
  record Until(long unixMillis) implements Lifetime {
    /** The library reads the clock a moment later, and rounds up: so aim before the second. */
    private static final long AIM_EARLY_MILLIS = 900;

    @Override
    public Optional<Duration> timeToLive(long nowUnixMillis) {
      if (unixMillis <= nowUnixMillis) {
        return Optional.empty();
      }
      long wholeSecondMillis = Math.ceilDiv(unixMillis, 1000) * 1000;
      return Optional.of(withinLimits(wholeSecondMillis - AIM_EARLY_MILLIS - nowUnixMillis));
    }
  }

  private static Duration withinLimits(long millis) {
    return Duration.ofMillis(
        Math.clamp(millis, TimeToLive.MIN.toMillis(), TimeToLive.MAX.toMillis()));
  }
}
