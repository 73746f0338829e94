package network.wcn.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks all Java sources with Error Prone, NullAway, doclint and Spotless.
 *
 * <p>{@code mvn verify} does the same while it compiles, but loads Error Prone again for each of
 * more than 50 compilations, and every test has to wait for that. Here it is loaded once. Files
 * that are as in the latest release were checked then. They get only NullAway, whose findings
 * depend on other files, and only if they are not tests.
 */
@Extended
@EnabledIfSystemProperty(
    named = "wcn.error-prone",
    matches = ".+",
    disabledReason = "Maven lints while it compiles")
@DisabledIfSystemProperty(
    named = "wcn.quick",
    matches = ".*",
    disabledReason = "-Dwcn.quick leaves out the linters")
class JavaLintTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  /** The sources that belong to no module, which arch-tests compiles. */
  private static final List<String> OTHER_SOURCES = List.of("packaging", "examples");

  private static final String ALL_CHECKS = "";
  private static final String ONLY_NULLAWAY = " -XepDisableAllChecks -Xep:NullAway:ERROR";

  private static ReleaseChanges changes;

  @BeforeAll
  static void findChanges() throws InterruptedException {
    changes = ReleaseChanges.of(ROOT);
  }

  static Stream<String> modules() throws IOException {
    return Pattern.compile("<module>(.+)</module>")
        .matcher(Files.readString(ROOT.resolve("pom.xml")))
        .results()
        .map(module -> module.group(1));
  }

  @ParameterizedTest
  @MethodSource("modules")
  void errorProneHasNoFinding(String module) throws IOException {
    Path main = ROOT.resolve(module).resolve("src/main/java");
    Path tests = ROOT.resolve(module).resolve("src/test/java");
    assertThat(
            findings(module, main, JavaLintTest::isChanged, ALL_CHECKS)
                + findings(module, main, file -> !isChanged(file), ONLY_NULLAWAY)
                + findings(module, tests, JavaLintTest::isChanged, ALL_CHECKS))
        .isEmpty();
  }

  private static boolean isChanged(Path file) {
    return changes.includes(ROOT.relativize(file).toString());
  }

  @Test
  void errorProneHasNoFindingOutsideTheModules() throws IOException {
    for (String sources : OTHER_SOURCES) {
      assertThat(findings("arch-tests", ROOT.resolve(sources), _ -> true, ALL_CHECKS)).isEmpty();
    }
  }

  @Test
  void plantedMistakesAreFound(@TempDir Path sources) throws IOException {
    Files.writeString(
        sources.resolve("Wrong.java"),
        "package network.wcn; class Wrong { private int count; String name() { return null; } }");

    assertThat(findings("testing/harness", sources, _ -> true, ALL_CHECKS))
        .contains("[NullAway]", "[UnusedVariable]");
    assertThat(findings("testing/harness", sources, _ -> true, ONLY_NULLAWAY))
        .contains("[NullAway]")
        .doesNotContain("[UnusedVariable]");
  }

  @Test
  void spotlessHasNoFinding() throws IOException, InterruptedException {
    String changedNames =
        Stream.concat(modules().map(module -> module + "/src"), OTHER_SOURCES.stream())
            .flatMap(sources -> javaFiles(ROOT.resolve(sources)).stream())
            .filter(JavaLintTest::isChanged)
            .map(file -> file.getFileName().toString().replace(".java", ""))
            .distinct()
            .collect(Collectors.joining("|"));
    Process maven =
        new ProcessBuilder(
                System.getProperty("wcn.maven.home") + "/bin/mvn",
                "--batch-mode",
                "--quiet",
                "-Dmaven.repo.local=" + System.getProperty("wcn.maven.repository"),
                "-DspotlessFiles=.*/(" + changedNames + ")[.]java",
                "spotless:check")
            .directory(ROOT.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(maven.waitFor()).withFailMessage(() -> output).isZero();
  }

  /**
   * Analyzes sources with the class path of a module's tests, and returns all errors and warnings.
   */
  private static String findings(
      String module, Path sources, Predicate<Path> isChecked, String checks) throws IOException {
    List<String> files = javaFiles(sources).stream().filter(isChecked).map(Path::toString).toList();
    if (files.isEmpty()) {
      return "";
    }
    Path target = ROOT.resolve(module).resolve("target");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                errorProneOption(module, sources) + checks,
                "-Xdoclint:all,-missing",
                "-proc:none",
                "-processorpath", // Where Error Prone looks for NullAway.
                System.getProperty("java.class.path"),
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "--should-stop=ifNoError=FLOW", // Writes no class files.
                "-cp",
                target.resolve("test-classes")
                    + File.pathSeparator
                    + target.resolve("classes")
                    + File.pathSeparator
                    + Files.readString(target.resolve("test.classpath"))));
    arguments.addAll(files);
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int status =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(writer, writer, arguments.toArray(String[]::new));
    return status == 0 ? output.toString() : output + "javac ended with status " + status;
  }

  /** The client's libraries are compiled for Java 21, which has no unnamed variables. */
  private static String errorProneOption(String module, Path sources) throws IOException {
    boolean isJava21 =
        sources.endsWith("main/java")
            && Files.readString(ROOT.resolve(module).resolve("pom.xml"))
                .contains("${wcn.client.release}");
    return System.getProperty("wcn.error-prone") + (isJava21 ? " -Xep:UnnamedVariable:OFF" : "");
  }

  private static List<Path> javaFiles(Path directory) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file ->
              !file.endsWith("module-info.java")
                  && !directory.relativize(file).startsWith("target"))
          .filter(file -> file.toString().endsWith(".java"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
