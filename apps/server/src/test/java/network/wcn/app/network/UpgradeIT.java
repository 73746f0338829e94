package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades three machines of an {@link OldRelease} under {@link UpgradeLoad}: one at a time from
 * the previous release, and all at once from older ones. Logs are in {@code target}.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Timeout(3_600)
class UpgradeIT {
  private static final int LATE = 3;
  private static final int OLD_GATEWAY = 4;
  private static final int KEY_SPACE = 5;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final int basePort = TestPorts.reserve(TestPorts.MAX_COUNT);
  private final Map<Integer, Process> running = new HashMap<>();
  private final InlineRedis oldGateway = new InlineRedis(OLD_GATEWAY, TestPorts.reserve());
  private final UpgradeLoad load = new UpgradeLoad(List.of(gateway(1), gateway(2), oldGateway));
  @TempDir private Path root;

  @AfterEach
  void stopAll() {
    load.close();
    List.copyOf(running.keySet()).forEach(this::kill);
  }

  /**
   * A gateway of that release, with its client library, takes a third of the commands throughout.
   */
  @Test
  void thePreviousReleaseIsUpgradedOneMachineAtATime() throws IOException {
    OldRelease old = OldRelease.of("0.8.0", "b78a37510");
    startNetwork(old);
    startGateway(old);

    upgrade(1);
    goBackByARebuild(1, old);
    upgrade(1);
    upgrade(2);
    kill(LATE);
    String _ = network("finalize --force").done();
    load.awaitProgress();
    Process late = start(LATE, old.command("server --dir " + folder(LATE)));
    assertThat(late.onExit().join().exitValue()).isEqualTo(ExitStatus.WRONG_SETTINGS);
    upgrade(LATE);

    kill(1); // Every quorum now needs the late machine.
    load.awaitProgress();
    load.verify();
    assertFinalizedDataIsRefusedBy(old);
    kill(OLD_GATEWAY);
    moveToKeySpace();
    load.verify();
  }

  @ParameterizedTest
  @CsvSource({"0.6.0, e9388e0b4", "0.7.0, e22e38d34"})
  void anOlderNetworkStopsUpgradesAndStarts(String version, String commit) throws IOException {
    startNetwork(OldRelease.of(version, commit));
    String expiry = "" + Instant.now().plus(Duration.ofDays(2)).getEpochSecond();
    load.write("EXPIREAT idle " + expiry, "EXPIRETIME idle", expiry);

    kill(1);
    startCurrent(1);
    awaitInLog(1, "runs a release before");
    load.awaitProgress();
    List.of(1, 2, LATE).forEach(this::kill);
    killDuringFirstStart(2);
    for (int machine : List.of(1, 2, LATE)) {
      startCurrent(machine);
    }
    String _ = network("status --wait").done();
    load.awaitProgress();
    String _ = network("finalize").done();
    killDuringConversion(LATE);
    load.awaitProgress();

    load.verify();
    load.write("SADD set member", "TYPE set", "set");
    load.write("PERSIST idle", "HTTL idle FIELDS 1 first7", "-1");
  }

  private void startGateway(OldRelease old) throws IOException {
    ProcessBuilder command = old.command("gateway");
    command
        .environment()
        .putAll(
            Map.of(
                "WCN_CONFIG",
                folder(1) + "/gateway.json",
                "GATEWAY_BIND_ADDRESS",
                "127.0.0." + OLD_GATEWAY,
                "GATEWAY_PORT",
                "" + oldGateway.port()));
    start(OLD_GATEWAY, command);
    awaitReply(oldGateway, "HLEN idle", "200");
  }

  /** Follows docs/operate/upgrade.md#go-back. */
  private void goBackByARebuild(int machine, OldRelease old) throws IOException {
    kill(machine);
    assertThat(old.run("server --dir " + folder(machine)).out())
        .contains("release " + ReleaseFence.OWN);
    FileTree.remove(database(machine));
    start(machine, old.command("server --dir " + folder(machine)));
    String _ = network("status --wait").done();
    load.awaitProgress();
  }

  /** The mark is the first step of the directory's migration. */
  private void killDuringFirstStart(int machine) throws IOException {
    startCurrent(machine);
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(1))
        .until(() ->
            Files.readString(database(machine).resolve("FORMAT"))
                .contains(ReleaseFence.OWN.toString()));
    kill(machine);
  }

  private void killDuringConversion(int machine) throws IOException {
    awaitInLog(machine, "Converting maps");
    kill(machine);
    startCurrent(machine);
    awaitInLog(machine, "All maps are converted");
  }

  private void awaitInLog(int machine, String text) {
    await().atMost(PATIENCE).until(() -> Files.readString(log(machine)).contains(text));
  }

  private Path database(int machine) {
    return folder(machine).resolve("data/db");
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
        .contains(needed);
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
