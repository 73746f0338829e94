package network.wcn.app.node.service.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.tck.cluster.FakeCluster;
import org.junit.jupiter.api.Test;

class DataMarkerTest {
  private static final OperatorId SELF = TestNetwork.operator(0);
  private static final Bytes FIRST = Bytes.utf8("first");
  private static final Bytes EDITED = Bytes.utf8("edited");

  private final FakeCluster cluster =
      new FakeCluster(
          new Genesis(
              TestNetwork.OWNER,
              new ContractSettings(4_096, 3, Bytes.empty()),
              IntStream.range(0, 5)
                  .mapToObj(slot -> new OperatorEntry(TestNetwork.operator(slot), FIRST))
                  .toList()),
          () -> 1);
  private final ClusterContract contract = cluster.connect(Optional.of(SELF));
  private ContractView nodesView = cluster.ledger().view();
  private boolean isComplete = true;
  private final DataMarker marker = new DataMarker(contract, () -> nodesView, () -> isComplete);

  private void follow() {
    nodesView = cluster.ledger().view();
    marker.follow(nodesView);
  }

  private Bytes dataAfterCheck() {
    follow();
    marker.check();
    return data();
  }

  private Bytes data() {
    return cluster.ledger().view().entryOf(SELF).orElseThrow().data();
  }

  private void editAsOwner() {
    cluster.apply(TestNetwork.OWNER, new ContractCall.UpdateNodeOperatorData(SELF, EDITED));
  }

  @Test
  void theMarkIsSentOnceWhenTheDatabaseIsComplete() {
    isComplete = false;
    assertThat(dataAfterCheck()).isEqualTo(FIRST);

    isComplete = true;

    assertThat(dataAfterCheck()).isEqualTo(FIRST.concat(DataMark.BYTES));
    assertThat(dataAfterCheck()).isEqualTo(FIRST.concat(DataMark.BYTES));
    assertThat(cluster.ledger().view().version()).isEqualTo(2);
  }

  @Test
  void aMarkThatAToolHasDroppedIsSetAgain() {
    var _ = dataAfterCheck();

    editAsOwner();

    assertThat(dataAfterCheck()).isEqualTo(EDITED.concat(DataMark.BYTES));
  }

  @Test
  void nothingIsSentAfterAMigration() {
    cluster.apply(
        TestNetwork.OWNER,
        new ContractCall.StartMigration(new KeyspaceSpec(SlotMask.of(List.of(0, 1, 2)), 0)));
    cluster.apply(TestNetwork.OWNER, new ContractCall.AbortMigration(1));

    assertThat(dataAfterCheck()).isEqualTo(FIRST);
  }

  @Test
  void anEditThatTheNodeHasNotSeenYetIsNotOverwritten() {
    follow();
    editAsOwner();

    marker.check();

    assertThat(data()).isEqualTo(EDITED);
  }

  @Test
  void anEditThatLandsJustBeforeTheMarkIsWrittenAgain() {
    Bytes marked = dataAfterCheck();
    // The chain orders the owner's transaction first, and ours second.
    editAsOwner();
    follow();
    cluster.apply(SELF, new ContractCall.UpdateNodeOperatorData(SELF, marked));

    assertThat(dataAfterCheck()).isEqualTo(EDITED.concat(DataMark.BYTES));
  }
}
