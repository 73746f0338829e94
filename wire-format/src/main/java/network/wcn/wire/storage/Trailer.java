package network.wcn.wire.storage;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Extra data that our nodes append to messages, and that other nodes ignore: {@code f7 57 43 4e ||
 * type || length || body}, where the length is that of the body, as a u64 varint.
 *
 * <p>A message has at most one trailer of each type, in ascending order. The reference ignores all
 * bytes after a message. A later release may append fields to a body.
 *
 * @see "docs/internals/protocol.md#our-extensions"
 */
enum Trailer {
  MAIN(1),
  EXPIRATION_DETAILS(2),
  UPDATE_HINTS(3),
  BATCH(4),
  MAP_HEADER(5),
  NEAREST(6);

  private static final Bytes MARKER = Bytes.of(new byte[] {(byte) 0xf7, 'W', 'C', 'N'});

  private final int type;

  Trailer(int type) {
    this.type = type;
  }

  /**
   * Writes {@code content} as this trailer, encoded by {@code body}. Writes nothing if it is empty.
   */
  <T> void write(PostcardWriter out, Optional<T> content, BiConsumer<PostcardWriter, T> body) {
    if (content.isPresent()) {
      out.fixed(MARKER);
      out.u8(type);
      out.nested(to -> body.accept(to, content.get()));
    }
  }

  /**
   * Decodes this trailer with {@code body}, or returns empty if it is absent or malformed. Does not
   * advance {@code afterMessage}.
   */
  <T> Optional<T> read(PostcardReader afterMessage, Function<PostcardReader, T> body) {
    if (afterMessage.remaining() == 0) {
      return Optional.empty();
    }
    PostcardReader in = afterMessage.copy();
    try {
      for (int skipped = 0;
          skipped < type && in.remaining() >= MARKER.size() + 2 && in.trySkip(MARKER);
          skipped++) {
        if (in.u8() == type) {
          return Optional.of(body.apply(in.nestedReader()));
        }
        in.skipBytes();
      }
      return Optional.empty();
    } catch (MalformedMessageException | IllegalArgumentException e) {
      // A trailer is never required: one that cannot be understood counts as absent.
      return Optional.empty();
    }
  }
}
