package network.wcn.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.wcn.cli.ContractFixture;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.NodeEndpoint;
import org.junit.jupiter.api.Test;

class ViewPropagationTest {
  private final ContractFixture network = new ContractFixture();

  @Test
  void aNodeThatKeepsAnOlderViewIsNamed() {
    try (ProbedNode current = new ProbedNode(network::view);
        ProbedNode frozen = new ProbedNode(network::view)) {
      List<NodeEndpoint> nodes = List.of(current.endpoint(), frozen.endpoint());
      frozen.keepView();
      assertThat(ViewPropagation.await(network.view(), nodes, 1)).isEmpty();

      network.submit(0, new ContractCall.AddNodeOperator(network.entry(6)));

      assertThatThrownBy(() -> ViewPropagation.await(network.view(), nodes, 1))
          .hasMessageContaining(frozen.endpoint().peerId().toString())
          .hasMessageNotContaining(current.endpoint().peerId().toString());
    }
  }
}
