package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.storage.engine.RetentionClock;
import network.wcn.port.storage.engine.StoreDirectory;

/**
 * Replaces a database with a restored or salvaged one, and survives a crash at any moment.
 *
 * <p>It uses these subdirectories of the database's directory:
 *
 * <pre>
 *  restoring/      the restored database, while it is written and checked
 *  restored-TIME/  the complete restored database; moved into place at the next opening
 *  replaced-TIME/  the previous database; removed after the next successful backup
 *  salvaging/      like restoring/, for a salvage
 *  replaced-TIME-damaged/  the database before a salvage; a backup does not remove it
 * </pre>
 *
 * <p>The rename to {@code restored-TIME} is the commit point. After a crash before it, the database
 * is unchanged. After a later crash, the next opening finishes the work.
 */
public final class Replacement implements AutoCloseable {
  private static final String RESTORING = "restoring";
  private static final String RESTORED = "restored-";
  private static final String REPLACED = "replaced-";
  private static final String SALVAGING = "salvaging";
  private static final String DAMAGED = "-damaged";

  /**
   * Files that describe the old database and are in no backup. Left in place, they would be applied
   * to the new database. For example, an unfinished import or switch would keep the server from
   * starting.
   */
  private static final List<String> OLD_STATE_FILES =
      List.of(
          RetentionClock.FILE,
          CommitFile.NAME,
          Manifest.NAME,
          "FORMAT.partial",
          "IMPORT",
          "SWITCH");

  private static final String FORMAT = StoreDirectory.FORMAT_FILE;
  private static final String DATA = "db";

  private final Path database;
  private final String directorySuffix;
  private final String stagingName;

  /**
   * Begins a replacement of the database in {@code database}, which is created if it is missing.
   */
  public Replacement(Path database, Instant now) throws IOException {
    this(database, now, RESTORING, "");
  }

  /** Begins to replace a damaged database by the records that are salvaged from it. */
  public static Replacement ofDamaged(Path database, Instant now) throws IOException {
    return new Replacement(database, now, SALVAGING, DAMAGED);
  }

  private Replacement(Path database, Instant now, String stagingName, String suffix)
      throws IOException {
    this.database = database;
    this.stagingName = stagingName;
    this.directorySuffix = now.toString().replace(':', '-').replace('.', '-') + suffix;
    FileTree.createDirectories(database);
    requireMovable(database.resolve(DATA));
    // Removes the staging directory of an interrupted attempt.
    close();
  }

  /**
   * Fails if {@code data} is a mount point, which cannot be renamed. This is checked up front,
   * because a rename that fails after the commit would keep the database from opening.
   */
  private void requireMovable(Path data) throws IOException {
    if (Files.isDirectory(data, LinkOption.NOFOLLOW_LINKS)
        && !Files.getAttribute(data, "unix:dev").equals(Files.getAttribute(database, "unix:dev"))) {
      throw new IOException(
          data + " is a mount point, and cannot be replaced: mount its disk at " + database);
    }
  }

  /** Returns the directory to write the new database to. It does not exist yet. */
  public Path stagingDirectory() {
    return database.resolve(stagingName);
  }

  /** Returns where the old database is kept afterwards. */
  public Path replaced() {
    return database.resolve(REPLACED + directorySuffix);
  }

  /** Commits the replacement. The new database and its manifest must be on stable storage. */
  public void commit() throws IOException {

    move(stagingDirectory(), database.resolve(RESTORED + directorySuffix));
    FileTree.sync(database);
  }

  /** Removes the new database, unless the replacement was committed. */
  @Override
  public void close() throws IOException {
    FileTree.remove(stagingDirectory());
  }

  /** Restores the state before {@link #commit}. The database must not be open. */
  public void undo() throws IOException {
    finish(database);
    Path replaced = replaced();
    if (Files.exists(replaced)) {
      String undone = directorySuffix + "-undone";
      move(replaced, database.resolve(RESTORED + undone));
      finish(database);
      FileTree.remove(database.resolve(REPLACED + undone));
    }
  }

