package network.wcn.adapter.evm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import network.wcn.domain.Bytes;
import network.wcn.harness.Extended;
import network.wcn.harness.IfChanged;
import network.wcn.tck.chain.ContractPackages;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the checked-in bytecode of the smart contract matches its source code, and that its
 * interface is that of the deployed contract.
 */
@Extended
class ContractCodeIT {
  private static final Path CONTRACTS = TestChain.ROOT.resolve("adapters-evm/contracts");

  @Test
  @IfChanged("adapters-evm/contracts")
  void artifactsAreWhatTheSourcesCompileTo(@TempDir Path fresh) throws Exception {
    Path modules = ContractPackages.install(TestChain.ROOT);
    ProcessBuilder compiler =
        new ProcessBuilder("node", CONTRACTS.resolve("compile.mjs").toString(), fresh.toString());
    compiler.environment().put("WCN_CONTRACTS_MODULES", modules.toString());
    ChildProcess.run(compiler);

    String[] artifacts = Objects.requireNonNull(fresh.toFile().list());
    assertEquals(
        Set.of(Objects.requireNonNull(CONTRACTS.resolve("artifacts").toFile().list())),
        Set.of(artifacts));
    for (String artifact : artifacts) {
      assertEquals(
          content(fresh.resolve(artifact)),
          content(CONTRACTS.resolve("artifacts").resolve(artifact)),
          artifact);
    }
  }

  /** A proxy keeps its storage through an upgrade, so a released field must stay where it is. */
  @Test
  void releasedStorageFieldsKeepTheirSlotsAndTypes() {
    JsonNode released = Vectors.readFile(CONTRACTS.resolve("released-storage.json"));
    for (Map.Entry<String, JsonNode> contract : released.properties()) {
      JsonNode artifact =
          Vectors.readFile(CONTRACTS.resolve("artifacts/" + contract.getKey() + ".json"));

      assertThat(artifact.path("storage")).as(contract.getKey()).containsAll(contract.getValue());
    }
  }

  @Test
  void interfaceIsThatOfTheDeployedContract() {
    assertEquals(entries(Vectors.read("Cluster.abi.json")), entries(ourAbi()));
  }

  @Test
  void namesOnChainAreTheRecordedOnes() {
    JsonNode meta = Vectors.read("contract/meta.json");
    Map<String, String> functions = hashes("function", 4);
    Map<String, String> events = hashes("event", 32);
    Map<String, String> errors = hashes("error", 4);

    assertEquals(recorded(meta.path("functionSelectors")), functions);
    assertEquals(recorded(meta.path("eventTopics")), events);
    assertEquals(recorded(meta.path("errorSelectors")), errors);
  }

  /** Leaves out the one function that we have added. */
  private static JsonNode ourAbi() {
    JsonNode abi = Vectors.readFile(CONTRACTS.resolve("artifacts/Cluster.json")).path("abi");
    return new ObjectMapper()
        .createArrayNode()
        .addAll(
            abi.valueStream()
                .filter(entry -> !entry.path("name").asText().equals("forceMigration"))
                .toList());
  }

  private static String content(Path file) throws IOException {
    return Files.readString(file);
  }

  /** Compilers and tools list the entries in orders of their own. */
  private static Set<String> entries(JsonNode abi) {
    Set<String> entries = new TreeSet<>();
    abi.forEach(entry -> entries.add(sorted(entry).toString()));
    return entries;
  }

  /** Returns the same JSON with the fields of every object in alphabetical order. */
  private static JsonNode sorted(JsonNode node) {
    ObjectMapper json = new ObjectMapper();
    if (node.isObject()) {
      ObjectNode copy = json.createObjectNode();
      new TreeMap<>(
              node.properties().stream()
                  .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)))
          .forEach((name, value) -> copy.set(name, sorted(value)));
      return copy;
    }
    if (node.isArray()) {
      List<JsonNode> copies = new ArrayList<>();
      node.forEach(element -> copies.add(sorted(element)));
      return json.createArrayNode().addAll(copies);
    }
    return node;
  }

  private static Map<String, String> recorded(JsonNode hashes) {
    Map<String, String> recorded = new TreeMap<>();
    hashes.properties().forEach(e -> recorded.put(e.getKey(), e.getValue().asText()));
    return recorded;
  }

  /** Returns the hashes of the signatures of our ABI, cut to {@code size} bytes. */
  private static Map<String, String> hashes(String type, int size) {
    Map<String, String> hashes = new TreeMap<>();
    for (JsonNode entry : ourAbi()) {
      if (entry.path("type").asText().equals(type)) {
        String signature = entry.path("name").asText() + types(entry.path("inputs"));
        Bytes hash = TestChain.keccak(signature).slice(0, size);
        hashes.put(signature, TestChain.hex(hash));
      }
    }
    return hashes;
  }

  private static String types(JsonNode inputs) {
    return StreamSupport.stream(inputs.spliterator(), false)
        .map(ContractCodeIT::type)
        .collect(Collectors.joining(",", "(", ")"));
  }

  private static String type(JsonNode input) {
    String type = input.path("type").asText();
    return type.startsWith("tuple")
        ? types(input.path("components")) + type.substring("tuple".length())
        : type;
  }
}
