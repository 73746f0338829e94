package network.wcn.arch.changed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The modules and their Java files. It is read from sources, so it needs no build, and sees the
 * constants that the compiler inlines.
 *
 * @param modules their directories, in the order of {@code pom.xml}
 */
record Project(List<String> modules, List<Source> sources) {
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  static Project read(Path root) throws IOException {
    List<String> modules =
        MODULE
            .matcher(Files.readString(root.resolve("pom.xml")))
            .results()
            .map(module -> module.group(1))
            .toList();
    List<Source> sources = new ArrayList<>();
    for (String module : modules) {
      for (String folder : List.of("src/main/java", "src/test/java")) {
        for (Path file : javaFiles(root.resolve(module).resolve(folder))) {
          sources.add(Source.of(root.relativize(file).toString(), module, Files.readString(file)));
        }
      }
    }
    return new Project(modules, sources);
  }

  private static List<Path> javaFiles(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
  }

  /** Returns the innermost module that holds a file. */
  Optional<String> moduleOf(String path) {
    return modules.stream()
        .filter(module -> path.startsWith(module + "/"))
        .max(Comparator.comparingInt(String::length));
  }

  /** Returns the paths of {@code used}, and of all sources that use one, also through others. */
  Set<String> usersOf(Collection<Source> used) {
    Map<String, List<Source>> directUsers = new HashMap<>();
    sources.forEach(source -> directUsers.put(source.className(), new ArrayList<>()));
    for (Source user : sources) {
      for (String name : user.mentions()) {
        List<Source> users = directUsers.get(name);
        if (users != null) {
          users.add(user);
        }
      }
    }
    Set<String> reached = new HashSet<>();
    Deque<Source> pending = new ArrayDeque<>(used);
    while (!pending.isEmpty()) {
      Source next = pending.remove();
      if (reached.add(next.path())) {
        pending.addAll(directUsers.getOrDefault(next.className(), List.of()));
      }
    }
    return reached;
  }
}
