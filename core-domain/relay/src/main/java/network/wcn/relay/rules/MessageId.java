package network.wcn.relay.rules;

import java.nio.ByteBuffer;
import network.wcn.domain.Bytes;
import network.wcn.domain.Sha256;

/**
 * Identifies a message by a hash of its topic, publisher and text, so that a retried publish has
 * the same ID.
 *
 * @param hash 32 bytes, of which only the first half is stored
 */
public record MessageId(Bytes hash) {
  /**
   * An ID that no message has. As a wake-up's {@code previous} ID, it forces the receiving relay to
   * read the topic.
   */
  public static final MessageId UNKNOWN = new MessageId(Bytes.fromHex("ff".repeat(32)));

  public static final int USED_BYTES = 16;

  /** Clients refuse smaller request IDs. */
  private static final long MIN_PUSH_ID = 1_000_000_000L;

  /** JavaScript's numbers are exact below this. */
  private static final long PUSH_ID_END = 1L << 53;

  static MessageId of(Topic topic, ClientId publisher, Bytes text) {
    return beginningWith(Sha256.of(Bytes.utf8(topic.hex()), publisher.publicKey(), text));
  }

  /** Returns the ID whose first half is that of {@code bytes}. */
  public static MessageId beginningWith(Bytes bytes) {
    return new MessageId(bytes.slice(0, USED_BYTES).concat(Bytes.wrap(new byte[USED_BYTES])));
  }

  /** Returns the ID of the request that pushes this message, the same on every connection. */
  public long pushId() {
    long bits = ByteBuffer.wrap(hash.unsafeArray()).getLong();
    return MIN_PUSH_ID + Math.floorMod(bits, PUSH_ID_END - MIN_PUSH_ID);
  }
}
