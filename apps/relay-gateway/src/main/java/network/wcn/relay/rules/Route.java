package network.wcn.relay.rules;

import java.time.Duration;

/**
 * An entry of the routing table: a client has subscribed to the topic through this relay.
 *
 * <p>It stays when the connection ends, because a subscription belongs to the client. So the late
 * end of a connection cannot remove the route of its successor.
 */
public record Route(ClientId client, RelayAddress relay, long writtenAtMicros) {
  public static final Duration LIFETIME = Duration.ofDays(30);

  private static final long RENEWAL_MICROS = Duration.ofDays(1).toSeconds() * 1_000_000;

  boolean needsRenewal(long nowMicros) {
    return nowMicros - writtenAtMicros >= RENEWAL_MICROS;
  }
}
