package network.wcn.wire.stored;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordKey;

/** A record's key as our storage engines keep it: its table, and bytes that sort by shard. */
@SuppressWarnings("ArrayRecordComponent") // equality is defined below
public record RowKey(RowTable table, byte[] content) {
  public static RowKey of(RecordKey key) {
    RowTable table =
        switch (key) {
          case RecordKey.Single _ -> RowTable.RECORDS;
          case RecordKey.Field _ -> RowTable.FIELDS;
        };
    return new RowKey(table, StoredKeyCodec.encode(key).unsafeArray());
  }

  /**
   * Returns where in {@code table} to begin: at {@code from} if that is there, else at a position.
   */
  public static byte[] start(RowTable table, Optional<RowKey> from, long position) {
    return from.filter(key -> key.table == table)
        .map(RowKey::content)
        .orElseGet(StoredKeyCodec.lowerBound(position)::unsafeArray);
  }

  /** Returns a key whose table is unknown. Only the key of a field continues after its map's. */
  public static RowKey ofEitherTable(byte[] content) {
    int headBytes = Long.BYTES + Integer.BYTES;
    boolean isSingle =
        content.length >= headBytes
            && ByteBuffer.wrap(content).getInt(Long.BYTES) == content.length - headBytes;
    return new RowKey(isSingle ? RowTable.RECORDS : RowTable.FIELDS, content);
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
