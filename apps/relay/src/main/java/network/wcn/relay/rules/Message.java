package network.wcn.relay.rules;

import java.util.Optional;

/**
 * A publication in the mailbox of its topic.
 *
 * @param sizeBytes of the content
 * @param inline the content if it is at hand; a large one is a record of its own, so that reading a
 *     topic stays cheap
 * @param position empty if a relay of 0.4.0 has stored it
 */
public record Message(
    Topic topic,
    MessageId id,
    ClientId publisher,
    long publishedAtMicros,
    long expiresAtMicros,
    int sizeBytes,
    Optional<Content> inline,
    Optional<Position> position) {
  public static final int MAX_INLINE_BYTES = 16 << 10;

  /** With so much content, a wake-up still fits into one packet. */
  public static final int MAX_SMALL_BYTES = 1_000;

  /** A message that took longer to store is stored again, with a later time. */
  public static final long MAX_WRITE_MICROS = 10_000_000;

  /** How much the clocks of two relays may differ. */
  static final long MAX_CLOCK_SKEW_MICROS = 10_000_000;

  /** Every read that begins this long after a message's time finds the message. */
  static final long SETTLING_MICROS = MAX_WRITE_MICROS + MAX_CLOCK_SKEW_MICROS;

  /** The SDKs repeat an unanswered publication for a minute. */
  private static final long REPEAT_WINDOW_MICROS = 120_000_000L;

  /** Returns the message that a publication becomes at {@code nowMicros}. */
  public static Message of(
      Publication publication, ClientId publisher, long nowMicros, Position position) {
    Content content = publication.content();
    return new Message(
        publication.topic(),
        MessageId.of(publication.topic(), publisher, content.text()),
        publisher,
        nowMicros,
        nowMicros + publication.ttlSeconds() * 1_000_000,
        content.sizeBytes(),
        Optional.of(content).filter(small -> small.sizeBytes() <= MAX_INLINE_BYTES),
        Optional.of(position));
  }

  /** Returns whether it was certainly published before a time on another relay's clock. */
  boolean isPublishedBefore(long otherMicros) {
    return publishedAtMicros + MAX_CLOCK_SKEW_MICROS < otherMicros;
  }

  public boolean isExpired(long nowMicros) {
    return expiresAtMicros <= nowMicros;
  }

  public boolean isSmall() {
    return sizeBytes <= MAX_SMALL_BYTES;
  }

  /** Returns it for keeping in memory, or for one packet: the network has its content. */
  public Message withoutContent() {
    return new Message(
        topic,
        id,
        publisher,
        publishedAtMicros,
        expiresAtMicros,
        sizeBytes,
        Optional.empty(),
        position);
  }

  /** Returns the receipt of a client. It outlives this message and its repetitions. */
  public Receipt receiptOf(ClientId client) {
    return new Receipt(id, client, expiresAtMicros + REPEAT_WINDOW_MICROS);
  }
}
