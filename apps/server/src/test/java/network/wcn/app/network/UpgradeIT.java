package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.client.ClientConfig;
import network.wcn.client.WcnClient;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades and finalizes three machines of an {@link OldRelease} under {@link UpgradeLoad}. One
 * gateway is idle meanwhile, and machine 3 returns late. The data then moves to a key space. Logs
 * are in {@code target}.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Timeout(3_600)
class UpgradeIT {
  private static final int LATE = 3;
  private static final int IDLE_GATEWAY = 4;
  private static final int KEY_SPACE = 5;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final int basePort = TestPorts.reserve(TestPorts.MAX_COUNT);
  private final Map<Integer, Process> running = new HashMap<>();
  private final UpgradeLoad load = new UpgradeLoad(List.of(gateway(1), gateway(2)));
  @TempDir private Path root;

  @AfterEach
  void stopAll() {
    load.close();
    List.copyOf(running.keySet()).forEach(this::kill);
  }

  @Test
  void nothingAcknowledgedIsLostFromRelease060() throws IOException {
    upgradeFrom(OldRelease.of("0.6.0", "e9388e0b4"), /* exitsByItself= */ false);
  }

  @Test
  void nothingAcknowledgedIsLostFromRelease070() throws IOException {
    upgradeFrom(OldRelease.of("0.7.0", "e22e38d34"), /* exitsByItself= */ true);
  }

  private void upgradeFrom(OldRelease old, boolean exitsByItself) throws IOException {
    startNetwork(old);
    for (int machine : List.of(1, 2)) {
      upgrade(machine);
    }
    finalizeBesideIdleGateway();

    Process late = start(LATE, old.command("server --dir " + folder(LATE)));
    if (exitsByItself) {
      assertThat(late.onExit().join().exitValue()).isEqualTo(ExitStatus.WRONG_SETTINGS);
    } else {
      assertLateMachineIsKeptOut();
    }
    upgrade(LATE);

    kill(1); // Every quorum now needs the late machine.
    load.awaitProgress();
    load.verify();
    assertFinalizedDataIsRefusedBy(old);
    moveToKeySpace();
    load.verify();
  }

  private void startNetwork(OldRelease old) throws IOException {
    String _ =
        old.run(
                "network init --host 127.0.0.1,127.0.0.2,127.0.0.3 --gateway --out %s/net --base-port %d"
                    .formatted(root, basePort))
            .done();
    for (int machine : List.of(1, 2, LATE)) {
      start(machine, old.command("server --dir " + folder(machine)));
    }
    String _ = old.run("network status --wait --dir " + root.resolve("net")).done();
    load.start();
    load.fillLargeHash("idle");
    load.awaitProgress();
  }

  private void upgrade(int machine) throws IOException {
    kill(machine);
    startCurrent(machine);
    String _ = network("status --wait").done();
    load.awaitProgress();
  }

  private void finalizeBesideIdleGateway() throws IOException {
    InlineRedis idle = new InlineRedis(IDLE_GATEWAY, TestPorts.reserve());
    ProcessBuilder command = ChildProcess.java(network.wcn.gateway.Main.class);
    command
        .environment()
        .putAll(
            Map.of(
                "WCN_CONFIG",
                folder(1) + "/gateway.json",
                "GATEWAY_BIND_ADDRESS",
                "127.0.0." + IDLE_GATEWAY,
                "GATEWAY_PORT",
                "" + idle.port()));
    start(IDLE_GATEWAY, command);
    awaitReply(idle, "EXPIRE idle 7200", "1");
    kill(LATE);
    load.awaitProgress();

    String _ = network("finalize --force").done();

    load.awaitProgress();
    load.write("HSET idle busy x", "HGET idle busy", "x");
    String expiry = "" + Instant.now().plus(Duration.ofDays(2)).getEpochSecond();
    awaitReply(idle, "EXPIREAT idle " + expiry, "1");
    awaitReply(idle, "HMSET idle woken x", "OK");
    awaitReply(idle, "SET held idle NX", InlineRedis.NIL);
    load.expect("EXPIRETIME idle", expiry);
    load.expect("HGET idle woken", "x");
    for (int machine : List.of(1, 2)) {
      awaitReply(gateway(machine), "SCARD set", "0"); // Refused until the gateway has atomic keys.
    }
    load.write("SADD set member", "TYPE set", "set");
    kill(IDLE_GATEWAY);
  }

