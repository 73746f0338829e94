package network.wcn.arch.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pages and sources of one version of the project. */
record Checkout(Path root) {
  static final Checkout TODAY = new Checkout(Path.of(".."));

  private static final Pattern USER_PAGE =
      Pattern.compile(
          "docs/(start|use|deploy|operate|reference|staking)/.*|docs/develop/adapters.md"
              + "|(|client/|apps/cli/|adapters-extra/engine-kit/|testing/(devnet|embedded|tck)/)README.md");

  /** It lists the names that earlier releases had. */
  private static final String COMPATIBILITY_PAGE = "docs/reference/compatibility.md";

  private static final String SECTIONS_NOT_FOR_USERS =
      "(?s)\n## (Former names|Working on the client|Tests)\n.*?(?=\n## |\\z)";

  /** Returns the first group of each match. */
  static Set<String> find(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<Path> filesBelow(Path directory, String suffix) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String text(String path) {
    return read(root.resolve(path));
  }

  /** Returns the manual and all modules' READMEs. */
  List<Path> pages() {
    List<Path> pages = new ArrayList<>(filesBelow(root.resolve("docs"), ".md"));
    pages.add(root.resolve("README.md"));
    modules().map(module -> module.resolve("README.md")).filter(Files::exists).forEach(pages::add);
    return pages;
  }

  /** Returns the text of all pages for users, operators and authors of adapters. */
  String userDocs() {
    return pages().stream()
        .filter(page -> USER_PAGE.matcher(root.relativize(page).toString()).matches())
        .filter(page -> !page.endsWith(COMPATIBILITY_PAGE))
        .map(page -> read(page).replaceAll(SECTIONS_NOT_FOR_USERS, ""))
        .collect(Collectors.joining("\n"));
  }

  /** Returns the Java files of all modules, without tests. */
  List<Path> sources() {
    return modules()
        .flatMap(module -> filesBelow(module.resolve("src/main/java"), ".java").stream())
        .toList();
  }

  /** Returns the Maven artifacts, and the string literals that are one word. */
  Set<String> names() {
    Set<String> names = new TreeSet<>();
    modules()
        .map(module -> read(module.resolve("pom.xml")))
        .forEach(pom -> names.addAll(find("</parent>\\s*<artifactId>([^<]+)", pom)));
    sources().stream()
        // A conversion may name what it has replaced.
        .filter(file -> !file.toString().contains("/upgrade/"))
        .forEach(file -> names.addAll(find("\"([\\w./-]+)\"", read(file))));
    return names;
  }

  private Stream<Path> modules() {
    return find("<module>([^<]+)", text("pom.xml")).stream().map(root::resolve);
  }
}
