package network.wcn.arch;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.domain.api.Api;
import org.junit.jupiter.api.Test;

/**
 * Fails when {@code docs/internals/threats.md} does not say what a liar achieves with a message or
 * a function.
 */
class ThreatsListTest {
  private static final Path ROOT = Path.of(System.getProperty("wcn.root"));

  /**
   * These are only for tests and devnets, or add no function of their own to a network that runs.
   */
  private static final Set<String> LEFT_OUT = Set.of("TestToken", "DevnetCluster", "ClusterLoader");

  @Test
  void everyMessageIsListed() throws IOException {
    List<String> rows = rows();
    for (Api api : Api.values()) {
      api.methods().forEach(method -> assertListed(rows, api.wireName(), method.name()));
    }
  }

  @Test
  void everyFunctionThatChangesAContractIsListed() throws IOException {
    List<String> rows = rows();
    try (Stream<Path> files = Files.list(ROOT.resolve("adapters-evm/contracts/artifacts"))) {
      for (Path file : files.toList()) {
        String contract = file.getFileName().toString().replace(".json", "");
        for (JsonNode entry : new ObjectMapper().readTree(file.toFile()).path("abi")) {
          if (!LEFT_OUT.contains(contract)
              && entry.has("name")
              && entry.path("stateMutability").asText().endsWith("payable")) {
            assertListed(rows, contract, entry.path("name").asText());
          }
        }
      }
    }
  }

  private static List<String> rows() throws IOException {
    return Files.readAllLines(ROOT.resolve("docs/internals/threats.md")).stream()
        .filter(line -> line.startsWith("| "))
        .toList();
  }

  private static void assertListed(List<String> rows, String owner, String name) {
    Pattern row =
        Pattern.compile(
            "\\|[^|]*\\b(%s|any)\\b[^|]*\\|[^|]*\\b%s\\b[^|]*\\|.{10,}".formatted(owner, name));
    assertTrue(rows.stream().anyMatch(row.asMatchPredicate()), owner + " " + name);
  }
}
