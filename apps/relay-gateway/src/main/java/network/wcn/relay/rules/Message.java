package network.wcn.relay.rules;

import java.util.Optional;

/**
 * A publication in the mailbox of its topic.
 *
 * @param sizeBytes of the content
 * @param inline the content if it is small; a large one is a record of its own, so that reading a
 *     topic stays cheap
 */
public record Message(
    Topic topic,
    MessageId id,
    ClientId publisher,
    long publishedAtMicros,
    long expiresAtMicros,
    int sizeBytes,
    Optional<Content> inline) {
  /** With so much content, a wake-up still fits into one packet. */
  public static final int MAX_INLINE_BYTES = 1000;

  /** The SDKs repeat an unanswered publication for a minute. */
  private static final long REPEAT_WINDOW_MICROS = 120_000_000L;

  /** Returns the message that a publication becomes at {@code nowMicros}. */
  public static Message of(Publication publication, ClientId publisher, long nowMicros) {
    Content content = publication.content();
    return new Message(
        publication.topic(),
        MessageId.of(publication.topic(), publisher, content.text()),
        publisher,
        nowMicros,
        nowMicros + publication.ttlSeconds() * 1_000_000,
        content.sizeBytes(),
        Optional.of(content).filter(small -> small.sizeBytes() <= MAX_INLINE_BYTES));
  }

  public boolean isExpired(long nowMicros) {
    return expiresAtMicros <= nowMicros;
  }

  /** Returns the receipt of a client. It outlives this message and its repetitions. */
  public Receipt receiptOf(ClientId client) {
    return new Receipt(id, client, expiresAtMicros + REPEAT_WINDOW_MICROS);
  }
}
