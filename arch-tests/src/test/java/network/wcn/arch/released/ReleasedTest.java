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
import java.util.stream.Collectors;
import network.wcn.app.backup.ScheduleSettings;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.oracle.settings.OracleSettings;
import network.wcn.app.voter.VoterSettings;
import network.wcn.cli.Main;
import network.wcn.gateway.GatewaySettings;
import network.wcn.relay.RelaySettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails when something public disappears, or is not recorded. Public names are recorded in {@code
 * src/test/resources/released}, so this needs neither their jars nor the history. {@code
 * ReleasedCallsIT} checks what needs a running network.
 *
 * @see "docs/reference/compatibility.md"
 */
class ReleasedTest {
  private static final Path ROOT = Path.of("..");
  private static final Path RECORDS = Path.of("src/test/resources/released");
  private static final Map<String, Consumer<Environment>> SERVERS =
      Map.of(
          "node",
          NodeSettings::read,
          "db",
          DatabaseSettings::read,
          "voter",
          VoterSettings::read,
          "oracle",
          OracleSettings::read,
          "gateway",
          GatewaySettings::read,
          "relay",
          RelaySettings::read,
          "backup",
          in -> ScheduleSettings.read(in, ROOT));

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
    assertNoNewAbstractMethod();
  }

  private void assertNoNewAbstractMethod() throws IOException {
    SortedSet<String> released = released("java");
    List<String> required =
        todaysSignatures(released).stream().filter(ReleasedTest::isRequirement).toList();

    assertEquals("", missing(required, released), "new and abstract: give it a default");
  }

  @Test
  void noFurtherTypeOfTheDomainBecomesPublic() throws IOException {
    assertNoNewDomainType();
  }

  private static void assertNoNewDomainType() throws IOException {
    List<String> types =
        publicSignatures().stream()
            .filter(line -> line.matches("domain\\.\\S+ (class|interface)"))
            .toList();
    assertEquals(
        "",
        missing(types, released("java")),
        """
        These types of the domain can now be reached from the public API, which would freeze them.
        Keep them out of its signatures. If a released sealed type needs a new case, list that in
        internal-types.txt. To publish a type, add its line to java.txt by hand.
        """);
  }

  private static Set<String> publicSignatures() throws IOException {
    Set<Class<?>> types = JavaSignatures.publicTypes(ROOT);
    released("internal-types")
        .forEach(name -> types.remove(JavaSignatures.typeOf(name).orElseThrow()));
    return JavaSignatures.of(types);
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
    assertKept(released("command-variables"), SourceNames.variables());
  }

  @ParameterizedTest
  @ValueSource(strings = {"metrics", "routes", "json-members"})
  void theSourcesStillHaveEveryName(String list) throws IOException {
    assertKept(released(list), present(list));
  }

  /** With {@code -Dwcn.release=true} it first adds what is missing. It never removes a line. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "java",
        "commands",
        "server-variables",
        "command-variables",
        "metrics",
        "routes",
        "json-members"
      })
  void everythingPublicIsRecorded(String list) throws IOException {
    Path file = RECORDS.resolve(list + ".txt");
    Set<String> present = new TreeSet<>(present(list));
    present.removeAll(released("false-matches"));
    SortedSet<String> recorded = released(list);
    if (Boolean.getBoolean("wcn.release")) {
      // Recording a new abstract method of a released type would hide that it breaks programs.
      assertNoNewAbstractMethod();
      assertNoNewDomainType();
      recorded.addAll(present);
      Files.write(file, recorded);
    }

    assertEquals(
        "",
        missing(present, recorded),
        """
        Public, but missing from %s. If it is meant to be public, record it and commit the list:
          ./wcn test --modules arch-tests -Dtest=ReleasedTest -Dwcn.release=true
        For a new command or route, also add a call in testing/end-to-end/src/test/resources/released.
        A string that only looks like a public name goes into false-matches.txt.
        """
            .formatted(file));
  }

  private static Set<String> present(String list) throws IOException {
    return switch (list) {
      case "java" -> publicSignatures();
      case "commands" -> CommandSignatures.of(Main.commandLine());
      case "server-variables" -> serverVariables();
      case "command-variables" -> commandVariables();
      case "metrics" -> SourceNames.metrics();
      case "routes" -> SourceNames.routes();
      case "json-members" -> SourceNames.jsonMembers();
      default -> throw new IllegalArgumentException("unknown list: " + list);
    };
  }

  private static Set<String> serverVariables() {
    Set<String> lines = new TreeSet<>();
    SERVERS.forEach((server, reader) -> lines.addAll(AcceptedValues.of(server, reader)));
    return lines;
  }

  private static Set<String> commandVariables() throws IOException {
    Set<String> names = SourceNames.variables();
    Environment ofServers = new Environment(Map.of());
    SERVERS.values().forEach(reader -> reader.accept(ofServers));
    ofServers.variables().forEach(variable -> names.remove(variable.name()));
    return names;
  }
}
