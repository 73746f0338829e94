package network.wcn.tck.example;

import java.nio.file.Path;
import java.util.Optional;
import network.wcn.engine.KeyValueEngine;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.engine.StoreFormat;
import network.wcn.port.time.WallClock;

/**
 * The engine of {@link JournalStore}. It wraps {@link KeyValueEngine} only because its name differs
 * from that of its format.
 */
record JournalEngine(KeyValueEngine engine) implements StoreEngine {
  static final String NAME = "journal";
  static final StoreFormat FORMAT = new StoreFormat("wcn-example-journal", 2);

  JournalEngine(WallClock clock) {
    this(new KeyValueEngine(FORMAT, JournalStore::new, /* keepHistory= */ true, clock));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int formatVersion() {
    return engine.formatVersion();
  }

  @Override
  public CopyableStore open(Path directory) {
    return engine.open(directory);
  }

  @Override
  public Optional<String> findLoss(Path directory, long commitPosition) {
    return engine.findLoss(directory, commitPosition);
  }

  @Override
  public ExportCursor examine(Path directory) {
    return engine.examine(directory);
  }
}
