package network.wcn.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks {@code wcn bench capacity} against examples that were calculated by hand. */
class CapacityCommandTest {
  private static CommandRun run(String options) {
    return CommandRun.of(Main::commandLine, "", ("bench capacity " + options).split(" ", -1));
  }

  private static JsonNode firstRow(String options) {
    CommandRun run = run(options + " --json");
    assertEquals(ExitStatus.DONE, run.status(), run::told);
    return run.json().get("rows").get(0);
  }

  @Test
  void fiveOperatorsCarryTheirCoresDividedByTheMeasuredTime() {
    JsonNode row = firstRow("--node-cpu-us 400 --database-cpu-us 100 --operators 5");

    assertEquals(100_000, row.get("operations_per_second").asLong());
    assertEquals(400_000, row.get("database_limit").asLong());
  }

  @Test
  void withTenOperatorsEverySecondOperationCostsNodesAQuarterMore() {
    JsonNode row = firstRow("--node-cpu-us 400 --database-cpu-us 100 --operators 10");

    assertEquals(Math.round(80e6 / 450), row.get("operations_per_second").asLong());
  }

  @Test
  void moreNodesDoNotHelpWhereDatabasesAreTheLimit() {
    CommandRun run = run("--node-cpu-us 400 --database-cpu-us 1000 --nodes-per-operator 8");

    assertTrue(run.out().matches("(?s).* 16 +128,000 +[0-9,]+ +128,000 +1\\.8\n.*"), run::told);
  }

  @Test
  void measuredCostsAtTheHighestRateGiveTheFewestMachines(@TempDir Path directory)
      throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("scale.json"),
            """
            {"rows": [
              {"machines": 5, "load": "records", "operations_per_second": 2000, "cpu_us": 200},
              {"machines": 5, "load": "records", "operations_per_second": 100, "cpu_us": 900},
              {"machines": 20, "load": "records", "operations_per_second": 2000, "cpu_us": 300},
              {"machines": 20, "load": "records", "operations_per_second": 4000, "cpu_us": 900,
               "missed_percent": 30},
              {"machines": 20, "load": "idle", "operations_per_second": 0, "cpu_us": 9000}]}
            """);

    // Ten machines are halfway: 250 µs, of which half a core each serves 20,000 a second.
    assertEquals(10, firstRow("--cores 1 --load 19900 --measured " + file).get("machines").asInt());
    JsonNode tooMuch = firstRow("--cores 3 --load 2000000 --measured " + file);
    assertFalse(tooMuch.has("machines"));
    assertEquals(1_280_000, tooMuch.get("operations_per_second_of_256").asLong());
  }

  @Test
  void anEstimateBeyondTheLargestNetworkThatKeptUpComesWithAWarning(@TempDir Path directory)
      throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("scale.json"),
            """
            {"rows": [
              {"machines": 64, "load": "records", "operations_per_second": 2000, "cpu_us": 300},
              {"machines": 256, "load": "records", "operations_per_second": 2000, "cpu_us": 900,
               "missed_percent": 30},
              {"machines": 256, "load": "relay", "operations_per_second": 2000, "cpu_us": 500}]}
            """);

    CommandRun run = run("--measured " + file);

    assertEquals(ExitStatus.DONE, run.status(), run::told);
    assertTrue(run.err().contains("kept up with the records load has 64 machines"), run::told);
    assertFalse(run.err().contains("relay"), run::told);
  }

  @Test
  void aFileWithoutMeasurementsIsRefused(@TempDir Path directory) throws IOException {
    CommandRun run = run("--measured " + Files.writeString(directory.resolve("other.json"), "[]"));

    assertTrue(run.err().contains("has no rows of wcn bench scale"), run::told);
    assertEquals(ExitStatus.WRONG_USAGE, run("--node-cpu-us 400").status());
  }

  @Test
  void aTimeOfZeroAndTooFewOperatorsAreWrongUsage() {
    CommandRun zero = run("--node-cpu-us 0 --database-cpu-us 100");
    CommandRun few = run("--node-cpu-us 400 --database-cpu-us 100 --operators 4");

    assertEquals(ExitStatus.WRONG_USAGE, zero.status());
    assertTrue(zero.err().contains("CPU times are more than 0"), zero::told);
    assertEquals(ExitStatus.WRONG_USAGE, few.status());
    assertTrue(few.err().contains("--operators must be 5 to 256, got 4"), few::told);
  }
}
