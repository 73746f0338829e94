package network.wcn.wire.stored;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordKey;

/** A record's key as our storage engines keep it: its table, and bytes that sort by shard. */
@SuppressWarnings("ArrayRecordComponent") // equality is defined below
public record RowKey(RowTable table, byte[] content) {
  public static RowKey of(RecordKey key) {
    RowTable table =
        switch (key) {
          case RecordKey.Single unused -> RowTable.RECORDS;
          case RecordKey.Field unused -> RowTable.FIELDS;
        };
    return new RowKey(table, StoredKeyCodec.encode(key).unsafeArray());
  }

  /**
   * Returns the key at which to start scanning {@code table}: {@code from} if it is in that table,
   * otherwise the lowest key of the hash {@code position}.
   */
  public static byte[] start(RowTable table, Optional<RowKey> from, long position) {
    return from.filter(key -> key.table == table)
        .map(RowKey::content)
        .orElseGet(StoredKeyCodec.lowerBound(position)::unsafeArray);
  }

  /**
   * Wraps a stored key, and infers its table: only a field's key has bytes after the declared
   * length.
   */
  public static RowKey ofEitherTable(byte[] content) {
    int headBytes = Long.BYTES + Integer.BYTES;
    boolean isSingle =
        content.length >= headBytes
            && ByteBuffer.wrap(content).getInt(Long.BYTES) == content.length - headBytes;
    return new RowKey(isSingle ? RowTable.RECORDS : RowTable.FIELDS, content);
  }

  /** Returns the shard, whose index is the first two bytes of the key. */
  public ShardId shard() {
    return new ShardId(
        (Byte.toUnsignedInt(content[0]) << Byte.SIZE) | Byte.toUnsignedInt(content[1]));
  }

  public RecordKey decode() {
    Bytes key = Bytes.wrap(content);
    return switch (table) {
      case RECORDS -> StoredKeyCodec.decodeSingle(key);
      case FIELDS -> StoredKeyCodec.decodeField(key);
    };
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RowKey key && table == key.table && Arrays.equals(content, key.content);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(content) + table.hashCode();
  }

  @Override
  public String toString() {
    return table + ":" + HexFormat.of().formatHex(content);
  }
}
