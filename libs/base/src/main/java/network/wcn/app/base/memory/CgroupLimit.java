package network.wcn.app.base.memory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Finds the lowest memory limit of a process's control group and its ancestors. With cgroup v2,
 * Java reports only the group's own, which is "max" in a limited systemd slice.
 */
final class CgroupLimit {
  private static final int ROOT_COLUMN = 3;
  private static final int MOUNT_POINT_COLUMN = 4;

  private CgroupLimit() {}

  /** Takes the process's directory in {@code /proc}; returns empty if there is no limit. */
  static OptionalLong of(Path process) {
    try {
      return lowestLimit(process);
    } catch (InvalidPathException _) {
      // The control group's name cannot be encoded as a path in this locale.
      return OptionalLong.empty();
    }
  }

  private static OptionalLong lowestLimit(Path process) {
    Optional<Path> group =
        linesOf(process.resolve("cgroup"))
            .filter(line -> line.startsWith("0::/"))
            .map(line -> Path.of(line.substring("0::".length())))
            .findFirst();
    return linesOf(process.resolve("mountinfo"))
        .filter(line -> line.contains(" - cgroup2 "))
        .flatMap(line -> group.stream().flatMap(own -> directoriesOf(own, line.split(" ", -1))))
        .flatMap(directory -> linesOf(directory.resolve("memory.max")))
        .filter(limit -> limit.matches("\\d{1,18}"))
        .mapToLong(Long::parseLong)
        .min();
  }

  /** Returns the directories of a group and of those of its ancestors that a mount shows. */
  private static Stream<Path> directoriesOf(Path group, String[] mount) {
    Path root = Path.of(mount[ROOT_COLUMN]);
    Path mountPoint = Path.of(mount[MOUNT_POINT_COLUMN]);
    return Stream.iterate(group, each -> each != null && each.startsWith(root), Path::getParent)
        .map(each -> mountPoint.resolve(root.relativize(each)));
  }

  private static Stream<String> linesOf(Path file) {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream();
    } catch (IOException _) {
      return Stream.empty(); // This is not Linux, or the group has no memory controller.
    }
  }
}
