package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs a network with three replicas in three regions, with the delays between them. */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class RegionsIT {
  private static TestDevnet network;

  @BeforeAll
  static void startTheDevnet(@TempDir Path directory) {
    network =
        new TestDevnet(directory, "--chain", "raft", "--regions", "eu,us,ap", "--replicas", "3");
  }

  @AfterAll
  static void stopTheDevnet() {
    network.close();
  }

  /** The clients are in Europe: they lose their nearest nodes, or their nearest majority. */
  @Test
  void noOperationFailsWhileARegionDiesAndReturns() throws InterruptedException {
    killUnderLoad("eu");
    killUnderLoad("us");
  }

  private void killUnderLoad(String region) throws InterruptedException {
    try (VerifiedLoad plain = load();
        VerifiedLoad library = load("--java-client");
        VerifiedLoad direct = load("--direct")) {
      network.devnet("kill", region);
      awaitAnswering(region, 0);
      for (VerifiedLoad load : List.of(plain, library, direct)) {
        load.awaitFirstRun();
      }
      network.devnet("start", region);
      awaitAnswering(region, 2);
    }
  }

  private VerifiedLoad load(String... options) throws InterruptedException {
    return new VerifiedLoad(
        network,
        Stream.concat(Stream.of("--callers", "2", "--duration", "20"), Stream.of(options))
            .toArray(String[]::new));
  }

  private void awaitAnswering(String region, int operators) {
    await("wcn status does not show " + operators + " operators in " + region)
        .until(() ->
            network
                .tried("status", "--json", "--as", "3")
                .json()
                .get("regions")
                .valueStream()
                .anyMatch(shown ->
                    shown.get("region").asText().equals(region)
                        && shown.get("answering_operators").asInt() == operators));
  }

  @Test
  void theBenchmarkHasEveryRegionBesideItsLimit() {
    CommandRun run = network.owner("bench", "regions", "--json", "--duration", "1");

    Map<String, Integer> limits = Map.of("eu", 90, "us", 90, "ap", 170);
    JsonNode rows = run.json().get("rows");
    // A read and a write on each of two routes, a lock and an atomic HSET.
    assertEquals(limits.size() * 6, rows.size());
    for (JsonNode row : rows) {
      assertEquals(limits.get(row.get("region").asText()), row.get("limit_ms").asInt());
      // No load on this machine can make an operation faster than the relay allows.
      assertTrue(row.get("p50_ms").asDouble() >= row.get("limit_ms").asInt(), row::toString);
      assertTrue(row.get("errors").isEmpty(), row::toString);
    }
  }
}
