package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.storage.engine.StoreFormat;

/**
 * Writes the {@linkplain StoreFormat#markIn mark} that keeps earlier releases out of a directory.
 */
public final class ReleaseMark {
  private ReleaseMark() {}

  /** Marks a database's directory with this release, atomically and durably. */
  public static void set(Path directory) throws IOException {
    Path file = directory.resolve(StoreDirectory.FORMAT_FILE);
    // A damaged file need not be valid UTF-8.
    String line = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    if (StoreFormat.markIn(line).map(mark -> mark.isBefore(ReleaseFence.OWN)).orElse(true)) {
      FileTree.replace(
          file, Bytes.utf8(StoreFormat.withMark(line, Optional.of(ReleaseFence.OWN)) + "\n"));
    }
  }
}
