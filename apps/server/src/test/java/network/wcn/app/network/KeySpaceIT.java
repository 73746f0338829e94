package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import network.wcn.app.base.command.Output;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.admin.KeySpaceEditor;
import network.wcn.cli.admin.KeySpaceRegistration;
import network.wcn.client.ClientConfig;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.draft.GatewayLeftovers;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.harness.Extended;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.onchain.KeySpaceSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Registers a network of three real machines as a key space of another. */
@Extended
@Timeout(600)
class KeySpaceIT {
  private static final Duration TTL = Duration.ofHours(1);

  @Tag("key-spaces")
  @Test
  void aConnectedClientMovesToTheKeySpaceAndTheParentRefusesItsNamespace(
      @TempDir Path net, @TempDir Path europe) throws Exception {
    try (LocalMachines parent = new LocalMachines(net, TestPorts.reserve(TestPorts.MAX_COUNT));
        LocalMachines keySpace =
            new LocalMachines(europe, TestPorts.reserve(TestPorts.MAX_COUNT))) {
      parent.start(1, 2, 3);
      keySpace.start(1, 2, 3);
      String _ = parent.network("status --wait").done();
      String _ = keySpace.network("status --wait").done();
      String _ = parent.network("grant proxy").done();
      ClientConfig config = ClientConfig.read(net.resolve("client.json"));
      String register = "key-space add eu --client client --network " + europe;
      assertThat(parent.network(register + "/missing").err()).contains("set --network to");

      try (WcnClient client = WcnClient.builder().config(config).directCalls(true).connect()) {
        Records records = client.records();
        records.set("old", "value", TTL);
        assertThat(parent.network(register).err()).contains("has records in this network");
        String _ = parent.network("backup " + net.resolve("all.wcn")).done();
        records.del("old");
        Bytes note = GatewayLeftovers.PREFIX.concat(Bytes.utf8("old"));
        records.set(GatewayLeftovers.PREFIX.concat(note), Bytes.utf8("copied"), TTL);

        assertThat(
                wcn(
                        "network restore %1$s/all.wcn --key-file %1$s/owner/owner.key --host 127.0.0.4 --out %1$s/again",
                        net)
                    .err())
            .contains("nodes of the old network are running");
        assertNoAddressWhileProvidersLag(net, config, europe);

        assertLaggingNodesRefuseReadsOnceThereIsAnAddress(net, config, europe, records);
        copyClientAsEarlierReleasesDid(europe, config.secretKey().peerId());
        parent.stop(3);
        keySpace.stop(1);
        var registration = parent.network(register);
        assertThat(registration.done()).startsWith("eu: ").doesNotContain("pending");
        assertThat(registration.err()).contains("1 of 3 nodes did not reply");

        assertThat(new NetworkDirectory(europe).read().namesWithAccess()).containsExactly("client");
        await().ignoreExceptions().untilAsserted(() -> records.set("cart", "full", TTL));
        assertThat(parent.client("client.json", "get cart").done()).startsWith("full");
        assertRefusedWithoutClusterKey(config);
        try (WcnClient gateway = WcnClient.connect(net.resolve("clients/proxy.json"))) {
          assertThat(gateway.namespace(config.namespaceKey().orElseThrow()).getString("cart"))
              .as("another client with the namespace's key, such as a gateway with users")
              .contains("full");
        }
        assertThat(parent.network("key-space remove eu").err()).contains("--force");
        assertThat(records.at(Bytes.utf8("lock")).setIfAbsent(Bytes.utf8("me"), TTL)).isPresent();
        assertTheKeySpaceFollowsTheParent(parent, net, europe, records);
      }
    }
  }

  private static void copyClientAsEarlierReleasesDid(Path child, PeerId peer) throws IOException {
    NetworkDirectory owner = new NetworkDirectory(child);
    try (RunningNetwork network = RunningNetwork.connect(owner, owner.read(), _ -> {})) {
      network.change(plan -> plan.withClient("copy", new Client(peer, Optional.empty(), false)));
      AccessCommands.listOnAllMachines(network, peer);
    }
  }

