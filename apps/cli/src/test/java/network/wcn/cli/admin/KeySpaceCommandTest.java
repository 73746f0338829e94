package network.wcn.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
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
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeySpaceRegistry;
import network.wcn.wire.onchain.KeySpaceSettings;
import org.junit.jupiter.api.Test;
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

  private void remove(Optional<ClusterKey> key, Consumer<Duration> pause) {
    Output output = new Output();
    CommandLine _ = new CommandLine(output.command());
    new KeySpaceRemoval(new KeySpaceEditor(network::view, this::edit, pause, output))
        .remove("eu", /* isForced= */ true, () -> key);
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

      remove(Optional.of(ContractFixture.KEY), _ -> assertThat(whenAsked).hasSize(2));

      assertThat(whenAsked).hasSize(2).containsOnly(REGISTERED.withoutAddress("eu"));
      assertThat(registry()).isEqualTo(KeySpaceRegistry.EMPTY);
    }
  }

  @Test
  void aRemovalGivesClientsTimeToLeaveEvenIfItCannotAskTheNodes() {
    edit(_ -> REGISTERED);
    Map<Duration, KeySpaceRegistry> waits = new HashMap<>();

    remove(Optional.empty(), wait -> waits.put(wait, registry()));

    assertThat(waits)
        .containsOnly(Map.entry(Duration.ofSeconds(20), REGISTERED.withoutAddress("eu")));
    assertThat(registry()).isEqualTo(KeySpaceRegistry.EMPTY);
  }

  @Test
  void aRemovalFailsIfTheKeySpaceIsRegisteredAgainMeanwhile() {
    edit(_ -> REGISTERED);

    assertThatThrownBy(() -> remove(Optional.empty(), _ -> edit(_ -> REGISTERED)))
        .hasMessageContaining("somebody else has changed the key spaces");
    assertThat(registry()).isEqualTo(REGISTERED);
  }
}
