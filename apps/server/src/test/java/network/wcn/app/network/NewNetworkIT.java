package network.wcn.app.network;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import network.wcn.app.backup.FolderStore;
import network.wcn.app.backup.NetworkBackup;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.app.server.machine.MachineFolder;
import network.wcn.app.server.machine.MachineSettings;
import network.wcn.app.server.wiring.MachineComponent;
import network.wcn.client.ClientConfig;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.ReleaseSettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts three machines from what {@code wcn network init} has written. */
@Timeout(180)
@SuppressWarnings("NullAway.Init")
@Extended
class NewNetworkIT {
  @TempDir private static Path directory;
  private static LocalMachines machines;
  private static String statusWithoutSecond;

  @BeforeAll
  @Timeout(300)
  static void start() {
    machines = new LocalMachines(directory, TestPorts.reserve(TestPorts.MAX_COUNT));
    machines.start(3, 1);
    statusWithoutSecond =
        await()
            .pollInterval(Duration.ofMillis(200))
            .until(
                () -> machines.network("status").out(),
                out -> out.contains("waiting for 127.0.0.2\n"));
    machines.start(2);
    String _ = machines.network("status --wait").done();
  }

  @AfterAll
  static void stop() {
    machines.close();
  }

  @Test
  void aNetworkThatWaitsForItsBootstrapGetsNoAdviceToRestore() {
    assertFalse(statusWithoutSecond.contains("restore"), statusWithoutSecond);
  }

  @Test
  void aCopyOfTheFolderOfARunningMachineDoesNotStart(@TempDir Path copy) throws IOException {
    for (String file : List.of("db.env", "node.env", "backup-generated.secret")) {
      Files.copy(directory.resolve("127.0.0.1").resolve(file), copy.resolve(file));
    }
    MachineSettings settings =
        MachineSettings.from(
            new MachineFolder(
                copy, Map.of("METRICS_SERVER_PORT", String.valueOf(TestPorts.reserve(1)))));
    Readiness readiness = new Readiness();
    Lifecycle lifecycle = new Lifecycle(readiness, Ticker.system());

    ConfigurationException refusal =
        assertThrows(
            ConfigurationException.class,
            () -> MachineComponent.of(settings).machine().start(lifecycle, readiness));
    lifecycle.shutDown();

    assertEquals(
        "is the directory of 127.0.0.1, which is already running",
        refusal.problems().getFirst().given());
  }

  @Test
  void theLibraryReadsWhatTheCommandStored() {
    String _ = machines.client("client.json", "set greeting hello").done();

    try (WcnClient client = WcnClient.connect(directory.resolve("client.json"))) {
      assertEquals(Optional.of("hello"), client.records().getString("greeting"));
    }
  }

  @Test
  void aNewNetworkAndItsDatabasesStartWithTheInstalledReleaseFinalized() throws IOException {
    String release = BuildVersion.current().release().withoutPatch().toString();

    assertEquals(
        release, machines.network("status --json").json().path("finalized_release").asText());
    assertTrue(machines.network("finalize").done().contains(release + " is finalized already"));
    Path manifest = directory.resolve("127.0.0.1/data/db/MANIFEST");
    await()
        .until(() ->
            Manifest.decode(Bytes.wrap(Files.readAllBytes(manifest)))
                .flatMap(Manifest::finalized)
                .isPresent());
  }

  @Test
  void doctorTriesEveryPath() {
    String findings = machines.network("doctor").done();

    assertEquals(
        6,
        findings
            .lines()
            .filter(line -> line.matches("OK +127\\S+ to .*UDP.*UDP.*TCP.*TCP.*"))
            .count(),
        findings);
  }

  @Test
  void aClientThatIsGrantedAgainHasANewKeyAndItsData() throws IOException {
    String _ = machines.network("grant shop").done();
    String _ = machines.network("status --wait").done();
    String _ = machines.client("clients/shop.json", "set basket full").done();
    Files.copy(directory.resolve("clients/shop.json"), directory.resolve("leaked.json"));

    String _ = machines.network("revoke shop").done();
    String _ = machines.network("grant shop").done();
    String _ = machines.network("status --wait").done();

    assertEquals("full", machines.client("clients/shop.json", "get basket").done().strip());
    assertEquals(1, machines.client("leaked.json", "get basket").status());
    assertEquals(3, machines.client("client.json", "get basket").status());
  }

  @Test
  void aRevokedClientsNamespaceKeyIsOfNoUseToAnotherClient() throws IOException {
    String _ = machines.network("grant blog").done();
    String _ = machines.network("status --wait").done();
    ClientConfig own = ClientConfig.read(directory.resolve("client.json"));
    ClientConfig leaked = ClientConfig.read(directory.resolve("clients/blog.json"));
    Files.writeString(
        directory.resolve("borrowed.json"),
        new ClientConfig(
                own.nodes(),
                own.secretKey(),
                own.clusterKey(),
                own.namespace(),
                leaked.namespaceKey())
            .secretText());
    String _ = machines.client("borrowed.json", "set draft secret").done();

    String told = machines.network("revoke blog").done();

    assertEquals(1, machines.client("borrowed.json", "get draft").status());
    assertTrue(told.contains("closed to every client"), told);
  }

  @Test
  void onlyAGrantOfItsOwnClientOpensAClosedNamespaceAndSaysSo() {
    assertThat(machines.network("grant wiki").done()).doesNotContain("open again");
    String _ = machines.network("revoke wiki").done();

    Commands.Result shared = machines.network("grant editor --share-with wiki");

    assertEquals(1, shared.status());
    assertThat(shared.err()).contains("first run wcn network grant wiki");
    assertThat(machines.network("grant wiki").done()).contains("open again");
  }

  @Test
  void noneOfThreeMachinesIsRemovedAndOneThatRunsIsNotReplaced() {
    assertTrue(
        machines.network("remove 127.0.0.1").err().contains("a network needs three machines"));
    assertTrue(
        machines.network("replace 127.0.0.1 --with 127.0.0.9").err().contains("is still running"));
  }

  @Test
  void aBackupFailsIfAReleaseWithoutAMarkIsFinalizedMeanwhile(@TempDir Path backups) {
    NetworkDirectory owner = new NetworkDirectory(directory);
    try (RunningNetwork network = RunningNetwork.connect(owner, owner.read(), _ -> {});
        RpcTransport transport = network.openAsNode()) {
      ContractView view = network.view();
      AtomicReference<NetworkReleases> releases = new AtomicReference<>(NetworkReleases.NONE);
      NetworkReleases later = NetworkReleases.NONE.finalizing(new Release(0, 7, 0));
      NetworkBackup backup =
          new NetworkBackup(
              transport,
              new NodeAddresses(Optional.empty()),
              new OnChainData(network.plan().clusterKey()),
              network.plan().address(),
              () ->
                  view.withSettings(
                      ReleaseSettings.appliedTo(view.settings(), releases.getAndSet(later))),
              network.plan().owner().cipher());

      assertThatThrownBy(
              () -> backup.writeTo(new FolderStore(backups), "all.wcn", new WorkProgress()))
          .hasMessageContaining("finalized during the backup");
    }
  }
}