  private void assertLateMachineIsKeptOut() throws IOException {
    await().atMost(PATIENCE).until(() -> Files.readString(log(2)).contains("A server is refused"));
    assertLateMachineCoordinatesNothing();
    load.awaitProgress();
    Commands.Result status = network("status");
    assertThat(status.out()).doesNotContain("Nothing to do");
    assertThat(status.status()).isNotZero();

    kill(1);
    assertThat(gateway(2).call("SET lonely x"))
        .as("the old replica's vote")
        .startsWith("-TRYAGAIN");
    assertThat(gateway(2).call("HGET idle busy"))
        .startsWith("-TRYAGAIN")
        .doesNotContain("finalize");

    startCurrent(1);
    load.awaitProgress();
  }

  /** Without the cluster key, a client knows only the node that it is given, and no release. */
  private void assertLateMachineCoordinatesNothing() {
    ClientConfig all = ClientConfig.read(root.resolve("net/client.json"));
    ClientConfig onlyLate =
        new ClientConfig(
            List.of(all.nodes().get(LATE - 1)),
            all.secretKey(),
            Optional.empty(),
            all.namespace(),
            all.namespaceKey());
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> {
          try (WcnClient client = WcnClient.builder().config(onlyLate).connect()) {
            assertThatThrownBy(() -> client.records().set("late", "x", PATIENCE))
                .hasMessageContaining("2 unreachable");
          }
        });
    try (WcnClient client = WcnClient.builder().config(all).connect()) {
      assertThat(client.records().get("late")).isEmpty();
    }
  }

  /** Machine 1 must be stopped. */
  private void assertFinalizedDataIsRefusedBy(OldRelease old) throws IOException {
    String needed = "release " + ReleaseFence.OWN;
    assertThat(old.run("server --dir " + folder(1)).out()).contains(needed);
    assertThat(old.run("server --dir " + folder(1) + " db compact").out()).contains(needed);
    String _ = network("backup " + root.resolve("all.wcn")).done();
    assertThat(
            old.run(
                    "network restore %s/all.wcn --key-file %1$s/net/owner/owner.key --host 127.0.0.1 --out %1$s/again"
                        .formatted(root))
                .out())
        .contains("a later release wrote it");
  }

  /** Follows docs/deploy/key-spaces.md#existing-records. */
  private void moveToKeySpace() throws IOException {
    start(
        KEY_SPACE,
        ChildProcess.java(
            network.wcn.app.server.Main.class,
            "--single",
            "--dir=" + root.resolve("eu"),
            "--base-port=" + TestPorts.reserve(TestPorts.MAX_COUNT)));
    await()
        .atMost(PATIENCE)
        .until(() -> wcn("network status --wait --dir %s/eu", root).status() == 0);
    String register = "key-space add eu --client gateway --network " + root.resolve("eu");
    assertThat(network(register).err()).contains("All other checks have passed");
    String _ = wcn("gateway export %s/data.jsonl --config %s/gateway.json", root, folder(2)).done();
    awaitReply(gateway(2), "FLUSHALL", "OK");
    String _ = network(register).done();
    String _ =
        wcn("gateway import %s/data.jsonl --verify --config %s/gateway.json", root, folder(2))
            .done();
  }

  private static void awaitReply(InlineRedis gateway, String command, String expected) {
    assertThat(
            await()
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> gateway.call(command), reply -> !InlineRedis.isError(reply)))
        .as(command)
        .isEqualTo(expected);
  }

  /** Machines that share a computer get ports that are 100 apart. */
  private InlineRedis gateway(int machine) {
    return new InlineRedis(machine, basePort + 100 * (machine - 1) + 41);
  }

  private Commands.Result network(String words) {
    return wcn("network %s --dir %s/net", words, root);
  }

  private Path folder(int machine) {
    return root.resolve("net/127.0.0." + machine);
  }

  private Path log(int machine) {
    return Path.of("target", "upgrade-" + root.getFileName() + "-" + machine + ".log");
  }

  private void startCurrent(int machine) throws IOException {
    start(
        machine, ChildProcess.java(network.wcn.app.server.Main.class, "--dir=" + folder(machine)));
  }

  private Process start(int machine, ProcessBuilder command) throws IOException {
    command.environment().put("EVENT_LOOPS", "1");
    Process process =
        command
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(machine).toFile()))
            .start();
    running.put(machine, process);
    return process;
  }

  private void kill(int machine) {
    Objects.requireNonNull(running.remove(machine)).destroyForcibly().onExit().join();
  }
}
