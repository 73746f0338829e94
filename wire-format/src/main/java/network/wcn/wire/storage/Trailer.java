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
 * type || length || body}, the length being that of the body as a u64 varint.
 *
 * <p>A message has at most one trailer of each type, in ascending order. Releases before 0.6.0 look
 * only at the first, and ignore it unless it is {@link #MAIN}. The reference ignores whatever
 * follows a value. A later release may also put more behind a body's known fields.
 *
 * @see "docs/internals/protocol.md#our-extensions"
 */
enum Trailer {
  MAIN(1),
  EXPIRATION_DETAILS(2),
  UPDATE_HINTS(3),
  BATCH(4),
  MAP_HEADER(5);

  private static final Bytes MARKER = Bytes.of(new byte[] {(byte) 0xf7, 'W', 'C', 'N'});

  private final int type;

  Trailer(int type) {
    this.type = type;
  }

  /** Writes what {@code body} makes of {@code content}, or nothing if there is none. */
  <T> void write(PostcardWriter out, Optional<T> content, BiConsumer<PostcardWriter, T> body) {
    if (content.isPresent()) {
      out.fixed(MARKER);
      out.u8(type);
      out.bytes(PostcardWriter.encode(to -> body.accept(to, content.get())));
    }
  }

  /**
   * Returns what {@code body} reads from this trailer, if it can. {@code behindValue} does not
   * move.
   */
  <T> Optional<T> read(PostcardReader behindValue, Function<PostcardReader, T> body) {
    PostcardReader in = behindValue.copy();
    try {
      for (int passed = 0;
          passed < type
              && in.remaining() >= MARKER.size() + 2
              && in.fixed(MARKER.size()).equals(MARKER);
          passed++) {
        if (in.u8() == type) {
          return Optional.of(body.apply(in.within()));
        }
        PostcardReader _ = in.within();
      }
      return Optional.empty();
    } catch (MalformedMessageException | IllegalArgumentException e) {
      // A trailer is never required: one that cannot be understood counts as absent.
      return Optional.empty();
    }
  }
}
