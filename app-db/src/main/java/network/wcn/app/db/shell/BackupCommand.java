package network.wcn.app.db.shell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.disk.Ownership;
import network.wcn.app.db.backup.BackupDirectory;
import network.wcn.app.db.backup.BackupManifest;
import network.wcn.app.db.backup.BackupRowJson;
import network.wcn.app.db.backup.Backups;
import network.wcn.app.db.backup.Restoration;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.RestoreTarget;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.backup.DatabaseBackupProblem;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.port.storage.engine.ProcessLock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn db backup}: creates, lists, verifies and restores backups. */
@Command(name = "backup", description = "Creates, lists, verifies and restores backups.")
final class BackupCommand extends CommandGroup {
  private static final long MAX_COMPACTION_BYTES = 2L << 30;
  private static final String PATH = "dump_path";
  private static final String BACKUP_DESCRIPTION =
      "The name of a file in the backup directory, or any path.";

  /**
   * The errors with which a running server refuses a backup that an offline restore would accept.
   */
  private static final Set<String> NEEDS_STOPPED_SERVER =
      Set.of(
          DatabaseBackupProblem.INVALID_DUMP_PATH.name(),
          DatabaseBackupProblem.DUMP_FILE_NOT_FOUND.name());

  @Command(
      name = "now",
      description = {
        "Creates a backup now.",
        "Uses the admin port if a server has the database open, and otherwise works"
            + " directly on the directory.",
        "Backups older than the retention period are removed afterwards."
      })
  void now(@Mixin DatabaseOptions options, @Mixin Output output) {
    DatabaseAccess database = options.access();
    output.answer(
        output.during(
            "Backing up",
            database::progressText,
            () -> database.runOrPost("/db_dump/v1", store -> backUp(database, store))));
  }

  private static JsonNode backUp(DatabaseAccess database, RestorableStore store) {
    try (Ownership _ = new Ownership(database.backupDirectory())) {
      Backups backups = database.backups();
      BackupRow row = backups.backUp(store, database.progress());
      return BackupRowJson.created(row, backups.pathOf(row).toString());
    }
  }

  @Command(
      name = "list",
      description = "Lists the backups in the backup directory, the newest first.")
  void list(@Mixin DatabaseOptions options, @Mixin Output output) {
    BackupDirectory directory = BackupDirectory.at(options.accessToBackups().backupDirectory());
    List<BackupRow> rows = directory.catalog().rows().reversed();
    List<Path> unlisted = directory.unlisted();
    String text =
        Stream.concat(
                rows.stream().map(row -> line(directory, row)),
                unlisted.stream().map(file -> "not in the catalogue  " + file))
            .collect(Collectors.joining("\n"));
    output.answer(
        text.isEmpty() ? "There are no backups." : text,
        new JsonObject()
            .put(
                "dumps",
                rows.stream()
                    .map(row -> BackupRowJson.write(row, directory.pathOf(row).toString()))
                    .toList())
            .put("unlisted", unlisted.stream().map(Path::toString).toList()));
  }

  private static String line(BackupDirectory directory, BackupRow row) {
    String error = row.meta().error().map(text -> "  (" + text + ")").orElse("");
    return "%s  %s  %s bytes  %s%s"
        .formatted(
            row.createdAt(), row.status(), row.meta().sizeBytes(), directory.pathOf(row), error);
  }

  @Command(
      name = "verify",
      description = {
        "Verifies that a backup can be restored.",
        "Unpacks it into a temporary directory and compares checksums and record counts"
            + " with its manifest. The database is not touched."
      })
  void verify(
      @Mixin DatabaseOptions options,
      @Mixin Output output,
      @Parameters(paramLabel = "BACKUP", description = BACKUP_DESCRIPTION) String backup,
      @Option(
              names = "--scratch-dir",
              paramLabel = "DIRECTORY",
              description =
                  "Directory to unpack into (default: the backup directory if it has enough space,"
                      + " otherwise the system's temporary directory).")
          @Nullable Path scratch) {
    DatabaseAccess database = options.accessToBackups();
    Path file = database.findBackup(backup);
    BackupManifest manifest =
        output.during(
            "Verifying",
            database::progressText,
            () ->
                scratch == null
                    ? verify(database, file)
                    : database.restoration().verify(file, scratch, 0));
    output.printText("The backup is valid.");
    output.answer(
        new JsonObject()
            .put(PATH, backup)
            .put("engine", manifest.engine())
            .put("engine_format", manifest.engineFormat())
            .put("created_at", manifest.createdAt())
            .put("files", manifest.files().size())
            .put("bytes", manifest.sizeBytes())
            .put("singles", manifest.counts().singles())
            .put("fields", manifest.counts().fields()));
  }

