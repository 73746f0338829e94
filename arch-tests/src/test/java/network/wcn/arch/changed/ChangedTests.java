package network.wcn.arch.changed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the tests of {@code ./wcn test --changed}, which runs this file from its source. So this
 * package uses only the JDK.
 *
 * <p>The argument is the project's directory. Standard input has the changed files, each ended by a
 * zero byte. Standard output gets the lines of {@link #forMaven}, and standard error a report.
 */
final class ChangedTests {
  private static final int MAX_NAMES_SHOWN = 4;

  private ChangedTests() {}

  static void main(String[] arguments) throws IOException {
    String input = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
    List<String> files = Stream.of(input.split("\0", -1)).filter(file -> !file.isEmpty()).toList();
    Project project = Project.read(Path.of(arguments[0]));
    Selection selection = Selection.of(project, files);
    System.err.println("Changed files: " + files.size());
    report(project, selection).forEach(System.err::println);
    forMaven(selection).forEach(System.out::println);
  }

  /**
   * Returns four lists, each with commas and maybe empty: the changed modules, the modules to
   * build, the unit tests and the integration tests.
   */
  static List<String> forMaven(Selection selection) {
    Stream<String> modules =
        Stream.concat(
            selection.changedModules().stream(), selection.chosen().stream().map(Source::module));
    return List.of(
        String.join(",", selection.changedModules()),
        modules.distinct().collect(Collectors.joining(",")),
        patterns(selection, Source::isUnitTest),
        patterns(selection, Source::isIntegrationTest));
  }

  private static String patterns(Selection selection, Predicate<Source> kind) {
    return selection.chosen().stream()
        .filter(kind)
        .map(Source::className)
        .collect(Collectors.joining(","));
  }

  /** Returns what runs and what does not, with a line for each module. */
  static List<String> report(Project project, Selection selection) {
    List<Source> all = project.sources();
    List<String> lines = new ArrayList<>();
    lines.addAll(section("Unit tests to run", selection.chosen(), all, Source::isUnitTest));
    lines.addAll(
        section("Integration tests to run", selection.chosen(), all, Source::isIntegrationTest));
    lines.addAll(
        section(
            "Integration tests that may be affected, and are left to ./wcn test",
            selection.deferred(),
            all,
            Source::isIntegrationTest));
    return lines;
  }

  private static List<String> section(
      String title, List<Source> tests, List<Source> all, Predicate<Source> kind) {
    List<Source> shown = tests.stream().filter(kind).toList();
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: %d of %d classes".formatted(title, shown.size(), all.stream().filter(kind).count()));
    for (String module : shown.stream().map(Source::module).distinct().toList()) {
      List<String> names =
          shown.stream()
              .filter(test -> test.module().equals(module))
              .map(test -> test.className().replaceFirst(".*\\.", ""))
              .toList();
      String listed = names.stream().limit(MAX_NAMES_SHOWN).collect(Collectors.joining(", "));
      int more = names.size() - MAX_NAMES_SHOWN;
      lines.add("  %-22s %s%s".formatted(module, listed, more > 0 ? " and " + more + " more" : ""));
    }
    return lines;
  }
}
