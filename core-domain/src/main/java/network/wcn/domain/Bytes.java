package network.wcn.domain;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * An immutable byte string, for keys and values. Unlike Java's arrays it compares by content, so
 * that equal answers of replicas can be counted.
 *
 * <p>Order is lexicographic over unsigned bytes; a prefix sorts before any longer string that
 * starts with it.
 */
public final class Bytes implements Comparable<Bytes>, Payload {
  private static final Bytes EMPTY = new Bytes(new byte[0]);
  private static final int PRINTED_BYTES = 16;

  private final byte[] content;

  /** Cached as in {@link String}; 0 until it is computed. */
  private int hash;

  private Bytes(byte[] content) {
    this.content = content;
  }

  public static Bytes empty() {
    return EMPTY;
  }

  /** Returns a byte string holding a copy of {@code content}. */
  public static Bytes of(byte... content) {
    return content.length == 0 ? EMPTY : new Bytes(content.clone());
  }

  /** Returns a copy of {@code length} bytes of {@code source} from {@code offset} on. */
  public static Bytes of(byte[] source, int offset, int length) {
    return length == 0 ? EMPTY : new Bytes(Arrays.copyOfRange(source, offset, offset + length));
  }

  /** Returns a copy of what remains in {@code source}, whose position does not move. */
  public static Bytes of(ByteBuffer source) {
    byte[] copy = new byte[source.remaining()];
    source.get(source.position(), copy);
    return wrap(copy);
  }

  /**
   * Wraps {@code content} without copying it.
   *
   * <p>The caller gives up ownership of the array, and must not modify it afterwards.
   */
  public static Bytes wrap(byte[] content) {
    return content.length == 0 ? EMPTY : new Bytes(content);
  }

  /** Returns the UTF-8 form of {@code text}. */
  public static Bytes utf8(String text) {
    return wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Parses a hex string in upper or lower case.
   *
   * @throws IllegalArgumentException if {@code hex} is not an even number of hex digits
   */
  public static Bytes fromHex(String hex) {
    return wrap(HexFormat.of().parseHex(hex));
  }

  /** Returns this byte string. */
  @Override
  public Bytes encoded() {
    return this;
  }

  @Override
  public int size() {
    return content.length;
  }

  public boolean isEmpty() {
    return content.length == 0;
  }

  /** Returns the byte at {@code index}, counted from 0. */
  public byte at(int index) {
    return content[index];
  }

  /** Returns a fresh array with the content. */
  public byte[] toArray() {
    return content.clone();
  }

  /**
   * Returns the array behind this byte string, without a copy.
   *
   * <p>The caller must not modify the array.
   */
  public byte[] unsafeArray() {
    return content;
  }

  /**
   * Returns the bytes from {@code from} (inclusive) to {@code to} (exclusive).
   *
   * @throws IllegalArgumentException if the range is not within this byte string
   */
  public Bytes slice(int from, int to) {
    if (from < 0 || to > content.length || from > to) {
      throw new IllegalArgumentException(
          "slice " + from + ".." + to + " is outside of " + content.length + " bytes");
    }
    return from == 0 && to == content.length ? this : of(content, from, to - from);
  }

  /** Returns this byte string followed by {@code tail}. */
  public Bytes concat(Bytes tail) {
    if (tail.isEmpty()) {
      return this;
    }
    byte[] joined = Arrays.copyOf(content, content.length + tail.content.length);
    System.arraycopy(tail.content, 0, joined, content.length, tail.content.length);
    return wrap(joined);
  }

  public boolean startsWith(Bytes prefix) {
    int size = prefix.size();
    return size <= content.length && Arrays.equals(content, 0, size, prefix.content, 0, size);
  }

  /** Returns all bytes as lower-case hex. */
  public String toHex() {
    return HexFormat.of().formatHex(content);
  }

  /** Returns the content read as UTF-8, malformed parts replaced. */
  public String toUtf8() {
    return new String(content, StandardCharsets.UTF_8);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(content, other.content);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
  }

  @Override
  public int hashCode() {
    int known = hash;
    if (known == 0) {
      known = Arrays.hashCode(content);
      hash = known;
    }
    return known;
  }

  /** Returns the content in hex. Above 16 bytes, only a prefix and the size are shown. */
  @Override
  public String toString() {
    if (content.length <= PRINTED_BYTES) {
      return toHex();
    }
    return HexFormat.of().formatHex(content, 0, PRINTED_BYTES) + "… (" + content.length + " bytes)";
  }
}
