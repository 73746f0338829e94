package network.wcn.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.wcn.bench.compare.Workspace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Timeout(600)
class ScaleCommandIT {
  @Test
  void aMachineServesTheTrafficOfSevenAlsoDuringAMigration(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path result = directory.resolve("scale.json");
    try (Workspace place = new Workspace(directory)) {
      ProcessBuilder command =
          place.wcn(
              "bench",
              "scale",
              "--machines=7",
              "--rate=50",
              "--warm-up=3",
              "--duration=2",
              "--json");
      Files.writeString(result, place.run(command));
    }

    JsonNode rows = new ObjectMapper().readTree(result.toFile()).get("rows");
    assertEquals(List.of("records", "relay", "idle", "migration"), rows.findValuesAsText("load"));
    rows.forEach(row -> assertEquals(0, row.get("missed_percent").asDouble(), row::toString));
    assertEquals(
        List.of(Workload.values()),
        MeasuredCosts.read(result).stream().map(MeasuredCosts::workload).toList());
  }

  @Test
  void aFailingSizeDoesNotEndTheRun(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path result = directory.resolve("scale.json");
    try (Workspace place = new Workspace(directory);
        DatagramSocket occupied = new DatagramSocket(24_100)) {
      ProcessBuilder command =
          place.wcn(
              "bench",
              "scale",
              "--machines=5,6",
              "--base-port=" + occupied.getLocalPort(),
              "--dir=" + directory,
              "--json");
      command.redirectOutput(result.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
      assertEquals(1, command.start().waitFor());
    }

    JsonNode report = new ObjectMapper().readTree(result.toFile());
    assertThat(report.path("error").asText()).contains("5 machines: ", "6 machines: ");
    assertThat(report.has("rows")).isTrue();
    assertThat(directory).isDirectoryRecursivelyContaining("glob:**/scale-*/6/*.log");
  }
}
