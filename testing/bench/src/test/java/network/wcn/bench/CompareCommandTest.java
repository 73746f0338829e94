package network.wcn.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code wcn bench compare} names what is wrong or missing before it measures. */
class CompareCommandTest {
  @TempDir private Path directory = Path.of("");

  private CommandRun run(String options) {
    String line = "bench compare --dir " + directory + " " + options;
    return CommandRun.of(Main::commandLine, "", line.split(" ", -1));
  }

  @Test
  void aMissingEtcdIsFoundBeforeAnyServerStarts() {
    CommandRun run = run("--etcd " + directory.resolve("none"));

    assertEquals(ExitStatus.FAILED, run.status());
    assertTrue(run.err().contains("leave them out with --stores server,separate"), run::told);
    assertEquals("", run.out());
  }

  @Test
  void theReferenceNeedsAFolderWithItsPrograms() {
    CommandRun without = run("--stores reference");
    CommandRun empty = run("--reference " + directory);

    assertEquals(ExitStatus.WRONG_USAGE, without.status());
    assertTrue(without.err().contains("name its directory with --reference"), without::told);
    assertEquals(ExitStatus.WRONG_USAGE, empty.status());
    assertTrue(empty.err().contains("no program " + directory.resolve("wcn_node")), empty::told);
  }

  @Test
  void anUnknownLoadIsAnsweredWithTheKnownOnes() {
    CommandRun run = run("--loads maps");

    assertEquals(ExitStatus.WRONG_USAGE, run.status());
    assertTrue(run.err().contains("maps-16"), run::told);
  }
}
