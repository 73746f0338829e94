package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.release.Release;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.storage.engine.StoreFormat;

/**
 * Reads and writes the {@linkplain StoreFormat#markIn mark} that keeps earlier releases out of a
 * finalized directory.
 */
public final class ReleaseMark {
  private ReleaseMark() {}

  /** Returns the release that a directory needs; empty if it has no mark or no FORMAT file. */
  public static Optional<Release> of(Path directory) throws IOException {
    Path file = directory.resolve(StoreDirectory.FORMAT_FILE);
    return Files.isRegularFile(file) ? StoreFormat.markIn(textOf(file)) : Optional.empty();
  }

  /**
   * Marks a database's directory atomically and durably, unless it has this mark or a later one.
   */
  static void raise(Path directory, Release release) throws IOException {
    if (of(directory).map(known -> known.isBefore(release)).orElse(true)) {
      Path file = directory.resolve(StoreDirectory.FORMAT_FILE);
      FileTree.replace(
          file, Bytes.utf8(StoreFormat.withMark(textOf(file), Optional.of(release)) + "\n"));
    }
  }

  /** Gives the database in {@code target} the mark of {@code source}, if that has one. */
  public static void copy(Path source, Path target) throws IOException {
    Optional<Release> mark = of(source);
    if (mark.isPresent()) {
      raise(target, mark.get());
    }
  }

  /** A damaged file need not be valid UTF-8. */
  private static String textOf(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
  }
}
