package network.wcn.app.oracle.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.tck.cluster.FakeCluster;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;

/** The view of a cluster of five operators, whose nodes do not run. */
final class TestCluster {
  static final OperatorId OWNER = operator(200);

  static final ClusterKey KEY = new ClusterKey(Bytes.fromHex("05".repeat(32)));

  private TestCluster() {}

  static OperatorId operator(int slot) {
    return new OperatorId(Bytes.fromHex("%02x".formatted(slot + 1).repeat(20)));
  }

  static ClusterView view() {
    return view(slot -> List.of(node(slot, 0), node(slot, 1)));
  }

  static ClusterView view(IntFunction<List<NodeEndpoint>> nodesOfSlot) {
    List<OperatorEntry> operators =
        IntStream.range(0, 5).mapToObj(slot -> entry(slot, nodesOfSlot.apply(slot))).toList();
    return viewOf(operators);
  }

  private static ClusterView viewOf(List<OperatorEntry> operators) {
    var genesis = new Genesis(OWNER, SettingsCodec.encode(NetworkSettings.DEFAULTS), operators);
    return new ClusterViewReader(new OnChainData(KEY))
        .read(new FakeCluster(genesis, () -> 0).ledger().view())
        .orElseThrow();
  }

  /** Returns a view in which the first slots hold the operators that grant these namespaces. */
  static ClusterView granting(PeerId client, List<Namespace> namespaces) {
    List<OperatorEntry> operators =
        view().contract().operatorSlots().stream()
            .flatMap(Optional::stream)
            .collect(Collectors.toCollection(ArrayList::new));
    for (int slot = 0; slot < namespaces.size(); slot++) {
      Namespace granted = namespaces.get(slot);
      var operator =
          new NodeOperator(
              granted.operator(),
              "granter",
              List.of(node(slot, 0), node(slot, 1)),
              List.of(AuthorizedClient.of(client, granted.index())));
      operators.set(
          slot, new OperatorEntry(operator.id(), new OperatorDataCodec(KEY).encode(operator)));
    }
    return viewOf(operators);
  }

  private static NodeEndpoint node(int slot, int node) {
    PeerId peer = PeerId.ofEd25519(Bytes.fromHex("%02x%02x".formatted(slot, node).repeat(16)));
    return new NodeEndpoint(peer, Ipv4Address.parse("127.0.0.1"), Optional.empty(), 1, 2);
  }

  private static OperatorEntry entry(int slot, List<NodeEndpoint> nodes) {
    var operator = new NodeOperator(operator(slot), "operator " + slot, nodes, List.of());
    return new OperatorEntry(operator.id(), new OperatorDataCodec(KEY).encode(operator));
  }
}
