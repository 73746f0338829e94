package network.wcn.adapter.rocksdb;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import network.wcn.wire.stored.RowKey;

/**
 * Reads the rows of all intact batches in a write-ahead log, including those after damage.
 *
 * @see LogCheck
 */
final class LogRows {
  private static final int BATCH_HEADER_BYTES = 12;

  /** The tag of a write to a column family; see RocksDB's {@code db/dbformat.h}. */
  private static final int PUT = 5;

  private final BiConsumer<RowKey, byte[]> rows;
  private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
  private boolean isBatchIntact;

  private LogRows(BiConsumer<RowKey, byte[]> rows) {
    this.rows = rows;
  }

  static void read(Path file, BiConsumer<RowKey, byte[]> rows) throws IOException {
    LogRows log = new LogRows(rows);
    try (InputStream in = Files.newInputStream(file)) {
      byte[] block;
      do {
        block = in.readNBytes(LogCheck.BLOCK_BYTES);
        log.readBlock(block);
      } while (block.length == LogCheck.BLOCK_BYTES);
    }
  }

  private void readBlock(byte[] block) {
    ByteBuffer numbers = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
    int at = 0;
    while (at + LogCheck.HEADER_BYTES <= block.length) {
      int start = at + LogCheck.HEADER_BYTES;
      int statedEnd = start + Short.toUnsignedInt(numbers.getShort(at + Integer.BYTES));
      OptionalInt end =
          verifiedEnd(block, at + LogCheck.KIND_OFFSET, statedEnd, numbers.getInt(at));
      if (end.isPresent()) {
        add(block[at + LogCheck.KIND_OFFSET], Arrays.copyOfRange(block, start, end.getAsInt()));
      } else {
        isBatchIntact = false;
      }
      at = end.orElse(statedEnd);
    }
  }

  /** The checksum does not cover the length, so a record with a damaged length can be recovered. */
  private static OptionalInt verifiedEnd(byte[] block, int kindAt, int statedEnd, int expected) {
    CRC32C checksum = new CRC32C();
    checksum.update(block, kindAt, Math.min(statedEnd, block.length) - kindAt);
    if (statedEnd <= block.length && LogCheck.masked(checksum) == expected) {
      return OptionalInt.of(statedEnd);
    }
    checksum.reset();
    for (int at = kindAt; at < block.length && block[kindAt] != 0; at++) {
      checksum.update(block[at]);
      if (LogCheck.masked(checksum) == expected) {
        return OptionalInt.of(at + 1);
      }
    }
    return OptionalInt.empty();
  }

  private void add(byte kind, byte[] fragment) {
    if (kind == LogCheck.WHOLE || kind == LogCheck.FIRST) {
      batch.reset();
      isBatchIntact = true;
    }
    batch.writeBytes(fragment);
    if (isBatchIntact && (kind == LogCheck.WHOLE || kind == LogCheck.LAST)) {
      readBatch(ByteBuffer.wrap(batch.toByteArray()).position(BATCH_HEADER_BYTES));
      isBatchIntact = false;
    }
  }

  /** This engine never mixes rows with range deletions or probes in one batch. */
  private void readBatch(ByteBuffer in) {
    while (in.hasRemaining() && in.get() == PUT) {
      int _ = TableBlock.number(in); // The column family.
      RowKey key = RowKey.ofEitherTable(TableBlock.take(in, TableBlock.number(in)));
      rows.accept(key, TableBlock.take(in, TableBlock.number(in)));
    }
  }
}
