package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.db.Main;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands and calls the routes that releases have had, and fails when a status has
 * changed or a JSON member is gone. With {@code -Dwcn.release=true} it records today's answers.
 *
 * @see "docs/reference/compatibility.md"
 */
@Extended
class ReleasedCallsIT {
  private static final Path RECORDS = Path.of("src/test/resources/released");
  private static final Duration SETTLING_TIME = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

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
            .atMost(SETTLING_TIME)
            .until(() -> Devnet.page(port, "/health/ready").filter(HttpReply::isOk).isPresent());

        check(calls, "chain.txt");
      }
    }
  }

  @Test
  void aNetworkWithVotersAnswersAsItsReleasesDid() throws Exception {
    try (TestDevnet network = new TestDevnet(directory.resolve("net"), "--chain", "raft")) {
      check(new RecordedCalls(network, directory), "voters.txt");
    }
  }

  private static void check(RecordedCalls calls, String name)
      throws IOException, InterruptedException {
    List<String> answers = new ArrayList<>();
    List<String> broken = new ArrayList<>();
    for (String line : Files.readAllLines(RECORDS.resolve(name))) {
      ReleasedCall released = ReleasedCall.parse(line);
      ReleasedCall today = settledAnswer(calls, released);
      answers.add(today.toString());
      if (!released.isKeptBy(today) && (released.isRecorded() || !isRecording())) {
        broken.add(difference(released, today));
      }
    }
    assertEquals("", String.join("\n", broken), "released, and changed");
    if (isRecording()) {
      Files.write(RECORDS.resolve(name), answers);
    }
  }

  private static ReleasedCall settledAnswer(RecordedCalls calls, ReleasedCall released)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + SETTLING_TIME.toNanos();
    ReleasedCall today = calls.make(released.call());
    while (released.isRecorded()
        && released.isRepeatable()
        && !released.isKeptBy(today)
        && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      today = calls.make(released.call());
    }
    return today;
  }

  private static boolean isRecording() {
    return Boolean.getBoolean("wcn.release");
  }

  private static String difference(ReleasedCall released, ReleasedCall today) {
    TreeSet<String> gone = new TreeSet<>(released.members());
    gone.removeAll(today.members());
    return "%s: status %d, was %d; gone: %s"
        .formatted(released.call(), today.status(), released.status(), gone);
  }
}
