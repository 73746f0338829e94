package network.wcn.adapter.rocksdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.port.backup.SalvageSink;
import network.wcn.wire.stored.RowKey;

/**
 * Reads the intact blocks of a damaged table file. RocksDB's own reader stops at the first bad
 * block, and reads nothing if the index or footer is bad. If the index is unreadable, this class
 * finds the blocks by their checksums, up to the first bad block.
 */
final class DamagedTable {
  private static final int FOOTER_BYTES = 53;
  private static final int MIN_SEARCH_BYTES = 8 << 10;
  private static final int MAX_BLOCK_BYTES = 128 << 20;

  private final Path path;
  private final RandomAccessFile file;
  private final BiConsumer<RowKey, byte[]> rows;
  private final SalvageSink sink;
  private Optional<RowKey> lastKey = Optional.empty();
  private long unreadableBytes;

  private DamagedTable(
      Path path, RandomAccessFile file, BiConsumer<RowKey, byte[]> rows, SalvageSink sink) {
    this.path = path;
    this.file = file;
    this.rows = rows;
    this.sink = sink;
  }

  /** Passes the rows to {@code rows}, and what is lost to {@code sink}. */
  static void read(Path path, BiConsumer<RowKey, byte[]> rows, SalvageSink sink)
      throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      new DamagedTable(path, file, rows, sink).readAll();
    }
  }

  private void readAll() throws IOException {
    List<TableBlock.Handle> index = index();
    for (TableBlock.Handle block : index) {
      if (!readData(block)) {
        unreadableBytes += block.sizeBytes();
      }
    }
    if (index.isEmpty()) {
      readWithoutIndex();
    }
    reportGap(ShardId.COUNT - 1);
  }

  private List<TableBlock.Handle> index() {
    try {
      // The footer begins with the checksum type and the handles of the metaindex and the index.
      ByteBuffer footer = ByteBuffer.wrap(bytes(file.length() - FOOTER_BYTES, FOOTER_BYTES));
      var _ = TableBlock.Handle.read(footer.position(1));
      return block(TableBlock.Handle.read(footer)).handles();
    } catch (IOException | RuntimeException _) {
      return List.of();
    }
  }

  /**
   * Reads consecutive blocks, finding each by its checksum. Stops at a damaged block, or at the
   * first intact block without rows: the filter block, which follows the data.
   */
  private void readWithoutIndex() throws IOException {
    long offset = 0;
    for (var block = findBlock(offset); block.isPresent(); block = findBlock(offset)) {
      if (!readData(block.get())) {
        return;
      }
      offset = block.get().end();
    }
    unreadableBytes = file.length() - offset;
  }

  private Optional<TableBlock.Handle> findBlock(long offset) {
    try {
      for (int limit = MIN_SEARCH_BYTES; limit <= MAX_BLOCK_BYTES; limit *= 4) {
        OptionalInt size = TableBlock.findSize(bytes(offset, limit));
        if (size.isPresent()) {
          return Optional.of(new TableBlock.Handle(offset, size.getAsInt()));
        }
      }
      return Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Emits the block's rows. Returns false if it is damaged or not a data block. */
  private boolean readData(TableBlock.Handle handle) {
    List<TableBlock.Entry> entries;
    try {
      entries = block(handle).entries();
    } catch (IOException | RuntimeException _) {
      return false;
    }
    reportGap(shardOf(entries.getFirst().key()));
    for (TableBlock.Entry entry : entries) {
      // The newest entry of a key comes first.
      if (!lastKey.equals(Optional.of(entry.key()))) {
        entry.value().ifPresent(value -> rows.accept(entry.key(), value.unsafeArray()));
      }
      lastKey = Optional.of(entry.key());
    }
    return true;
  }

  private void reportGap(int lastShard) {
    if (unreadableBytes > 0) {
      sink.damaged(
          "%s: lost %s bytes of records with unknown keys, in shards %s to %s"
              .formatted(
                  path.getFileName(),
                  unreadableBytes,
                  lastKey.map(DamagedTable::shardOf).orElse(0),
                  lastShard));
      unreadableBytes = 0;
    }
  }

  private static int shardOf(RowKey key) {
    return ShardId.owning(ByteBuffer.wrap(key.content()).getLong()).index();
  }

  private TableBlock block(TableBlock.Handle handle) throws IOException {
    return new TableBlock(bytes(handle.offset(), handle.sizeBytes() + TableBlock.TRAILER_BYTES));
  }

  private byte[] bytes(long offset, int maxBytes) throws IOException {
    byte[] bytes = new byte[Math.clamp(file.length() - offset, 0, maxBytes)];
    file.seek(offset);
    file.readFully(bytes);
    return bytes;
  }
}
