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
 * It uses a type of each package that the artifact offers, by itself or through its dependencies.
 */
@Extended
@Timeout(600)
class InstalledArtifactsIT {
  /** A type of each top-level package. */
  private static final List<String> TYPES =
      List.of(
          "domain.Bytes",
          "domain.open.Roster",
          "wire.identity.SecretKey",
          "port.storage.RecordStore",
          "engine.KeyValueStore",
          "tck.storage.EngineProviderSuite",
          "client.WcnClient",
          "embedded.WcnExtension");

  /** Patterns for the packages that each artifact offers. */
  private static final Map<String, String> PACKAGES =
      Map.ofEntries(
          Map.entry("wcn-core-store", "domain(?!\\.open\\.)"),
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
    // The example's POM has the BOM and the versions of the plugins.
    String example = Files.readString(Examples.ROOT.resolve("examples/mailbox/pom.xml"));
    StringBuilder modules = new StringBuilder();
    for (String artifact : new TreeSet<>(PACKAGES.keySet())) {
      Path sources = Files.createDirectories(root.resolve(artifact + "/src/main/java"));
      Files.writeString(sources.resolve("Uses.java"), source(artifact));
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

  private static String source(String artifact) {
    return TYPES.stream()
        .filter(Pattern.compile("^(" + PACKAGES.get(artifact) + ")\\.").asPredicate())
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
