package network.wcn.client.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Builds {@code examples/mailbox} outside the checkout against the installed jar, and runs it in
 * JVMs that have nothing else of ours.
 */
@ExtendWith(SharedNetwork.Resolver.class)
@Timeout(300)
@Extended
class InstalledClientIT {
  private static final Path ROOT = Path.of(System.getProperty("wcn.root"));

  private static final Path RESOURCES = ROOT.resolve("client/acceptance/src/test/resources");
  private static final Path NETTY = ROOT.resolve("client/acceptance/target");
  private static final String JAVA_HOME = System.getProperty("java.home");
  private static final String MODULE = "com.example.mailbox/com.example.mailbox.Main";
  private static final String CLASS_PATH_FLAG = "--enable-native-access=ALL-UNNAMED";
  private static final String MODULE_PATH_FLAG = "--enable-native-access=network.wcn.client";
  private static final String LIB = "target/lib";
  private static final List<String> DEMONSTRATION =
      List.of(
          "sent: 2 waiting",
          "fetched: session proposal",
          "fetched: request to sign",
          "acknowledged: 0 waiting",
          "expired: nobody fetched the ping");

  @TempDir private static Path project;

  private final SharedNetwork network;

  InstalledClientIT(SharedNetwork network) {
    this.network = network;
  }

  @BeforeAll
  static void buildTheExample() throws IOException, InterruptedException {
    Examples.build(Examples.copy("mailbox", project));
  }

  /** Runs Java in the example's directory, and returns all that it prints. */
  private List<String> java(String transport, String... arguments)
      throws IOException, InterruptedException {
    return javaOf(JAVA_HOME, transport, arguments);
  }

  private List<String> javaOf(String home, String transport, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(Path.of(home, "bin", "java").toString(), "-XX:TieredStopAtLevel=1");
    command.command().addAll(List.of(arguments));
    command.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    command.environment().put("WCN_TRANSPORT", transport);
    command.environment().put("WCN_CLIENT_SECRET_KEY", network.clientKey().secretText());
    try (ChildProcess process = ChildProcess.start(command.directory(project.toFile()))) {
      int _ = process.awaitExit();
      return process.lines();
    }
  }

  private static List<String> entries(String classifier) throws IOException {
    Path jar =
        Examples.REPOSITORY.resolve(
            "network/wcn/wcn-client/0.9.0/wcn-client-0.9.0" + classifier + ".jar");
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream().map(ZipEntry::getName).toList();
    }
  }

  @Test
  void anApplicationGetsFewJarsAndNoNetty() throws IOException {
    List<File> jars = List.of(Objects.requireNonNull(project.resolve(LIB).toFile().listFiles()));

    assertEquals(
        List.of(
            "agent15",
            "error_prone_annotations",
            "hkdf",
            "io.whitfin.siphash",
            "jspecify",
            "kwik",
            "mailbox",
            "wcn-client"),
        jars.stream().map(jar -> jar.getName().replaceFirst("-\\d.*", "")).sorted().toList());
    long bytes = jars.stream().mapToLong(File::length).sum();
    assertTrue(bytes < 14_000_000, "the jars have " + bytes + " bytes");
  }

  @Test
  void everyClassOfTheJarLiesInAPackageOfOurs() throws IOException {
    assertEquals(
        List.of(),
        entries("").stream()
            .filter(name -> name.endsWith(".class"))
            .filter(name -> !name.startsWith("network/wcn/") || name.contains("tech/kwik"))
            .toList());
  }

  @Test
  void sourcesAndJavadocAreInstalled() throws IOException {
    assertTrue(
        entries("-sources")
            .containsAll(
                List.of("network/wcn/client/Records.java", "network/wcn/domain/Bytes.java")));
    assumeFalse(Boolean.getBoolean("wcn.quick"), "a quick build makes no Javadoc");
    assertTrue(
        entries("-javadoc")
            .containsAll(
                List.of("network/wcn/client/Records.html", "network/wcn/domain/Bytes.html")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.1", "4.2"})
  void theExampleRunsBesideTheApplicationsNetty(String version) throws Exception {
    String classPath = NETTY.resolve("netty-" + version) + "/*:" + LIB + "/*";
    String program = RESOURCES.resolve("WithNetty.java").toString();

    List<String> lines =
        java(
            "netty",
            CLASS_PATH_FLAG,
            "--sun-misc-unsafe-memory-access=allow",
            "-cp",
            classPath,
            program,
            network.node());

    assertEquals(DEMONSTRATION, lines.subList(0, lines.size() - 1));
    assertTrue(lines.getLast().matches("Netty " + version + "\\..* reads 42"), lines::getLast);
  }

  /** Pure Java cannot step in here, so this also shows that the renamed native library loads. */
  @Test
  void theExampleRunsOnTheModulePathBesideNettysQuicModule() throws Exception {
    String modulePath = LIB + ":" + NETTY.resolve("netty-4.2");
    assertEquals(
        DEMONSTRATION,
        java(
            "netty",
            MODULE_PATH_FLAG,
            "-p",
            modulePath,
            "--add-modules",
            "io.netty.codec.classes.quic",
            "-m",
            MODULE,
            network.node()));
  }

  @Test
  void pureJavaOnTheModulePathSaysWhichFlagItNeedsAndRunsWithIt() throws Exception {
    List<String> without = java("kwik", "-p", LIB, "-m", MODULE, network.node());
    assertTrue(without.getFirst().contains("--class-path"), without::toString);

    assertEquals(
        DEMONSTRATION,
        java("kwik", "-p", LIB, "--class-path", LIB + "/*", "-m", MODULE, network.node()));
  }

  /** Java 21 prints a stack trace whenever a virtual thread blocks inside {@code synchronized}. */
  @ParameterizedTest
  @ValueSource(strings = {"netty", "kwik"})
  @EnabledIfEnvironmentVariable(
      named = "JAVA21_HOME",
      matches = ".+",
      disabledReason = "needs JDK 21")
  void onJava21AVirtualThreadWritesReadsAndLocksWithoutBeingPinned(String transport)
      throws Exception {
    List<String> lines =
        javaOf(
            Objects.requireNonNull(System.getenv("JAVA21_HOME")),
            transport,
            "-Djdk.tracePinnedThreads=short",
            "-cp",
            LIB + "/*",
            RESOURCES.resolve("OnJava21.java").toString(),
            LocalNetwork.CLUSTER_KEY.secretText(),
            network.node(0),
            network.node(1));

    assertEquals(
        List.of(
            "Java 21", "intact: true", "locked: true", "locked twice: false", "verified: hello"),
        lines);
  }
}