  /**
   * Finishes a committed replacement and removes an uncommitted one. The database must not be open.
   */
  public static void finish(Path database) throws IOException {
    if (Files.exists(database.resolve(RESTORING))
        || Files.exists(database.resolve(SALVAGING))
        || !directoriesIn(database, RESTORED).isEmpty()) {
      try (ProcessLock _ = StoreDirectory.lock(database)) {
        finishLocked(database);
      }
    }
  }

  /** Like {@link #finish}, for a caller that holds the database's lock. */
  public static void finishLocked(Path database) throws IOException {
    FileTree.remove(database.resolve(RESTORING));
    FileTree.remove(database.resolve(SALVAGING));
    for (String restored : directoriesIn(database, RESTORED)) {
      String replaced = REPLACED + restored.substring(RESTORED.length());
      swapFiles(database, database.resolve(restored), database.resolve(replaced));
    }
  }

  /**
   * Moves the new files into place. Can be repeated after a crash at any point, because each file
   * stays in {@code restored} until it is moved into place.
   */
  private static void swapFiles(Path database, Path restored, Path replaced) throws IOException {
    FileTree.createDirectories(replaced);
    Files.deleteIfExists(restored.resolve(StoreDirectory.LOCK_FILE));
    if (Files.exists(restored.resolve(FORMAT))) {
      // FORMAT is the first new file to move. Until then, all state files here are the old ones.
      for (String name : OLD_STATE_FILES) {
        setAside(database.resolve(name), replaced);
      }
      putInPlace(FORMAT, database, restored, replaced);
    }
    for (String name : FileTree.namesIn(restored)) {
      putInPlace(name, database, restored, replaced);
    }
    FileTree.sync(replaced);
    FileTree.sync(database);
    Files.delete(restored);
  }

  private static void putInPlace(String name, Path database, Path restored, Path replaced)
      throws IOException {
    setAside(database.resolve(name), replaced);
    move(restored.resolve(name), database.resolve(name));
  }

  /** Moves {@code file} into {@code replaced} under an unused name, even if it is a broken link. */
  private static void setAside(Path file, Path replaced) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      Path destination = replaced.resolve(file.getFileName());
      for (int copy = 2; Files.exists(destination, LinkOption.NOFOLLOW_LINKS); copy++) {
        destination = replaced.resolve(file.getFileName() + "." + copy);
      }
      move(file, destination);
    }
  }

  /** Returns how many bytes {@link #discardOld} would free. */
  public long discardableBytes() throws IOException {
    Path data = database.resolve(DATA);
    long bytes = Files.isSymbolicLink(data) ? 0 : FileTree.sizeBytes(data);
    for (String name : directoriesIn(database, REPLACED)) {
      bytes += FileTree.sizeBytes(database.resolve(name));
    }
    return bytes;
  }

  /**
   * Deletes the current records and all databases that earlier replacements have kept, to make
   * room.
   */
  public void discardOld() throws IOException {
    // Whatever a crash leaves here is incomplete.
    ManifestFile.markLost(database);
    deleteKeptDirectories(database, _ -> true);
    FileTree.remove(database.resolve(DATA));
  }

  /** Deletes the old databases that earlier restores have set aside. */
  public static void deleteReplaced(Path database) throws IOException {
    deleteKeptDirectories(database, name -> !name.endsWith(DAMAGED));
  }

  /** Deletes the damaged databases that earlier salvages have set aside. */
  public static void deleteDamaged(Path database) throws IOException {
    deleteKeptDirectories(database, name -> name.endsWith(DAMAGED));
  }

  private static void deleteKeptDirectories(Path database, Predicate<String> isSelected)
      throws IOException {
    for (String name : directoriesIn(database, REPLACED)) {
      if (isSelected.test(name)) {
        FileTree.remove(database.resolve(name));
      }
    }
  }

  private static List<String> directoriesIn(Path database, String prefix) throws IOException {
    return Files.isDirectory(database)
        ? FileTree.namesIn(database).stream()
            .filter(name -> name.startsWith(prefix) && Files.isDirectory(database.resolve(name)))
            .sorted()
            .toList()
        : List.of();
  }

  private static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }
}
