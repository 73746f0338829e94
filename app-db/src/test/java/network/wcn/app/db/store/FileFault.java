package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;

/**
 * One file of a directory is lost or has other content.
 *
 * @param file relative to the directory
 * @param content empty if the file is lost
 */
record FileFault(String file, Optional<Bytes> content) {
  /** Returns each file lost, emptied, cut short, and as it was in each of the {@code earlier}. */
  static List<FileFault> allOf(Path directory, List<Path> earlier) throws IOException {
    List<FileFault> faults = new ArrayList<>();
    for (Path path : FileTree.filesOf(directory)) {
      String file = directory.relativize(path).toString();
      byte[] whole = Files.readAllBytes(path);
      Set<Bytes> contents = new LinkedHashSet<>();
      for (int size : new int[] {0, whole.length / 2, Math.max(0, whole.length - 1)}) {
        contents.add(Bytes.wrap(Arrays.copyOf(whole, size)));
      }
      for (Path copy : earlier) {
        if (Files.exists(copy.resolve(file))) {
          contents.add(Bytes.wrap(Files.readAllBytes(copy.resolve(file))));
        }
      }
      contents.remove(Bytes.wrap(whole));
      faults.add(new FileFault(file, Optional.empty()));
      contents.forEach(content -> faults.add(new FileFault(file, Optional.of(content))));
    }
    return faults;
  }

  /** Returns a copy of {@code directory} that has this fault. */
  Path inCopyOf(Path directory) throws IOException {
    Path copy = directory.resolveSibling("damaged");
    UsedDirectory.copy(directory, copy);
    if (content.isPresent()) {
      Files.write(copy.resolve(file), content.get().toArray());
    } else {
      Files.delete(copy.resolve(file));
    }
    return copy;
  }

  @Override
  public String toString() {
    return file + content.map(bytes -> " with " + bytes.size() + " bytes").orElse(" lost");
  }
}
