package network.wcn.app.db.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.disk.ScratchDirectory;
import network.wcn.app.base.input.InputException;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.db.store.ManifestFile;
import network.wcn.app.db.store.Replacement;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.RestoreTarget;
import network.wcn.app.db.switching.LiveSwitch;
import network.wcn.domain.backup.BackupPolicy;
import network.wcn.domain.backup.DatabaseBackupName;
import network.wcn.domain.backup.DatabaseBackupProblem;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a database with a backup, and verifies backups. Only the backup file is needed: no
 * catalogue, no write access to its directory, and no database that can still be opened.
 */
public final class Restoration {
  private static final Logger log = LoggerFactory.getLogger(Restoration.class);

  /** How long a restore waits for calls that use the old database. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

  private static final long TOMBSTONE_TTL_HOURS = Retention.TOMBSTONE_TTL_SECONDS / 3_600;
  private static final String ACCEPT_OLD = "--accept-old";

  private final Unpacking unpacking;
  private final Path database;
  private final WallClock clock;

  /** Risky actions that a restore takes only with the operator's consent. */
  public enum Consent {
    /** Restore a backup that may bring deleted records back. */
    ACCEPT_OLD,
    /** Delete the database first if the disk has no room for both. */
    DISCARD_DATABASE
  }

  private interface Work {
    void run() throws IOException;
  }

  public Restoration(
      StoreEngine engine,
      Path database,
      BackupSettings settings,
      WallClock clock,
      WorkProgress progress) {
    this.unpacking = new Unpacking(engine, settings.secrets(), progress);
    this.database = database;
    this.clock = clock;
  }

  /**
   * Unpacks a backup below {@code scratchParent}, checks every byte and reads every record. Refuses
   * to begin unless {@code keptFreeBytes} stay free.
   */
  public BackupManifest verify(Path backup, Path scratchParent, long keptFreeBytes) {
    try (ScratchDirectory scratch = ScratchDirectory.in(scratchParent)) {
      requireSpace(
          backup,
          scratchParent,
          -keptFreeBytes,
          "choose a directory with more space with --scratch-dir");
      return unpacking.unpack(backup, scratch.path().resolve("database"));
    } catch (IOException e) {
      throw new BackupException(
          DatabaseBackupProblem.RESTORE_FAILED,
          "the backup cannot be unpacked (%s): choose another directory with --scratch-dir"
              .formatted(InputException.describe(e)),
          e);
    }
  }

  /**
   * Refuses a backup that is older than the tombstone TTL, because it may hold records whose
   * tombstones the other replicas have purged. The error names {@code option} as the override.
   */
  void requireRecent(Instant createdAt, String option) {
    if (BackupPolicy.isTooOldToRestore(createdAt, clock.now())) {
      long hours = Duration.between(createdAt, clock.now()).toHours();
      String age =
          hours < 0
              ? "dated " + -hours + " hours ahead of the clock, so its age is unknown"
              : hours + " hours old";
      throw new BackupException(
          DatabaseBackupProblem.DUMP_TOO_OLD,
          ("the backup's data is %s, and tombstones are kept for only %d hours, so restoring it"
                  + " can bring deleted records back. It is safer to start with an empty database,"
                  + " which is rebuilt from the other replicas. To restore it anyway, use %s")
              .formatted(age, TOMBSTONE_TTL_HOURS, option));
    }
  }

  /** Replaces an open database. On failure, the database is unchanged. */
  void replace(RestorableStore store, Path backup, Set<Consent> consent) {
    // Refuse during a live switch: the running server would continue the switch, but the restore
    // removes the state from which the next start resumes it.
    if (LiveSwitch.isUnderWayIn(database)) {
      throw new BackupException(
          DatabaseBackupProblem.RESTORE_FAILED,
          "the database takes part in a switch, see wcn db switch status. To abandon the"
              + " switch, stop the server and then restore");
    }
    runLogged(
        backup,
        () -> {
          try (Replacement restored = begin()) {
            makeRoom(backup, restored, consent);
            unpack(backup, restored, consent);
            store.replace(restored, DRAIN_TIMEOUT);
          }
        });
  }

  /**
   * Replaces the contents of a directory that no process has open. On failure, the old database is
   * unchanged, unless it was discarded to make room.
   */
  public void replaceClosed(Path backup, Set<Consent> consent) {
    if (!consent.contains(Consent.ACCEPT_OLD)) {
      // To fail early, check the time in the file name. The manifest's time is authoritative, but
      // the manifest comes last, possibly after hours of reading.
      DatabaseBackupName.timeOf(String.valueOf(backup.getFileName()))
          .ifPresent(time -> requireRecent(time, ACCEPT_OLD));
    }
    runLogged(
        backup,
        () -> {
          StoreDirectory.refuseReference(database);
          try (ProcessLock _ = RestoreTarget.lock(database)) {
            Replacement.finishLocked(database);
            try (Replacement restored = begin()) {
              makeRoom(backup, restored, consent);
              unpack(backup, restored, consent);
              restored.commit();
              Replacement.finishLocked(database);
            }
          }
        });
  }

