package network.wcn.relay.rules;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * An entry of the routing table: a client has subscribed to the topic through this relay.
 *
 * <p>A route outlives its connection, because a subscription belongs to the client. An old
 * connection that closes late therefore cannot remove the route of its successor.
 *
 * @param sinceMicros when the client's subscription began; empty if a 0.4.0 relay wrote the route
 */
public record Route(
    ClientId client, RelayAddress relay, long writtenAtMicros, OptionalLong sinceMicros) {
  public static final Duration LIFETIME = Duration.ofDays(30);

  private static final long RENEWAL_MICROS = Duration.ofDays(1).toSeconds() * 1_000_000;

  public boolean isFromLegacyRelay() {
    return sinceMicros.isEmpty();
  }

  boolean needsRenewal(long nowMicros) {
    return isFromLegacyRelay() || nowMicros - writtenAtMicros >= RENEWAL_MICROS;
  }
}
