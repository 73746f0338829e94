package network.wcn.tck.example;

import java.io.IOException;
import java.nio.file.Path;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.storage.engine.StoreFormat;
import network.wcn.port.time.WallClock;
import network.wcn.tck.storage.FakeDisk;
import network.wcn.tck.storage.FakeRecordStore;

/**
 * Shows how to write a storage engine: opens and examines databases that are kept in one file, a
 * journal.
 */
record JournalEngine(WallClock clock) implements StoreEngine {
  static final String NAME = "journal";
  static final StoreFormat FORMAT = new StoreFormat("wcn-example-journal", 1);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int formatVersion() {
    return FORMAT.number();
  }

  @Override
  public CopyableStore open(Path directory) {
    return JournalStore.open(directory, clock);
  }

  @Override
  public ExportCursor examine(Path directory) {
    Path data = StoreDirectory.dataOf(directory, FORMAT);
    FakeRecordStore records = new FakeRecordStore(new FakeDisk(), clock);
    try {
      Journal.replay(data, records::apply);
    } catch (IOException e) {
      throw StoreDirectory.failed("examining " + directory, e);
    }
    return records.export(PositionRange.ALL);
  }
}
