package network.wcn.relay.rules;

import java.time.Duration;

/**
 * An entry of the routing table: a client has subscribed to the topic through this relay.
 *
 * <p>A route outlives its connection, because a subscription belongs to the client. An old
 * connection that closes late therefore cannot remove the route of its successor.
 *
 * @param sinceMicros when the client's subscription began
 */
public record Route(ClientId client, RelayAddress relay, long writtenAtMicros, long sinceMicros) {
  public static final Duration LIFETIME = Duration.ofDays(30);

  private static final long RENEWAL_MICROS = Duration.ofDays(1).toSeconds() * 1_000_000;

  boolean needsRenewal(long nowMicros) {
    return nowMicros - writtenAtMicros >= RENEWAL_MICROS;
  }
}
