package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code wcn bench --verify} in a verified namespace, while one of five operators lies. */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class LyingOperatorIT {
  @TempDir private Path directory = Path.of("");

  @Test
  void noAnswerIsWrongAndNoOperationFails() throws IOException, InterruptedException {
    try (TestDevnet network = new TestDevnet(directory, "--chain", "raft")) {
      network.allowVerifiedNamespaces();
      CommandRun _ = network.devnet("kill", "5/node-1");
      CommandRun _ = network.devnet("kill", "5/node-2");
      String file = network.devnet().network().file().toString();
      try (ChildProcess liar = ChildProcess.start(LyingNode.class, file, "5")) {
        var _ = liar.awaitLine(Pattern.compile(LyingNode.SERVING));

        String load = "bench --namespace verified --verify --json --callers 8 --keys 5 --fields 20";
        CommandRun run = network.owner((load + " --reads 60 --duration 15").split(" ", -1));

        System.out.println(run.told());
        JsonNode row = run.json().get("rows").get(0);
        assertEquals(0, row.get("wrong_answers").asInt());
        assertEquals("{}", row.get("errors").toString());
        assertTrue(row.get("operations_per_second").asDouble() > 0);
        assertTrue(network.metric(ServerName.database(1), "wcn_db_forged_records") > 0);
      }
    }
  }
}
