package network.wcn.app.node.service.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.membership.FakeTransport;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.metrics.Metrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OldPeerFenceTest {
  private static final PeerId PEER = TestNetwork.peer(1, 0);

  private final List<Runnable> inquiries = new ArrayList<>();
  private Optional<Boolean> reply = Optional.empty();
  private long nowNanos;
  private final OldPeerFence fence =
      new OldPeerFence(
          TestNetwork.peer(0, 0),
          new FakeTransport(),
          (_, _) -> reply,
          inquiries::add,
          () -> nowNanos,
          Metrics.none());

  private boolean admitsUnannounced(Api api) {
    return fence.refusal(PEER, api, Optional.empty()).isEmpty();
  }

  private void answerInquiry(Optional<Boolean> isNewEnough) {
    reply = isNewEnough;
    inquiries.removeFirst().run();
    nowNanos += Duration.ofMinutes(1).toNanos();
  }

  @Test
  void theAnnouncedReleaseIsThatOfTheBuild() {
    assertThat(BuildVersion.current().release().withoutPatch()).isEqualTo(ReleaseFence.OWN);
  }

  @Tag("finalize-release")
  @Test
  void finalizingKeepsOutOldServersButNotOldClients() {
    assertThat(Api.values()).allMatch(this::admitsUnannounced);

    fence.follow(NetworkReleases.NONE.finalizing(ReleaseFence.OWN));

    assertThat(Stream.of(Api.values()).filter(api -> !admitsUnannounced(api)))
        .containsExactlyInAnyOrder(Api.REPLICA, Api.DATABASE);
    assertThat(fence.refusal(PEER, Api.REPLICA, Optional.of(ReleaseFence.OWN))).isEmpty();
    assertThat(inquiries).isEmpty();
  }

  @Test
  void anUndecidedPeerIsAdmittedOnlyWhileItsLatestReplySaysSo() {
    fence.follow(NetworkReleases.NONE.finalizing(ReleaseFence.LAST_UNANNOUNCED));
    assertThat(admitsUnannounced(Api.REPLICA)).isFalse();

    answerInquiry(Optional.empty());
    assertThat(admitsUnannounced(Api.REPLICA)).isFalse();
    answerInquiry(Optional.of(true));
    assertThat(admitsUnannounced(Api.REPLICA)).isTrue();
    answerInquiry(Optional.empty());
    assertThat(admitsUnannounced(Api.REPLICA)).isTrue();
    answerInquiry(Optional.of(false));
    assertThat(admitsUnannounced(Api.REPLICA)).isFalse();
  }
}
