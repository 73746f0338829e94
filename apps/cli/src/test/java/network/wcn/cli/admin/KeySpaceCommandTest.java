package network.wcn.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.ContractFixture;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeySpaceRegistry;
import network.wcn.wire.onchain.KeySpaceSettings;
import org.junit.jupiter.api.Test;

class KeySpaceCommandTest {
  private static final int OWNER = 0;

  private final ContractFixture network = new ContractFixture();

  private KeySpaceRegistry registry() {
    return KeySpaceSettings.in(network.view().settings());
  }

  @Test
  void anInterruptedRemovalRefusesReadsAndStillNeedsForce() {
    KeySpaceRegistry interrupted =
        KeySpaceRegistry.EMPTY
            .withPending("eu", Namespace.SHARED)
            .withAddress("eu", Namespace.SHARED, Bytes.utf8("sealed"))
            .withoutAddress("eu");
    network.submit(
        OWNER, KeySpaceRegistration.callFor(network.view(), _ -> interrupted).orElseThrow());

    int status = network.as(OWNER, "admin", "key-space", "remove", "eu", "--yes");

    assertThat(status).isNotEqualTo(ExitStatus.DONE);
    assertThat(network.err()).contains("--force");
    assertThat(registry().refusalOf(Namespace.SHARED, /* isRead= */ true)).isPresent();
  }

  @Test
  void aRemovalStaysPendingWhileANodeHandsOutTheAddress() {
    KeySpaceRegistry pending = KeySpaceRegistry.EMPTY.withPending("eu", Namespace.SHARED);
    KeySpaceRegistry registered = pending.withAddress("eu", Namespace.SHARED, Bytes.utf8("sealed"));
    network.submit(
        OWNER, KeySpaceRegistration.callFor(network.view(), _ -> registered).orElseThrow());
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

      int status = network.as(OWNER, "admin", "key-space", "remove", "eu", "--force", "--yes");

      assertThat(status).as(network.err()).isEqualTo(ExitStatus.DONE);
      assertThat(whenAsked).hasSize(2).containsOnly(registered.withoutAddress("eu"));
      assertThat(registry()).isEqualTo(KeySpaceRegistry.EMPTY);
    }
  }
}
