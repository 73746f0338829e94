package network.wcn.devnet;

import static network.wcn.devnet.GoProgram.ILLEGAL;
import static network.wcn.devnet.GoProgram.LEGAL;
import static network.wcn.devnet.SkewedGateways.AHEAD;
import static network.wcn.devnet.SkewedGateways.BEHIND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Has Porcupine check random Redis commands against a model of Redis. They go through two gateways
 * whose clocks are 40 s ahead and 40 s behind.
 *
 * @see "docs/internals/auditing.md#histories-of-real-processes"
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class RedisHistoryIT {
  /** The rarest fault needs one or two attempts on average. */
  private static final int MAX_ATTEMPTS = 30;

  @TempDir Path directory;

  @Test
  void expiryKillsAndAMigrationLeaveAHistoryOfRedis() throws Exception {
    try (TestDevnet network = start()) {
      try (SkewedGateways gateways = new SkewedGateways(network);
          RedisHistory history =
              new RedisHistory("redis", List.of(gateways.start("+40s"), gateways.start("-40s")))) {
        history.awaitReplies(20);
        kill(network, history, "1/db", "2/db");
        kill(network, history, "3/db", "4/node-1", "5/node-1");
        CommandRun _ = network.devnet("join");
        kill(network, history, "2/db", "3/db");

        assertEquals(LEGAL, history.check());
      }
    }
  }

  /**
   * In compatible mode, gateways keep a hash as separate fields. Each load must be rejected for the
   * one fault that it provokes, and only the last has gateways with unequal clocks.
   */
  @Test
  void hashesWithoutAtomicKeysAreCaught() throws Exception {
    try (TestDevnet network = start("--compatible");
        SkewedGateways gateways = new SkewedGateways(network)) {
      String ahead = gateways.start(AHEAD);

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
          List.of(ahead, gateways.start(AHEAD, "-Xint")),
          "HMSET K V V;PEXPIRE K L;TTL K",
          "2nd DEL K;GET K;GET K;GET K;GET K");
      // With one caller, nothing races.
      assertCaught(
          "lost-write",
          "HGET .* -> .<nil>.",
          List.of(ahead, gateways.start(BEHIND)),
          "DEL K;2nd HMSET K f V;HGET K f");
    }
  }

  /** Runs a caller for each role, until Porcupine rejects a reply that matches {@code fault}. */
  private static void assertCaught(String name, String fault, List<String> ports, String... roles)
      throws IOException, InterruptedException {
    Pattern unexplained = Pattern.compile("^unexplained: .*" + fault);
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      try (RedisHistory history = new RedisHistory(name, ports, roles)) {
        history.awaitReplies(10);
        if (history.check() == ILLEGAL && history.hasPrinted(unexplained)) {
          return;
        }
      }
    }
    fail("no history has shown the fault " + name);
  }

  private TestDevnet start(String... options) {
    TestDevnet network =
        new TestDevnet(
            directory,
            Stream.concat(Stream.of("--chain", "raft", "--gateway"), Stream.of(options))
                .toArray(String[]::new));
    network.shortenWaits();
    return network;
  }

  private static void kill(TestDevnet network, RedisHistory history, String... names)
      throws IOException, InterruptedException {
    for (String verb : List.of("kill", "start")) {
      for (String name : names) {
        CommandRun _ = network.devnet(verb, name);
      }
      history.awaitReplies(8);
    }
  }
}
