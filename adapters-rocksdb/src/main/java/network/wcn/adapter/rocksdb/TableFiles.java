package network.wcn.adapter.rocksdb;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import network.wcn.wire.stored.RowTable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Links RocksDB's table files into a copy, or rewrites them to remove expired records. */
final class TableFiles {
  private final RocksDB database;
  private final Rows rows;

  TableFiles(RocksDB database, Rows rows) {
    this.database = database;
    this.rows = rows;
  }

  void rewriteAll(CompactRangeOptions options) throws RocksDBException {
    // Abort running compactions: they use an older GC cutoff, and the full compaction would skip
    // the files that they are working on.
    database.abortAllCompactions();
    database.resumeAllCompactions();
    for (RowTable table : RowTable.values()) {
      database.compactRange(rows.handle(table), null, null, options);
    }
  }

  /** Writes the memtables to files, which frees the write-ahead logs, and returns all files. */
  List<LiveFileMetaData> flush() throws RocksDBException {
    try (FlushOptions options = new FlushOptions().setAllowWriteStall(true)) {
      database.flush(options, Arrays.stream(RowTable.values()).map(rows::handle).toList());
    }
    // Small files first: they may make room for the large ones.
    return database.getLiveFilesMetaData().stream()
        .sorted(Comparator.comparingLong(LiveFileMetaData::size))
        .toList();
  }

  /**
   * Rewrites a file at its level, unless a compaction has picked it meanwhile. This needs room only
   * for the file's live records, while a normal compaction may write gigabytes before it deletes
   * anything.
   */
  void rewrite(LiveFileMetaData file) throws RocksDBException {
    try (CompactionOptions options =
        new CompactionOptions().setCompression(CompressionType.DISABLE_COMPRESSION_OPTION)) {
      database.compactFiles(
          options, familyOf(file), List.of(file.fileName()), file.level(), 0, null);
    } catch (RocksDBException e) {
      Status.Code code = e.getStatus() == null ? Status.Code.Undefined : e.getStatus().getCode();
      if (code != Status.Code.InvalidArgument && code != Status.Code.Aborted) {
        throw e;
      }
    }
  }

  /** Flushes memtables, so that the copy has no log, and links the tables. */
  void checkpoint(Path data) {
    try (Checkpoint checkpoint = Checkpoint.create(database)) {
      checkpoint.createCheckpoint(data.toString());
    } catch (RocksDBException e) {
      throw RocksFaults.of("copying to " + data, e);
    }
  }

  private ColumnFamilyHandle familyOf(LiveFileMetaData file) {
    return Arrays.stream(RowTable.values())
        .filter(table -> Arrays.equals(table.bytes(), file.columnFamilyName()))
        .map(rows::handle)
        .findFirst()
        .orElseGet(database::getDefaultColumnFamily);
  }
}
