package network.wcn.port.storage.engine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import network.wcn.port.storage.StoreException;

/**
 * Creates, checks and locks the directory of a database, for every storage engine alike.
 *
 * <pre>
 *  LOCK            held while open
 *  FORMAT          which engine made it, in which format; written once the database exists
 *  FORMAT.partial  exists while FORMAT is created or upgraded; without FORMAT, creation was
 *                  interrupted
 *  CLOCK           the latest second seen, see {@link RetentionClock}
 *  db/             the engine's files
 * </pre>
 *
 * @param root the directory itself
 * @param isFresh whether the directory does not contain a fully created database yet
 */
public record StoreDirectory(Path root, StoreFormat format, boolean isFresh, ProcessLock lock)
    implements AutoCloseable {
  /** The file that a process has locked while it has the database open. */
  public static final String LOCK_FILE = "LOCK";

  /** The file that every database has. */
  public static final String FORMAT_FILE = "FORMAT";

  private static final String PARTIAL_FILE = "FORMAT.partial";
  private static final String DATA_DIRECTORY = "db";
  private static final Set<String> NOT_OURS_BUT_HARMLESS =
      Set.of("lost+found", LOCK_FILE, FileTree.TRIAL_FILE);

  /** The reference implementation keeps RocksDB's files at the top of its directory. */
  private static final Set<String> PLAIN_ROCKSDB_FILES = Set.of("CURRENT", "IDENTITY");

  /**
   * Opens the database in a locked directory. Closing that database must also close the directory.
   */
  @FunctionalInterface
  public interface Opening<T> {
    T open(StoreDirectory directory) throws IOException;
  }

  /**
   * Locks {@code directory}, which is created (but not its parents) if it is missing, and opens the
   * database in it. Nothing stays locked if that fails.
   *
   * @throws StoreException if the directory cannot be used: {@code LOCKED}, {@code FOREIGN} or
   *     {@code IO}
   */
  public static <T> T open(Path directory, StoreFormat format, Opening<T> opening) {
    try {
      if (!Files.isDirectory(directory)) {
        refuseBrokenLink(directory);
        requireParent(directory);
        FileTree.createDirectories(directory);
      }
      checkFormat(directory, FileTree.namesIn(directory), format);
      Path root = directory.toRealPath();
      ProcessLock lock = lock(root);
      try {
        return opening.open(new StoreDirectory(root, format, prepareIfFresh(root, format), lock));
      } catch (IOException | RuntimeException e) {
        lock.close();
        throw e;
      }
    } catch (IOException e) {
      throw failed("opening " + directory, e);
    }
  }

  private static void refuseBrokenLink(Path directory) throws IOException {
    if (Files.isSymbolicLink(directory)) {
      throw new StoreException(
          StoreException.Kind.IO,
          "%s is a link to %s, which is not an accessible directory: is its disk mounted?"
              .formatted(directory, Files.readSymbolicLink(directory)));
    }
  }

  /** A missing parent may mean that a disk is not mounted, so it is never created. */
  private static void requireParent(Path directory) throws IOException {
    if (Files.notExists(directory.toAbsolutePath().resolveSibling(""))) {
      throw new NoSuchFileException(directory.toString());
    }
  }

  private static boolean prepareIfFresh(Path root, StoreFormat format) throws IOException {
    if (Files.exists(root.resolve(FORMAT_FILE))) {
      return false;
    }
    writeDurably(root, PARTIAL_FILE, format.text());
    // An interrupted creation left no data worth keeping: no write was acknowledged.
    FileTree.remove(root.resolve(DATA_DIRECTORY));
    FileTree.createDirectories(root.resolve(DATA_DIRECTORY));
    return true;
  }

  private static void checkFormat(Path directory, List<String> names, StoreFormat format)
      throws IOException {
    if (names.contains(FORMAT_FILE)) {
      format.check(directory, textOf(directory.resolve(FORMAT_FILE)));
      return;
    }
    Set<String> others = new TreeSet<>(names);
    others.removeAll(NOT_OURS_BUT_HARMLESS);
    if (others.remove(PARTIAL_FILE)) {
      others.remove(DATA_DIRECTORY);
    }
    refuseReference(directory);
    if (!others.isEmpty()) {
      throw new StoreException(
          StoreException.Kind.FOREIGN,
          directory
              + " was not made by this engine: it holds "
              + others
              + " and no FORMAT file. "
              + StoreFormat.IF_DAMAGED);
    }
  }

  /**
   * Checks that {@code directory} is not a database of the reference implementation.
   *
   * @throws StoreException of kind {@code FOREIGN}, which says how to import it
   */
  public static void refuseReference(Path directory) {
    if (PLAIN_ROCKSDB_FILES.stream().map(directory::resolve).allMatch(Files::exists)) {
      throw new StoreException(
          StoreException.Kind.FOREIGN,
          directory
              + " looks like a database of the reference implementation, which cannot be opened."
              + " Copy it into an empty directory with \"wcn db switch\", see docs/deploy/switching.md");
    }
  }

  /**
   * Reads a file as ISO 8859-1, because a damaged file need not be valid UTF-8 and is shown in the
   * error.
   */
  private static String textOf(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
  }

  /** Returns where the engine's files are in {@code directory}, which stays unlocked. */
  public static Path dataOf(Path directory, StoreFormat format) {
    try {
      if (Files.notExists(directory.resolve(FORMAT_FILE))) {
        throw new StoreException(
            StoreException.Kind.FOREIGN, directory + " holds no database: there is no FORMAT file");
      }
      checkFormat(directory, List.of(FORMAT_FILE), format);
      return directory.resolve(DATA_DIRECTORY);
    } catch (IOException e) {
      throw failed("reading the format of " + directory, e);
    }
  }

  /**
   * Creates {@code directory} and lets {@code write} fill in its data. If that fails, the directory
   * is removed.
   */
  public static void make(Path directory, StoreFormat format, Consumer<Path> write) {
    try {
      Files.createDirectory(directory);
      try {
        write.accept(directory.resolve(DATA_DIRECTORY));
        writeDurably(directory, FORMAT_FILE, format.text());
      } catch (IOException | RuntimeException failure) {
        FileTree.remove(directory);
        throw failure;
      }
    } catch (IOException e) {
      throw failed("making a copy in " + directory, e);
    }
  }

  /** Locks the existing database in {@code directory}, so that it cannot be opened. */
  public static ProcessLock lock(Path directory) throws IOException {
    return ProcessLock.take(directory, LOCK_FILE)
        .orElseThrow(
            () -> new StoreException(StoreException.Kind.LOCKED, directory + " is open already"));
  }

  private static void writeDurably(Path directory, String name, String text) throws IOException {
    FileTree.sync(Files.writeString(directory.resolve(name), text + "\n"));
    FileTree.sync(directory);
  }

  /** Returns the exception for an I/O error during the activity {@code doing}. */
  public static StoreException failed(String doing, IOException cause) {
    String text =
        switch (cause) {
          case NoSuchFileException unused -> "missing: " + cause.getMessage();
          case AccessDeniedException unused ->
              "user "
                  + System.getProperty("user.name")
                  + " has no permission for "
                  + cause.getMessage();
          default -> cause.getClass().getSimpleName() + " " + cause.getMessage();
        };
    return new StoreException(
        ofSystem(String.valueOf(cause.getMessage())), doing + " failed, " + text, cause);
  }

  /** Classifies a failure by the operating system's error message. */
  public static StoreException.Kind ofSystem(String message) {
    if (message.contains("No space left on device") || message.contains("Disk quota exceeded")) {
      return StoreException.Kind.DISK_FULL;
    }
    return message.contains("Read-only file system")
        ? StoreException.Kind.READ_ONLY
        : StoreException.Kind.IO;
  }

  /** Throws the reason why a database was opened for reading only, if there is one. */
  public static void checkWritable(Optional<StoreException> whyReadOnly) {
    whyReadOnly.ifPresent(why -> {
      throw new StoreException(
          why.kind(), "read-only until it is reopened: " + why.getMessage(), why);
    });
  }

  /** Returns where the engine's files are. */
  public Path data() {
    return root.resolve(DATA_DIRECTORY);
  }

  /**
   * Writes {@code FORMAT}: from now on the database exists, in the engine's present format. Call
   * this before writing anything that an older program cannot read.
   */
  public void confirm() {
    Path formatFile = root.resolve(FORMAT_FILE);
    try {
      if (isFresh) {
        // Not every engine syncs the directory in which it has created its files.
        FileTree.sync(data());
      } else {
        String text = textOf(formatFile);
        String next = StoreFormat.withMark(format.text(), StoreFormat.markIn(text));
        if (text.equals(next)) {
          return;
        }
        writeDurably(root, PARTIAL_FILE, next);
      }
      Files.move(root.resolve(PARTIAL_FILE), formatFile, StandardCopyOption.ATOMIC_MOVE);
      FileTree.sync(root);
    } catch (IOException e) {
      throw failed("recording the format of " + root, e);
    }
  }

  @Override
  public void close() {
    lock.close();
  }
}
