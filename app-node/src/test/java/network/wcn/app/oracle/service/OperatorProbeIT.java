package network.wcn.app.oracle.service;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Extended
class OperatorProbeIT {
  @TempDir private Path directory;

  @Test
  void aBorrowedNodeIsNoCoordinatorOfItsBorrowerAndStaysOneOfItsLender() throws IOException {
    try (LocalNetwork network = new LocalNetwork(directory, 0, WallClock.system());
        RpcTransport transport = LocalNetwork.transport(LocalNetwork.CLIENT)) {
      ListedNodes sinceBefore = new ListedNodes(transport, Optional.empty(), Ticker.system());
      ListedNodes restarted = new ListedNodes(transport, Optional.empty(), Ticker.system());
      List<NodeEndpoint> lent = sinceBefore.of(network.view(), TestNetwork.operator(1));

      network.list(3, lent);

      ClusterView view = network.view();
      assertEquals(List.of(), sinceBefore.unlessBorrowed(view, view.operator(3).orElseThrow()));
      assertEquals(lent, sinceBefore.unlessBorrowed(view, view.operator(1).orElseThrow()));
      assertEquals(lent, restarted.unlessBorrowed(view, view.operator(1).orElseThrow()));
    }
  }

  @Test
  void anOperatorThatListsTheNodesOfAnotherIsNotUp() throws IOException, InterruptedException {
    Ticker ticker = Ticker.system();
    try (LocalNetwork network = new LocalNetwork(directory, 3, WallClock.system());
        RpcTransport transport = LocalNetwork.transport(LocalNetwork.nodeKey(0))) {
      network.list(3, network.view().nodes(1));
      ClusterView view = network.view();
      ListedNodes nodes = new ListedNodes(transport, Optional.empty(), ticker);
      await()
          .until(() -> {
            nodes.settleDisputes(view);
            return !nodes.of(view, TestNetwork.operator(1)).isEmpty();
          });

      try (OperatorProbe probe =
          new OperatorProbe(transport, nodes, Duration.ofSeconds(1), WallClock.system(), ticker)) {
        await()
            .until(() -> {
              Map<OperatorId, Long> up = probe.round(view);
              assertFalse(up.containsKey(TestNetwork.operator(3)));
              return up.containsKey(TestNetwork.operator(1));
            });
      }
    }
  }
}
