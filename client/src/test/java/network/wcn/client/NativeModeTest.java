package network.wcn.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;
import org.junit.jupiter.api.Test;

/** A key space and its parent finalize releases independently. */
class NativeModeTest {
  private static final ClusterKey CLUSTER_KEY = ClusterKey.parse("11".repeat(32));
  private static final OperatorId OPERATOR = OperatorId.parse("0x" + "a1".repeat(20));
  private static final Namespace NAMESPACE = new Namespace(OPERATOR, 1);
  private static final ClientNode NODE = FakeNodes.node(1);

  private final FakeNodes nodes = new FakeNodes();

  @Test
  void anIdleClientLearnsOfAFinalizationFromTheView() {
    showNetwork(NODE, CLUSTER_KEY, "0.8.0");
    nodes.tellsTime = false;

    try (WcnClient client = connect()) {
      assertThat(client.namespace(NAMESPACE).hasAtomicKeys()).isTrue();
    }
  }

  private WcnClient connect() {
    return WcnClient.builder()
        .secretKey(SecretKey.random())
        .transport(nodes)
        .clusterKey(CLUSTER_KEY)
        .bootstrap(NODE)
        .connect();
  }

  private void showNetwork(ClientNode node, ClusterKey key, String finalized) {
    NodeEndpoint endpoint =
        new NodeEndpoint(
            node.peer(),
            Ipv4Address.parse(node.address().getHostString()),
            Optional.empty(),
            3010,
            3011);
    Bytes data =
        new OperatorDataCodec(key)
            .encodeWithKeyCheck(
                new NodeOperator(OPERATOR, "operator", List.of(endpoint, endpoint), List.of()),
                4096);
    ContractSettings settings =
        ReleaseSettings.appliedTo(
            SettingsCodec.encode(NetworkSettings.DEFAULTS),
            NetworkReleases.NONE.finalizing(Release.parse(finalized)));
    KeyspaceSpec keyspace = new KeyspaceSpec(SlotMask.EMPTY, 0);
    nodes.ownViews.put(
        node.address(),
        new ContractView(
            OPERATOR,
            settings,
            List.of(Optional.of(new OperatorEntry(OPERATOR, data))),
            List.of(keyspace, keyspace),
            0,
            new ContractMigration(0, 0, 0, SlotMask.EMPTY),
            Optional.empty(),
            BigInteger.ONE));
  }
}
