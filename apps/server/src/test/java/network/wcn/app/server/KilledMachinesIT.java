package network.wcn.app.server;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.raft.RaftDeployment;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.adapter.raft.VoterStatus;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.voter.wiring.RaftVoter;
import network.wcn.domain.voters.Bootstrap;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Machines as processes, which are killed, lose their data, or are split into separate servers. */
@Timeout(900)
@Extended
class KilledMachinesIT {
  private final MachineFolders machines;
  private final Map<String, Process> running = new HashMap<>();

  KilledMachinesIT(@TempDir Path home) throws IOException {
    machines = new MachineFolders(home);
  }

  @AfterEach
  void killAll() {
    running.values().forEach(process -> process.destroyForcibly().onExit().join());
  }

  private void launch(String name, ProcessBuilder command) throws IOException {
    Path log = Path.of("target", "machine-" + machines.voter(0).port() + "-" + name + ".log");
    running.put(
        name,
        command
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start());
  }

  private void start(int... numbers) throws IOException {
    for (int number : numbers) {
      launch(
          String.valueOf(number),
          ChildProcess.java(Main.class, "--dir", machines.folder(number).toString()));
    }
  }

  private Process remove(int number) {
    return Objects.requireNonNull(running.remove(String.valueOf(number)));
  }

  private void kill(int... numbers) {
    IntStream.of(numbers).forEach(number -> remove(number).destroyForcibly().onExit().join());
  }

  private void wipe(String path, int... numbers) throws IOException {
    for (int number : numbers) {
      FileTree.remove(machines.folder(number).resolve(path));
      MachineFolders.putGenesisBack(machines.folder(number));
    }
  }

  private void awaitWhileRunning(BooleanSupplier condition) {
    await()
        .until(() -> {
          running.forEach((name, process) ->
              assertTrue(process.isAlive(), name + " has ended; its log is in target"));
          return condition.getAsBoolean();
        });
  }

  private void awaitReady(int... numbers) {
    for (int number : numbers) {
      awaitWhileRunning(() ->
          machines.isReady(number)
              && machines
                  .voterStatus(number)
                  .filter(status -> status.hasQuorum() && status.members().size() == 3)
                  .isPresent());
    }
  }

  /** Waits until a voter has decided not to vote, for that reason. */
  private void awaitAbstaining(int number, String reason) {
    awaitWhileRunning(() -> {
      Optional<VoterStatus> status = machines.voterStatus(number);
      assertEquals(Optional.empty(), status.flatMap(VoterStatus::bootstrap));
      return status.filter(said -> said.standing().reason().contains(reason)).isPresent();
    });
  }

  private Bootstrap bootstrap(int number) {
    return machines.voterStatus(number).flatMap(VoterStatus::bootstrap).orElseThrow();
  }

  @Test
  void aMachineThatLosesItsDataKeepsTheNetworkAndItsWrites() throws IOException {
    start(0, 1, 2);
    awaitReady(0, 1, 2);

    loseAMachineThatHasAWrite();
  }

  /** Only 0 and 2 get a value. Then 0 loses it, and must not answer "nothing" together with 1. */
  private void loseAMachineThatHasAWrite() throws IOException {
    Bootstrap first = bootstrap(0);
    kill(1);
    machines.set(0, "greeting", "hello");
    kill(0);
    wipe("data", 0);
    start(1, 0);
    awaitReady(0, 1, 2);
    assertEquals(first, bootstrap(0));
    kill(2);
    assertEquals(Optional.of("hello"), machines.get(0, "greeting"));
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void aNetworkIsFoundedOnceWhateverMachinesLose() throws IOException {
    start(2, 1);
    awaitAbstaining(1, "waiting for " + machines.voter(0).hostAndPort());
    kill(1);
    start(0, 1);
    awaitReady(0, 1, 2);

    loseAMachineThatHasAWrite();

    // Two lose all, and the third is down, then back.
    kill(0, 1);
    wipe("data", 0, 1);
    start(0, 1);
    awaitAbstaining(0, "waiting for " + machines.voter(2).hostAndPort());
    awaitAbstaining(1, "waiting for " + machines.voter(2).hostAndPort());
    start(2);
    awaitAbstaining(0, "The network exists");
    awaitAbstaining(1, "The network exists");
    assertFalse(machines.isReady(0));

    // The third loses its voter, too. Its database shows that there is a network.
    ViewBackup view = RaftVoter.export(machines.folder(2).resolve("data/voter")).orElseThrow();
    kill(2);
    wipe("data/voter", 2);
    start(2);
    awaitAbstaining(2, "it has no log");
    awaitAbstaining(0, "waiting for " + machines.voter(2).hostAndPort());

    kill(0, 1, 2);
    restore(view);
    awaitReady(0, 1, 2);
    assertEquals(Optional.of("hello"), machines.get(0, "greeting"));
  }

  private void restore(ViewBackup view) throws IOException {
    wipe("data/voter", 0, 1, 2);
    for (int number = 0; number < MachineFolders.COUNT; number++) {
      CommandRun init = machines.command(number, "voter", "init");
      assertEquals(0, init.status(), init.told());
    }
    start(0, 1, 2);
    awaitWhileRunning(() -> machines.voterStatus(0).filter(VoterStatus::hasQuorum).isPresent());
    try (RaftDeployment group =
        new RaftDeployment(machines.voters(), ChainSigner.of(TestAccount.OWNER.privateKeyHex()))) {
      assertFalse(group.hasNetwork(), "voters that were initialised leave their genesis alone");
      group.restore(view);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void aFolderIsSplitIntoAnOrdinaryOperatorBesideTheMachines() throws IOException {
    start(0, 1, 2);
    awaitReady(0, 1, 2);
    kill(1);
    machines.set(2, "before", "one process");
    Process machine = remove(2);
    machine.destroy();
    assertEquals(0, machine.onExit().join().exitValue());

    startSeparate("voter", network.wcn.app.voter.Main.class, Map.of());
    startSeparate("db", network.wcn.app.db.Main.class, Map.of());
    awaitWhileRunning(() -> machines.voterStatus(2).filter(VoterStatus::hasQuorum).isPresent());
    startSeparate("node", network.wcn.app.node.Main.class, Map.of());
    startSeparate("node", network.wcn.app.node.Main.class, machines.secondNodeSettings());
    start(1);
    awaitReady(0, 1, 2);
    kill(0);

    assertEquals(Optional.of("one process"), machines.get(1, "before"));
    machines.set(1, "after", "four processes");
    assertEquals(Optional.of("four processes"), machines.get(2, "after"));
  }

  private void startSeparate(String server, Class<?> main, Map<String, String> more)
      throws IOException {
    ProcessBuilder command = ChildProcess.java(main);
    command
        .environment()
        .putAll(GivenVariables.ofFolder(more, machines.folder(2), server + ".env"));
    launch(server + "-" + running.size(), command);
  }
}
