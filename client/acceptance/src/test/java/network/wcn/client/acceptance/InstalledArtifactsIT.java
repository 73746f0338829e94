package network.wcn.client.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles one outside project for each artifact of the BOM, which depends on that artifact alone.
 * It uses every public type that the artifact offers, by itself or through its dependencies.
 */
@Extended
@Timeout(600)
class InstalledArtifactsIT {
  private static final Path PUBLIC_NAMES =
      Examples.ROOT.resolve("arch-tests/src/test/resources/released/java.txt");

  /** This deprecated name lies in the client, because it forwards to a type of wire-format. */
  private static final String CLIENT_ONLY = "domain.identity.SecretKey";

  /** Patterns for the packages that each artifact offers. A release may only add to them. */
  private static final Map<String, String> PACKAGES =
      Map.ofEntries(
          Map.entry("wcn-core-store", "domain(?!\\.(audit|incentive|open)\\.)"),
          Map.entry("wcn-core-domain", "domain"),
          Map.entry("wcn-core-staking", "domain"),
          Map.entry("wcn-wire-format", "domain|wire"),
          Map.entry("wcn-ports", "domain|port"),
          Map.entry("wcn-adapters-quic", "domain|port|wire"),
          Map.entry("wcn-engine-kit", "domain|port|wire|engine"),
          Map.entry("wcn-adapter-tck", "domain|port|wire|engine|tck"),
          Map.entry("wcn-client-core", "domain|port|wire|client"),
          Map.entry("wcn-client", "domain|port|wire|client"),
          Map.entry("wcn-embedded", "domain|port|wire|client|embedded"));

  private static final Pattern ARTIFACT = Pattern.compile("(?<=<artifactId>)wcn-[a-z-]+");

  @Test
  void everyArtifactOfTheBomIsTested() throws IOException {
    String bom = Files.readString(Examples.ROOT.resolve("packaging/bom/pom.xml"));

    assertThat(ARTIFACT.matcher(bom).results().map(MatchResult::group))
        .filteredOn(name -> !name.matches("wcn-(parent|bom)"))
        .containsExactlyInAnyOrderElementsOf(PACKAGES.keySet());
  }

  @Test
  void eachArtifactAloneOffersItsPublicTypes(@TempDir Path root) throws Exception {
    List<String> types =
        Files.readAllLines(PUBLIC_NAMES).stream()
            .map(line -> line.split("[ $]", 2)[0])
            .distinct()
            .toList();
    // The example's POM has the BOM and the versions of the plugins.
    String example = Files.readString(Examples.ROOT.resolve("examples/mailbox/pom.xml"));
    StringBuilder modules = new StringBuilder();
    for (String artifact : new TreeSet<>(PACKAGES.keySet())) {
      Path sources = Files.createDirectories(root.resolve(artifact + "/src/main/java"));
      Files.writeString(sources.resolve("Uses.java"), source(artifact, types));
      Files.writeString(root.resolve(artifact + "/pom.xml"), pom(artifact, example));
      modules.append("<module>").append(artifact).append("</module>");
    }
    Files.writeString(
        root.resolve("pom.xml"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>com.example</groupId><artifactId>all</artifactId><version>1</version>
          <packaging>pom</packaging>
          <modules>%s</modules>
        </project>
        """
            .formatted(modules));

    Examples.run(root, List.of("compile"));

    assertThat(PACKAGES.keySet())
        .allMatch(artifact -> Files.exists(root.resolve(artifact + "/target/classes/Uses.class")));
  }

  private static String source(String artifact, List<String> types) {
    boolean hasClient = artifact.matches("wcn-(client.*|embedded)");
    return types.stream()
        .filter(Pattern.compile("^(" + PACKAGES.get(artifact) + ")\\.").asPredicate())
        .filter(type -> hasClient || !type.equals(CLIENT_ONLY))
        .map(type -> "  network.wcn." + type + ".class,\n")
        .collect(Collectors.joining("", "class Uses { Class<?>[] types = {\n", "}; }"));
  }

  private static String pom(String artifact, String example) {
    return example
        .replace("<artifactId>mailbox<", "<artifactId>uses-" + artifact + "<")
        .replaceFirst(
            "(?s)(</dependencyManagement>\\s*<dependencies>).*?(</dependencies>)",
            "$1<dependency><groupId>network.wcn</groupId><artifactId>%s</artifactId></dependency>$2"
                .formatted(artifact));
  }
}
