package network.wcn.adapter.rocksdb;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.domain.Bytes;
import network.wcn.wire.stored.RowKey;

/**
 * Decodes a block of a table file in RocksDB's format version 5.
 *
 * <p>A block is followed by its compression type (1 byte) and checksum (4 bytes). Uncompressed, it
 * consists of entries, the offsets of its restart points, and their count. A key omits the prefix
 * that it shares with the previous one. Malformed input causes a {@link RuntimeException}.
 */
final class TableBlock {
  static final int TRAILER_BYTES = 5;

  private static final int UNCOMPRESSED = 0;
  private static final int LZ4 = 4;
  private static final int LZ4_MIN_MATCH = 4;
  private static final int LZ4_LONG_LENGTH = 15;
  private static final int TYPE_MULTIPLIER = 0x6b9083d9;
  private static final int RESTART_COUNT_MASK = 0x0fff_ffff;
  private static final int TYPE_VALUE = 1;

  private final ByteBuffer entries;

  /** The place of a block in its file; the size excludes the trailer. */
  record Handle(long offset, int sizeBytes) {
    static Handle read(ByteBuffer in) {
      return new Handle(Manifest.varint(in), number(in));
    }

    long end() {
      return offset + sizeBytes + TRAILER_BYTES;
    }
  }

  /** An entry of a data block; a deletion has no value. */
  record Entry(RowKey key, Optional<Bytes> value) {}

  /** Verifies and uncompresses a block with its trailer. */
  TableBlock(byte[] stored) {
    int size = stored.length - TRAILER_BYTES;
    ByteBuffer in = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN);
    if (!isTrailer(in, size, Hashing.xxh3_64().hashBytesToLong(stored, 0, size))) {
      throw new IllegalArgumentException("checksum mismatch");
    }
    in.limit(size);
    entries = stored[size] == LZ4 ? uncompress(in) : in;
    int countAt = entries.limit() - Integer.BYTES;
    entries.limit(countAt - (entries.getInt(countAt) & RESTART_COUNT_MASK) * Integer.BYTES);
  }

  /**
   * Returns the size of the block with which {@code bytes} begins, by searching for its checksum.
   */
  static OptionalInt findSize(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    HashStream64 hash = Hashing.xxh3_64().hashStream();
    for (int size = 0; size + TRAILER_BYTES <= bytes.length; size++) {
      if ((bytes[size] == UNCOMPRESSED || bytes[size] == LZ4)
          && isTrailer(in, size, hash.getAsLong())) {
        return OptionalInt.of(size);
      }
      hash.putByte(bytes[size]);
    }
    return OptionalInt.empty();
  }

  private static boolean isTrailer(ByteBuffer in, int at, long hash) {
    return in.getInt(at + 1) == ((int) hash ^ (in.get(at) * TYPE_MULTIPLIER));
  }

  private static ByteBuffer uncompress(ByteBuffer in) {
    ByteBuffer out = ByteBuffer.allocate(number(in)).order(ByteOrder.LITTLE_ENDIAN);
    while (true) {
      int token = Byte.toUnsignedInt(in.get());
      out.put(take(in, lz4Length(token >> 4, in)));
      if (!in.hasRemaining()) {
        return out.flip();
      }
      int distance = Short.toUnsignedInt(in.getShort());
      for (int left = LZ4_MIN_MATCH + lz4Length(token & LZ4_LONG_LENGTH, in); left > 0; left--) {
        out.put(out.get(out.position() - distance));
      }
    }
  }

  private static int lz4Length(int start, ByteBuffer in) {
    int length = start;
    boolean continues = start == LZ4_LONG_LENGTH;
    while (continues) {
      int more = Byte.toUnsignedInt(in.get());
      length += more;
      continues = more == 0xff;
    }
    return length;
  }

  /** Reads this as an index block, in which every entry is a restart point. */
  List<Handle> handles() {
    List<Handle> handles = new ArrayList<>();
    while (entries.hasRemaining()) {
      if (number(entries) != 0) {
        throw new IllegalArgumentException("not an index block");
      }
      var _ = take(entries, number(entries));
      handles.add(Handle.read(entries));
    }
    return handles;
  }

  /**
   * Reads this as a data block. Each key ends with a type (1 byte) and a sequence number (7 bytes).
   */
  List<Entry> entries() {
    List<Entry> found = new ArrayList<>();
    Bytes key = Bytes.empty();
    do {
      int sharedBytes = number(entries);
      int ownBytes = number(entries);
      int valueBytes = number(entries);
      key = key.slice(0, sharedBytes).concat(Bytes.wrap(take(entries, ownBytes)));
      Bytes value = Bytes.wrap(take(entries, valueBytes));
      int typeAt = key.size() - Long.BYTES;
      found.add(
          new Entry(
              RowKey.ofEitherTable(key.slice(0, typeAt).toArray()),
              key.at(typeAt) == TYPE_VALUE ? Optional.of(value) : Optional.empty()));
    } while (entries.hasRemaining());
    return found;
  }

  static int number(ByteBuffer in) {
    return Math.toIntExact(Manifest.varint(in));
  }

  static byte[] take(ByteBuffer in, int size) {
    byte[] bytes = new byte[Objects.checkIndex(size, in.remaining() + 1)];
    in.get(bytes);
    return bytes;
  }
}
