package network.wcn.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;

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
  void aTimeOfZeroAndTooFewOperatorsAreWrongUsage() {
    CommandRun zero = run("--node-cpu-us 0 --database-cpu-us 100");
    CommandRun few = run("--node-cpu-us 400 --database-cpu-us 100 --operators 4");

    assertEquals(ExitStatus.WRONG_USAGE, zero.status());
    assertTrue(zero.err().contains("CPU times are more than 0"), zero::told);
    assertEquals(ExitStatus.WRONG_USAGE, few.status());
    assertTrue(few.err().contains("--operators is 5 to 256, got 4"), few::told);
  }
}
