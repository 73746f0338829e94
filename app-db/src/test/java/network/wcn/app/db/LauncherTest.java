package network.wcn.app.db;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the start script of the packages with a file of settings from Windows, and an unknown
 * locale.
 */
class LauncherTest {
  private static final String NODE = SecretKey.random().peerId().toString();
  private static final String SETTINGS =
      """
      export SECRET_KEY=%s
      PRIMARY_RPC_SERVER_PORT: 0
      SECONDARY_RPC_SERVER_PORT = 0
      METRICS_SERVER_PORT=0 # any
      export ALLOWED_PEER_IDS="%s"
      ROCKSDB_DIR=/var/lib/wcn
      export JAVA_OPTS='-XshowSettings:properties -Dseen=yes'
      """
          .formatted(SecretKey.random().secretText(), NODE);

  @TempDir private Path home;

  private record Ended(int status, String printed) {}

  @BeforeEach
  void install() throws IOException {
    Files.createSymbolicLink(home.resolve("java"), Path.of(System.getProperty("java.home")));
    Files.copy(Path.of("../packaging/command.options"), home.resolve("java.options"));
    Files.copy(Path.of("../packaging/tuning.options"), home.resolve("tuning.options"));
    Files.writeString(
        Files.createDirectory(home.resolve("bin")).resolve("wcn-db"),
        Files.readString(Path.of("../packaging/bin/launcher"))
            .replace("@package@", "wcn-db")
            .replace("@program@", "wcn-db")
            .replace("@main@", Main.class.getName()));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" ")));
    Path jar = Files.createDirectory(home.resolve("lib")).resolve("wcn-db.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
  }

  private Ended run(String settings, String... arguments) throws Exception {
    Path file = home.resolve("db.env");
    Files.writeString(file, "\uFEFF" + settings.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
    ProcessBuilder builder =
        new ProcessBuilder(
            Stream.concat(Stream.of("sh", home + "/bin/wcn-db"), Stream.of(arguments)).toList());
    builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
    builder.environment().put("LANG", "not_INSTALLED");
    builder.environment().put("WCN_SETTINGS", file.toString());
    Process process = builder.redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ended(process.waitFor(), printed);
  }

  @Test
  void aCommandGetsTheSettingsButNotTheServersJavaOptions() throws Exception {
    Ended config = run(SETTINGS, "config");

    assertEquals(ExitStatus.DONE, config.status(), config.printed());
    assertTrue(config.printed().contains(NODE), config.printed());
    assertFalse(config.printed().contains("seen = yes"), config.printed());
  }

  @Test
  void aPathMayHaveAnyLetters() throws Exception {
    Ended config = run(SETTINGS.replace("/var/lib/wcn", "/var/lib/grün"), "config");

    assertEquals(ExitStatus.DONE, config.status(), config.printed());
    assertTrue(config.printed().contains("/var/lib/grün"), config.printed());
  }

  /** Returns the flags with which a server would run; Java prints them and ends. */
  private String flags(String javaOptions) throws Exception {
    Ended java = run("JAVA_OPTS='" + javaOptions + " -XX:+PrintCommandLineFlags -version'\n");
    assertEquals(ExitStatus.DONE, java.status(), java.printed());
    return java.printed();
  }

  @Test
  void theHeapStartsSmallAndMayTakeAQuarterOfTheMemory() throws Exception {
    String flags = flags("-XX:MaxRAM=8g");

    assertTrue(flags.contains("-XX:InitialHeapSize=" + (32 << 20) + " "), flags);
    assertTrue(flags.contains("-XX:MaxHeapSize=" + (2L << 30) + " "), flags);
  }

  @Test
  void anOperatorStillChoosesHeapAndCollector() throws Exception {
    String flags = flags("-XX:-UseSerialGC -XX:+UseParallelGC -Xms400m -Xmx400m");

    assertTrue(flags.contains("-XX:InitialHeapSize=" + (400 << 20) + " "), flags);
    assertTrue(flags.contains("-XX:MaxHeapSize=" + (400 << 20) + " "), flags);
  }

  @Test
  void aServerGetsItsJavaOptionsAndDoesNotStartWithAWrongLine() throws Exception {
    Ended server = run(SETTINGS + "DUMP_DIR /backups\n");

    assertEquals(ExitStatus.WRONG_SETTINGS, server.status(), server.printed());
    assertTrue(server.printed().contains("db.env, line 8: is neither"), server.printed());
    assertTrue(server.printed().contains("seen = yes"), server.printed());
  }

  private Path installWcn() throws IOException {
    return Files.writeString(
        home.resolve("bin/wcn"),
        Files.readString(Path.of("../packaging/bin/launcher"))
            .replace("@package@", "wcn")
            .replace("@program@", "wcn")
            .replace("@main@", "Unused"));
  }

  @Test
  void aPackageThatIsNotOnThePathFindsItsServerAndNamesItsOwnWcn() throws Exception {
    assumeFalse(Files.exists(Path.of("/usr/bin/wcn")) || Files.exists(Path.of("/usr/bin/wcn-db")));
    Path script = installWcn();
    assertTrue(script.toFile().setExecutable(true));
    assertTrue(home.resolve("bin/wcn-db").toFile().setExecutable(true));
    ProcessBuilder builder = new ProcessBuilder("sh", script.toString(), "db");
    builder.environment().put("PATH", "/usr/bin:/bin");
    builder.environment().put("JAVA_OPTS", "-XshowSettings:properties -version");
    Process java = builder.redirectErrorStream(true).start();

    String printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertTrue(printed.contains("wcn.command = " + script.toRealPath()), printed);
  }

  @ParameterizedTest
  @CsvSource({"backup, 4", "restore, 4", "status, 1"})
  void onlyCommandsThatMoveBulkDataGetTheOptimizingCompiler(String command, int level)
      throws Exception {
    Path script = installWcn();
    ProcessBuilder builder = new ProcessBuilder("sh", script.toString(), "network", command);
    builder.environment().put("JAVA_OPTS", "-XX:+PrintCommandLineFlags -version");
    Process java = builder.redirectErrorStream(true).start();

    String flags = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertTrue(flags.contains("-XX:TieredStopAtLevel=" + level), flags);
  }
}
