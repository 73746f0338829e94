package network.wcn.app.server.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.wcn.app.backup.AccountCipher;
import network.wcn.app.backup.BackupReader;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.db.switching.CopyException;
import network.wcn.app.db.switching.CopyTarget;
import network.wcn.domain.upgrade.RangeWrites;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.storage.DataItem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the records that {@code wcn network restore} has put into a machine's folder. The database
 * is then rebuilt like any restored one, so a missing or outdated file cannot hide a record.
 */
final class RestoredRecords {
  private static final Logger log = LoggerFactory.getLogger(RestoredRecords.class);
  private static final int BATCH_BYTES = 4 << 20;

  private final CopyTarget database;
  private final List<Merge> batch = new ArrayList<>();
  private int batchBytes;

  private RestoredRecords(CopyTarget database) {
    this.database = database;
  }

  /**
   * Loads the file if it exists. It is deleted only when all records are stored, so a crash causes
   * a reload.
   */
  static void load(MachineSettings settings, DatabaseServer server, WorkProgress progress) {
    Path file = settings.folder().path().resolve(MachineFolder.RECORDS);
    if (!Files.exists(file)) {
      return;
    }
    if (settings.hasDatabaseServed()) {
      log.atWarn()
          .addKeyValue("file", file)
          .log(
              "The restored records were not loaded, because the database is already in use."
                  + " Either delete the file, or move the data directory away and copy the whole directory again");
      return;
    }
    log.atInfo().addKeyValue("file", file).log("Loading restored records");
    server.fill(database -> new RestoredRecords(database).read(file, settings.cipher(), progress));
    progress.end();
  }

  private void read(Path file, AccountCipher cipher, WorkProgress progress) {
    try (InputStream in = Files.newInputStream(file)) {
      long recordCount =
          new BackupReader(progress.reading("Loading the restored records", in, Files.size(file)))
              .read(cipher, this::add);
      flushBatch();
      Files.deleteIfExists(file.resolveSibling(MachineFolder.AWAITS_RECORDS));
      // If only the second deletion survived a power cut, the machine would refuse to start.
      FileTree.sync(file.resolveSibling(""));
      Files.delete(file);
      log.atInfo().addKeyValue("records", recordCount).log("The restored records are loaded");
    } catch (IOException | CopyException | StoreException e) {
      throw new StartException("Failed to load " + file, e);
    }
  }

  private void add(DataItem.Frame frame) {
    frame
        .record()
        .ifPresent(record -> {
          batch.add(new Merge(frame.recordKey(), record));
          RangeWrites.entriesFor(frame.recordKey(), record)
              .forEach((key, entry) -> batch.add(new Merge(key, entry)));
        });
    batchBytes += frame.key().size() + frame.value().size();
    if (batchBytes >= BATCH_BYTES) {
      flushBatch();
    }
  }

  private void flushBatch() {
    database.write(List.copyOf(batch));
    batch.clear();
    batchBytes = 0;
  }
}