  private static void assertTheKeySpaceFollowsTheParent(
      LocalMachines parent, Path net, Path child, Records records) {
    String _ = parent.network("grant shop --share-with client").done();
    ClientConfig shop = ClientConfig.read(net.resolve("clients/shop.json"));
    try (WcnClient granted = WcnClient.builder().config(shop).connect()) {
      granted.records().set("order", "paid", TTL);

      assertThat(parent.network("revoke shop").err()).contains("1 of the nodes did not reply");

      assertThatThrownBy(() -> granted.records().get("cart"))
          .isInstanceOf(OperationException.class);
      assertThatThrownBy(() -> granted.records().set("order", "lost", TTL))
          .isInstanceOf(OperationException.class);
    }
    assertThat(records.getString("order")).contains("paid");

    ClientConfig own = ClientConfig.read(net.resolve("client.json"));
    ClientConfig target = ClientConfig.read(child.resolve("client.json"));
    ClientConfig ignoringTheParent =
        new ClientConfig(
            target.nodes(),
            own.secretKey(),
            target.clusterKey(),
            own.namespace(),
            own.namespaceKey());
    try (WcnClient outdated = WcnClient.builder().config(ignoringTheParent).connect()) {
      assertThat(outdated.records().getString("order")).contains("paid");

      String _ = parent.network("key-space remove eu --force").done();

      assertThatThrownBy(() -> outdated.records().set("order", "lost", TTL))
          .hasStackTraceContaining("does not list this namespace");
      parent.stopAll();
      await()
          .untilAsserted(() ->
              assertThatThrownBy(() -> outdated.records().get("order"))
                  .hasStackTraceContaining("cannot reach its parent"));
    }
  }

  private static void assertRefusedWithoutClusterKey(ClientConfig config) {
    ClientConfig withoutKey =
        new ClientConfig(
            config.nodes(),
            config.secretKey(),
            Optional.empty(),
            config.namespace(),
            config.namespaceKey());
    try (WcnClient client = WcnClient.builder().config(withoutKey).connect()) {
      assertThatThrownBy(() -> client.records().get("cart"))
          .hasMessageContaining("is in a registered key space");
    }
  }

  /**
   * Only the command's provider shows the address. Some clients could already write with it, and
   * others would not find it, so the command must not succeed.
   */
  private static void assertLaggingNodesRefuseReadsOnceThereIsAnAddress(
      Path net, ClientConfig client, Path child, Records records) {
    NetworkDirectory owner = new NetworkDirectory(net);
    ClientConfig target = ClientConfig.read(child.resolve("client.json"));
    Output output = new Output();
    CommandLine _ = new CommandLine(output.command());
    try (RunningNetwork parent = RunningNetwork.connect(owner, owner.read(), _ -> {})) {
      AtomicReference<ContractView> chain = new AtomicReference<>(parent.view());
      Consumer<UnaryOperator<KeySpaceRegistry>> editor =
          edit -> {
            ContractView view = parent.view();
            KeySpaceRegistry next = edit.apply(KeySpaceSettings.in(view.settings()));
            Optional<ContractCall> call = KeySpaceEditor.callFor(view, edit);
            if (next.entries().getFirst().isPending()) {
              call.ifPresent(parent::submit);
              chain.set(parent.view());
            } else {
              chain.set(viewAfter(view, call.orElseThrow()));
            }
          };
      KeySpaceRegistration registration =
          new KeySpaceRegistration(new KeySpaceEditor(chain::get, editor, output));

      assertThatThrownBy(() ->
              registration.add(
                  "eu", client, target.nodes(), target.clusterKey().orElseThrow(), _ -> {}))
          .hasMessageContaining("these nodes have not seen the change");
      assertThat(KeySpaceSettings.in(chain.get().settings()).entries())
          .singleElement()
          .matches(entry -> !entry.isPending());
    }
    assertThatThrownBy(() -> records.get("cart")).hasMessageContaining("key space");
  }

  private static ContractView viewAfter(ContractView view, ContractCall call) {
    LedgerOutcome outcome =
        Ledger.showing(view).apply(view.owner(), call, /* blockTimeSeconds= */ 0);
    return ((LedgerOutcome.Changed) outcome).next().view();
  }

  /** The chain accepts each change, but neither the command nor the nodes see it yet. */
  private static void assertNoAddressWhileProvidersLag(Path net, ClientConfig client, Path child) {
    NetworkDirectory owner = new NetworkDirectory(net);
    ClientConfig target = ClientConfig.read(child.resolve("client.json"));
    AtomicReference<KeySpaceRegistry> chain = new AtomicReference<>(KeySpaceRegistry.EMPTY);
    Output output = new Output();
    CommandLine _ = new CommandLine(output.command());
    try (RunningNetwork parent = RunningNetwork.connect(owner, owner.read(), _ -> {})) {
      KeySpaceRegistration registration =
          new KeySpaceRegistration(new KeySpaceEditor(parent::view, chain::updateAndGet, output));

      assertThatThrownBy(() ->
              registration.add(
                  "eu", client, target.nodes(), target.clusterKey().orElseThrow(), _ -> {}))
          .hasMessageContaining("repeat this command");
    }
    assertThat(chain.get().entries()).singleElement().matches(KeySpaceRegistry.Entry::isPending);
  }
}
