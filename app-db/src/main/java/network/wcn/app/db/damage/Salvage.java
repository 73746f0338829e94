package network.wcn.app.db.damage;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.db.settings.StorageSettings;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.db.store.ManifestFile;
import network.wcn.app.db.store.Replacement;
import network.wcn.app.db.store.RestoreTarget;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;

/**
 * Copies the readable records of a closed, damaged database into a new one, and deletes nothing.
 *
 * <p>The new database takes the old one's place as a {@link Replacement}, so a crash or a full disk
 * leaves one of them complete. The new database is marked as incomplete, because it may have lost
 * writes. All methods throw {@link StoreException}.
 */
public final class Salvage {
  private final StoreEngine engine;
  private final Path database;
  private final long reserveBytes;
  private final Instant now;
  private final Runnable onRow;

  /**
   * The result of a salvage.
   *
   * @param reportFile empty if nothing was written
   * @param damagedFiles where the old database was moved, if it was
   */
  public record Outcome(
      SalvageReport report, Optional<Path> reportFile, Optional<Path> damagedFiles) {}

  /** Prepares a salvage that calls {@code onRow} for each readable row; an exception aborts it. */
  public Salvage(StoreEngine engine, StorageSettings settings, Instant now, Runnable onRow) {
    this.engine = engine;
    this.database = settings.directory();
    this.reserveBytes = settings.freeReserve();
    this.now = now;
    this.onRow = onRow;
  }

  /** Reports what is damaged, without replacing the database. */
  public Outcome dryRun() {
    return locked(() -> {
      SalvageReport report = new SalvageReport(_ -> onRow.run(), Writer.nullWriter());
      engine.salvage(database, report);
      return new Outcome(report, Optional.empty(), Optional.empty());
    });
  }

  /** Replaces the database if it is damaged. */
  public Outcome inPlace() {
    return locked(() -> {
      try (Replacement replacement = Replacement.ofDamaged(database, now)) {
        SalvageReport report = copyTo(replacement.stagingDirectory());
        if (!report.isDamaged()) {
          return new Outcome(report, Optional.empty(), Optional.empty());
        }

        replacement.commit();
        Replacement.finishLocked(database);
        return new Outcome(
            report, Optional.of(reportIn(database)), Optional.of(replacement.replaced()));
      }
    });
  }

  /**
   * Creates the new database in the missing or empty directory {@code target}, with the same
   * identity.
   */
  public Outcome into(Path target) {
    return locked(() -> {
      if (Files.exists(target)
          && !Set.of("lost+found", StoreDirectory.LOCK_FILE)
              .containsAll(FileTree.namesIn(target))) {
        throw new StoreException(
            StoreException.Kind.FOREIGN,
            target
                + " is not empty: choose another directory, or remove it if an interrupted salvage left it");
      }
      try (ProcessLock _ = RestoreTarget.lock(target);
          Replacement replacement = Replacement.ofDamaged(target, now)) {
        SalvageReport report = copyTo(replacement.stagingDirectory());
        if (new IdentityFile(database).read() instanceof IdentityFile.Content.Intact intact) {
          new IdentityFile(replacement.stagingDirectory()).write(intact.identity());
        }
        replacement.commit();
        Replacement.finishLocked(target);
        Files.delete(replacement.replaced());
        return new Outcome(report, Optional.of(reportIn(target)), Optional.empty());
      }
    });
  }

  private interface Work {
    Outcome run() throws IOException;
  }

  private Outcome locked(Work work) {
    try (ProcessLock _ = StoreDirectory.lock(database)) {
      Replacement.finishLocked(database);
      return work.run();
    } catch (IOException e) {
      throw StoreDirectory.failed("salvaging " + database, e);
    }
  }

  private SalvageReport copyTo(Path directory) throws IOException {
    SalvageReport report;
    try (CopyableStore store = engine.open(directory);
        Writer file = Files.newBufferedWriter(reportIn(directory))) {
      SalvageTarget target = new SalvageTarget(store, Files.getFileStore(directory), reserveBytes);
      report =
          new SalvageReport(
              record -> {
                onRow.run();
                target.add(record);
              },
              file);
      engine.salvage(database, report);
      target.flush();
    } catch (StoreException fault) {
      throw fault.kind() == StoreException.Kind.DISK_FULL ? SalvageTarget.noRoom() : fault;
    }
    FileTree.sync(reportIn(directory));
    WallClock clock = () -> ChronoUnit.MICROS.between(Instant.EPOCH, now);
    ManifestFile.writeSuccessor(
        database, directory, new ReplicaEvent.Lost(clock.unixMicros()), clock);
    return report;
  }

  private Path reportIn(Path directory) {
    return directory.resolve(
        "salvage-" + now.truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '-') + ".jsonl");
  }
}
