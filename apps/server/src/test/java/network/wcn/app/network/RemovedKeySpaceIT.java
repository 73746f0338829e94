package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.Output;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.admin.KeySpaceRegistration;
import network.wcn.client.ClientConfig;
import network.wcn.client.WcnClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Takes a namespace back from a key space, on machines that are real processes. */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Timeout(600)
class RemovedKeySpaceIT {
  private static final Duration TTL = Duration.ofHours(1);

  @TempDir private Path net;
  @TempDir private Path europe;
  private MachineProcesses parent;
  private MachineProcesses child;

  @BeforeEach
  void startAndRegister() throws Exception {
    parent = new MachineProcesses(net, 3, "rocksdb");
    child = new MachineProcesses(europe, 1, "rocksdb");
    parent.start(parent.all());
    child.start(child.all());
    parent.awaitHealthy();
    child.awaitHealthy();
    String _ = register().done();
    Optional<String> _ = parent.client("set cart full");
  }

  @AfterEach
  void stop() {
    parent.close();
    child.close();
  }

  private Commands.Result register() {
    return wcn("network key-space add eu --client client --network %s --dir %s", europe, net);
  }

  @Test
  void aClientThatFollowsASuspendedNodeWritesToTheParentAfterTheRemoval() throws Exception {
    ClientConfig config = ClientConfig.read(net.resolve("client.json"));
    ClientConfig throughThird =
        new ClientConfig(
            List.of(config.nodes().get(2)),
            config.secretKey(),
            config.clusterKey(),
            config.namespace(),
            config.namespaceKey());
    try (WcnClient client = WcnClient.builder().config(throughThird).connect()) {
      assertThat(client.records().getString("cart")).contains("full");
      parent.suspend(3);

      String _ = wcn("network key-space remove eu --force --dir %s", net).done();

      await().ignoreExceptions().untilAsserted(() -> client.records().set("order", "paid", TTL));
    }
    assertThat(parent.client("get order"))
        .hasValueSatisfying(out -> assertThat(out).startsWith("paid"));
  }

  @Test
  void registeringAgainIsRefusedDuringTheRemovalAndWarnsOfOldRecordsAfterIt() {
    NetworkDirectory owner = new NetworkDirectory(net);
    Output output = new Output();
    CommandLine _ = new CommandLine(output.command());
    StringBuilder refusal = new StringBuilder();
    try (RunningNetwork network = RunningNetwork.connect(owner, owner.read(), _ -> {})) {
      new KeySpaceRegistration(
              network::view,
              edit -> KeySpaceRegistration.callFor(network.view(), edit).ifPresent(network::submit),
              _ -> refusal.append(register().err()),
              output)
          .remove("eu", /* isForced= */ true, () -> Optional.of(network.plan().clusterKey()));
    }
    assertThat(refusal).contains("eu is being removed");
    assertThat(parent.client("get cart")).isEmpty();

    assertThat(register().err()).contains("already has records of this namespace");
    assertThat(parent.client("get cart")).isPresent();
  }
}
