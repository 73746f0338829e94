package network.wcn.app.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.wcn.port.storage.engine.FileTree;

/**
 * Keeps backups in a folder. It is never created: a missing one may be a disk that is not mounted.
 */
public record FolderStore(Path folder) implements BackupStore {
  /** A file that nobody has written to for so long is of a process that was killed. */
  private static final Duration ABANDONED_AFTER = Duration.ofMinutes(10);

  @Override
  public void write(String name, Content content) throws IOException {
    Path partial = Files.createTempFile(folder, name + ".", ".partial");
    try {
      deleteAbandoned(Files.getLastModifiedTime(partial).toInstant());
      try (OutputStream out = Files.newOutputStream(partial)) {
        content.writeTo(out);
      }
      FileTree.sync(partial);
      Files.move(partial, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      FileTree.sync(folder);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Such files could fill the disk. {@code now} is of the disk's clock, which dates them. */
  void deleteAbandoned(Instant now) {
    try (DirectoryStream<Path> partials =
        Files.newDirectoryStream(folder, "*.wcn.[0-9]*.partial")) {
      for (Path file : partials) {
        if (Files.getLastModifiedTime(file).toInstant().plus(ABANDONED_AFTER).isBefore(now)) {
          Files.deleteIfExists(file);
        }
      }
    } catch (IOException | DirectoryIteratorException _) {
      // Another machine was faster, or they are another user's. The backup does not depend on it.
    }
  }

  @Override
  public OpenFile open(String name) throws IOException {
    long sizeBytes = sizeBytes(name);
    return new OpenFile(Files.newInputStream(folder.resolve(name)), sizeBytes);
  }

  long sizeBytes(String name) throws IOException {
    return Files.size(folder.resolve(name));
  }

  @Override
  public List<String> names() throws IOException {
    if (!Files.isDirectory(folder)) {
      throw new IOException("there is no directory " + folder);
    }
    return FileTree.namesIn(folder);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  @Override
  public String toString() {
    return folder.toString();
  }
}
