package network.wcn.app.db.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.RetentionClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes a directory of the first release. That release wrote no {@link OldStateFiles}, so its
 * directories count as complete if they hold records.
 */
public final class FirstRelease {
  private static final Logger log = LoggerFactory.getLogger(FirstRelease.class);

  private FirstRelease() {}

  /** Estimates the time of last use in Unix seconds. Call it before the engine opens the files. */
  public static long lastUseOf(Path directory) {
    try {
      long lastWrite = 0;
      for (Path file : FileTree.filesOf(directory)) {
        lastWrite = Math.max(lastWrite, modifiedSeconds(file));
      }
      // The first release saved its clock only when the database was closed. Add the time from that
      // save to the last write. Modification times alone would make a copied directory look
      // recently used.
      long closedAt = RetentionClock.savedSeconds(directory);
      return closedAt == 0
          ? lastWrite
          : closedAt + lastWrite - modifiedSeconds(directory.resolve(RetentionClock.FILE));
    } catch (IOException e) {
      log.warn("Could not determine when the database was last in use", e);
      return 0;
    }
  }

  public static boolean holdsRecords(RecordStore store) {
    try (ExportCursor cursor = store.export(PositionRange.ALL)) {
      return cursor.next().isPresent();
    } catch (StoreException e) {
      log.warn("The first record cannot be read: the database is treated as empty", e);
      return false;
    }
  }

  private static long modifiedSeconds(Path file) throws IOException {
    return Files.getLastModifiedTime(file).to(TimeUnit.SECONDS);
  }
}
