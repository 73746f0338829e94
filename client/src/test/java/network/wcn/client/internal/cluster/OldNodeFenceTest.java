package network.wcn.client.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.client.FakeNodes;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;

class OldNodeFenceTest {
  private final PeerId node = SecretKey.random().peerId();
  private boolean hasVerifiedNamespaces;
  private final OldNodeFence fence = new OldNodeFence(new FakeNodes(), () -> hasVerifiedNamespaces);

  private List<Api> refusedApis(PeerId peer) {
    fence.follow(NetworkReleases.NONE.finalizing(ReleaseFence.OWN), List.of(node));
    return Stream.of(Api.values())
        .filter(api -> fence.refusal(peer, api, Optional.empty()).isPresent())
        .toList();
  }

  @Test
  void anOldNodeOfTheViewIsNeitherCoordinatorNorReplica() {
    assertThat(refusedApis(node)).containsExactlyInAnyOrder(Api.COORDINATOR, Api.DIRECT);
    assertThat(refusedApis(SecretKey.random().peerId())).isEmpty();
  }

  @Test
  void oneNodesViewCannotCutOffAVerifiedNamespace() {
    hasVerifiedNamespaces = true;

    assertThat(refusedApis(node)).containsExactly(Api.COORDINATOR);
  }
}
