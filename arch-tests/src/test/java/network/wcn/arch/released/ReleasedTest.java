package network.wcn.arch.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.oracle.settings.OracleSettings;
import network.wcn.app.voter.VoterSettings;
import network.wcn.cli.Main;
import network.wcn.gateway.GatewaySettings;
import network.wcn.relay.RelaySettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Fails when something disappears that a release has had. What releases had is recorded in {@code
 * src/test/resources/released}, so this needs neither their jars nor the history. {@code
 * ReleasedCallsIT} checks what needs a running network.
 *
 * @see "docs/reference/compatibility.md"
 */
class ReleasedTest {
  private static final Path ROOT = Path.of("..");
  private static final Path RECORDS = Path.of("src/test/resources/released");
  private static final Pattern VARIABLE = Pattern.compile("\\b[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+\\b");
  private static final Pattern METRIC = Pattern.compile("(?<=\")(wcn|futures?)_[a-z_]*[a-z](?=\")");
  private static final Pattern MODULE_WITH_METRICS =
      Pattern.compile("<module>((?:app-|apps/(?!cli)|adapters-)[^<]+|ports|client)</module>");
  private static final Map<String, Consumer<Environment>> SERVERS =
      Map.of(
          "node", NodeSettings::read,
          "db", DatabaseSettings::read,
          "voter", VoterSettings::read,
          "oracle", OracleSettings::read,
          "gateway", GatewaySettings::read,
          "relay", RelaySettings::read);

  private static SortedSet<String> released(String list) throws IOException {
    SortedSet<String> lines = new TreeSet<>(Files.readAllLines(RECORDS.resolve(list + ".txt")));
    assertFalse(lines.isEmpty(), list);
    return lines;
  }

  private static String missing(Collection<String> wanted, Set<String> present) {
    return wanted.stream()
        .filter(line -> !present.contains(line))
        .collect(Collectors.joining("\n"));
  }

  private static void assertKept(Collection<String> released, Set<String> present) {
    assertEquals("", missing(released, present), "released, and gone: deprecate and forward");
  }

  /** Returns what the types that were released look like today. */
  private static SortedSet<String> todaysSignatures(Set<String> released) {
    return JavaSignatures.of(
        released.stream()
            .flatMap(line -> JavaSignatures.typeOf(line).stream())
            .collect(Collectors.toSet()));
  }

  private static boolean isRequirement(String line) {
    return line.contains(JavaSignatures.REQUIRES);
  }

  @Test
  void everyJavaTypeAndMemberIsStillThere() throws IOException {
    SortedSet<String> released = released("java");

    assertKept(
        released.stream().filter(line -> !isRequirement(line)).toList(),
        todaysSignatures(released));
  }

  @Test
  void implementationsOfOurInterfacesNeedNoNewMethod() throws IOException {
    SortedSet<String> released = released("java");
    List<String> required =
        todaysSignatures(released).stream().filter(ReleasedTest::isRequirement).toList();

    assertEquals("", missing(required, released), "new and abstract: give it a default");
  }

  @Test
  void everyCommandAndOptionIsStillThere() throws IOException {
    assertKept(released("commands"), CommandSignatures.of(Main.commandLine()));
  }

  @Test
  void serversStillReadEveryVariableAndAcceptItsValues() throws IOException {
    List<String> refused = new ArrayList<>();
    for (String line : released("server-variables")) {
      List<String> words = List.of(line.split(" ", -1));
      Consumer<Environment> reader = Objects.requireNonNull(SERVERS.get(words.getFirst()));
      refused.addAll(AcceptedValues.refused(reader, words.get(1), words.subList(2, words.size())));
    }

    assertEquals(List.of(), refused, "released, and refused now");
  }

  @Test
  void commandsAndScriptsStillNameEveryVariable() throws IOException {
    Set<String> named =
        found(VARIABLE, "wcn", "packaging/launcher", "apps/cli/src/main", "apps/base/src/main");
    named.addAll(
        found(
            VARIABLE,
            "testing/anvil/src/main",
            "testing/devnet/src/main",
            "testing/bench/src/main"));
    named.addAll(found(VARIABLE, "packaging/tools", "apps/server/src/main"));

    assertKept(released("command-variables"), named);
  }

  @Test
  void serversStillNameEveryMetric() throws IOException {
    assertKept(released("metrics"), metrics());
  }

  private static Set<String> metrics() throws IOException {
    return found(
        METRIC,
        MODULE_WITH_METRICS
            .matcher(Files.readString(ROOT.resolve("pom.xml")))
            .results()
            .map(module -> module.group(1) + "/src/main/java")
            .toArray(String[]::new));
  }

  /** Returns the matches of a pattern in files, and in all files below directories. */
  private static Set<String> found(Pattern pattern, String... places) throws IOException {
    Set<String> matches = new TreeSet<>();
    for (String place : places) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(place))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          pattern
              .matcher(Files.readString(file))
              .results()
              .forEach(hit -> matches.add(hit.group()));
        }
      }
    }
    return matches;
  }

  /** Adds what there is today to the records; run it for a release. It removes nothing. */
  @Test
  @EnabledIfSystemProperty(named = "wcn.release", matches = "true")
  void recordsARelease() throws IOException {
    record("java", JavaSignatures.of(JavaSignatures.publicTypes(ROOT)));
    record("commands", CommandSignatures.of(Main.commandLine()));
    record("metrics", metrics());
    for (var server : SERVERS.entrySet()) {
      record("server-variables", AcceptedValues.of(server.getKey(), server.getValue()));
    }
  }

  private static void record(String list, Set<String> present) throws IOException {
    SortedSet<String> lines = released(list);
    lines.addAll(present);
    Files.write(RECORDS.resolve(list + ".txt"), lines);
  }
}
