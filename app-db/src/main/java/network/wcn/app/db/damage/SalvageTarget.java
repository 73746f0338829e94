package network.wcn.app.db.damage;

import java.io.IOException;
import java.nio.file.FileStore;
import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.InvariantException;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.StoreDirectory;

/** Stores salvaged records in batches, and stops before the disk is full. */
final class SalvageTarget {
  private static final int BATCH_BYTES = 4 << 20;
  private static final int BATCH_RECORDS = 10_000;

  private final CopyableStore store;
  private final FileStore disk;
  private final long reserveBytes;
  private final List<Merge> batch = new ArrayList<>();
  private long batchBytes;

  SalvageTarget(CopyableStore store, FileStore disk, long reserveBytes) {
    this.store = store;
    this.disk = disk;
    this.reserveBytes = reserveBytes;
  }

  void add(ExportedRecord found) {
    batch.add(new Merge(found.key(), found.record()));
    batchBytes += found.key().sizeBytes() + found.record().payload().size();
    if (batchBytes >= BATCH_BYTES || batch.size() >= BATCH_RECORDS) {
      flush();
    }
  }

  void flush() {
    requireRoom();
    for (MergeResult result : store.apply(List.copyOf(batch))) {
      if (result instanceof MergeResult.Refused(String reason)) {
        throw new InvariantException("the engine refuses a record that it had stored: " + reason);
      }
    }
    batch.clear();
    batchBytes = 0;
  }

  private void requireRoom() {
    try {
      if (store.spaceUse().roomBytes(disk.getUsableSpace()) - batchBytes < reserveBytes) {
        throw noRoom();
      }
    } catch (IOException e) {
      throw StoreDirectory.failed("measuring the free space of " + disk, e);
    }
  }

  static StoreException noRoom() {
    return new StoreException(
        StoreException.Kind.DISK_FULL,
        "the disk has no room for a copy of the readable records, so the database is unchanged."
            + " Free up space, or use another disk with wcn db salvage --to DIRECTORY");
  }
}
