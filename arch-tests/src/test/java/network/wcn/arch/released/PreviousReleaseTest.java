package network.wcn.arch.released;

import static network.wcn.arch.released.Checkout.TODAY;
import static network.wcn.arch.released.Checkout.find;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.wcn.app.backup.ScheduleSettings;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.oracle.settings.OracleSettings;
import network.wcn.app.voter.VoterSettings;
import network.wcn.gateway.GatewaySettings;
import network.wcn.relay.RelaySettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that what the user docs of the previous release show still works. It reads them from Git's
 * history. {@code ReleasedCallsIT} checks what needs a running network.
 *
 * @see "docs/reference/compatibility.md"
 */
class PreviousReleaseTest {
  private static final String VERSION = "0.8.0";
  private static final String COMMIT = "b78a37510";

  /** What those docs show and this release has removed. The changelog gives the upgrade steps. */
  private static final Set<String> DELIBERATE_BREAKS =
      Set.of(
          "GATEWAY_LEGACY_ERROR_CODES",
          "GATEWAY_LINEARIZABLE_STRINGS",
          "GATEWAY_SEPARATE_TYPES",
          "wcn_db_maps_to_sweep",
          "wcn_db_shards_from_reference",
          "wcn_db_swept_fields");

  /** What was a literal in that release, and is now assembled. Other tests check these names. */
  private static final Set<String> ASSEMBLED_NAMES = Set.of("set_exp");

  @TempDir private static Path directory;

  private static FileSystem archive;
  private static Checkout previous;
  private static String docs;

  @BeforeAll
  static void readThePreviousRelease() throws Exception {
    Path zip = directory.resolve("release.zip");
    try {
      Process git =
          new ProcessBuilder("git", "archive", "-0", "--output=" + zip, COMMIT)
              .directory(TODAY.root().toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (git.waitFor() != 0) {
        abort("needs a clone that has the commit " + COMMIT);
      }
    } catch (IOException _) {
      abort("needs Git");
    }
    archive = FileSystems.newFileSystem(zip);
    previous = new Checkout(archive.getPath("/"));
    docs = previous.userDocs();
  }

  @AfterAll
  static void close() throws IOException {
    if (archive != null) {
      archive.close();
    }
  }

  private static void assertKept(Collection<String> shown, Predicate<String> isPresent) {
    assertThat(shown).isNotEmpty();
    assertThat(shown.stream().filter(isPresent.or(DELIBERATE_BREAKS::contains).negate()))
        .as("shown by the docs of %s, and gone", VERSION)
        .isEmpty();
  }

  @Test
  void theChangelogNamesEveryDeliberateBreak() {
    String changelog = TODAY.text("CHANGELOG.md");
    String news = changelog.substring(0, changelog.indexOf("\n## " + VERSION + "\n"));

    assertThat(DELIBERATE_BREAKS).allMatch(name -> news.contains("`" + name + "`"));
  }

  @Test
  void itsCommandsAndOptionsExist() {
    Set<String> shown = DocumentedCommands.inReference(previous.text("docs/reference/commands.md"));
    shown.addAll(DocumentedCommands.inExamples(docs));

    assertKept(shown, new DocumentedCommands()::exists);
  }

  @Test
  void theSettingsOfItsTablesAreRead() {
    Environment servers = new Environment(Map.of());
    NodeSettings.read(servers);
    DatabaseSettings.read(servers);
    VoterSettings.read(servers);
    OracleSettings.read(servers);
    GatewaySettings.read(servers);
    RelaySettings.read(servers);
    ScheduleSettings.read(servers, directory);
    Set<String> read = TODAY.names();
    servers.variables().forEach(variable -> read.add(variable.name()));

    String tables =
        String.join("", find("(?m)^(\\| (?:Variable|Setting) \\|.*\n(?:\\|.*\n)+)", docs));

    assertKept(find("(?m)^\\| `([A-Z]+_[A-Z0-9_]+)`", tables), read::contains);
  }

  /** It misses names that are assembled at run time. */
  @Test
  void itsMetricsRoutesVariablesJsonMembersAndArtifactsExist() {
    Set<String> shown =
        find("(?<![\\w/.-])([A-Za-z]\\w*_\\w+|/[\\w/.-]*\\w|wcn[.-][\\w.-]*\\w)", docs);
    shown.retainAll(previous.names());
    shown.removeAll(ASSEMBLED_NAMES);

    assertKept(shown, TODAY.names()::contains);
  }

  @Test
  void theTypesThatItNamesAreInTheSamePackages() {
    Set<String> named = find("`(?:[a-z.]+\\.)?([A-Z]\\w*[a-z]\\w*)", docs);
    Set<String> shown = publicTypes(previous);
    shown.removeIf(type -> !named.contains(type.substring(type.lastIndexOf('.') + 1)));

    assertKept(shown, publicTypes(TODAY)::contains);
  }

  private static Set<String> publicTypes(Checkout checkout) {
    return checkout.sources().stream()
        .filter(file -> Checkout.read(file).matches("(?s)(?!.*\n@Deprecated).*\npublic .*"))
        .map(file -> file.toString().replaceAll(".*/src/main/java/|\\.java", "").replace('/', '.'))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void theCodeOfItsClientPageCompiles(@TempDir Path classes) throws IOException {
    List<String> blocks = JavaExamples.blocksOf(previous.text("client/README.md"));
    Path source = Files.writeString(classes.resolve("Hello.java"), JavaExamples.asOneFile(blocks));

    JavaExamples.compile(List.of(source), classes);
  }

  @Test
  void itsExampleProjectsCompileAndPassTheirTests(@TempDir Path classes) throws Exception {
    JavaExamples.compile(
        Checkout.filesBelow(previous.root().resolve("examples"), ".java").stream()
            .filter(file -> !file.endsWith("module-info.java"))
            .toList(),
        classes);

    // The other tests need a server or a JDBC driver.
    JavaExamples.runTests(
        classes, "com.example.mailbox.MailboxTest", "com.example.chain.FolderChainTest");
  }
}
