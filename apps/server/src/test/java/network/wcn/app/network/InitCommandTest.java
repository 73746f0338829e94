package network.wcn.app.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.wcn.app.network.Commands.wcn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.db.backup.BackupSecret;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.PlanFile;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.app.server.machine.MachineFolder;
import network.wcn.app.server.machine.MachineSettings;
import network.wcn.client.ClientConfig;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.UniformLayout;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.onchain.PrivateSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitCommandTest {
  private static final String THREE = "192.0.2.1,192.0.2.2,192.0.2.3";

  @TempDir private Path out;

  private NetworkPlan init(String options) {
    String _ = wcn("network init --out %s --host %s", out, options).done();
    return new NetworkDirectory(out).read();
  }

  private Layout firstLayout() throws IOException {
    ContractView view =
        ViewBackup.decode(Bytes.wrap(Files.readAllBytes(out.resolve("192.0.2.1/genesis")))).view();
    assertEquals(0, view.migration().id());
    return RunningNetwork.layout(view, view.keyspaceInForce());
  }

  @Test
  void earlierReleasesCannotStartFromTheGenesisOfANewNetwork() throws IOException {
    NetworkPlan _ = init(THREE);

    assertThat(Files.readAllBytes(out.resolve("192.0.2.1/genesis")))
        .startsWith(Bytes.utf8("wcn-view 2\n").toArray());
  }

  @Test
  void fourMachinesGetThreeReplicasAndThreeVoters() throws IOException {
    NetworkPlan plan = init(THREE + ",192.0.2.4");

    assertEquals(3, firstLayout().replicas());
    assertEquals(List.of(0, 1, 2, 3), firstLayout().slots());
    assertEquals(3, plan.voters().size());
    assertEquals(
        List.of("backup-generated.secret", "data", "db.env", "node.env"),
        FileTree.namesIn(out.resolve("192.0.2.4")).stream().sorted().toList());
  }

  @Test
  void sixMachinesGetTheLayoutThatEveryClientKnowsAndFiveVoters() throws IOException {
    NetworkPlan plan = init(THREE + ",192.0.2.4,192.0.2.5,192.0.2.6");

    assertEquals(new UniformLayout(List.of(0, 1, 2, 3, 4, 5)), firstLayout());
    assertEquals(5, plan.voters().size());
  }

  @Test
  void replicasAndVotersAreSpreadOverRegions() throws IOException {
    NetworkPlan plan = init("192.0.2.1=eu,192.0.2.2=EU,192.0.2.3=us,192.0.2.4=ap");

    assertEquals("ap", firstLayout().member(3).orElseThrow().labels().region());
    assertEquals(
        List.of("eu", "us", "ap"),
        plan.machines().stream()
            .filter(Machine::isVoter)
            .map(machine -> machine.labels().region())
            .toList());
  }

  @Test
  void aFolderHoldsNoSecretOfAnotherMachineOfTheOwnerOrOfAClient() throws IOException {
    NetworkPlan plan = init(THREE);
    ClientConfig client = ClientConfig.read(out.resolve("client.json"));
    List<String> others =
        new ArrayList<>(
            List.of(
                plan.owner().privateKey(),
                client.secretKey().secretText(),
                client.namespaceKey().orElseThrow().secretText()));
    plan.machines().stream().skip(1).flatMap(InitCommandTest::secrets).forEach(others::add);

    StringBuilder folder = new StringBuilder();
    for (Path file : FileTree.filesOf(out.resolve("192.0.2.1"))) {
      folder.append(Files.readString(file, StandardCharsets.ISO_8859_1));
    }

    assertTrue(secrets(plan.machines().getFirst()).allMatch(folder.toString()::contains));
    assertFalse(others.stream().anyMatch(folder.toString()::contains));
    for (Path file : FileTree.filesOf(out)) {
      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(file)),
          file::toString);
    }
  }

  private static Stream<String> secrets(Machine machine) {
    Machine.Keys keys = machine.keys();
    return Stream.of(
        machine.account().privateKey(),
        keys.database().secretText(),
        keys.node().secretText(),
        keys.voter().secretText());
  }

  @Test
  void aNameThatLeadsToLoopbackIsPointedOut() {
    TestNames.point("own.test", "127.0.1.1");

    assertThat(wcn("network init --out %s --host own.test,192.0.2.2,192.0.2.3", out).err())
        .contains("correct /etc/hosts");
    assertThat(wcn("network init --out %s --host own.test", out).done())
        .contains("own.test resolves to 127.0.1.1");
  }

  @Test
  void theKeysOfANetworkAreNeverReplaced() {
    NetworkPlan first = init(THREE);

    Commands.Result again = wcn("network init --out %s --host %s", out, THREE);

    assertEquals(1, again.status());
    assertEquals(first, new NetworkDirectory(out).read());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "192.0.2.1,192.0.2.2                        | one machine, or at least three",
        "192.0.2.1,192.0.2.2,192.0.2.1              | are the same machine",
        "192.0.2.1,192.0.2.2,127.0.1.1              | one is a loopback address",
        "192.0.2.1,192.0.2.2,0.0.0.0                | is not the address of one machine",
        "192.0.2.1=eu,192.0.2.2,192.0.2.3           | only one has a region",
        "192.0.2.1,192.0.2.2,root@192.0.2.3         | without user or port",
        "192.0.2.1,192.0.2.2,../up                  | a machine must be HOST or HOST=REGION",
        "192.0.2.1,192.0.2.2,192.0.2.3 --replicas 5 | 5 with at least five machines"
      })
  void machinesThatMakeNoNetworkAreRefusedAndNothingIsWritten(String hosts, String cause)
      throws IOException {
    Commands.Result result = wcn("network init --out %s --host %s", out, hosts);

    assertEquals(2, result.status());
    assertTrue(result.err().contains(cause), result.err());
    assertEquals(List.of(), FileTree.namesIn(out));
  }

  @Test
  void aChangeKeepsTheOwnersSettingsAndUpdatesAllLists() throws IOException {
    NetworkPlan plan = init(THREE + " --compose --prometheus");
    Path node = out.resolve("192.0.2.1/node.env");
    Files.writeString(node, "LOG_LEVEL=debug", StandardOpenOption.APPEND);

    new NetworkDirectory(out).save(plan.withReplaced(plan.machine("192.0.2.2"), "192.0.2.9"));

    assertTrue(Files.readAllLines(node).contains("LOG_LEVEL=debug"));
    assertFalse(Files.exists(out.resolve("192.0.2.9/genesis")));
    for (String file :
        List.of(
            "192.0.2.1/node.env",
            "192.0.2.1/voter.env",
            "client.json",
            "compose.yaml",
            "prometheus-targets.yml")) {
      String text = Files.readString(out.resolve(file));
      assertTrue(text.contains("192.0.2.9") && !text.contains("192.0.2.2"), file);
    }
  }

  @Test
  void formatOneOfTheOwnersFileIsReadAndWrittenWhole() throws IOException {
    Path fixture = Path.of("src/test/resources/network-json/format-1.json");

    NetworkPlan plan = PlanFile.read(fixture);

    assertEquals("192.0.2.1, 192.0.2.2, 192.0.2.3", NetworkPlan.hosts(plan.machines()));
    ReleasedPlan.assertRewrittenWhole(fixture);
  }

  @Test
  void podsAreFoundByNamesThatLeadNowhereYet() throws IOException {
    String _ =
        wcn(
                "network init --kubernetes --namespace shop --create-namespace=false --gateway --out %s",
                out)
            .done();
    byte[] genesis = Files.readAllBytes(out.resolve("wcn-2.wcn.shop.svc/genesis"));
    assertThat(
            PrivateSettings.in(ViewBackup.decode(Bytes.wrap(genesis)).view()).hostNames().values())
        .containsExactly("wcn-0.wcn.shop.svc", "wcn-1.wcn.shop.svc", "wcn-2.wcn.shop.svc");
    assertThat(Files.readString(out.resolve("kubernetes.yaml")))
        .contains("replicas: 3", "name: wcn-gateway", Base64.getEncoder().encodeToString(genesis))
        .doesNotContain("@");
  }

  @Test
  void gatewaysThatOtherMachinesReachShareOnePassword() throws IOException {
    NetworkPlan _ = init(THREE + " --gateway");
    assertThat(Files.readString(out.resolve("192.0.2.1/gateway.env")))
        .containsPattern("GATEWAY_PASSWORD=\\w{32}")
        .isEqualTo(Files.readString(out.resolve("192.0.2.3/gateway.env")));
  }

  @Test
  void aGatewayStaysOffOnceItsFileIsDeleted() throws IOException {
    NetworkPlan plan = init(THREE + " --gateway");
    Files.delete(out.resolve("192.0.2.1/gateway.env"));

    new NetworkDirectory(out).save(plan);

    assertThat(out.resolve("192.0.2.1/gateway.env")).doesNotExist();
    assertThat(out.resolve("192.0.2.2/gateway.env")).exists();
  }

  @Test
  void gatewaysAndRelaysThatOtherMachinesReachUseTls() throws Exception {
    NetworkPlan plan = init(THREE + " --gateway --relay");
    MachineSettings machine =
        MachineSettings.from(new MachineFolder(out.resolve("192.0.2.2"), Map.of()));
    CertificateFactory reader = CertificateFactory.getInstance("X.509");

    for (var service :
        Map.of(
                "gateway",
                machine.gateway().orElseThrow().app(),
                "relay",
                machine.relay().orElseThrow().app())
            .entrySet()) {
      String trusted = Files.readString(out.resolve(service.getKey() + "-ca.pem"));
      try (InputStream own =
          Files.newInputStream(service.getValue().listener().tls().orElseThrow().chain())) {
        var certificate = (X509Certificate) reader.generateCertificate(own);
        certificate.verify(
            reader
                .generateCertificate(new ByteArrayInputStream(trusted.getBytes(UTF_8)))
                .getPublicKey());
        assertThat(certificate.getSubjectAlternativeNames()).contains(List.of(7, "192.0.2.2"));
      }
      new NetworkDirectory(out).save(plan.withReplaced(plan.machine("192.0.2.2"), "192.0.2.2"));
      assertThat(out.resolve(service.getKey() + "-ca.pem")).hasContent(trusted);
    }
  }

  @Test
  void aRecreatedDirectoryHasTheSecretOfItsDatabaseBackups() throws IOException {
    NetworkPlan plan = init(THREE);
    Path folder = out.resolve("192.0.2.2");
    Supplier<BackupSecret> secret =
        () ->
            MachineSettings.from(new MachineFolder(folder, Map.of()))
                .database()
                .operations()
                .backup()
                .secret()
                .orElseThrow();
    BackupSecret first = secret.get();

    FileTree.remove(folder);
    new NetworkDirectory(out).save(plan.withReplaced(plan.machine("192.0.2.2"), "192.0.2.2"));

    assertThat(secret.get()).isEqualTo(first);
  }

  @Test
  void newKeysComeWithANewDirectoryForTheVoter() throws IOException {
    NetworkPlan plan = init(THREE);
    NetworkPlan next = plan.withReplaced(plan.machine("192.0.2.2"), "192.0.2.2");
    new NetworkDirectory(out).save(next);
    assertThat(Files.readAllLines(out.resolve("192.0.2.2/voter.env")))
        .contains(
            "RAFT_DIR=data/voter-2",
            "SECRET_KEY=" + next.machine("192.0.2.2").keys().voter().secretText());
  }

  @Test
  void aMachineWithoutAGatewayCanMoveData() {
    String _ = wcn("network init --host 127.0.0.1 --out %s", out).done();

    Commands.Result export =
        wcn(
            "server --dir %1$s/127.0.0.1 gateway export - --user nobody --config %1$s/client.json",
            out);

    assertThat(export.err()).contains("--user must be one of").doesNotContain("gateway.env");
  }
}
