package network.wcn.adapter.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.RetentionClock;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import network.wcn.wire.stored.RowTable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Opens a RocksDB database for {@link RocksRecordStore}, after a check for damage, and closes it.
 *
 * <p>RocksDB writes when it is opened. So an existing database whose disk is full or read-only is
 * opened read-only.
 *
 * @param whyReadOnly the error that forced a read-only opening; empty if the database is writable
 */
record OpenDatabase(
    StoreDirectory directory,
    RetentionClock clock,
    RocksOptions options,
    RocksDB rocks,
    Map<RowTable, ColumnFamilyHandle> families,
    Optional<StoreException> whyReadOnly)
    implements AutoCloseable {
  static OpenDatabase open(
      Path directory, RocksSettings settings, WallClock clock, Metrics metrics) {
    return StoreDirectory.open(
        directory,
        RocksStoreEngine.FORMAT,
        locked -> {
          RetentionClock gcClock = RetentionClock.load(locked.root(), clock);
          LogFiles.check(locked.data(), settings.walRecovery());
          OpenDatabase open = open(locked, settings, gcClock, metrics);
          if (open.whyReadOnly().isEmpty()) {
            locked.confirm();
          }
          gcClock.save();
          return open;
        });
  }

  private static OpenDatabase open(
      StoreDirectory directory, RocksSettings settings, RetentionClock clock, Metrics metrics) {
    try {
      return open(directory, settings, clock, metrics, Optional.empty());
    } catch (StoreException fault) {
      boolean mayBeRead =
          fault.kind() == StoreException.Kind.DISK_FULL
              || fault.kind() == StoreException.Kind.READ_ONLY;
      if (directory.isFresh() || !mayBeRead) {
        throw fault;
      }
      return open(directory, settings, clock, metrics, Optional.of(fault));
    }
  }

  private static OpenDatabase open(
      StoreDirectory directory,
      RocksSettings settings,
      RetentionClock clock,
      Metrics metrics,
      Optional<StoreException> whyReadOnly) {
    RocksOptions options = new RocksOptions(settings, directory.isFresh(), clock::cutoff, metrics);
    Map<RowTable, ColumnFamilyHandle> families = new EnumMap<>(RowTable.class);
    try {
      RocksDB rocks = open(options, directory.data(), whyReadOnly.isPresent(), families);
      return new OpenDatabase(directory, clock, options, rocks, families, whyReadOnly);
    } catch (RocksDBException e) {
      options.close();
      throw RocksFaults.ofOpening(directory.root().toString(), e);
    }
  }

  /** Opens the files in {@code data} and adds the handles of both tables to {@code families}. */
  static RocksDB open(
      RocksOptions options,
      Path data,
      boolean isReadOnly,
      Map<RowTable, ColumnFamilyHandle> families)
      throws RocksDBException {
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    RocksDB rocks =
        isReadOnly
            ? RocksDB.openReadOnly(
                options.database(), data.toString(), options.descriptors(), handles)
            : RocksDB.open(options.database(), data.toString(), options.descriptors(), handles);
    Iterator<ColumnFamilyHandle> ours = handles.listIterator(1); // Skip the default family.
    for (RowTable table : RowTable.values()) {
      families.put(table, ours.next());
    }
    return rocks;
  }

  /** Returns a tracker of the write-ahead log's end. Call it before the first write. */
  LogEnd logEnd() {
    Path data = directory.data();
    try {
      // After a read-only opening, RocksDB has not synced its files.
      return new LogEnd(data, whyReadOnly.isPresent() ? 0 : Manifest.in(data).oldestLog());
    } catch (IOException e) {
      throw StoreDirectory.failed("reading the MANIFEST in " + data, e);
    }
  }

  /** Ends background work and frees all native memory; no call may be running. */
  @Override
  public void close() {
    rocks.cancelAllBackgroundWork(true);
    rocks.close();
    options.close();
    clock.save();
    directory.close();
  }
}
