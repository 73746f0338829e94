package network.wcn.wire.postcard;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.wire.MalformedMessageException;

/**
 * Reads consecutive values in postcard, the network's binary format.
 *
 * <p>Varints need not be minimal, but are rejected if they are too long for their type or overflow
 * it. A declared length is checked against the remaining bytes before anything is allocated. Bytes
 * after the last value are ignored. Every method throws {@link MalformedMessageException} if the
 * bytes are not a value of its type, after which the reader must not be used.
 *
 * @see "docs/internals/protocol.md#postcard"
 */
public final class PostcardReader {
  private final byte[] source;
  private final int end;
  private final boolean skipsContent;
  private int position;

  public PostcardReader(Bytes source) {
    this(source.unsafeArray(), 0, source.size(), false);
  }

  private PostcardReader(byte[] source, int from, int to, boolean skipsContent) {
    this.source = source;
    this.position = from;
    this.end = to;
    this.skipsContent = skipsContent;
  }

  /**
   * Returns a reader of the remaining bytes that returns every byte string as empty, to avoid
   * copying.
   */
  public PostcardReader withoutContent() {
    return new PostcardReader(source, position, end, true);
  }

  public int remaining() {
    return end - position;
  }

  public int u8() {
    require(1);
    return source[position++] & 0xff;
  }

  /**
   * Returns a flag.
   *
   * @throws MalformedMessageException if the byte is neither 0 nor 1
   */
  public boolean bool() {
    int value = u8();
    if (value > 1) {
      throw new MalformedMessageException(
          "the flag at " + (position - 1) + " must be 0 or 1, got " + value);
    }
    return value == 1;
  }

  public int u16() {
    return (int) varint(16);
  }

  public int u32() {
    return (int) varint(32);
  }

  public long u64() {
    return varint(64);
  }

  /** Returns a byte string: its length, then its bytes. */
  public Bytes bytes() {
    if (skipsContent) {
      skipBytes();
      return Bytes.empty();
    }
    return fixed(count(1));
  }

  /** Advances past a byte string. */
  public void skipBytes() {
    int size = count(1);
    position += size;
  }

  /** Advances past {@code expected} if those bytes come next, and returns whether they do. */
  public boolean trySkip(Bytes expected) {
    int size = expected.size();
    boolean isNext =
        size <= remaining()
            && Arrays.equals(source, position, position + size, expected.unsafeArray(), 0, size);
    position += isNext ? size : 0;
    return isNext;
  }

  /** Returns a reader of the next byte string's content, and advances past that string. */
  public PostcardReader nestedReader() {
    int size = count(1);
    PostcardReader content = new PostcardReader(source, position, position + size, skipsContent);
    position += size;
    return content;
  }

  public Bytes fixed(int sizeBytes) {
    require(sizeBytes);
    Bytes taken = Bytes.of(source, position, sizeBytes);
    position += sizeBytes;
    return taken;
  }

  /**
   * Returns a UTF-8 string.
   *
   * @throws MalformedMessageException if the string is truncated or not valid UTF-8
   */
  public String string() {
    int length = count(1);
    int start = position;
    position += length;
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(source, start, length))
          .toString();
    } catch (CharacterCodingException e) {
      throw new MalformedMessageException(
          "the string of " + length + " bytes at " + start + " is not UTF-8", e);
    }
  }

  /**
   * Returns the index of an enum's variant, below {@code count}.
   *
   * @throws MalformedMessageException if it is not below {@code count}
   */
  public int variant(int count) {
    int start = position;
    long index = varint(32);
    if (index >= count) {
      throw new MalformedMessageException(
          "variant at " + start + " must be in 0.." + (count - 1) + ", got " + index);
    }
    return (int) index;
  }

  public <T> Optional<T> option(Function<PostcardReader, T> element) {
    return bool() ? Optional.of(element.apply(this)) : Optional.empty();
  }

  public OptionalLong optionalU64() {
    return bool() ? OptionalLong.of(u64()) : OptionalLong.empty();
  }

  /**
   * Returns a vector's element count.
   *
   * @throws MalformedMessageException if the remaining bytes cannot hold that many elements
   */
  public int count(int minElementSizeBytes) {
    if (minElementSizeBytes < 1) {
      throw new IllegalArgumentException(
          "an element has at least 1 byte, got " + minElementSizeBytes);
    }
    int start = position;
    long count = varint(64);
    if (Long.compareUnsigned(count, remaining() / minElementSizeBytes) > 0) {
      throw new MalformedMessageException(
          "length %s at %s goes beyond the end, %s bytes are left"
              .formatted(Long.toUnsignedString(count), start, remaining()));
    }
    return (int) count;
  }

  /** Returns a vector; its smallest element takes {@code minElementSizeBytes}, at least 1. */
  public <T> List<T> list(int minElementSizeBytes, Function<PostcardReader, T> element) {
    int count = count(minElementSizeBytes);
    List<T> elements = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      elements.add(element.apply(this));
    }
    return elements;
  }

  private long varint(int bits) {
    // Most varints are lengths, options and small numbers: one byte.
    if (position < end && source[position] >= 0) {
      return source[position++];
    }
    return longVarint(bits);
  }

  private long longVarint(int bits) {
    int start = position;
    long value = 0;
    for (int shift = 0; shift < bits; shift += 7) {
      require(1);
      int next = source[position++];
      int digit = next & 0x7f;
      if (shift > bits - 7 && digit >>> (bits - shift) != 0) {
        throw new MalformedMessageException(
            "the varint at " + start + " overflows " + bits + " bits");
      }
      value |= (long) digit << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new MalformedMessageException(
        "the varint at " + start + " is too long for " + bits + " bits");
  }

  private void require(int sizeBytes) {
    if (sizeBytes > end - position) {
      throw new MalformedMessageException(
          "expected %s bytes at %s, but the end comes after %s"
              .formatted(sizeBytes, position, remaining()));
    }
  }

  /** Returns a reader of the remaining bytes that does not move this one. */
  public PostcardReader copy() {
    return new PostcardReader(source, position, end, skipsContent);
  }
}
