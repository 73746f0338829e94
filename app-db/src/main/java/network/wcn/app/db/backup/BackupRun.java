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
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.db.store.DiskSpace;
import network.wcn.app.db.store.GcFile;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.db.store.ReleaseMark;
import network.wcn.app.db.store.Replacement;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.switching.LiveSwitch;
import network.wcn.domain.backup.BackupPolicy;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.backup.DatabaseBackupMeta;
import network.wcn.domain.backup.DatabaseBackupProblem;
import network.wcn.domain.backup.DatabaseBackupStatus;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one backup. It copies the database within its own directory, reads every record of the copy
 * (so that damage is found now, not when the backup is needed), writes the backup file under a
 * temporary name, and renames it.
 */
final class BackupRun {
  private static final Logger log = LoggerFactory.getLogger(BackupRun.class);
  private static final String COPY_DIRECTORY = "backup-copy";

  /** Room for the catalogue, which is written before the backup file. */
  private static final long CATALOGUE_BYTES = 8 << 20;

  private static final long SPACE_CHECK_INTERVAL_BYTES = 4 << 20;

  private final StoreEngine engine;
  private final RestorableStore store;
  private final Path database;
  private final BackupDirectory backupDirectory;
  private final BackupPruning pruning;
  private final BackupSettings settings;
  private final Ticker ticker;
  private final Supplier<Instant> now;
  private final WorkProgress progress;
  private long bytesSinceSpaceCheck;
  private boolean isCheckingFields;

  BackupRun(
      StoreEngine engine,
      RestorableStore store,
      Path database,
      BackupDirectory backupDirectory,
      BackupPruning pruning,
      BackupSettings settings,
      Ticker ticker,
      Supplier<Instant> now,
      WorkProgress progress) {
    this.engine = engine;
    this.store = store;
    this.database = database;
    this.backupDirectory = backupDirectory;
    this.pruning = pruning;
    this.settings = settings;
    this.ticker = ticker;
    this.now = now;
    this.progress = progress;
  }

  BackupRow run() {
    BackupRow row = BackupRow.begun(UUID.randomUUID().toString(), now.get());
    long startNanos = ticker.nanos();

    log.atInfo().addKeyValue("dump", row.fileName()).log("Backing up");
    BackupRow completed;
    try {
      if (store.missing().replica().hasUnacceptedLoss()) {
        // Such a backup would look whole, and in time displace the good ones.
        throw new BackupException(
            DatabaseBackupProblem.DUMP_FAILED,
            "the database has lost data; wait until it is rebuilt, or restore or release it");
      }
      if (LiveSwitch.leavesIncomplete(database)) {
        throw new BackupException(
            DatabaseBackupProblem.DUMP_FAILED,
            "during this switch, only the other database has all records; see wcn db switch status");
      }
      // An interrupted backup may have left its copy behind, which may be filling the disk.
      removeCopy(database);
      pruning.makeRoom(CATALOGUE_BYTES);
      backupDirectory.catalog().put(row);
      long size = write(row);
      completed =
          row.withStatus(
              DatabaseBackupStatus.COMPLETED,
              DatabaseBackupMeta.completed(size, millisSince(startNanos)),
              now.get());
    } catch (IOException | RuntimeException failure) {
      throw recordFailure(row, startNanos, failure);
    }
    // If this fails, the next backup finds the file and marks it as completed.
    backupDirectory.catalog().put(completed);
    if (store.missing().replica().loss().isEmpty()) {
      deleteReplacedDatabases();
    }
    log.atInfo()
        .addKeyValue("dump", row.fileName())
        .addKeyValue("bytes", completed.meta().sizeBytes())
        .addKeyValue("millis", completed.meta().durationMillis())
        .log("Backed up");
    return completed;
  }

  /** Deletes the copy that an interrupted backup has left. No backup may be running. */
  static void removeCopy(Path database) throws IOException {
    FileTree.remove(database.resolve(COPY_DIRECTORY));
  }

  /** Deletes databases that earlier restores replaced. If that fails, the backup is still good. */
  private void deleteReplacedDatabases() {
    try {
      Replacement.deleteReplaced(database);
    } catch (IOException e) {
      log.atWarn()
          .addKeyValue("directory", database)
          .setCause(e)
          .log(
              "Could not remove the database that a restore replaced; the next backup will try again");
    }
  }