  private Replacement begin() throws IOException {
    BackupRun.removeCopy(database);
    return new Replacement(database, clock.now());
  }

  private void makeRoom(Path backup, Replacement restored, Set<Consent> consent)
      throws IOException {
    if (Files.size(backup) <= Files.getFileStore(database).getUsableSpace()) {
      return;
    }
    requireSpace(
        backup,
        database,
        restored.discardableBytes(),
        "this already includes the space of the old database. Use a larger disk");
    if (!consent.contains(Consent.DISCARD_DATABASE)) {
      throw new BackupException(
          DatabaseBackupProblem.RESTORE_FAILED,
          ("the disk of %s has no room for the backup's %d bytes in addition to the old"
                  + " database. Make room, or stop the server and use wcn db backup restore --discard-database")
              .formatted(database, Files.size(backup)));
    }
    requireSuitable(unpacking.check(backup), consent);
    log.atWarn().addKeyValue("directory", database).log("Deleting the old database to make room");
    restored.discardOld();
  }

  /**
   * Fails unless the backup fits into the free space of {@code destination} plus {@code
   * adjustmentBytes}. The adjustment is positive for space that will be freed, and negative for
   * space that must stay free.
   */
  private static void requireSpace(
      Path backup, Path destination, long adjustmentBytes, String advice) throws IOException {
    long free = Files.getFileStore(destination).getUsableSpace() + adjustmentBytes;
    if (free < Files.size(backup)) {
      throw new BackupException(
          DatabaseBackupProblem.RESTORE_FAILED,
          "unpacking needs %d free bytes in %s, but only %d are available; %s"
              .formatted(Files.size(backup), destination, Math.max(0, free), advice));
    }
  }

  private void unpack(Path backup, Replacement restored, Set<Consent> consent) throws IOException {
    BackupManifest manifest = unpacking.unpack(backup, restored.stagingDirectory());
    requireSuitable(manifest, consent);

    ManifestFile.writeSuccessor(
        database,
        restored.stagingDirectory(),
        new ReplicaEvent.Restored(clock.unixMicros(), manifest.roundSeconds()),
        clock);
    keepOrRenewIdentity(restored, manifest.owner());
  }

  /**
   * Replaces an identity that is missing, damaged or a copy. The server would take it for a further
   * loss, which the owner has not accepted.
   */
  private void keepOrRenewIdentity(Replacement restored, Optional<DirectoryOwner> backupOwner)
      throws IOException {
    DirectoryIdentity old = DirectoryIdentity.adopted(0);
    if (identityOfDatabase() instanceof IdentityFile.Content.Intact intact) {
      old = intact.identity();
      if (!intact.isCopy() && (old.owner().isPresent() || backupOwner.isEmpty())) {
        return;
      }
    }
    new IdentityFile(restored.stagingDirectory())
        .write(old.forcedOnline(clock.unixSeconds()).withOwner(old.owner().or(() -> backupOwner)));
  }

  /**
   * Refuses an intact backup that is too old or has another owner. Runs before anything is changed.
   */
  private void requireSuitable(BackupManifest manifest, Set<Consent> consent) {
    if (!consent.contains(Consent.ACCEPT_OLD)) {
      requireRecent(
          BackupPolicy.currentUntil(manifest.createdAt(), manifest.roundSeconds()), ACCEPT_OLD);
    }
    Optional<DirectoryOwner> owner = ownerOfDatabase();
    if (owner.isPresent() && manifest.owner().isPresent() && !owner.equals(manifest.owner())) {
      throw BackupException.invalid(
          ("the backup belongs to %s, but %s belongs to %s. If this is intended, restore it"
                  + " into an empty directory")
              .formatted(manifest.owner().get(), database, owner.get()));
    }
  }

  private Optional<DirectoryOwner> ownerOfDatabase() {
    return identityOfDatabase() instanceof IdentityFile.Content.Intact intact
        ? intact.identity().owner()
        : Optional.empty();
  }

  private IdentityFile.Content identityOfDatabase() {
    try {
      return new IdentityFile(database).read();
    } catch (StoreException fault) {
      log.atWarn()
          .setCause(fault)
          .log("Could not determine which network and operator the directory belongs to");
      return new IdentityFile.Content.Absent();
    }
  }

  private static void runLogged(Path backup, Work restore) {
    log.atInfo().addKeyValue("dump", backup).log("Restoring");
    try {
      restore.run();
    } catch (BackupException refusal) {
      log.atError()
          .addKeyValue("dump", backup)
          .addKeyValue("reason", refusal.getMessage())
          .log("A restore failed");
      throw refusal;
    } catch (IOException | RuntimeException failure) {
      log.atError().addKeyValue("dump", backup).setCause(failure).log("A restore failed");
      String reason =
          failure instanceof IOException e ? InputException.describe(e) : failure.getMessage();
      throw new BackupException(
          DatabaseBackupProblem.RESTORE_FAILED, "restoring failed: " + reason, failure);
    }
    log.atInfo().addKeyValue("dump", backup).log("Restored");
  }
}
