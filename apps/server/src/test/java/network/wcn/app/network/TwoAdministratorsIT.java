package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.health.MachineHealth;
import network.wcn.app.network.health.PageReader;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.plan.SealedPlan;
import network.wcn.app.network.running.NetworkStatus;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.contract.VoterTable;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractView;
import network.wcn.harness.Extended;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Changes a network from directories of different ages, and changes its keys and addresses. */
@Timeout(600)
@Extended
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class TwoAdministratorsIT {
  private final int basePort = TestPorts.reserve(TestPorts.MAX_COUNT);

  @TempDir private Path first;
  @TempDir private Path second;

  private Commands.Result other(String words) {
    return wcn("network %s --dir %s", words, second);
  }

  private Commands.Result pull() {
    return other(
        "pull --from 127.0.0.1:%d --key-file %s/owner/owner.key".formatted(basePort + 12, first));
  }

  private ObservedNetwork findings() {
    NetworkDirectory directory = new NetworkDirectory(first);
    try (RunningNetwork network = RunningNetwork.connect(directory, directory.read(), _ -> {})) {
      return network.observe();
    }
  }

  @Test
  void eachCommandBeginsWithWhatTheNetworkIs() throws IOException {
    try (LocalMachines machines = new LocalMachines(first, basePort)) {
      machines.start(1, 2, 3);
      String _ = machines.network("status --wait").done();
      String _ = machines.network("grant shop").done();
      Files.writeString(first.resolve("127.0.0.3/backup.env"), "NETWORK_BACKUP_TO=data\n");
      String _ = machines.network("grant blog").done();
      String _ = pull().done();
      for (String file :
          List.of(
              "clients/shop.json",
              "127.0.0.2/node.env",
              "127.0.0.2/db.env",
              "127.0.0.3/backup.env")) {
        assertThat(second.resolve(file)).hasSameTextualContentAs(first.resolve(file));
      }

      String _ = machines.network("revoke blog").done();
      String _ = other("add 127.0.0.4 --no-wait").done();
      assertThat(machines.network("status").out()).contains("127.0.0.4", "clients: client, shop\n");
      assertThat(machines.network("revoke shop").err()).contains("1 of the nodes did not reply");
      assertEquals(List.of("client"), findings().clientNames());
      assertThat(machines.network("remove 127.0.0.4").done())
          .contains("delete " + first.resolve("127.0.0.4") + " here");

      grantAtOnce(machines);
      changeTheOwnersKey(machines);
      refuseToPullWithAnUnreadableSettingsFile();
      refuseToPullAnOlderView();
      restartAfter(machines, "rotate 127.0.0.2", 2, 2);
      findTheNetworkWithoutAnyKeyOfAVoter();
      startWithTheOldKeys(machines);
    }
  }

  private void refuseToPullWithAnUnreadableSettingsFile() throws IOException {
    Path file = second.resolve("127.0.0.3/backup.env");
    String valid = Files.readString(file);
    Files.writeString(file, "NETWORK_BACKUP_TO=\"unclosed\n");

    Commands.Result pull = other("pull");
    assertEquals(1, pull.status());
    assertThat(pull.err()).contains("are not stored in the network", file.toString());
    assertThat(other("revoke b").err()).contains("Warning: your settings of 127.0.0.3");
    Files.writeString(file, valid);
  }

  /** As if the voters had been restored from the export of one that lagged. */
  private void refuseToPullAnOlderView() throws IOException {
    Path file = second.resolve("owner").resolve(NetworkDirectory.VIEW);
    ViewBackup saved = ViewBackup.decode(Bytes.wrap(Files.readAllBytes(file)));
    ContractView view = saved.view();
    ContractView newer =
        new ContractView(
            view.owner(),
            view.settings(),
            view.operatorSlots(),
            view.keyspaces(),
            view.keyspaceVersion(),
            view.migration(),
            view.maintenance(),
            view.version().add(BigInteger.TEN));
    byte[] content = new ViewBackup(saved.network(), newer).encode().toArray();
    Files.write(file, content);

    Commands.Result pull = other("pull");
    assertEquals(1, pull.status());
    assertThat(pull.err()).contains("the network has an older view than " + file);
    assertThat(file).hasBinaryContent(content);

    Files.delete(file);
    String _ = other("pull").done();
  }

  /** As if the keys of all machines had been rotated since the second directory was refreshed. */
  private void findTheNetworkWithoutAnyKeyOfAVoter() throws IOException {
    NetworkDirectory directory = new NetworkDirectory(second);
    NetworkPlan outdated = directory.read();
    for (Machine machine : outdated.machines()) {
      outdated = outdated.withSiteAndKeys(machine, machine.site(), machine.keys().renewed());
    }
    directory.save(outdated.withFinished(Machine.Stage.REPLACING));

    assertThat(other("status").done()).doesNotContain("run it again");
    String _ = other("pull").done();
    assertEquals(findings().plan(), directory.read());
  }

  private void startWithTheOldKeys(LocalMachines machines) throws IOException {
    Map<Path, String> old = new HashMap<>();
    for (String name : List.of("node.env", "db.env", "voter.env")) {
      Path file = first.resolve("127.0.0.2").resolve(name);
      old.put(file, Files.readString(file));
    }
    machines.stop(2);
    String _ = machines.network("rotate 127.0.0.2 --no-wait").done();
    assertThat(machines.network("rotate 127.0.0.3 --no-wait").err())
        .contains("first finish the change of 127.0.0.2");
    assertThat(NetworkStatus.reasonNotReady(findings().plan()).orElseThrow())
        .startsWith("if this command is no longer running, run it again");
    for (Map.Entry<Path, String> file : old.entrySet()) {
      Files.writeString(file.getKey(), file.getValue());
    }
    machines.start(2);

    await()
        .until(
            () -> machines.network("status").out().contains("127.0.0.2: is running with old keys"));
    await().until(() -> machines.server(2, "doctor").out().contains("FAIL  place in the network"));
    assertThat(MachineHealth.of(findings().plan().machine("127.0.0.2")).ready().toString())
        .contains("\"ready\":false");
  }

  private void grantAtOnce(LocalMachines machines) {
    CompletableFuture<Commands.Result> theirs =
        CompletableFuture.supplyAsync(() -> other("grant a"), PageReader.THREADS);
    String _ = machines.network("grant b").done();
    String _ = theirs.join().done();
    assertThat(findings().clientNames()).containsExactlyInAnyOrder("client", "a", "b");
    assertThat(findings().operators()).allMatch(operator -> operator.clients().size() == 3);
  }

  private void changeTheOwnersKey(LocalMachines machines) {
    Machine.Account old = findings().plan().owner();
    String _ = machines.network("rotate owner").done();
    assertThat(SealedPlan.open(findings().view(), old)).isEmpty();
    assertEquals(old, Machine.Account.read(first.resolve("owner/" + old.id() + ".key")));
    assertThat(other("revoke a").err()).contains("the owner's key has been changed");
    String _ = pull().done();
    String _ = other("revoke a").done();
  }

  /** The machine keeps its directories, in which the voter's old key stands. */
  private void restartAfter(LocalMachines machines, String command, int before, int after) {
    PeerId voter = findings().plan().machine("127.0.0." + before).voter().peer();
    machines.stop(before);
    String _ = machines.network(command + " --no-wait").done();
    machines.start(after);
    String _ = machines.network(command).done();
    assertThat(machines.network("status --wait").done()).doesNotContain("run it again");
    assertThat(VoterAddress.peers(VoterTable.ask(findings().plan().voters()).members()))
        .hasSize(3)
        .doesNotContain(voter);
  }

  @Test
  void machinesMoveAloneAndAllAtOnceWithTheirData() {
    try (LocalMachines machines = new LocalMachines(first, basePort)) {
      machines.start(1, 2, 3);
      String _ = machines.network("status --wait").done();
      String _ = machines.client("client.json", "set kept yes").done();
      restartAfter(machines, "move 127.0.0.1=127.0.0.4", 1, 4);
      restartAfter(machines, "replace 127.0.0.2 --with 127.0.0.2", 2, 2);

      machines.stopAll();
      String move = "move 127.0.0.4=127.0.0.14 127.0.0.2=127.0.0.12 127.0.0.3=127.0.0.13";
      String _ = machines.network(move + " --no-wait").done();
      machines.start(12, 13, 14);
      String _ = machines.network(move).done();
      restartAfter(machines, "rotate 127.0.0.13", 13, 13);
      assertEquals("yes", machines.client("client.json", "get kept").done().strip());
    }
  }
}
