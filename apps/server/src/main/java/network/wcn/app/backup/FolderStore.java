package network.wcn.app.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.relay.rules.Content;

/**
 * Keeps backups in a folder. It is never created: a missing one may be a disk that is not mounted.
 */
public record FolderStore(Path folder) implements BackupStore {
  @Override
  public void write(String name, Content content) throws IOException {
    Path partial = Files.createTempFile(folder, name + ".", ".partial");
    try {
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

  @Override
  public InputStream read(String name) throws IOException {
    return Files.newInputStream(folder.resolve(name));
  }

  @Override
  public List<String> names() throws IOException {
    if (!Files.isDirectory(folder)) {
      throw new IOException("there is no folder " + folder);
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
