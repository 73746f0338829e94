package network.wcn.client.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.wcn.harness.Directories;
import network.wcn.tck.process.ChildProcess;

/** Builds the examples as their users do: outside the checkout, against the installed artifacts. */
final class Examples {
  static final Path ROOT = Path.of(System.getProperty("wcn.root"));
  static final Path REPOSITORY = ROOT.resolve("client/bundle/target/repository");

  private Examples() {}

  /** Copies an example into the empty directory {@code project}, and returns that. */
  static Path copy(String name, Path project) throws IOException {
    Path example = ROOT.resolve("examples").resolve(name);
    Directories.copy(example.resolve("src"), project.resolve("src"));
    Files.copy(example.resolve("pom.xml"), project.resolve("pom.xml"));
    return project;
  }

  /** Runs {@code mvn package}. */
  static void build(Path project, String... options) throws IOException, InterruptedException {
    run(project, Stream.concat(Stream.of("package"), Stream.of(options)).toList());
  }

  /** Runs Maven with goals and options. */
  static void run(Path project, List<String> arguments) throws IOException, InterruptedException {
    ProcessBuilder maven =
        new ProcessBuilder(
            Path.of(System.getProperty("wcn.maven.home"), "bin", "mvn").toString(),
            "--batch-mode",
            "--quiet",
            "--global-settings",
            ROOT.resolve("client/acceptance/src/test/resources/settings.xml").toString(),
            "-Dmaven.repo.local=" + REPOSITORY);
    maven.command().addAll(arguments);
    Map<String, String> environment = maven.environment();
    environment
        .keySet()
        .removeIf(
            variable -> variable.matches("MAVEN_(PROJECTBASEDIR|BASEDIR|CMD_LINE_ARGS|ARGS)"));
    environment.merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (own, added) -> own + " " + added);
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put(
        "CACHE_URL", Path.of(System.getProperty("wcn.maven.repository")).toUri().toString());
    ChildProcess.run(maven.directory(project.toFile()));
  }
}
