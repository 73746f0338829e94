package network.wcn.relay.rules;

/**
 * The limits of one message, mailbox, topic or connection.
 *
 * @param maxMessageBytes the size of the text and the attestation together
 * @param maxMailboxMessages undelivered messages per publisher and topic
 * @param maxSubscribers subscribers per topic
 * @param maxSubscriptions subscriptions per connection
 */
public record Limits(
    int maxMessageBytes,
    int maxMailboxMessages,
    int maxSubscribers,
    int maxSubscriptions,
    int maxTtlSeconds) {

  private static final long MIN_TTL_SECONDS = 30;
  public static final int MAX_TTL_SECONDS = 30 * 86_400;

  public static final Limits DEFAULT = new Limits(1 << 20, 1000, 100, 10_000, MAX_TTL_SECONDS);

  /**
   * Checks the size and the TTL of a publication.
   *
   * @throws RefusedException if either is out of range
   */
  public void check(Publication publication) {
    int size = publication.content().sizeBytes();
    if (size > maxMessageBytes) {
      throw new RefusedException(
          Refusal.PAYLOAD_SIZE,
          "a message can have at most %d bytes, got %d".formatted(maxMessageBytes, size));
    }
    long ttl = publication.ttlSeconds();
    if (ttl < MIN_TTL_SECONDS || ttl > maxTtlSeconds) {
      throw new RefusedException(
          ttl < MIN_TTL_SECONDS ? Refusal.TTL_TOO_SHORT : Refusal.TTL_TOO_LONG,
          "ttl must be %d to %d seconds, got %d".formatted(MIN_TTL_SECONDS, maxTtlSeconds, ttl));
    }
  }
}
