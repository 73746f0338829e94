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
 * version 01 || length || body}, the length being that of the body as a u64 varint.
 *
 * <p>A reader that does not know the version passes over it, as the reference implementation passes
 * over whatever follows a value. A later version may also put more behind the body's known fields.
 *
 * @see "docs/internals/protocol.md#our-extensions"
 */
final class Trailer {
  private static final Bytes MARKER = Bytes.of(new byte[] {(byte) 0xf7, 'W', 'C', 'N'});
  private static final int VERSION = 1;

  private Trailer() {}

  /** Writes what {@code body} makes of {@code content}, or nothing if there is none. */
  static <T> void write(
      PostcardWriter out, Optional<T> content, BiConsumer<PostcardWriter, T> body) {
    if (content.isPresent()) {
      out.fixed(MARKER);
      out.u8(VERSION);
      out.bytes(PostcardWriter.encode(to -> body.accept(to, content.get())));
    }
  }

  /** Returns what {@code body} reads behind the value that {@code in} has passed, if it can. */
  static <T> Optional<T> read(PostcardReader in, Function<PostcardReader, T> body) {
    if (in.remaining() < MARKER.size() + 2) {
      return Optional.empty();
    }
    try {
      return in.fixed(MARKER.size()).equals(MARKER) && in.u8() == VERSION
          ? Optional.of(body.apply(in.within()))
          : Optional.empty();
    } catch (MalformedMessageException | IllegalArgumentException e) {
      // A trailer is never required: one that cannot be understood counts as absent.
      return Optional.empty();
    }
  }
}
