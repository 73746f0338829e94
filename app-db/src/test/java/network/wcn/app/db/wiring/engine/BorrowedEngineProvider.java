package network.wcn.app.db.wiring.engine;

import java.nio.file.Path;
import network.wcn.adapter.lmdb.LmdbSettings;
import network.wcn.adapter.lmdb.LmdbStoreEngine;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.EngineSettings;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.backup.StoreEngineProvider;
import network.wcn.port.storage.ExportCursor;

/** A storage engine that tests add through the class path: LMDB under another name. */
public final class BorrowedEngineProvider implements StoreEngineProvider {
  static final String NAME = "borrowed";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Maker read(EngineSettings settings) {
    int readers =
        settings.optional(
            "BORROWED_READERS", "an integer, at least 1", 64, BorrowedEngineProvider::positive);
    return (keepHistory, clock, _) -> {
      LmdbSettings usual = LmdbSettings.DEFAULT;
      int rows = keepHistory ? 0 : usual.sweepRowsPerSecond();
      LmdbSettings lmdb = new LmdbSettings(readers, rows);
      return new Borrowed(new LmdbStoreEngine(lmdb, clock), lmdb);
    };
  }

  private static int positive(String text) {
    int number = Integer.parseInt(text);
    if (number < 1) {
      throw new IllegalArgumentException("not positive");
    }
    return number;
  }

  /** Shows what it was set up with. */
  record Borrowed(StoreEngine lmdb, LmdbSettings settings) implements StoreEngine {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public int formatVersion() {
      return lmdb.formatVersion();
    }

    @Override
    public CopyableStore open(Path directory) {
      return lmdb.open(directory);
    }

    @Override
    public ExportCursor examine(Path directory) {
      return lmdb.examine(directory);
    }
  }
}
