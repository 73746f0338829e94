package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Has Porcupine check random Redis commands against a model of Redis. They go through two gateways
 * whose clocks are 0.6 s apart.
 *
 * @see "docs/internals/auditing.md#histories-of-real-processes"
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class RedisHistoryIT {
  private static final Path RESULTS = Path.of("target/porcupine").toAbsolutePath();
  private static final Path CHECKER = RESULTS.resolve("redis-checker");
  private static final Class<?> GATEWAY_MAIN = network.wcn.gateway.Main.class;
  private static final int LEGAL = 0;
  private static final int ILLEGAL = 1;
  private static final Pattern SERVING = Pattern.compile("\"Serving\".*\"port\":(\\d+),\"tls\"");
  private static final Pattern PROGRESS = Pattern.compile("^\\d+ answered");

  @TempDir Path directory;

  private final List<ChildProcess> gateways = new ArrayList<>();

  @BeforeAll
  static void buildTheChecker() throws IOException, InterruptedException {
    Files.createDirectories(RESULTS);
    ChildProcess.run(
        new ProcessBuilder("go", "build", "-buildvcs=false", "-o", CHECKER.toString())
            .directory(Path.of("src/test/go/redis-checker").toFile()));
  }

  /** Each gateway is a child of faketime. */
  @AfterEach
  void stopGateways() {
    for (ChildProcess gateway : gateways) {
      gateway.handle().children().forEach(ProcessHandle::destroyForcibly);
      gateway.close();
    }
  }

  @Test
  void expiryKillsAndAMigrationLeaveAHistoryOfRedis() throws Exception {
    try (TestDevnet network = start()) {
      CommandRun _ = network.owner("admin", "release", "finalize", "--yes");
      try (ChildProcess checker = check(".*", startGateways(network))) {
        awaitReplies(checker, 20);
        kill(network, checker, "1/db", "2/db");
        kill(network, checker, "3/db", "4/node-1", "5/node-1");
        CommandRun _ = network.devnet("join");
        kill(network, checker, "2/db", "3/db");

        assertEquals(LEGAL, verdictOf(checker));
      }
    }
  }

  /** Until a network is finalized, gateways keep hashes as release 0.6.0 does. */
  @Test
  void hashesWithoutAtomicKeysAreCaught() throws Exception {
    try (TestDevnet network = start()) {
      List<String> ports = startGateways(network);
      for (String commands : List.of("HSETNX|PEXPIRE", "HMSET|PEXPIRE|DEL|TTL", "HMSET|DEL|HGET")) {
        try (ChildProcess checker = check(commands, ports)) {
          awaitReplies(checker, 10);
          assertEquals(ILLEGAL, verdictOf(checker), commands);
        }
      }
    }
  }

  private TestDevnet start() {
    TestDevnet network = new TestDevnet(directory, "--chain", "raft", "--gateway");
    network.devnet().kill(ServerName.GATEWAY);
    network.shortenWaits();
    CommandRun _ = network.owner("admin", "settings", "set", "--max-ttl", "unlimited", "--yes");
    network.awaitEveryNode();
    return network;
  }

  /** Returns their ports. */
  private List<String> startGateways(TestDevnet network) throws IOException, InterruptedException {
    List<String> ports = new ArrayList<>();
    for (String offset : List.of("+0.3s", "-0.3s")) {
      ProcessBuilder builder = network.process(ServerName.GATEWAY, GATEWAY_MAIN);
      builder.command().addAll(0, List.of("faketime", "-m", "-f", offset));
      Map<String, String> variables = builder.environment();
      variables.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
      variables.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
      variables.put("GATEWAY_LINEARIZABLE_STRINGS", "true");
      variables.put("GATEWAY_PORT", "0");
      variables.remove("METRICS_SERVER_PORT");
      gateways.add(ChildProcess.start(builder));
      ports.add(gateways.getLast().awaitLine(SERVING).group(1));
    }
    return ports;
  }

  private static ChildProcess check(String commands, List<String> ports) throws IOException {
    String page = RESULTS.resolve("redis.html").toString();
    ProcessBuilder builder = new ProcessBuilder(CHECKER.toString(), "-commands", commands, page);
    builder.command().addAll(ports);
    return ChildProcess.start(builder);
  }

  private static void kill(TestDevnet network, ChildProcess checker, String... names)
      throws IOException, InterruptedException {
    for (String verb : List.of("kill", "start")) {
      for (String name : names) {
        CommandRun _ = network.devnet(verb, name);
      }
      awaitReplies(checker, 8);
    }
  }

  private static void awaitReplies(ChildProcess checker, int hundreds)
      throws IOException, InterruptedException {
    while (checker.hasNextLine()) {
      var _ = checker.nextLine();
    }
    for (int i = 0; i < hundreds; i++) {
      var _ = checker.awaitLine(PROGRESS);
    }
  }

  private static int verdictOf(ChildProcess checker) throws IOException, InterruptedException {
    checker.tell("stop");
    int status = checker.awaitExit();
    checker.lines().stream().filter(PROGRESS.asPredicate().negate()).forEach(System.out::println);
    return status;
  }
}
