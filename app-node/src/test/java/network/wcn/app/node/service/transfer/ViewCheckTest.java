package network.wcn.app.node.service.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.transfer.ViewEvidence;
import network.wcn.tck.cluster.FakeCluster;
import network.wcn.tck.cluster.FakeClusterContract;
import network.wcn.wire.onchain.SettingsCodec;
import org.junit.jupiter.api.Test;

class ViewCheckTest {
  private final List<OperatorEntry> operators =
      IntStream.range(0, 5)
          .mapToObj(slot -> new OperatorEntry(TestNetwork.operator(slot), Bytes.utf8("data")))
          .toList();
  private final FakeClusterContract contract =
      new FakeCluster(
              new Genesis(
                  TestNetwork.OWNER, SettingsCodec.encode(NetworkSettings.DEFAULTS), operators),
              () -> 0)
          .connect(Optional.empty());
  private final ContractView view = contract.view();
  private final List<ContractView> others = Collections.nCopies(4, view);
  private final ViewCheck check = new ViewCheck(contract, () -> others);

  @Test
  void aChainWithoutARecentBlockStillShowsItsFinalView() {
    contract.failNext(1); // On such a chain, only version() fails.

    assertThat(check.gather()).isEqualTo(new ViewEvidence.FromOperators(others, Optional.of(view)));
  }

  @Test
  void operatorsCannotMakeAViewFinal() {
    contract.partition();

    assertThat(check.gather().safe()).isEmpty();
  }
}
