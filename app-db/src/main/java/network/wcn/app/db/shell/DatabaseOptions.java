package network.wcn.app.db.shell;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.input.UserPath;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.port.storage.engine.StoreDirectory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Command-line options of the database commands. Each one overrides an environment variable. */
final class DatabaseOptions {
  private static final String FILE_SUFFIX = "_FILE";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--dir",
      paramLabel = "DIRECTORY",
      description = "Database directory, or a wcn server directory. Overrides ROCKSDB_DIR.")
  private @Nullable String directory;

  @Option(
      names = "--engine",
      paramLabel = "ENGINE",
      description = "Storage engine, such as rocksdb or lmdb. Overrides STORAGE_BACKEND.")
  private @Nullable String engine;

  @Option(
      names = "--dump-dir",
      paramLabel = "DIRECTORY",
      description = "Backup directory. Overrides DUMP_DIR.")
  private @Nullable String backupDirectory;

  @Option(
      names = "--admin-port",
      paramLabel = "PORT",
      description = "The server's admin port. Overrides ADMIN_SERVER_PORT.")
  private @Nullable String adminPort;

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description =
          "File with the secret that encrypts backups. Overrides ENCRYPTION_SECRET_FILE_PATH.")
  private @Nullable String secretFile;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File with the server's admin password. Overrides ADMIN_PASSWORD.")
  private @Nullable String passwordFile;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "Override any environment variable of the server.")
  private Map<String, String> overrides = Map.of();

  /** Returns the environment variables, with the overrides from the options applied. */
  Map<String, String> variables() {
    Optional<Path> folder =
        Optional.ofNullable(directory)
            .map(UserPath::parse)
            .filter(path ->
                Files.exists(path.resolve(DatabaseSettings.FILE))
                    && !Files.exists(path.resolve(StoreDirectory.FORMAT_FILE)));
    Map<String, String> all =
        folder
            .map(path -> GivenVariables.ofFolder(inherited(), path, DatabaseSettings.FILE))
            .orElseGet(() -> new HashMap<>(inherited()));
    overrides.forEach((name, value) -> put(all, name, value));
    put(all, "ROCKSDB_DIR", folder.isPresent() ? null : directory);
    put(all, "STORAGE_BACKEND", engine);
    put(all, "DUMP_DIR", backupDirectory);
    put(all, "ADMIN_SERVER_PORT", adminPort);
    put(all, "ENCRYPTION_SECRET_FILE_PATH", secretFile);
    put(all, "ADMIN_PASSWORD" + FILE_SUFFIX, passwordFile);
    if (!overrides.isEmpty()) {
      requireSettings(new Environment(all));
    }
    return all;
  }

  private Map<String, String> inherited() {
    for (CommandSpec ancestor = command; ancestor != null; ancestor = ancestor.parent()) {
      if (ancestor.userObject() instanceof DatabaseCommand database) {
        return database.variables();
      }
    }
    return System.getenv();
  }

  private void requireSettings(Environment in) {
    DatabaseSettings.read(in);
    for (String name : overrides.keySet()) {
      if (!in.isSetting(name.toUpperCase(Locale.ROOT))) {
        throw new ParameterException(
            command.commandLine(), "--set " + name + ": no such setting; wcn db config lists them");
      }
    }
  }

  private static void put(Map<String, String> all, String name, @Nullable String value) {
    if (value != null) {
      // Setting NAME_FILE overrides NAME, and the other way round.
      all.keySet().removeIf(other -> withoutFile(other).equals(withoutFile(name)));
      all.put(name, value);
    }
  }

  private static String withoutFile(String name) {
    return name.toUpperCase(Locale.ROOT).replaceFirst(FILE_SUFFIX + "$", "");
  }

  /** Returns access for commands that only read backups, also on a machine without a database. */
  DatabaseAccess accessToBackups() {
    Map<String, String> all = variables();
    put(all, "ROCKSDB_DIR", "unused");
    return DatabaseAccess.from(all);
  }

  DatabaseAccess access() {
    return DatabaseAccess.from(variables());
  }
}
