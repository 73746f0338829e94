package network.wcn.adapter.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.SalvageSink;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.storage.engine.StoreFormat;
import network.wcn.port.time.WallClock;

/** Lets a database server store its records in RocksDB, as it does by default. */
public record RocksStoreEngine(RocksSettings settings, WallClock clock, Metrics metrics)
    implements StoreEngine {
  /** The content of the file {@code FORMAT}. */
  static final StoreFormat FORMAT = new StoreFormat("wcn-rocksdb", 2);

  @Override
  public String name() {
    return "rocksdb";
  }

  @Override
  public int formatVersion() {
    return FORMAT.number();
  }

  @Override
  public CopyableStore open(Path directory) {
    return RocksRecordStore.open(directory, settings, clock, metrics);
  }

  @Override
  public Optional<String> findLoss(Path directory, long commitPosition) {
    Path data = StoreDirectory.dataOf(directory, FORMAT);
    try {
      return LogChain.findLoss(data, LogPosition.of(commitPosition), settings.walRecovery());
    } catch (IOException e) {
      throw StoreDirectory.failed("checking the logs in " + data, e);
    }
  }

  @Override
  public boolean canSalvage() {
    return true;
  }

  @Override
  public void salvage(Path directory, SalvageSink sink) {
    try {
      RocksSalvage.run(directory, settings, sink);
    } catch (IOException e) {
      throw StoreDirectory.failed("salvaging " + directory, e);
    }
  }

  @Override
  public ExportCursor examine(Path directory) {
    return RocksExamination.open(directory, settings);
  }
}
