package network.wcn.app.db.wiring.engine;

import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.app.base.memory.StorageCores;

/** Reads the settings of RocksDB: variables that begin with {@code ROCKSDB_}. */
final class RocksVariables {
  private static final int CORES = StorageCores.count();

  private RocksVariables() {}

  static RocksSettings read(Environment in) {
    SettingType<Integer> number = SettingType.integer(1, 1024);
    // Accepted but not used: a cache of rows, which the reference has, made no call faster here.
    in.optional(
        "ROCKSDB_ROW_CACHE_SIZE", SettingType.bytes(0), "ignored; accepted for compatibility");
    MemoryBudget memory = MemoryBudget.ofProcess();
    return new RocksSettings(
        in.optional(
                "ROCKSDB_BLOCK_CACHE_SIZE",
                SettingType.bytes(1),
                "size of the block cache, which also holds indexes and memtables; by default 4"
                    + " GiB, or a quarter of the memory if that is less")
            .orElse(memory.blockCacheBytes()),
        in.optional(
            "ROCKSDB_BLOCK_SIZE",
            SettingType.integer(512, 64 << 20),
            "4096",
            "size of a data block in an SST file"),
        in.optional(
                "ROCKSDB_WRITE_BUFFER_SIZE",
                SettingType.bytes(1 << 16),
                "size of a memtable; by default 128 MiB, or 1/32 of the memory if that is less")
            .orElse(memory.writeBufferBytes()),
        in.optional(
            "ROCKSDB_MAX_WRITE_BUFFER_NUMBER",
            SettingType.integer(2, 1024),
            "8",
            "maximum number of memtables"),
        in.optional(
            "ROCKSDB_MIN_WRITE_BUFFER_NUMBER_TO_MERGE",
            number,
            "2",
            "number of memtables that are merged in one flush"),
        in.optional(
                "ROCKSDB_MAX_BACKGROUND_JOBS",
                SettingType.integer(2, 1024),
                "maximum concurrent flushes and compactions; by default 4 per core, at most 64")
            .orElse(4 * CORES),
        in.optional(
                "ROCKSDB_MAX_SUBCOMPACTIONS",
                number,
                "threads per compaction; by default one per core, at most 16")
            .orElse(CORES),
        in.optional(
                "ROCKSDB_INCREASE_PARALLELISM",
                number,
                "background threads; by default 2 per core, at most 32")
            .orElse(2 * CORES),
        in.optional(
            "ROCKSDB_RATELIMITER",
            SettingType.bytes(1),
            "67108864",
            "rate limit for flushes and compactions, in bytes per second"),
        in.optional(
            "ROCKSDB_ENABLE_METRICS",
            SettingType.FLAG,
            "false",
            "whether to export RocksDB's own statistics"),
        in.optional(
            "ROCKSDB_WAL_RECOVERY",
            SettingType.oneOf(RocksSettings.WalRecovery.class),
            "refuse",
            "what to do if the write-ahead log is damaged: refuse to start, or recover the"
                + " writes before the damage"),
        false);
  }
}
