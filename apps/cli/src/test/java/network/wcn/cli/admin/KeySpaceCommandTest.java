package network.wcn.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.Output;
import network.wcn.cli.ContractFixture;
import network.wcn.domain.Bytes;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.ReleaseSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class KeySpaceCommandTest {
  private static final int OWNER = 0;
  private static final KeySpaceRegistry REGISTERED =
      new KeySpaceRegistry(
          List.of(new KeySpaceRegistry.Entry("eu", Namespace.SHARED, Bytes.utf8("sealed"))));

  private final ContractFixture network = new ContractFixture();

  private KeySpaceRegistry registry() {
    return KeySpaceSettings.in(network.view().settings());
  }

  private void edit(UnaryOperator<KeySpaceRegistry> edit) {
    KeySpaceEditor.callFor(network.view(), edit).ifPresent(call -> network.submit(OWNER, call));
  }

  private KeySpaceEditor editor(Consumer<Duration> pause) {
    Output output = new Output();
    CommandLine _ = new CommandLine(output.command());
    return new KeySpaceEditor(network::view, this::edit, pause, output);
  }

  private void remove(Consumer<Duration> pause) {
    new KeySpaceRemoval(editor(pause))
        .remove("eu", /* isForced= */ true, () -> ContractFixture.KEY);
  }

  @Test
  void anInterruptedRemovalRefusesReadsAndStillNeedsForce() {
    edit(_ -> REGISTERED.withoutAddress("eu"));

    int status = network.as(OWNER, "admin", "key-space", "remove", "eu", "--yes");

    assertThat(status).isNotEqualTo(ExitStatus.DONE);
    assertThat(network.err()).contains("--force");
    assertThat(registry().refusalOf(Namespace.SHARED, /* isRead= */ true)).isPresent();
  }

  @Test
  void aRemovalStaysPendingWhileANodeHandsOutTheAddress() {
    edit(_ -> REGISTERED);
    ContractView outdated = network.view();
    List<KeySpaceRegistry> whenAsked = new CopyOnWriteArrayList<>();
    try (ProbedNode current = new ProbedNode(network::view);
        ProbedNode lagging =
            new ProbedNode(() -> {
              whenAsked.add(registry());
              return whenAsked.size() == 1 ? outdated : network.view();
            })) {
      for (int number = 1; number <= 5; number++) {
        ProbedNode second = number == 5 ? lagging : current;
        network.update(
            network.readable(number).withNodes(List.of(current.endpoint(), second.endpoint())));
      }

      remove(_ -> assertThat(whenAsked).hasSize(2));

      assertThat(whenAsked).hasSize(2).containsOnly(REGISTERED.withoutAddress("eu"));
      assertThat(registry()).isEqualTo(KeySpaceRegistry.EMPTY);
    }
  }

  /** Makes the operators unreadable, so that no node has to be asked. */
  private void unlistNodes() {
    network.view().operatorSlots().stream()
        .flatMap(Optional::stream)
        .forEach(entry ->
            network.submit(
                OWNER, new ContractCall.UpdateNodeOperatorData(entry.id(), Bytes.of((byte) 0xff))));
  }

  @Test
  void aRemovalStaysPendingUntilTheKeySpacesLeasesHaveEnded() {
    edit(_ -> REGISTERED);
    Map<Duration, KeySpaceRegistry> waits = new HashMap<>();
    unlistNodes();

    remove(wait -> waits.put(wait, registry()));

    assertThat(waits)
        .containsOnly(Map.entry(Duration.ofSeconds(25), REGISTERED.withoutAddress("eu")));
    assertThat(registry()).isEqualTo(KeySpaceRegistry.EMPTY);
  }

  @Test
  void aGrantWaitsForALeaseOnlyIfItsNamespaceIsInAKeySpace() {
    edit(_ -> REGISTERED);
    unlistNodes();
    List<Duration> waits = new ArrayList<>();

    editor(waits::add)
        .awaitGrant(Namespace.ofKey(SecretKey.random().publicKey()), ContractFixture.KEY);
    assertThat(waits).isEmpty();

    editor(waits::add).awaitGrant(Namespace.SHARED, ContractFixture.KEY);
    assertThat(waits).containsExactly(KeySpaceRegistry.LEASE);
  }

  @Test
  void aGrantFailsWhileAKeySpaceOfAnEarlierReleaseIgnoresIt() {
    Bytes address = new KeySpaceAddress(ContractFixture.KEY, List.of()).seal(ContractFixture.KEY);
    edit(_ -> REGISTERED.withAddress("eu", Namespace.SHARED, address));

    assertThatThrownBy(() -> editor(_ -> {}).awaitGrant(Namespace.SHARED, ContractFixture.KEY))
        .hasMessageContaining("admits no new client");
  }

  @Test
  void aRevocationFailsWhileAKeySpaceOfAnEarlierReleaseIgnoresIt() {
    Bytes address = new KeySpaceAddress(ContractFixture.KEY, List.of()).seal(ContractFixture.KEY);
    edit(_ -> REGISTERED.withAddress("eu", Namespace.SHARED, address));
    unlistNodes();

    assertThatThrownBy(() -> editor(_ -> {}).awaitRevocation(ContractFixture.KEY))
        .hasMessageContaining("can still use the key space eu");
  }

  @Test
  void aRevocationFailsWhileOneNodeIsSilent() {
    NodeEndpoint silent;
    try (ProbedNode stopped = new ProbedNode(network::view)) {
      silent = stopped.endpoint();
    }
    try (ProbedNode current = new ProbedNode(network::view)) {
      for (int number = 1; number <= 5; number++) {
        NodeEndpoint second = number == 5 ? silent : current.endpoint();
        network.update(network.readable(number).withNodes(List.of(current.endpoint(), second)));
      }

      assertThatThrownBy(() -> editor(_ -> {}).awaitRevocation(ContractFixture.KEY))
          .hasMessageContaining("1 of the nodes did not reply");
    }
  }

  @Test
  void releasingANamespaceOfNoParentFails() {
    assertThat(
            network.as(
                OWNER, "admin", "key-space", "release", Namespace.SHARED.toString(), "--yes"))
        .isEqualTo(ExitStatus.FAILED);
    assertThat(network.err()).contains("is not stored for a parent");
  }

  @Test
  void aNamespaceIsClosedOnlyOnceEveryNodeIsUpgraded() {
    try (ProbedNode node = new ProbedNode(network::view)) {
      List<NodeOperator> operators =
          List.of(network.readable(1).withNodes(List.of(node.endpoint())));
      node.upgradeTo(new Release(0, 8, 0));

      assertThatThrownBy(() -> editor(_ -> {}).requireClosedNamespaces(operators))
          .hasMessageContaining("other clients can use its namespace key");

      node.upgradeTo(ReleaseFence.OWN);
      editor(_ -> {}).requireClosedNamespaces(operators);
    }
  }

  @Test
  void aFinalizedReleaseClosesANamespaceWhateverANodeRuns() {
    NetworkReleases finalized = NetworkReleases.NONE.finalizing(ReleaseFence.OWN);
    network.submit(
        OWNER,
        new ContractCall.UpdateSettings(
            ReleaseSettings.appliedTo(network.view().settings(), finalized)));
    try (ProbedNode node = new ProbedNode(network::view)) {
      node.upgradeTo(new Release(0, 8, 0));

      editor(_ -> {})
          .requireClosedNamespaces(
              List.of(network.readable(1).withNodes(List.of(node.endpoint()))));
    }
  }

  @Test
  void aKeySpaceOfAnEarlierReleaseIsRemovedOnlyOnceItIsStopped() {
    unlistNodes();
    try (ProbedNode child = new ProbedNode(network::view)) {
      Bytes address =
          new KeySpaceAddress(ContractFixture.KEY, List.of(KnownView.nameOf(child.endpoint())))
              .seal(ContractFixture.KEY);
      edit(_ -> REGISTERED.withAddress("eu", Namespace.SHARED, address));

      assertThatThrownBy(() -> remove(_ -> {})).hasMessageContaining("keep acknowledging writes");
      assertThat(registry().entries()).singleElement().matches(entry -> !entry.isPending());
    }

    remove(_ -> {});

    assertThat(registry()).isEqualTo(KeySpaceRegistry.EMPTY);
  }

  @Test
  void aRestoreDoesNotHideThatAKeySpaceIgnoresItsParent() {
    unlistNodes();
    try (ProbedNode child = new ProbedNode(network::view)) {
      Bytes address =
          new KeySpaceAddress(ContractFixture.KEY, List.of(KnownView.nameOf(child.endpoint())))
              .seal(ContractFixture.KEY);
      edit(_ -> REGISTERED.withAddress("eu", Namespace.SHARED, address).restored().restored());

      assertThatThrownBy(() -> editor(_ -> {}).awaitRevocation(ContractFixture.KEY))
          .hasMessageContaining("can still use the key space eu");
      assertThatThrownBy(() -> remove(_ -> {})).hasMessageContaining("keep acknowledging writes");
    }
  }

  @Test
  void aRevocationFailsWhileARestoreKnowsOnlyTheNameOfAKeySpace() {
    edit(old -> old.withPending("eu", Namespace.SHARED).withoutReads(Namespace.SHARED).restored());
    unlistNodes();

    assertThatThrownBy(() -> editor(_ -> {}).awaitRevocation(ContractFixture.KEY))
        .hasMessageContaining("may still use the key space eu");
  }

  @Test
  void aChildAcceptsANamespaceOfOneParentAtATime(@TempDir Path directory) throws IOException {
    String accept =
        "admin key-space accept eu --yes --namespace " + Namespace.SHARED + " --network ";
    String first = accept + parentFile(directory, "11");
    String second = accept + parentFile(directory, "22");
    assertThat(network.as(OWNER, first.split(" "))).isNotEqualTo(ExitStatus.DONE);
    assertThat(network.err()).contains("finalize its release first");
    NetworkReleases finalized = NetworkReleases.NONE.finalizing(ReleaseFence.OWN);
    network.submit(
        OWNER,
        new ContractCall.UpdateSettings(
            ReleaseSettings.appliedTo(network.view().settings(), finalized)));

    assertThat(network.as(OWNER, first.split(" "))).isEqualTo(ExitStatus.DONE);

    assertThat(network.as(OWNER, second.split(" "))).isNotEqualTo(ExitStatus.DONE);
    assertThat(network.err()).contains("for another network");
    assertThat(
            network.as(
                OWNER, "admin", "key-space", "release", Namespace.SHARED.toString(), "--yes"))
        .isEqualTo(ExitStatus.DONE);
    assertThat(network.as(OWNER, second.split(" "))).isEqualTo(ExitStatus.DONE);
  }

  private static Path parentFile(Path directory, String keyByte) throws IOException {
    SecretKey key = SecretKey.random();
    return Files.writeString(
        directory.resolve(keyByte + ".json"),
        "{\"format\": 1, \"nodes\": [\"%s@127.0.0.1:1\"], \"secret_key\": \"%s\", \"cluster_key\": \"%s\"}"
            .formatted(key.peerId(), key.secretText(), keyByte.repeat(32)));
  }

  @Test
  void aRemovalFailsIfTheKeySpaceIsRegisteredAgainMeanwhile() {
    edit(_ -> REGISTERED);

    unlistNodes();
    assertThatThrownBy(() -> remove(_ -> edit(_ -> REGISTERED)))
        .hasMessageContaining("somebody else has changed the key spaces");
    assertThat(registry()).isEqualTo(REGISTERED);
  }
}
