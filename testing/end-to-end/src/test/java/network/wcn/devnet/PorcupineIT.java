package network.wcn.devnet;

import static network.wcn.devnet.GoProgram.ILLEGAL;
import static network.wcn.devnet.GoProgram.LEGAL;
import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import network.wcn.cli.Main;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Records what clients of real processes see under faults, and has Porcupine check it.
 *
 * @see "docs/internals/auditing.md#histories-of-real-processes"
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class PorcupineIT {
  private static final Class<?> NODE_MAIN = network.wcn.app.node.Main.class;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir Path directory;

  @Test
  void killsPausesCutsWrongClocksAndAMigrationLeaveALegalHistory() throws Exception {
    try (TestDevnet network =
            new TestDevnet(directory, "--chain", "raft", "--regions", "eu,us,ap");
        HistoryRecorder history = new HistoryRecorder(network)) {
      network.shortenWaits();
      // Otherwise a bump may hide a plain write while a replica is down.
      network.allowUnlimitedTtls();
      history.startCallers();
      history.awaitOperations();

      killDatabases(network, history, "1/db", "2/db");
      killDatabases(network, history, "3/db", "4/db");
      pause(network, history, "5/db", "1/node-1", "1/node-2");
      cutOffRegions(network, history);
      runWithWrongClock(network, history, ServerName.node(4, 2), "+20s");
      runWithWrongClock(network, history, ServerName.node(4, 2), "-1d");
      CommandRun _ = network.devnet("join");
      killDatabases(network, history, "2/db", "3/db");

      assertEquals(LEGAL, history.check("faults"));
    }
  }

  /** The seeded bug: a database that has lost an acknowledged write is made to vote. */
  @ParameterizedTest
  @CsvSource({"set, get", "lock, lock"})
  void anEmptyReplicaThatVotesIsCaught(String before, String after) throws Exception {
    try (TestDevnet network = new TestDevnet(directory, "--chain", "raft");
        HistoryRecorder history = new HistoryRecorder(network)) {
      each(network, "kill", "4/db", "5/db");
      callUntilAnswered(history, before);
      each(network, "kill", "1/db", "2/db", "3/db");
      ServerName emptied = ServerName.database(3);
      FileTree.remove(Program.JAVA.dataOf(network.file().find(emptied).server()));
      ChildProcess.run(network.process(emptied, Main.class, "db", "release", "--create"));
      each(network, "start", "3/db", "4/db", "5/db");
      callUntilAnswered(history, after);

      assertEquals(ILLEGAL, history.check("seeded-bug-" + before));
    }
  }

  /** Of 64 counts that have failed, any number may have taken effect, but no more. */
  @ParameterizedTest
  @CsvSource({"33, " + LEGAL, "65, " + LEGAL, "66, " + ILLEGAL})
  void manyUnknownOutcomesAreDecided(int nextCount, int status) throws Exception {
    String count =
        "{\"key\":\"c\",\"kind\":\"count\",\"version\":%d,\"start\":%d,\"end\":%<d,\"failed\":%b}";
    List<String> lines = new ArrayList<>();
    for (int start = 0; start < 64; start++) {
      lines.add(count.formatted(0, start, true));
    }
    lines.add(count.formatted(nextCount, 100, false));

    assertEquals(
        status, HistoryRecorder.check(Files.write(directory.resolve("unknown.jsonl"), lines)));
  }

  private static void callUntilAnswered(HistoryRecorder history, String kind) {
    await("no " + kind + " works")
        .atMost(TIMEOUT)
        .until(() -> !history.call(0, kind, "key").failed());
  }

  private static void killDatabases(TestDevnet network, HistoryRecorder history, String... names) {
    each(network, "kill", names);
    history.awaitOperations();
    each(network, "start", names);
    history.awaitOperations();
  }

  private static void pause(TestDevnet network, HistoryRecorder history, String... names)
      throws IOException, InterruptedException {
    signal(network, "-STOP", names);
    history.awaitOperations();
    signal(network, "-CONT", names);
    history.awaitOperations();
  }

  /** The clients are in Europe: first on the side of the majority, then on the other. */
  private static void cutOffRegions(TestDevnet network, HistoryRecorder history) {
    CommandRun _ = network.devnet("cut", "us");
    history.awaitOperations();
    CommandRun _ = network.devnet("cut", "eu");
    long failed = history.count(true);
    await("a minority serves").atMost(TIMEOUT).until(() -> history.count(true) > failed + 20);
    CommandRun _ = network.devnet("cut", "none");
    history.awaitOperations();
  }

  private static void runWithWrongClock(
      TestDevnet network, HistoryRecorder history, ServerName node, String offset)
      throws IOException {
    network.devnet().kill(node);
    ProcessBuilder builder = network.process(node, NODE_MAIN);
    builder.command().addAll(0, List.of("faketime", "-m", "-f", offset));
    builder.environment().put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    builder.environment().put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    try (ChildProcess faked = ChildProcess.start(builder)) {
      int port = network.file().find(node).server().metricsPort();
      await("no " + node).atMost(TIMEOUT).until(() -> Devnet.page(port, "/ping").isPresent());
      history.awaitOperations();
      history.awaitOperations();
      // The node is a child of faketime, which removes its semaphore only if it exits by itself.
      faked.handle().children().forEach(ProcessHandle::destroyForcibly);
      faked.handle().onExit().join();
    }
    network.devnet().start(node);
  }

  private static void each(TestDevnet network, String verb, String... names) {
    for (String name : names) {
      CommandRun _ = network.devnet(verb, name);
    }
  }

  private static void signal(TestDevnet network, String signal, String... names)
      throws IOException, InterruptedException {
    for (String name : names) {
      long pid =
          Objects.requireNonNull(network.devnet().running().get(ServerName.parse(name))).pid();
      ChildProcess.run(new ProcessBuilder("kill", signal, Long.toString(pid)));
    }
  }

  /** A set from a distant client arrives after a TTL change and an increment. */
  @ParameterizedTest
  @CsvSource({"200, " + LEGAL, "101, " + ILLEGAL})
  void aSetThatAnIncrementHasHiddenIsCaught(int read, int status) throws Exception {
    String line = "{\"key\":\"c\",\"kind\":\"%s\",\"version\":%d,\"start\":%d,\"end\":%d}";
    List<String> lines =
        List.of(
            line.formatted("set", 100, 0, 1),
            line.formatted("set", 200, 2, 7),
            line.formatted("expire", 300, 3, 4),
            line.formatted("bump", 101, 5, 6),
            line.formatted("get", read, 8, 9));
    assertEquals(
        status, HistoryRecorder.check(Files.write(directory.resolve("hidden.jsonl"), lines)));
  }
}
