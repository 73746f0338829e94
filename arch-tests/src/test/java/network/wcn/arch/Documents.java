package network.wcn.arch;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds links to documents that lead nowhere: relative links in Markdown files, and {@code @see
 * "docs/page.md#heading"} in Java files, which starts from the project's directory.
 *
 * <p>Anchors are headings as GitHub names them: lower case, hyphens for spaces, no punctuation.
 */
final class Documents {
  private static final Set<String> NOT_OURS = Set.of("target", "node_modules");
  private static final Pattern LINK = Pattern.compile("\\[[^\\]]*\\]\\(([^()\\s]+)\\)");
  private static final Pattern SEE = Pattern.compile("@see\\s+\"([^\"]*)\"");
  private static final Pattern FILE_NAME = Pattern.compile("[\\w-]\\.(md|json|txt|html|yaml)\\b");
  private static final Pattern ELSEWHERE = Pattern.compile("[a-z]+:.*");
  private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?`");
  private static final Pattern PAGE_PATH = Pattern.compile("docs/[\\w/-]+\\.md(?:#[\\w-]+)?");
  private static final Pattern HEADING = Pattern.compile("#{1,6} +(.*)");

  /** An annotation, and the class or method behind it. */
  private static final Pattern TAG =
      Pattern.compile("(?s)(?m)^ *@Tag\\(\"([^\"]+)\"\\)(?=.*?\\s(?:class|void) (\\w+))");

  private static final Pattern SERVER_SOURCE =
      Pattern.compile("(libs/base|app-db|app-node|adapters-[\\w/]+)/src/main/.*\\.java");

  private final Path root;

  /** Every Markdown and Java file with its lines. */
  private final TreeMap<Path, List<String>> files = new TreeMap<>();

  private Documents(Path root) {
    this.root = root;
  }

  /** Reads all Markdown and Java files below {@code root} that are not built or hidden. */
  static Documents below(Path root) throws IOException {
    Documents documents = new Documents(root.toRealPath());
    Files.walkFileTree(
        documents.root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            String name = String.valueOf(directory.getFileName());
            boolean isOurs = !NOT_OURS.contains(name) && !name.startsWith(".");
            return isOurs || directory.equals(documents.root)
                ? FileVisitResult.CONTINUE
                : FileVisitResult.SKIP_SUBTREE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (isMarkdown(file) || file.toString().endsWith(".java")) {
              documents.files.put(file, Files.readAllLines(file));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return documents;
  }

  /** Returns each broken link as {@code file:line: what is wrong}. */
  List<String> brokenLinks() {
    List<String> broken = new ArrayList<>();
    files.forEach((file, lines) -> {
      Pattern links = isMarkdown(file) ? LINK : SEE;
      List<String> text = isMarkdown(file) ? withoutCode(lines) : lines;
      for (int i = 0; i < text.size(); i++) {
        String place = root.relativize(file) + ":" + (i + 1) + ": ";
        links
            .matcher(text.get(i))
            .results()
            .map((MatchResult link) -> problem(file, link.group(1)))
            .flatMap(Optional::stream)
            .forEach(problem -> broken.add(place + problem));
      }
    });
    return broken;
  }

  /** Returns what is wrong with each {@code docs/page.md#heading} in a text, such as a message. */
  List<String> brokenPagePaths(String text) {
    return PAGE_PATH
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .flatMap(link -> problem(root, root.resolve(pathOf(link)), link).stream())
        .toList();
  }

  /** Returns all production code without Javadoc, with concatenated string literals joined. */
  String mainSources() {
    return files.entrySet().stream()
        .filter(file -> root.relativize(file.getKey()).toString().contains("/src/main/java/"))
        .flatMap(file -> file.getValue().stream())
        .map(String::strip)
        .filter(line -> !line.startsWith("*") && !line.startsWith("/*"))
        .collect(Collectors.joining("\n"))
        .replace("\"\n+ \"", "");
  }

  private Optional<String> problem(Path file, String link) {
    if (isMarkdown(file)) {
      return ELSEWHERE.matcher(link).matches()
          ? Optional.empty()
          : problem(file, file.resolveSibling(pathOf(link)), link);
    }
    // Other texts cite books and standards.
    return FILE_NAME.matcher(link).find()
        ? problem(file, root.resolve(pathOf(link)), link)
        : Optional.empty();
  }

  private Optional<String> problem(Path from, Path linked, String link) {
    int hash = link.indexOf('#');
    Path target = hash == 0 ? from : linked.normalize();
    if (!target.startsWith(root) || !Files.exists(target)) {
      return Optional.of("there is no file \"" + pathOf(link) + "\"");
    }
    return hash < 0 || anchors(target).contains(link.substring(hash + 1))
        ? Optional.empty()
        : Optional.of(
            root.relativize(target) + " has no heading \"" + link.substring(hash + 1) + "\"");
  }

  private static String pathOf(String link) {
    int hash = link.indexOf('#');
    return hash < 0 ? link : link.substring(0, hash);
  }

  private Set<String> anchors(Path document) {
    Set<String> anchors = new HashSet<>();
    for (String line : withoutCode(files.getOrDefault(document, List.of()))) {
      HEADING
          .matcher(line)
          .results()
          .map(heading -> anchor(heading.group(1)))
          .forEach(anchors::add);
    }
    return anchors;
  }

  private static String anchor(String heading) {
    return heading
        .strip()
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N} _-]", "")
        .replace(' ', '-');
  }

  /** Returns the same lines, blank within fences. */
  private static List<String> withoutCode(List<String> lines) {
    List<String> text = new ArrayList<>(lines.size());
    boolean isCode = false;
    for (String line : lines) {
      boolean isFence = line.strip().startsWith("```");
      text.add(isCode || isFence ? "" : line);
      isCode ^= isFence;
    }
    return text;
  }

  private static boolean isMarkdown(Path file) {
    return file.toString().endsWith(".md");
  }

  /**
   * Returns the first group of each match in the main sources of servers and adapters.
   *
   * @param fileMark text that a file must contain to be searched
   */
  Set<String> inServerSources(Pattern pattern, String fileMark) {
    Set<String> found = new TreeSet<>();
    files.forEach((file, lines) -> {
      String text = String.join("\n", lines);
      if (SERVER_SOURCE.matcher(root.relativize(file).toString()).matches()
          && text.contains(fileMark)) {
        pattern.matcher(text).results().map(match -> match.group(1)).forEach(found::add);
      }
    });
    return found;
  }

  /**
   * Returns the classes and methods that a document names, as {@code Class.method}, and that do not
   * exist.
   */
  List<String> missingCode(String path) {
    return CLASS
        .matcher(text(path))
        .results()
        .filter(name -> !isThere(name.group(1) + ".java", Optional.ofNullable(name.group(2))))
        .map(MatchResult::group)
        .toList();
  }

  private boolean isThere(String file, Optional<String> method) {
    return files.entrySet().stream()
        .filter(candidate -> candidate.getKey().endsWith(file))
        .flatMap(candidate -> candidate.getValue().stream())
        .anyMatch(line -> method.isEmpty() || line.contains(" " + method.get() + "("));
  }

  /** Returns the tests, as {@code Class.method} or {@code Class}, that have each JUnit tag. */
  Map<String, Set<String>> testsByTag() {
    Map<String, Set<String>> tests = new TreeMap<>();
    files.forEach((file, lines) -> {
      String name = String.valueOf(file.getFileName()).replace(".java", "");
      TAG.matcher(String.join("\n", lines))
          .results()
          .forEach(tag ->
              tests
                  .computeIfAbsent(tag.group(1), _ -> new TreeSet<>())
                  .add(name.equals(tag.group(2)) ? name : name + "." + tag.group(2)));
    });
    return tests;
  }

  /** Returns the text of a document, given by its path in the project. */
  String text(String path) {
    return String.join("\n", files.getOrDefault(root.resolve(path), List.of()));
  }
}
