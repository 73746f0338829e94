package network.wcn.relay.rules;

import java.util.Optional;

/**
 * A publication in the mailbox of its topic.
 *
 * @param sizeBytes the size of the content
 * @param inline the content, if it is loaded. A large content is a separate record, so that reading
 *     a topic stays cheap.
 */
public record Message(
    Topic topic,
    MessageId id,
    ClientId publisher,
    long publishedAtMicros,
    long expiresAtMicros,
    int sizeBytes,
    Optional<Content> inline,
    Position position) {
  public static final int MAX_INLINE_BYTES = 16 << 10;

  /** The largest content with which a wake-up still fits into one packet. */
  public static final int MAX_SMALL_BYTES = 1_000;

  /** A message whose write took longer than this is stored again, with a later timestamp. */
  public static final long MAX_WRITE_MICROS = 10_000_000;

  /** How much the clocks of two relays may differ. */
  static final long MAX_CLOCK_SKEW_MICROS = 10_000_000;

  /**
   * A read that starts at least this long after a message's timestamp is sure to see the message.
   */
  static final long SETTLING_MICROS = MAX_WRITE_MICROS + MAX_CLOCK_SKEW_MICROS;

  /**
   * How long after its expiry a message is recognized if it is published again. This covers the
   * minute for which the SDKs retry an unanswered publish.
   */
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
        inlineOf(content),
        position);
  }

  /**
   * Returns whether this was certainly published before a time on another relay's clock, allowing
   * for skew.
   */
  boolean isPublishedBefore(long otherMicros) {
    return publishedAtMicros + MAX_CLOCK_SKEW_MICROS < otherMicros;
  }

  public boolean isExpired(long nowMicros) {
    return expiresAtMicros <= nowMicros;
  }

  public boolean isSmall() {
    return sizeBytes <= MAX_SMALL_BYTES;
  }

  /**
   * Returns a copy that is small enough to cache or to send in one packet. The content can be read
   * from the store.
   */
  public Message withoutContent() {
    return withInline(Optional.empty());
  }

  /** Returns the message as it is stored, which is with its content unless that is large. */
  public Message withContent(Content content) {
    return withInline(inlineOf(content));
  }

  private static Optional<Content> inlineOf(Content content) {
    return Optional.of(content).filter(small -> small.sizeBytes() <= MAX_INLINE_BYTES);
  }

  private Message withInline(Optional<Content> content) {
    return new Message(
        topic, id, publisher, publishedAtMicros, expiresAtMicros, sizeBytes, content, position);
  }

  /** Returns until when a publish of the same ID counts as a retry of this message. */
  long repeatableUntilMicros() {
    return expiresAtMicros + REPEAT_WINDOW_MICROS;
  }
}
