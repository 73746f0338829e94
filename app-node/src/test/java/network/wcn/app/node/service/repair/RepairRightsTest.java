package network.wcn.app.node.service.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairRange;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.repair.RepairRights;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;

class RepairRightsTest {
  private static final long NOW = 1_800_000_000L;

  private final ClusterView view = new TestNetwork().view();
  private final PeerId node = view.nodes(0).getFirst().peerId();

  private Optional<String> refusal(RepairRequest request, PeerId caller, int ownSlot) {
    return RepairRights.refusal(request, view, caller, ownSlot, false, _ -> true, NOW);
  }

  @Test
  void onlyAnotherReplicaOfAShardMayReadIt() {
    ShardSet shared =
        ShardSet.ALL.filter(
            shard -> view.primaryReplicas(shard).slots().containsAll(List.of(0, 1)));
    RepairRequest read =
        new RepairRequest.Read(
            new RepairRange(shared, Optional.empty(), Optional.empty()), List.of(0));

    assertThat(refusal(read, node, 1)).isEmpty();
    assertThat(refusal(read, node, 99)).isPresent();
    assertThat(refusal(read, SecretKey.random().peerId(), 1)).isPresent();
  }

  @Test
  void anotherOperatorCanChangeNothing() {
    assertThat(
            List.<RepairRequest>of(
                new RepairRequest.Store(List.of()),
                new RepairRequest.RepairNow(),
                new RepairRequest.CheckIn(1, true, 1, Optional.empty(), RepairProgress.NONE)))
        .allMatch(request -> refusal(request, node, 1).isPresent());
  }

  @Test
  void aSessionNeedsClocksThatAgreeAndAConnectionInBothDirections() {
    assertThat(refusal(new RepairRequest.Begin(NOW + 60), node, 1)).isEmpty();
    assertThat(refusal(new RepairRequest.Begin(NOW + 61), node, 1)).isPresent();
    assertThat(
            RepairRights.refusal(
                new RepairRequest.Begin(NOW), view, node, 1, false, _ -> false, NOW))
        .isPresent();
  }

  @Test
  void aNodeMayAcknowledgeOnlyTheMissedWritesOfItsOwnOperator() {
    assertThat(refusal(new RepairRequest.GetMissed(NOW, 0, 1), node, 1)).isEmpty();
    assertThat(refusal(new RepairRequest.GetMissed(NOW, 2, 1), node, 1)).isPresent();
  }
}
