package network.wcn.adapter.lmdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.SalvageSink;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.storage.engine.StoreFormat;
import network.wcn.port.time.WallClock;
import org.lmdbjava.LmdbException;

/** Lets a database server store its records in LMDB ({@code STORAGE_BACKEND=lmdb}). */
public record LmdbStoreEngine(LmdbSettings settings, WallClock clock) implements StoreEngine {
  /** The content of the file {@code FORMAT}. */
  static final StoreFormat FORMAT = new StoreFormat("wcn-lmdb", 3);

  @Override
  public String name() {
    return "lmdb";
  }

  @Override
  public int formatVersion() {
    return FORMAT.number();
  }

  @Override
  public CopyableStore open(Path directory) {
    return LmdbRecordStore.open(directory, settings, clock);
  }

  /** {@inheritDoc} A position is the number of a transaction. */
  @Override
  public Optional<String> findLoss(Path directory, long commitPosition) {
    Path data = StoreDirectory.dataOf(directory, FORMAT);
    try {
      long newest = DataFileCheck.newestTransaction(data);
      return newest >= commitPosition
          ? Optional.empty()
          : Optional.of(
              "%s is an older copy: it ends with transaction %s, and %s was acknowledged"
                  .formatted(data.resolve("data.mdb"), newest, commitPosition));
    } catch (IOException e) {
      throw StoreDirectory.failed("checking " + directory, e);
    }
  }

  @Override
  public boolean canSalvage() {
    return true;
  }

  @Override
  public void salvage(Path directory, SalvageSink sink) {
    try {
      LmdbSalvage.run(StoreDirectory.dataOf(directory, FORMAT), sink);
    } catch (IOException e) {
      throw StoreDirectory.failed("salvaging " + directory, e);
    }
  }

  @Override
  public ExportCursor examine(Path directory) {
    Path data = StoreDirectory.dataOf(directory, FORMAT);
    try {
      return LmdbExamination.of(directory, data);
    } catch (LmdbException e) {
      throw LmdbFaults.ofOpening("examining " + directory, e);
    } catch (IOException e) {
      throw StoreDirectory.failed("examining " + directory, e);
    }
  }
}
