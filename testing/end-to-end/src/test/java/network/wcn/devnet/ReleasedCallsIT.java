package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;

import java.nio.file.Path;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.db.Main;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the {@link ReleasedAnswers} of a network on a chain. {@link VoterDevnetIT} has the others.
 */
@Extended
class ReleasedCallsIT {
  @TempDir Path directory;

  @Test
  void aNetworkOnAChainAnswersAsItsReleasesDid() throws Exception {
    try (TestDevnet network = new TestDevnet(directory.resolve("net"), "--incentives")) {
      RecordedCalls calls = new RecordedCalls(network, directory);
      ServerName database = RecordedCalls.WITH_ADMIN_PORT;
      CommandRun _ = network.devnet("stop", database.toString());
      try (ChildProcess _ = ChildProcess.start(calls.process(database, Main.class))) {
        int port = network.file().find(database).server().metricsPort();
        await("the database is not ready")
            .atMost(ReleasedAnswers.SETTLING_TIME)
            .until(() -> Devnet.page(port, "/health/ready").filter(HttpReply::isOk).isPresent());

        ReleasedAnswers.check(calls, "chain.txt");
      }
    }
  }
}
