package network.wcn.adapter.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.record.GcCutoff;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.engine.OpenGate;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.wire.stored.RowTable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Reads all records of a RocksDB database, for {@code wcn db inspect} and to check backups. */
final class RocksExamination implements ExportCursor {
  private final OpenGate gate = new OpenGate();
  private final RocksOptions options;
  private final RocksDB database;
  private final ExportCursor walk;

  private RocksExamination(
      RocksOptions options, RocksDB database, Map<RowTable, ColumnFamilyHandle> families) {
    this.options = options;
    this.database = database;
    Rows rows = new Rows(database, options.point(), families);
    walk = gate.guard(new RocksExport(database, rows, PositionRange.ALL, Optional.empty()));
  }

  static RocksExamination open(Path directory, RocksSettings settings) {
    Path data = StoreDirectory.dataOf(directory, RocksStoreEngine.FORMAT);
    try {
      LogFiles.check(data, RocksSettings.WalRecovery.REFUSE);
    } catch (IOException e) {
      throw StoreDirectory.failed("examining " + directory, e);
    }
    RocksOptions options = new RocksOptions(settings, false, () -> GcCutoff.NONE, Metrics.none());
    try {
      Map<RowTable, ColumnFamilyHandle> families = new EnumMap<>(RowTable.class);
      RocksDB database = OpenDatabase.open(options, data, true, families);
      return new RocksExamination(options, database, families);
    } catch (RocksDBException e) {
      options.close();
      throw RocksFaults.of("examining " + directory, e);
    }
  }

  @Override
  public Optional<ExportedRecord> next() {
    return walk.next();
  }

  @Override
  public void close() {
    gate.close(() -> {
      database.close();
      options.close();
    });
  }
}
