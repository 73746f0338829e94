package network.wcn.app.node.service.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.membership.FakeTransport;
import network.wcn.domain.api.Api;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.metrics.Metrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OldPeerFenceTest {
  private final OldPeerFence fence = new OldPeerFence(new FakeTransport(), Metrics.none());

  private List<Api> refusedApis(Optional<Release> release) {
    return Stream.of(Api.values())
        .filter(api -> fence.refusal(TestNetwork.peer(1, 0), api, release).isPresent())
        .toList();
  }

  @Test
  void theAnnouncedReleaseIsThatOfTheBuild() {
    assertThat(BuildVersion.current().release().withoutPatch()).isEqualTo(ReleaseFence.OWN);
  }

  @Test
  void compatibleModeAdmitsTheReferenceButNoServerBeforeThePreviousRelease() {
    fence.follow(NetworkReleases.NONE);

    assertThat(refusedApis(Optional.empty())).isEmpty();
    assertThat(refusedApis(Optional.of(ReleaseFence.PREVIOUS))).isEmpty();
    assertThat(refusedApis(Optional.of(new Release(0, 7, 0))))
        .containsExactlyInAnyOrder(Api.REPLICA, Api.DATABASE);
  }

  @Tag("finalize-release")
  @Test
  void finalizingKeepsOutOldServersButNotOldClients() {
    fence.follow(NetworkReleases.NONE.finalizing(ReleaseFence.OWN));

    assertThat(refusedApis(Optional.empty())).containsExactlyInAnyOrder(Api.REPLICA, Api.DATABASE);
    assertThat(refusedApis(Optional.of(ReleaseFence.PREVIOUS)))
        .containsExactlyInAnyOrder(Api.REPLICA, Api.DATABASE);
    assertThat(refusedApis(Optional.of(ReleaseFence.OWN))).isEmpty();
  }
}
