package network.wcn.bench.storage;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import network.wcn.adapter.rocksdb.RocksSettings;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Plain RocksDB, for comparison with our storage engines. */
final class BareRocksDb implements TestedEngine {
  /** As long as our stored form of a key of 8 bytes. */
  private static final int KEY_BYTES = 42;

  private final Options options;
  private final RocksDB database;
  private final WriteOptions synced;

  BareRocksDb(Path directory, RocksSettings sizes) throws RocksDBException {
    RocksDB.loadLibrary();
    synced = new WriteOptions().setSync(true);
    options =
        new Options()
            .setCreateIfMissing(true)
            .setWriteBufferSize(sizes.writeBufferBytes())
            .setMaxWriteBufferNumber(sizes.writeBuffers())
            .setMaxBackgroundJobs(sizes.backgroundJobs())
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setCompressionPerLevel(
                List.of(CompressionType.NO_COMPRESSION, CompressionType.LZ4_COMPRESSION))
            .setTableFormatConfig(
                new BlockBasedTableConfig()
                    .setBlockCache(new LRUCache(sizes.blockCacheBytes()))
                    .setCacheIndexAndFilterBlocks(true)
                    .setFilterPolicy(new BloomFilter(10)));
    database = RocksDB.open(options, directory.toString());
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(KEY_BYTES)
        .putLong(number * 0x9e3779b97f4a7c15L)
        .putLong(KEY_BYTES - Long.BYTES, number)
        .array();
  }

  @Override
  public int read(int number) {
    try {
      byte[] found = database.get(key(number));
      return found == null ? -1 : found.length;
    } catch (RocksDBException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void write(int[] numbers) {
    try (WriteBatch batch = new WriteBatch()) {
      for (int number : numbers) {
        batch.put(key(number), EngineBenchmark.value(number));
      }
      database.write(synced, batch);
    } catch (RocksDBException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    database.close();
    synced.close();
    options.close();
  }
}
