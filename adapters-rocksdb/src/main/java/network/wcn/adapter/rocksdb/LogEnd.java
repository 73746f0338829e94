package network.wcn.adapter.rocksdb;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import network.wcn.port.storage.engine.StoreDirectory;

/**
 * Follows the end of the write-ahead log, which RocksDB's Java API does not tell.
 *
 * <p>Each write is synced before the next one begins, so the size of the file after a write is on
 * stable storage. That costs one {@code stat}; the directory is listed only when RocksDB has begun
 * another log. One thread at a time may write, and any may read {@link #position}.
 */
final class LogEnd {
  private final Path data;
  private volatile LogPosition end;
  private File file;
  private boolean isLastWriteWhole = true;

  /** Begins before {@code oldestLog}: all that earlier logs held is in tables. */
  LogEnd(Path data, long oldestLog) {
    this.data = data;
    this.end = new LogPosition(oldestLog, 0);
    this.file = LogPosition.fileOf(data, oldestLog).toFile();
  }

  long position() {
    return end.packed();
  }

  /** Notes a write that failed: the file may have grown by bytes that count for nothing. */
  void writeFailed() {
    isLastWriteWhole = false;
  }

  /** Notes a write that is on stable storage. */
  void written() {
    long size = file.length();
    if (isLastWriteWhole && size > end.offset()) {
      end = new LogPosition(end.log(), size);
    } else {
      end = search();
      file = LogPosition.fileOf(data, end.log()).toFile();
      isLastWriteWhole = true;
    }
  }

  private LogPosition search() {
    try {
      for (long log : LogPosition.logsIn(data).reversed()) {
        LogPosition found = new LogPosition(log, LogPosition.fileOf(data, log).toFile().length());
        if (found.offset() > 0 && found.packed() > end.packed()) {
          return found;
        }
      }
    } catch (IOException e) {
      writeFailed();
      throw StoreDirectory.failed("listing the logs in " + data, e);
    }
    // The log of the write is gone. If RocksDB has flushed it, this place is flushed, too. If
    // somebody else has removed it, no file reaches this place, and the next start finds the loss.
    return new LogPosition(end.log(), end.offset() + 1);
  }
}