  private static BackupManifest verify(DatabaseAccess database, Path backup) {
    // A running database may share the disk that is used for unpacking, so leave room for its
    // compactions. The backup's size is an upper bound for those.
    long keptFreeBytes =
        new DiskBudget(
                0,
                Math.min(backup.toFile().length(), MAX_COMPACTION_BYTES),
                database.reserveBytes())
            .keptFreeBytes();
    Optional<BackupDirectory> location =
        database
            .backupSettings()
            .directory()
            .map(BackupDirectory::at)
            .filter(directory -> directory.hasRoomFor(backup, keptFreeBytes));
    if (location.isEmpty()) {
      return database
          .restoration()
          .verify(backup, Path.of(System.getProperty("java.io.tmpdir")), keptFreeBytes);
    }
    // Hold the lock, or else another process would delete the scratch directory.
    try (Ownership _ = new Ownership(location.get().path());
        ProcessLock _ = location.get().lock()) {
      return database.restoration().verify(backup, location.get().path(), keptFreeBytes);
    }
  }

  @Command(
      name = "restore",
      description = {
        "Replaces the database with a backup.",
        "Uses the admin port if a server has the database open, and otherwise works"
            + " directly on the directory. The previous database is kept until the first backup after the rebuild.",
        "Acquire the maintenance permit first. After the restore, the operator's nodes"
            + " copy newer writes from the other replicas, and remove values older than 23"
            + " hours that a majority of replicas lacks.",
        "To restore a whole network, stop all databases and restore all of them before"
            + " you start any. Every record in any of the backups is then kept, so deleted records may come back."
      })
  void restore(
      @Mixin DatabaseOptions options,
      @Mixin Output output,
      @Parameters(
              paramLabel = "BACKUP",
              description = {
                BACKUP_DESCRIPTION,
                "Backup to restore. A running server accepts only the backups shown by wcn db backup list."
              })
          String backup,
      @Option(
              names = "--accept-old",
              description =
                  "Restore a backup that is more than a day old. Records deleted since then may"
                      + " come back. Starting with an empty database, which is rebuilt from the other"
                      + " replicas, avoids that risk.")
          boolean acceptsOld,
      @Option(
              names = "--discard-database",
              description =
                  "If the disk has no room for both databases, verify the backup and delete the"
                      + " old database before restoring. The server must be stopped.")
          boolean discards) {
    DatabaseAccess database = options.access();
    Set<Restoration.Consent> consent = EnumSet.noneOf(Restoration.Consent.class);
    if (acceptsOld) {
      consent.add(Restoration.Consent.ACCEPT_OLD);
    }
    if (discards) {
      consent.add(Restoration.Consent.DISCARD_DATABASE);
    }
    output.note(
        "Warning: restored values older than a day are removed if a majority of"
            + " intact replicas lacks them. Without such a majority, the whole backup is kept,"
            + " and deleted records may come back");
    String restored =
        output.during(
            "Restoring", database::progressText, () -> restore(database, backup, consent));
    output.answer("Restored " + restored, new JsonObject().put(PATH, restored));
  }

  private static String restore(
      DatabaseAccess database, String backup, Set<Restoration.Consent> consent) {
    if (RestoreTarget.isInUse(database.directory())) {
      return askServer(database.server(), backup, consent.contains(Restoration.Consent.ACCEPT_OLD));
    }
    Path file = database.findBackup(backup);
    try (Ownership _ = new Ownership(database.directory())) {
      database.restoration().replaceClosed(file, consent);
    }
    return file.toString();
  }

  private static String askServer(AdminClient server, String backup, boolean acceptsOld) {
    ObjectNode body = server.bodyWithPassword().put(PATH, backup).put("accept_old", acceptsOld);
    try {
      return server.post("/db_dump/v1/restore", body).path(PATH).asText();
    } catch (CommandException refusal) {
      if (!NEEDS_STOPPED_SERVER.contains(refusal.kind())) {
        throw refusal;
      }
      throw new CommandException(
          ExitStatus.FAILED,
          refusal.kind(),
          refusal.getMessage()
              + ". A running server accepts only the backups that it lists: stop it to restore any other",
          refusal);
    }
  }
}
