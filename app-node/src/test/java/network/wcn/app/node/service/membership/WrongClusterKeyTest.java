package network.wcn.app.node.service.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.server.NodeServer;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestAdapters;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.status.NodeDoctor;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.port.time.Ticker;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OnChainData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a node with a wrong cluster key dials no other. Its transport sends nothing. */
class WrongClusterKeyTest {
  private static final SecretKey NODE = LocalNetwork.key(1);
  private static final ClusterKey WRONG = LocalNetwork.CLUSTER_KEY;

  private final TestNetwork network = new TestNetwork();
  private final FakeTransport transport = new FakeTransport();
  private final NodeSettings settings =
      NodeSettings.from(
          Map.ofEntries(
              Map.entry("SECRET_KEY", NODE.secretText()),
              Map.entry("PUBLIC_ADDRESS", TestNetwork.node(0, 0).address().toString()),
              Map.entry("PRIMARY_RPC_SERVER_PORT", "0"),
              Map.entry("SECONDARY_RPC_SERVER_PORT", "0"),
              Map.entry("METRICS_SERVER_PORT", "0"),
              Map.entry("DATABASE_RPC_SERVER_ADDRESS", "127.0.0.1"),
              Map.entry("DATABASE_PEER_ID", LocalNetwork.key(2).peerId().toString()),
              Map.entry("DATABASE_PRIMARY_RPC_SERVER_PORT", "4000"),
              Map.entry("DATABASE_SECONDARY_RPC_SERVER_PORT", "4001"),
              Map.entry("SMART_CONTRACT_ADDRESS", "0x" + "ab".repeat(20)),
              Map.entry("SMART_CONTRACT_ENCRYPTION_KEY", WRONG.secretText()),
              Map.entry("RPC_PROVIDER_URL", "http://127.0.0.1:9")));
  private final TestAdapters adapters =
      new TestAdapters(
          settings,
          () -> transport,
          () -> network.cluster().connect(Optional.empty()),
          new OnChainData(WRONG),
          new PrometheusMetrics(Ticker.system()),
          TestNetwork.CLOCK,
          Ticker.system());

  private Set<Api> dialled() {
    return transport.dialled().stream()
        .map(link -> link.target().api())
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeDoesNotStart(boolean isListed) {
    if (isListed) {
      network.replaceNode(0, NODE.peerId());
    }
    Lifecycle lifecycle = new Lifecycle(new Readiness(), Ticker.system());
    try {
      StartException failed =
          assertThrows(
              StartException.class,
              () -> new NodeServer(adapters).start(lifecycle, new Readiness()));

      assertTrue(failed.toString().contains("cluster key"), failed::toString);
      assertEquals(Set.of(), dialled());
    } finally {
      lifecycle.shutDown();
    }
  }

  @Test
  void theDoctorNamesTheKey() {
    network.replaceNode(0, NODE.peerId());
    Checkup checkup = new Checkup();

    new NodeDoctor(adapters).examine(checkup, true);

    assertEquals("cluster key", checkup.findings().getLast().requirement());
    assertEquals(Checkup.Verdict.FAIL, checkup.findings().getLast().verdict());
    assertEquals(Set.of(Api.DATABASE), dialled());
  }
}
