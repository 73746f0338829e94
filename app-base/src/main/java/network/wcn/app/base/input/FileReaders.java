package network.wcn.app.base.input;

import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Collections;
import java.util.Set;

/** Finds who can read a file or directory, by its permissions and those of the folders above it. */
public final class FileReaders {
  private FileReaders() {}

  /** Returns whether every user of this machine can read it. */
  public static boolean areEveryone(Path path) throws IOException {
    return isOpen(path, Set.of(OTHERS_READ), Set.of(OTHERS_EXECUTE));
  }

  /** Returns whether a group, or every user, may be able to read it. */
  public static boolean areMoreThanItsOwner(Path path) throws IOException {
    return isOpen(path, Set.of(GROUP_READ, OTHERS_READ), Set.of(GROUP_EXECUTE, OTHERS_EXECUTE));
  }

  private static boolean isOpen(
      Path path, Set<PosixFilePermission> toRead, Set<PosixFilePermission> toEnter)
      throws IOException {
    Path real = path.toRealPath();
    for (Path folder = real.getParent(); folder != null; folder = folder.getParent()) {
      if (Collections.disjoint(Files.getPosixFilePermissions(folder), toEnter)) {
        return false;
      }
    }
    return !Collections.disjoint(Files.getPosixFilePermissions(real), toRead);
  }
}
