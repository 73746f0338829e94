package network.wcn.adapter.lmdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.RetentionClock;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import network.wcn.wire.MalformedMessageException;
import org.lmdbjava.LmdbException;

/**
 * Opens an LMDB database for {@link LmdbRecordStore}, after a check for damage, and closes it.
 *
 * <p>A database whose disk is read-only is opened for reading only.
 */
record OpenDatabase(
    StoreDirectory directory,
    RetentionClock clock,
    LmdbTables tables,
    Optional<StoreException> whyReadOnly)
    implements AutoCloseable {

  static OpenDatabase open(Path directory, LmdbSettings settings, WallClock clock) {
    return StoreDirectory.open(
        directory,
        LmdbStoreEngine.FORMAT,
        locked -> {
          try {
            OpenDatabase open = open(locked, settings, RetentionClock.load(locked.root(), clock));
            open.clock().save();
            return open;
          } catch (LmdbException e) {
            throw LmdbFaults.ofOpening("opening " + directory, e);
          } catch (MalformedMessageException e) {
            throw StoreException.ofDamage("upgrading " + directory, e);
          }
        });
  }

  private static OpenDatabase open(
      StoreDirectory locked, LmdbSettings settings, RetentionClock clock) throws IOException {
    if (!locked.isFresh()) {
      DataFileCheck.run(locked.data());
    }
    try {
      LmdbTables tables = LmdbTables.open(locked.data(), settings);
      OpenDatabase open = new OpenDatabase(locked, clock, tables, Optional.empty());
      open.upgrade();
      return open;
    } catch (LmdbException e) {
      StoreException fault = LmdbFaults.of("opening " + locked.root(), e);
      if (locked.isFresh() || fault.kind() != StoreException.Kind.READ_ONLY) {
        throw e;
      }
      LmdbTables tables = LmdbTables.openReadOnly(locked.data(), settings);
      if (!tables.legacyTables().isEmpty()) {
        tables.close();
        // Tables in the old format must be upgraded first, which a read-only disk prevents.
        throw fault;
      }
      return new OpenDatabase(locked, clock, tables, Optional.of(fault));
    }
  }

  private void upgrade() {
    try {
      directory.confirm();
      LmdbUpgrade.run(tables);
    } catch (RuntimeException e) {
      tables.close();
      throw e;
    }
  }

  long usableBytes() {
    return directory.root().toFile().getUsableSpace();
  }

  @Override
  public void close() {
    tables.close();
    clock.save();
    directory.close();
  }
}
