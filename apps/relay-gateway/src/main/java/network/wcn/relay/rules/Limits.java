package network.wcn.relay.rules;

import java.time.Duration;

/**
 * What one client, connection or topic may use.
 *
 * @param maxMessageBytes of text and attestation together
 * @param maxMailboxMessages that wait in one topic
 * @param maxSubscribers of one topic
 * @param maxSubscriptions of one connection
 * @param requestsPerSecond of one connection, on average
 */
public record Limits(
    int maxMessageBytes,
    int maxMailboxMessages,
    int maxSubscribers,
    int maxSubscriptions,
    int requestsPerSecond) {
  public static final Limits DEFAULT = new Limits(1 << 20, 1000, 100, 2000, 100);

  private static final long MIN_TTL_SECONDS = 30;
  private static final long MAX_TTL_SECONDS = Duration.ofDays(30).toSeconds();

  /**
   * Checks the size and the lifetime of a publication.
   *
   * @throws RefusedException if one is out of range
   */
  public void check(Publication publication) {
    int size = publication.content().sizeBytes();
    if (size > maxMessageBytes) {
      throw new RefusedException(
          Refusal.PAYLOAD_SIZE,
          "a message has at most %d bytes, got %d".formatted(maxMessageBytes, size));
    }
    long ttl = publication.ttlSeconds();
    if (ttl < MIN_TTL_SECONDS || ttl > MAX_TTL_SECONDS) {
      throw new RefusedException(
          ttl < MIN_TTL_SECONDS ? Refusal.TTL_TOO_SHORT : Refusal.TTL_TOO_LONG,
          "ttl is %d to %d seconds, got %d".formatted(MIN_TTL_SECONDS, MAX_TTL_SECONDS, ttl));
    }
  }
}
