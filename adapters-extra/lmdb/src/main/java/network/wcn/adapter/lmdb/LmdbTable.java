package network.wcn.adapter.lmdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import network.wcn.domain.record.StoredRecord;
import network.wcn.wire.stored.RowCodec;
import network.wcn.wire.stored.RowKey;
import network.wcn.wire.stored.RowTable;
import org.lmdbjava.Dbi;

/**
 * Reads the rows of a table in LMDB's file, also those of the old format 1, which have no
 * checksums. The table's name identifies the format.
 */
record LmdbTable(RowTable content, boolean hasChecksums, Dbi<ByteBuffer> rows) {
  static String name(RowTable content, boolean hasChecksums) {
    return (hasChecksums ? "checked-" : "") + content.text();
  }

  /**
   * Returns whether the table {@code name} holds records or fields, or empty if it belongs to
   * another format.
   */
  static Optional<RowTable> content(String name, boolean hasChecksums) {
    return Arrays.stream(RowTable.values())
        .filter(content -> name(content, hasChecksums).equals(name))
        .findFirst();
  }

  StoredRecord decode(RowKey key, ByteBuffer value) {
    return hasChecksums ? CheckedRow.decode(key, value) : RowCodec.decode(value);
  }
}
