package network.wcn.wire.postcard;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;

/**
 * Writes values in postcard, the network's binary format. Varints have their shortest form.
 *
 * @see "docs/internals/protocol.md#postcard"
 */
public final class PostcardWriter {
  private static final int MAX_VARINT_BYTES = 10;
  private static final int INITIAL_BYTES = 96;
  private static final int INITIAL_NESTED_BYTES = 32;

  /** A byte string of this size bypasses the buffer, so that it is copied only into the result. */
  private static final int MIN_INSERT_BYTES = 128;

  /** A long byte string that belongs before the buffer's byte at {@code offset}. */
  private record Insert(int offset, Bytes bytes) {}

  private final List<Insert> inserts = new ArrayList<>(0);
  private int insertedBytes;
  private byte[] content;
  private int size;

  private PostcardWriter(int initialBytes) {
    content = new byte[initialBytes];
  }

  /** Returns the bytes of what {@code values} writes. */
  public static Bytes encode(Consumer<PostcardWriter> values) {
    PostcardWriter writer = new PostcardWriter(INITIAL_BYTES);
    values.accept(writer);
    return writer.join();
  }

  private Bytes join() {
    if (inserts.isEmpty()) {
      return Bytes.of(content, 0, size);
    }
    ByteBuffer whole = ByteBuffer.allocate(size + insertedBytes);
    int from = 0;
    for (Insert insert : inserts) {
      whole.put(content, from, insert.offset - from).put(insert.bytes.unsafeArray());
      from = insert.offset;
    }
    return Bytes.wrap(whole.put(content, from, size - from).array());
  }

  /** Writes a byte string that contains what {@code values} writes. */
  public void nested(Consumer<PostcardWriter> values) {
    PostcardWriter inner = new PostcardWriter(INITIAL_NESTED_BYTES);
    values.accept(inner);
    u32(inner.size + inner.insertedBytes);
    for (Insert insert : inner.inserts) {
      insert(size + insert.offset, insert.bytes);
    }
    append(inner.content, inner.size);
  }

  private void insert(int offset, Bytes bytes) {
    inserts.add(new Insert(offset, bytes));
    insertedBytes += bytes.size();
  }

  private void append(byte[] source, int length) {
    makeRoom(length);
    System.arraycopy(source, 0, content, size, length);
    size += length;
  }

  private void makeRoom(int sizeBytes) {
    if (sizeBytes > content.length - size) {
      content = Arrays.copyOf(content, Math.max(2 * content.length, size + sizeBytes));
    }
  }

  private void varint(long value) {
    makeRoom(MAX_VARINT_BYTES);
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      content[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    content[size++] = (byte) rest;
  }

  public void u8(int value) {
    makeRoom(1);
    content[size++] = (byte) checked(value, 0xff);
  }

  public void bool(boolean value) {
    u8(value ? 1 : 0);
  }

  public void u16(int value) {
    varint(checked(value, 0xffff));
  }

  public void u32(int value) {
    varint(Integer.toUnsignedLong(value));
  }

  public void u64(long value) {
    varint(value);
  }

  /** Writes a byte string: its length, then its bytes. */
  public void bytes(Bytes bytes) {
    varint(bytes.size());
    fixed(bytes);
  }

  /** Writes bytes without a length prefix. */
  public void fixed(Bytes bytes) {
    if (bytes.size() >= MIN_INSERT_BYTES) {
      insert(size, bytes);
    } else {
      append(bytes.unsafeArray(), bytes.size());
    }
  }

  public void string(String text) {
    bytes(Bytes.utf8(text));
  }

  /** Writes the index of an enum's variant, whose payload must follow. */
  public void variant(int index) {
    varint(checked(index, Integer.MAX_VALUE));
  }

  public <T> void option(Optional<T> value, BiConsumer<PostcardWriter, T> element) {
    bool(value.isPresent());
    value.ifPresent(present -> element.accept(this, present));
  }

  public void optionalU64(OptionalLong value) {
    bool(value.isPresent());
    value.ifPresent(this::u64);
  }

  public <T> void list(List<T> elements, BiConsumer<PostcardWriter, T> element) {
    varint(elements.size());
    elements.forEach(each -> element.accept(this, each));
  }

  private static int checked(int value, int max) {
    if (value < 0 || value > max) {
      throw new IllegalArgumentException("expected 0 to " + max + ", got " + value);
    }
    return value;
  }
}