  private long millisSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - startNanos);
  }

  /**
   * Fails unless the disk of {@code destination} has {@code neededBytes} free. First deletes
   * backups past their retention, if they are on that disk.
   */
  private void requireRoom(Path destination, long neededBytes, String purpose) throws IOException {
    FileStore disk = Files.getFileStore(destination);
    if (disk.equals(backupDirectory.fileStore())) {
      pruning.makeRoom(neededBytes);
    }
    if (neededBytes > 0 && store.space().holds(destination)) {
      pruning.requireSpareBytes(store.space(), neededBytes);
    }
    long free = disk.getUsableSpace();
    if (free < neededBytes) {
      throw new BackupException(
          DatabaseBackupProblem.DUMP_FAILED,
          "%s needs %d free bytes on %s, but only %d are available"
              .formatted(purpose, neededBytes, disk, free));
    }
  }

  private long roundOfRecords() {
    return GcFile.read(database, store)
        .history()
        .filter(history -> !history.peers().isEmpty())
        .map(RepairHistory::roundSeconds)
        .map(store.missing().replica().provenance()::roundOfRecords)
        .orElse(0L);
  }

  private long write(BackupRow row) throws IOException {
    Path copy = database.resolve(COPY_DIRECTORY);
    Path partial = backupDirectory.partialOf(row);
    TransferPace pace = TransferPace.of(settings.bytesPerSecond());
    try {
      requireRoom(database, store.copyBytes(), "the temporary copy for a backup");
      progress.begin("Taking a snapshot", 0);
      long roundSeconds = roundOfRecords();
      store.copyTo(copy);
      ReleaseMark.set(copy);
      progress.begin("Checking the records", ShardId.COUNT);
      RecordCounts counts = RecordCounts.of(engine.examine(copy), pace, this::onRecordChecked);
      // Prune only after the check, so that a corrupt database never causes a good backup to be
      // deleted.
      requireRoom(
          backupDirectory.path(),
          BackupPolicy.neededSpaceBytes(FileTree.sizeBytes(copy)),
          "a dump");
      progress.begin("Writing the backup", FileTree.sizeBytes(copy));
      new DatabaseBackupWriter(settings.secret(), bytes -> beforeWriting(bytes, pace))
          .write(
              copy,
              BackupManifest.of(engine, row.createdAt(), counts)
                  .withOwner(new IdentityFile(database).owner())
                  .withRound(roundSeconds),
              partial);
      long size = Files.size(partial);
      Files.move(partial, backupDirectory.pathOf(row), StandardCopyOption.ATOMIC_MOVE);
      backupDirectory.sync();
      return size;
    } finally {
      FileTree.remove(copy);
      Files.deleteIfExists(partial);
    }
  }

  /** Reports progress. Single records come first and then fields, each in shard order. */
  private void onRecordChecked(RecordKey key) {
    if (key instanceof RecordKey.Field && !isCheckingFields) {
      isCheckingFields = true;
      progress.begin("Checking the maps", ShardId.COUNT);
    }
    progress.reach(ShardId.of(key.key()).index());
  }

  /**
   * Throttles the backup, and rechecks the free space at intervals, because clients keep writing.
   */
  private void beforeWriting(int bytes, TransferPace pace) {
    boolean _ = pace.await(bytes, () -> true);
    progress.advance(bytes);
    bytesSinceSpaceCheck += bytes;
    if (bytesSinceSpaceCheck >= SPACE_CHECK_INTERVAL_BYTES) {
      bytesSinceSpaceCheck = 0;
      DiskSpace space = store.space();
      if (space.holds(backupDirectory.path()) && space.spareBytes() < SPACE_CHECK_INTERVAL_BYTES) {
        pruning.requireSpareBytes(space, SPACE_CHECK_INTERVAL_BYTES);
      }
    }
  }

  private BackupException recordFailure(BackupRow row, long startNanos, Exception failure) {
    String reason = String.valueOf(failure.getMessage());
    try {
      boolean isFull = StoreDirectory.ofSystem(reason) == StoreException.Kind.DISK_FULL;
      if (isFull && failure instanceof BackupException) {
        // A quota was hit, or no inodes are left. Make room for the next attempt.
        pruning.removeOldest();
      }
      DatabaseBackupMeta meta = DatabaseBackupMeta.failed(reason, millisSince(startNanos));
      backupDirectory.catalog().put(row.withStatus(DatabaseBackupStatus.FAILED, meta, now.get()));
    } catch (BackupException catalogueFailure) {
      failure.addSuppressed(catalogueFailure);
    }
    log.atError().addKeyValue("dump", row.fileName()).setCause(failure).log("A backup failed");
    return switch (failure) {
      case BackupException fault -> fault;
      case StoreException fault ->
          new BackupException(
              DatabaseBackupProblem.DUMP_FAILED, "the database cannot be copied: " + reason, fault);
      default ->
          new BackupException(
              DatabaseBackupProblem.DUMP_FAILED, "the backup failed: " + reason, failure);
    };
  }
}
