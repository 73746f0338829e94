package network.wcn.app.db.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.db.store.DiskSpace;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.backup.BackupPolicy;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.backup.DatabaseBackupProblem;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes, lists, verifies and restores the backups of one database. One backup or restore runs at a
 * time, among all processes that share the backup directory; a second one is refused.
 */
public final class Backups {
  private static final Logger log = LoggerFactory.getLogger(Backups.class);

  private final StoreEngine engine;
  private final Path database;
  private final BackupDirectory backupDirectory;
  private final BackupSettings settings;
  private final BackupMetrics metrics;
  private final WallClock clock;
  private final Ticker ticker;
  private final Restoration restoration;
  private final BackupPruning pruning;
  private final WorkProgress progress = new WorkProgress();

  /** Creates the service, and cleans up after backups that an earlier process did not finish. */
  public Backups(
      StoreEngine engine,
      Path database,
      BackupDirectory backupDirectory,
      BackupSettings settings,
      Metrics metrics,
      WallClock clock,
      Ticker ticker) {
    this.engine = engine;
    this.database = database;
    this.backupDirectory = backupDirectory;
    this.settings = settings;
    this.clock = clock;
    this.ticker = ticker;
    this.restoration = new Restoration(engine, database, settings, clock, progress);
    cleanUp();
    this.metrics = new BackupMetrics(metrics, backupDirectory.catalog().rows(), clock);
    this.pruning = new BackupPruning(backupDirectory, settings.policy(), this.metrics, clock);
  }

  /**
   * Deletes the temporary copy that a killed backup has left in {@code database}, which the caller
   * has just opened. As the engine replaces its files, the copy's disk usage would grow to the size
   * of the database.
   */
  public static void removeLeftoverCopy(Path database) {
    try {
      BackupRun.removeCopy(database);
    } catch (IOException e) {
      log.atWarn()
          .setCause(e)
          .log("Could not remove the temporary copy left by an interrupted backup");
    }
  }

  private void cleanUp() {
    try (ProcessLock _ = backupDirectory.lock()) {
      cleanUpLocked();
    } catch (BackupException fault) {
      // Another process is working, or the disk is read-only: the next backup tries again.
      log.atWarn().setCause(fault).log("The backup directory cannot be locked now");
    }
  }

  /**
   * Removes the leftovers of interrupted backups. A failure is only logged, because it may be due
   * to a full disk, on which the next backup frees space.
   */
  private void cleanUpLocked() {
    try {
      backupDirectory.cleanUp(clock.now());
    } catch (BackupException fault) {
      log.atWarn().setCause(fault).log("Could not clean up after an earlier backup");
    }
  }

  BackupDirectory backupDirectory() {
    return backupDirectory;
  }

  boolean isDue() {
    Instant now = clock.now();
    return !settings.policy().nextRun(backupDirectory.catalog().rows(), now).isAfter(now);
  }

  public Path pathOf(BackupRow row) {
    return backupDirectory.pathOf(row);
  }

  /** Makes a backup and deletes outdated ones. Fails while another backup or restore runs. */
  public BackupRow backUp(RestorableStore store) {
    return backUp(store, progress);
  }

  /**
   * Makes a backup, deletes outdated ones, and reports its progress to {@code reportedProgress}.
   */
  public BackupRow backUp(RestorableStore store, WorkProgress reportedProgress) {
    try (ProcessLock _ = backupDirectory.lock()) {
      cleanUpLocked();
      warnOfWrongClock();
      try {
        BackupRow row =
            new BackupRun(
                    engine,
                    store,
                    database,
                    backupDirectory,
                    pruning,
                    settings,
                    ticker,
                    clock::now,
                    reportedProgress)
                .run();
        pruning.removeOutdated();
        return row;
      } finally {
        reportedProgress.end();
        metrics.setCatalogue(backupDirectory.catalog().rows());
      }
    } catch (BackupException fault) {
      if (fault.problem() != DatabaseBackupProblem.BACKUP_IN_PROGRESS) {
        metrics.failed();
      }
      throw fault;
    }
  }

  /** Returns the progress of the running backup or restore. */
  public Optional<String> progress() {
    return progress.text();
  }

  /** Returns the size of the backups that would be deleted before writes are refused. */
  long reclaimableBytes(DiskSpace space) {
    return pruning.reclaimableBytes(space);
  }

  /** Deletes older backups if the database needs their space. */
  void freeSpaceForData(DiskSpace space) {
    if (space.spareBytes() < 0 && reclaimableBytes(space) > 0) {
      try (ProcessLock _ = backupDirectory.lock()) {
        pruning.freeSpaceForData(space, 0);
      }
    }
  }

  private void warnOfWrongClock() {
    List<BackupRow> rows = backupDirectory.catalog().rows();
    if (!rows.isEmpty() && BackupPolicy.isInFuture(rows.getLast().createdAt(), clock.now())) {
      log.atWarn()
          .addKeyValue("dump", rows.getLast().fileName())
          .log("The last backup is dated in the future: the clock was wrong then, or is now");
    }
  }

  /** Returns the backups of the last {@code days}, or all backups, the newest first. */
  public List<BackupRow> list(OptionalInt days) {
    Instant since =
        days.isPresent() ? clock.now().minus(Duration.ofDays(days.getAsInt())) : Instant.MIN;
    return backupDirectory.catalog().rows().reversed().stream()
        .filter(row -> !row.createdAt().isBefore(since))
        .toList();
  }

  /** Returns the newest completed backup, whether or not its file is still kept. */
  public Optional<BackupRow> lastSuccess() {
    return BackupPolicy.lastSuccess(backupDirectory.catalog().rows(), clock.now());
  }

  /** Restores a backup into a scratch directory, checks every byte and reads every record. */
  public BackupManifest verify(Optional<String> path) {
    Path backup = backupDirectory.resolve(path);
    // Hold the lock, or else another process would delete the scratch directory.
    try (ProcessLock _ = backupDirectory.lock()) {
      try {
        return restoration.verify(backup, backupDirectory.path(), 0);
      } finally {
        progress.end();
      }
    }
  }

  /**
   * Refuses a backup that may bring deleted records back. The error names {@code option} as the
   * override.
   */
  public void requireRecent(Optional<String> path, String option) {
    String name = String.valueOf(backupDirectory.resolve(path).getFileName());
    backupDirectory.catalog().rows().stream()
        .filter(row -> row.fileName().equals(name))
        .forEach(row -> restoration.requireRecent(row.createdAt(), option));
  }

  /**
   * Replaces the database with a backup from the catalogue, whether a {@code store} is open or not.
   * On failure, the database is unchanged.
   */
  public Path restore(Optional<RestorableStore> store, Optional<String> path, boolean acceptsOld) {
    Set<Restoration.Consent> consent =
        acceptsOld ? Set.of(Restoration.Consent.ACCEPT_OLD) : Set.of();
    Path backup = backupDirectory.resolve(path);
    try (ProcessLock _ = backupDirectory.lock()) {
      try {
        store.ifPresentOrElse(
            open -> restoration.replace(open, backup, consent),
            () -> restoration.replaceClosed(backup, consent));
        return backup;
      } finally {
        progress.end();
      }
    }
  }
}
