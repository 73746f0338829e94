package network.wcn.harness.run;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A module with compiled tests, as Maven's profile {@code harness} describes it in its target
 * folder.
 */
final class BuiltModule {
  private final Path directory;
  private final Path target;
  private final Properties settings = new Properties();

  BuiltModule(Path directory) throws IOException {
    this.directory = directory;
    this.target = directory.toAbsolutePath().resolve("target");
    try (Reader file = Files.newBufferedReader(target.resolve("test.properties"))) {
      settings.load(file);
    }
  }

  /**
   * Divides the module's tests of a tier among as many JVMs as its pom.xml asks for.
   *
   * @param alone selects either the tests that need the machine for themselves, or the others
   */
  List<Fork> forks(Tier tier, List<String> properties, Durations durations, boolean alone)
      throws IOException {
    List<String> classes =
        testClasses(tier).stream().filter(name -> runsAlone(tier, name) == alone).toList();
    String prefix = tier == Tier.EXTENDED ? "extended." : "";
    List<List<String>> groups = durations.divide(classes, number(prefix + "forks"));
    List<String> options = new ArrayList<>();
    options.add("@" + target.resolve("test.options"));
    options.add("-XX:TieredStopAtLevel=" + number(prefix + "compiler"));
    options.addAll(properties);
    options.addAll(List.of("-cp", classPath()));
    return IntStream.range(0, groups.size())
        .mapToObj(index ->
            new Fork(
                directory,
                options,
                tier,
                groups.get(index),
                directory.resolve(
                    "target/%s-reports/%s%d".formatted(tier, alone ? "alone-" : "", index + 1)),
                Duration.ofSeconds(number("timeoutSeconds"))))
        .toList();
  }

  private boolean runsAlone(Tier tier, String testClass) {
    return tier == Tier.EXTENDED
        && testClass.matches(".*\\.(" + settings.getProperty("extended.alone") + ")");
  }

  private int number(String setting) {
    return Integer.parseInt(settings.getProperty(setting));
  }

  private String classPath() throws IOException {
    return String.join(
        File.pathSeparator,
        target.resolve("test-classes").toString(),
        target.resolve("classes").toString(),
        Files.readString(target.resolve("test.classpath")).strip());
  }

  private List<String> testClasses(Tier tier) throws IOException {
    Path root = target.resolve("test-classes");
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(file -> root.relativize(file).toString())
          .filter(file -> file.endsWith(".class") && !file.contains("$"))
          .map(file -> file.substring(0, file.lastIndexOf('.')).replace(File.separatorChar, '.'))
          .filter(tier::includes)
          .sorted()
          .toList();
    }
  }
}
