package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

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
  private static final String AHEAD = "+0.3s";
  private static final String BEHIND = "-0.3s";

  /** The rarest fault needs one or two attempts on average. */
  private static final int MAX_ATTEMPTS = 30;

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

  /**
   * Each gateway is a child of faketime, which must exit by itself. If it is killed, it leaves a
   * semaphore behind, and a later faketime with the same process ID cannot start.
   */
  @AfterEach
  void stopGateways() throws InterruptedException {
    for (ChildProcess gateway : gateways) {
      gateway.handle().children().forEach(ProcessHandle::destroyForcibly);
      int _ = gateway.awaitExit();
      gateway.close();
    }
  }

  @Test
  void expiryKillsAndAMigrationLeaveAHistoryOfRedis() throws Exception {
    try (TestDevnet network = start()) {
      CommandRun _ = network.owner("admin", "release", "finalize", "--yes");
      List<String> ports = List.of(startGateway(network, AHEAD), startGateway(network, BEHIND));
      try (ChildProcess checker = check("redis", ports)) {
        awaitReplies(checker, 20);
        kill(network, checker, "1/db", "2/db");
        kill(network, checker, "3/db", "4/node-1", "5/node-1");
        CommandRun _ = network.devnet("join");
        kill(network, checker, "2/db", "3/db");

        assertEquals(LEGAL, verdictOf(checker));
      }
    }
  }

  /**
   * Until a network is finalized, gateways keep hashes as release 0.6.0 does. Each load must be
   * rejected for the one fault that it provokes, and only the last has gateways with unequal
   * clocks.
   */
  @Test
  void hashesWithoutAtomicKeysAreCaught() throws Exception {
    try (TestDevnet network = start()) {
      String ahead = startGateway(network, AHEAD);

      String takeLock = "HSETNX K lock V";
      assertCaught(
          "two-holders",
          "HSETNX .* -> .1.",
          List.of(ahead),
          takeLock + ";PEXPIRE K 100" + (";" + takeLock).repeat(6),
          takeLock,
          takeLock,
          takeLock);
      // The DEL must span an HMSET and half of a PEXPIRE, so its gateway runs without the JIT.
      assertCaught(
          "lost-ttl",
          "TTL .* -> .-1.",
          List.of(ahead, startGateway(network, AHEAD, "-Xint")),
          "HMSET K V V;PEXPIRE K L;TTL K",
          "2nd DEL K;GET K;GET K;GET K;GET K");
      // With one caller, nothing races.
      assertCaught(
          "lost-write",
          "HGET .* -> .<nil>.",
          List.of(ahead, startGateway(network, BEHIND)),
          "DEL K;2nd HMSET K f V;HGET K f");
    }
  }

  /** Runs a caller for each role, until Porcupine rejects a reply that matches {@code fault}. */
  private static void assertCaught(String name, String fault, List<String> ports, String... roles)
      throws IOException, InterruptedException {
    Pattern unexplained = Pattern.compile("^unexplained: .*" + fault);
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      try (ChildProcess checker = check(name, ports, roles)) {
        awaitReplies(checker, 10);
        if (verdictOf(checker) == ILLEGAL
            && checker.lines().stream().anyMatch(unexplained.asPredicate())) {
          return;
        }
      }
    }
    fail("no history has shown the fault " + name);
  }

  private TestDevnet start() {
    TestDevnet network = new TestDevnet(directory, "--chain", "raft", "--gateway");
    network.devnet().kill(ServerName.GATEWAY);
    network.shortenWaits();
    CommandRun _ = network.owner("admin", "settings", "set", "--max-ttl", "unlimited", "--yes");
    network.awaitEveryNode();
    return network;
  }

  /** Returns its port. */
  private String startGateway(TestDevnet network, String clockOffset, String... javaOptions)
      throws IOException, InterruptedException {
    ProcessBuilder builder = network.process(ServerName.GATEWAY, GATEWAY_MAIN);
    builder.command().addAll(1, List.of(javaOptions));
    builder.command().addAll(0, List.of("faketime", "-m", "-f", clockOffset));
    Map<String, String> variables = builder.environment();
    variables.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    variables.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    variables.put("GATEWAY_LINEARIZABLE_STRINGS", "true");
    variables.put("GATEWAY_PORT", "0");
    variables.remove("METRICS_SERVER_PORT");
    gateways.add(ChildProcess.start(builder));
    return gateways.getLast().awaitLine(SERVING).group(1);
  }

  /** Without {@code roles}, the commands are random. */
  private static ChildProcess check(String name, List<String> ports, String... roles)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(CHECKER.toString());
    for (String role : roles) {
      builder.command().addAll(List.of("-role", role));
    }
    builder.command().add(RESULTS.resolve(name).toString());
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
