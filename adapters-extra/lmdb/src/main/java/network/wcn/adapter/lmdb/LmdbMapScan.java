package network.wcn.adapter.lmdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.wire.stored.RowKey;
import network.wcn.wire.stored.RowTable;
import network.wcn.wire.stored.StoredKeyCodec;
import org.lmdbjava.Txn;

/** Passes the fields of a map to a visitor, in order. */
final class LmdbMapScan {
  private final LmdbTables tables;

  LmdbMapScan(LmdbTables tables) {
    this.tables = tables;
  }

  /** Scans until the map ends, or the visitor returns false. */
  void run(Txn<ByteBuffer> transaction, MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    try (RowCursor cursor =
        new RowCursor(tables, tables.table(RowTable.FIELDS).openCursor(transaction))) {
      visit(cursor, map, after, visitor);
    }
  }

  private static void visit(
      RowCursor cursor, MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    Bytes prefix = StoredKeyCodec.prefix(map);
    byte[] start = after.map(map::field).map(StoredKeyCodec::encode).orElse(prefix).unsafeArray();
    boolean more = cursor.seek(start);
    while (more) {
      RowKey key = new RowKey(RowTable.FIELDS, cursor.key());
      ByteBuffer value = cursor.row();
      RecordHeader header = CheckedRow.header(key, value);
      if (!Bytes.wrap(key.content()).startsWith(prefix)) {
        // The map ends here. The key cannot be a damaged key of this map, because the header's
        // checksum has just verified it.
        return;
      }
      boolean isCursor = after.isPresent() && Arrays.equals(key.content(), start);
      more = (isCursor || visitField(key, header, value, prefix.size(), visitor)) && cursor.next();
    }
  }

  private static boolean visitField(
      RowKey key, RecordHeader header, ByteBuffer value, int prefixBytes, FieldVisitor visitor) {
    Bytes field = StoredKeyCodec.fieldAfter(prefixBytes, Bytes.wrap(key.content()));
    int size = CheckedRow.payloadSizeBytes(value);
    ByteBuffer whole = value.duplicate().rewind();
    return visitor.visit(field, header, size, () -> CheckedRow.decode(key, whole).payload());
  }
}
