package network.wcn.adapter.rocksdb;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import network.wcn.domain.record.GcCutoff;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.stored.RowTable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.Filter;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;
import org.rocksdb.RateLimiter;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksObject;
import org.rocksdb.Statistics;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/**
 * Translates {@link RocksSettings} into RocksDB's options, and frees their native memory.
 *
 * <p>Options of a column family must be set on the family: RocksDB silently ignores them on the
 * database.
 */
final class RocksOptions implements AutoCloseable {
  private static final int SECONDS_PER_DAY = 86_400;
  private static final long MIN_SHARD_BYTES = 64 << 20;
  private static final double METADATA_SHARE = 0.5;

  /** RocksDB looks for a deleted file's blocks while about one in twenty is in the cache. */
  private static final int UNCACHE_AGGRESSIVENESS = 300;

  private final Deque<RocksObject> natives = new ArrayDeque<>();
  private final Map<RowTable, RetentionFilterFactory> filters = new EnumMap<>(RowTable.class);
  private final Map<RowTable, ColumnFamilyOptions> families = new EnumMap<>(RowTable.class);
  private final RocksSettings settings;
  private final Cache cache;
  private final DBOptions database;
  private final Optional<Statistics> statistics;

  /** For a write that is on stable storage when it returns. */
  private final WriteOptions durable;

  /** For a read of one key. */
  private final ReadOptions point;

  /** For a read of one key that does not use the disk. */
  private final ReadOptions cached;

  /** For an iterator that stays at the position it was put to. */
  private final ReadOptions withinPrefix;

  /** For a compaction of everything, which it can also cancel. */
  private final CompactRangeOptions purge;

  RocksOptions(
      RocksSettings settings, boolean create, Supplier<GcCutoff> cutoffs, Metrics metrics) {
    RocksDB.loadLibrary();
    this.settings = settings;
    cache = owned(blockCache(settings.blockCacheBytes()));
    statistics = settings.statistics() ? Optional.of(owned(new Statistics())) : Optional.empty();
    database = databaseOptions(create);
    for (RowTable table : RowTable.values()) {
      RetentionFilterFactory filter = new RetentionFilterFactory(table, settings, cutoffs, metrics);
      filters.put(table, filter);
      families.put(table, familyOptions(table, filter));
    }
    durable = owned(new WriteOptions()).setSync(true);
    point = owned(new ReadOptions());
    cached = owned(new ReadOptions()).setReadTier(ReadTier.BLOCK_CACHE_TIER);
    withinPrefix = owned(new ReadOptions()).setPrefixSameAsStart(true);
    purge =
        owned(new CompactRangeOptions())
            .setBottommostLevelCompaction(lastLevelOfPurge(settings))
            .setCanceled(false);
  }

  /**
   * A purge skips the files of the last level that were written since it began: the filter has seen
   * them. But while history is kept, those of automatic compactions still hold expired records.
   */
  private static BottommostLevelCompaction lastLevelOfPurge(RocksSettings settings) {
    return settings.keepHistory()
        ? BottommostLevelCompaction.kForce
        : BottommostLevelCompaction.kForceOptimized;
  }

  private <T extends RocksObject> T owned(T made) {
    natives.push(made);
    return made;
  }

  /**
   * Returns a cache of few shards, half of it for index and filter blocks before all others. A
   * table has one index block, of a megabyte and more, and memtables are charged to the cache piece
   * by piece: where these fill one of RocksDB's usual 64 shards, an index block that belongs there
   * is read again for every look-up.
   */
  private static Cache blockCache(long bytes) {
    int shardBits = Math.clamp(63 - Long.numberOfLeadingZeros(bytes / MIN_SHARD_BYTES | 1), 0, 6);
    return new LRUCache(bytes, shardBits, false, METADATA_SHARE);
  }

  private DBOptions databaseOptions(boolean create) {
    Env env = Env.getDefault();
    env.incBackgroundThreadsIfNeeded(settings.backgroundThreads(), Priority.LOW);
    env.incBackgroundThreadsIfNeeded(Math.max(1, settings.backgroundThreads() / 4), Priority.HIGH);
    DBOptions options =
        owned(new DBOptions())
            .setCreateIfMissing(create)
            .setCreateMissingColumnFamilies(create)
            .setWalRecoveryMode(recoveryMode())
            .setParanoidChecks(true)
            .setMaxBackgroundJobs(settings.backgroundJobs())
            .setMaxSubcompactions(settings.subcompactions())
            .setWriteBufferManager(owned(new WriteBufferManager(settings.memtableBytes(), cache)))
            .setMaxTotalWalSize(maxLogBytes())
            // Each new log would take the size of a memtable at once, also out of the reserve.
            .setAllowFAllocate(false)
            .setBytesPerSync(1 << 20)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setMaxLogFileSize(1 << 20)
            .setKeepLogFileNum(4);
    if (settings.backgroundBytesPerSecond() > 0) {
      options.setRateLimiter(owned(new RateLimiter(settings.backgroundBytesPerSecond())));
    }
    statistics.ifPresent(options::setStatistics);
    return options;
  }

