package network.wcn.app.db.backup;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.db.store.Replacement;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.ops.BackupPolicy;
import network.wcn.domain.ops.DumpMeta;
import network.wcn.domain.ops.DumpProblem;
import network.wcn.domain.ops.DumpRow;
import network.wcn.domain.ops.DumpStatus;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one backup. It copies the database within its own directory, reads every record of the copy
 * (so that damage is found now, not when the backup is needed), writes the dump under a temporary
 * name, and renames it.
 */
final class BackupRun {
  private static final Logger log = LoggerFactory.getLogger(BackupRun.class);
  private static final String COPY = "backup-copy";

  private final StoreEngine engine;
  private final RestorableStore store;
  private final Path database;
  private final DumpDirectory dumps;
  private final BackupSettings settings;
  private final Ticker ticker;
  private final Supplier<Instant> now;

  BackupRun(
      StoreEngine engine,
      RestorableStore store,
      Path database,
      DumpDirectory dumps,
      BackupSettings settings,
      Ticker ticker,
      Supplier<Instant> now) {
    this.engine = engine;
    this.store = store;
    this.database = database;
    this.dumps = dumps;
    this.settings = settings;
    this.ticker = ticker;
    this.now = now;
  }

  DumpRow run() {
    DumpRow row = DumpRow.begun(UUID.randomUUID().toString(), now.get());
    long begun = ticker.nanos();
    long needed = BackupPolicy.neededSpaceBytes(dumps.catalog().rows());
    log.atInfo().addKeyValue("dump", row.fileName()).log("Backing up");
    DumpRow completed;
    try {
      // An interrupted backup may have left it, and the disk may be full now.
      removeCopy(database);
      dumps.catalog().put(row);
      checkSpace(needed);
      long size = write(row);
      completed =
          row.become(DumpStatus.COMPLETED, DumpMeta.completed(size, millisSince(begun)), now.get());
      dumps.catalog().put(completed);
    } catch (IOException | RuntimeException failure) {
      throw giveUp(row, begun, failure);
    }
    forgetReplaced();
    log.atInfo()
        .addKeyValue("dump", row.fileName())
        .addKeyValue("bytes", completed.meta().sizeBytes())
        .addKeyValue("millis", completed.meta().durationMillis())
        .log("Backed up");
    return completed;
  }

  /** Deletes the copy that an interrupted backup has left. No backup may be running. */
  static void removeCopy(Path database) throws IOException {
    FileTree.remove(database.resolve(COPY));
  }

  /** Deletes databases that earlier restores replaced. If that fails, the dump is still good. */
  private void forgetReplaced() {
    try {
      Replacement.forgetReplaced(database);
    } catch (IOException e) {
      log.atWarn()
          .addKeyValue("directory", database)
          .setCause(e)
          .log("What a restore has replaced cannot be removed; the next backup tries again");
    }
  }

  private long millisSince(long begun) {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - begun);
  }

  private void checkSpace(long dumpBytes) throws IOException {
    FileStore ofDumps = dumps.fileStore();
    FileStore ofDatabase = Files.getFileStore(database);
    long copyBytes = store.copyBytes();
    if (ofDumps.equals(ofDatabase)) {
      checkSpace(ofDumps, dumpBytes + copyBytes, "a dump and the copy it is made from");
    } else {
      checkSpace(ofDumps, dumpBytes, "a dump");
      checkSpace(ofDatabase, copyBytes, "the copy that a dump is made from");
    }
  }

  private static void checkSpace(FileStore disk, long needed, String what) throws IOException {
    long free = disk.getUsableSpace();
    if (free < needed) {
      throw new DumpException(
          DumpProblem.DUMP_FAILED,
          "%s need %d free bytes on %s, there are %d".formatted(what, needed, disk, free));
    }
  }

  private long write(DumpRow row) throws IOException {
    Path copy = database.resolve(COPY);
    Path partial = dumps.partialOf(row);
    TransferPace pace = TransferPace.of(settings.bytesPerSecond());
    try {
      store.copyTo(copy);
      RecordCounts counts = RecordCounts.of(engine.examine(copy), pace);
      new DumpWriter(settings.secret(), pace)
          .write(copy, DumpManifest.of(engine, row.createdAt(), counts), partial);
      long size = Files.size(partial);
      Files.move(partial, dumps.pathOf(row), StandardCopyOption.ATOMIC_MOVE);
      dumps.sync();
      return size;
    } finally {
      FileTree.remove(copy);
      Files.deleteIfExists(partial);
    }
  }

  private DumpException giveUp(DumpRow row, long begun, Exception failure) {
    String reason = String.valueOf(failure.getMessage());
    dumps
        .catalog()
        .put(row.become(DumpStatus.FAILED, DumpMeta.failed(reason, millisSince(begun)), now.get()));
    log.atError().addKeyValue("dump", row.fileName()).setCause(failure).log("A backup failed");
    return switch (failure) {
      case DumpException fault -> fault;
      case StoreException fault ->
          new DumpException(
              DumpProblem.DUMP_FAILED, "the database cannot be copied: " + reason, fault);
      default -> new DumpException(DumpProblem.DUMP_FAILED, "the dump failed: " + reason, failure);
    };
  }

  Removal removeOutdated() {
    int removed = 0;
    int failed = 0;
    for (DumpRow row : settings.policy().outdated(dumps.catalog().rows(), now.get())) {
      try {
        Files.deleteIfExists(dumps.pathOf(row));
        dumps.catalog().put(row.become(DumpStatus.DELETED, row.meta(), now.get()));
        removed++;
      } catch (IOException e) {
        failed++;
        log.atError()
            .addKeyValue("dump", row.fileName())
            .setCause(e)
            .log("An old dump cannot be removed and is tried again after the next backup");
      }
    }
    return new Removal(removed, failed);
  }

  /** How many dumps are gone, and how many should be. */
  record Removal(int removed, int failed) {}
}