  /**
   * Returns how large the write-ahead logs may get, which a start after a crash reads: as large as
   * the memtables of both tables before they are flushed. A log stays until both have flushed it,
   * so RocksDB's default lets a table with few writes keep 17 times as much.
   */
  private long maxLogBytes() {
    return settings.writeBufferBytes() * settings.writeBuffersToMerge() * RowTable.values().length;
  }

  private WALRecoveryMode recoveryMode() {
    return switch (settings.walRecovery()) {
      case REFUSE -> WALRecoveryMode.TolerateCorruptedTailRecords;
      case PREFIX -> WALRecoveryMode.PointInTimeRecovery;
    };
  }

  private ColumnFamilyOptions familyOptions(RowTable table, RetentionFilterFactory filter) {
    ColumnFamilyOptions family =
        owned(uncachingFamily())
            .setTableFormatConfig(tableOptions())
            .setWriteBufferSize(settings.writeBufferBytes())
            .setMaxWriteBufferNumber(settings.writeBuffers())
            .setMinWriteBufferNumberToMerge(settings.writeBuffersToMerge())
            .setMemtableWholeKeyFiltering(true)
            .setMemtablePrefixBloomSizeRatio(0.05)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            // What was just flushed is compacted soon, and writers may be waiting for the flush.
            .setCompressionPerLevel(
                List.of(CompressionType.NO_COMPRESSION, CompressionType.LZ4_COMPRESSION))
            .setLevelCompactionDynamicLevelBytes(true)
            .setMaxCompactionBytes(CompactionSpace.MAX_STEP_BYTES)
            .setPeriodicCompactionSeconds(settings.keepHistory() ? 0 : SECONDS_PER_DAY)
            .setCompactionFilterFactory(filter);
    return switch (table) {
      // Found by whole keys, or walked in total order: filters of positions, too, would be twice as
      // large, and never be used.
      case RECORDS -> family;
      // A map is walked within its position.
      case FIELDS -> family.useFixedLengthPrefixExtractor(Long.BYTES);
    };
  }

  /**
   * Returns options by which the blocks of a deleted file leave the cache at once. Otherwise they
   * stay until it is full, however little the database holds. RocksDB's Java API has no setter for
   * this.
   */
  private static ColumnFamilyOptions uncachingFamily() {
    Properties named = new Properties();
    named.setProperty("uncache_aggressiveness", Integer.toString(UNCACHE_AGGRESSIVENESS));
    return Objects.requireNonNull(
        ColumnFamilyOptions.getColumnFamilyOptionsFromProps(named), "RocksDB refuses " + named);
  }

  private BlockBasedTableConfig tableOptions() {
    Filter bloom = owned(new BloomFilter(10));
    return new BlockBasedTableConfig()
        .setFormatVersion(5)
        .setIndexType(IndexType.kBinarySearch)
        .setBlockSize(settings.blockSizeBytes())
        .setBlockCache(cache)
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinL0FilterAndIndexBlocksInCache(true)
        .setFilterPolicy(bloom);
  }

  /** Returns the families to open, the one that RocksDB insists on first. */
  List<ColumnFamilyDescriptor> descriptors() {
    List<ColumnFamilyDescriptor> all = new ArrayList<>();
    all.add(
        new ColumnFamilyDescriptor(
            RocksDB.DEFAULT_COLUMN_FAMILY, owned(new ColumnFamilyOptions())));
    families.forEach(
        (table, options) -> all.add(new ColumnFamilyDescriptor(table.bytes(), options)));
    return all;
  }

  long forgotten() {
    return filters.values().stream().mapToLong(RetentionFilterFactory::removed).sum();
  }

  /**
   * Returns the options of a walk, which its user closes. Most walks are short, over one shard, so
   * RocksDB decides how much it reads ahead.
   */
  static ReadOptions walk() {
    return new ReadOptions().setTotalOrderSeek(true).setFillCache(false);
  }

  boolean keepsHistory() {
    return settings.keepHistory();
  }

  Cache cache() {
    return cache;
  }

  DBOptions database() {
    return database;
  }

  Optional<Statistics> statistics() {
    return statistics;
  }

  WriteOptions durable() {
    return durable;
  }

  ReadOptions point() {
    return point;
  }

  ReadOptions cached() {
    return cached;
  }

  ReadOptions withinPrefix() {
    return withinPrefix;
  }

  CompactRangeOptions purge() {
    return purge;
  }

  /** Frees everything; the database must be closed before. */
  @Override
  public void close() {
    natives.forEach(RocksObject::close);
    filters.values().forEach(RetentionFilterFactory::free);
  }
}
