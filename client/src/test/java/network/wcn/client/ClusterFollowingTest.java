package network.wcn.client;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.ContractEvent;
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
import network.wcn.wire.identity.PeerAddresses;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ClusterStreamItem;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a client follows changes of the cluster's operators and nodes. */
@Timeout(120)
class ClusterFollowingTest {
  private static final ClusterKey KEY = ClusterKey.parse("22".repeat(32));
  private static final OperatorId ALICE = operator("a1");
  private static final OperatorId BOB = operator("b0");
  private static final OperatorId CAROL = operator("c0");

  private final FakeNodes network = new FakeNodes();

  private static OperatorId operator(String lastByte) {
    return OperatorId.parse("0x" + "00".repeat(19) + lastByte);
  }

  private WcnClientBuilder builder() {
    return WcnClient.builder()
        .bootstrap(ClientNode.of(peer(0), "10.0.0.1", 3010))
        .contractData(new TwoNodesEach())
        .transport(network);
  }

  @Tag("preferred-operators")
  @Test
  void onlyNodesOfOperatorsThatAreNotIgnoredAreAsked() {
    network.show(view(ALICE, BOB));
    try (WcnClient client = builder().ignore(BOB).connect()) {
      Records records = client.namespace(new Namespace(ALICE, 0));
      network.asked.clear();
      records.get(Bytes.utf8("key"));
      network.dead.add(address(ALICE, 1));
      records.get(Bytes.utf8("key"));
      assertEquals(Set.of(address(ALICE, 1), address(ALICE, 2)), network.asked.keySet());
    }
  }

  @Tag("preferred-operators")
  @Test
  void aPreferredOperatorIsAskedUntilItFails() {
    network.show(view(ALICE, BOB, CAROL));
    Set<InetSocketAddress> ofCarol = Set.of(address(CAROL, 1), address(CAROL, 2));
    try (WcnClient client = builder().prefer(CAROL).connect()) {
      Records records = client.namespace(new Namespace(ALICE, 0));
      network.asked.clear();
      records.get("key");
      assertThat(ofCarol).containsAll(network.asked.keySet());

      network.dead.addAll(ofCarol);

      assertEquals(Optional.empty(), records.get("key"));
    }
  }

  @Tag("cluster-api")
  @Test
  void operatorsThatJoinAreLinkedTo() {
    network.show(view(ALICE, BOB));
    try (WcnClient client = builder().connect()) {
      assertEquals(4, client.openLinkCount());
      network.show(view(ALICE, BOB, CAROL));
      OperatorEntry joined = new OperatorEntry(CAROL, Bytes.empty());
      network.announce(
          ClusterStreamItem.Event.of(
              new ContractEvent.NodeOperatorAdded(2, joined, BigInteger.TWO)));
      await().until(() -> client.openLinkCount() == 6);
    }
  }

  @Test
  void inALargeNetworkEachKeyGoesToAnOperatorThatHoldsIt() {
    List<Integer> slots = IntStream.range(0, 12).boxed().toList();
    List<OperatorId> operators =
        slots.stream().map(slot -> operator("%x0".formatted(slot))).toList();
    List<Optional<OperatorEntry>> entries =
        operators.stream().map(id -> Optional.of(new OperatorEntry(id, Bytes.empty()))).toList();
    network.show(view(entries, SlotMask.of(slots)));
    Keyspace keyspace = Keyspace.of(slots);
    try (WcnClient client = builder().connect()) {
      // The keyspace is computed after connecting.
      await().until(() -> !client.dispatcher().holders().of(Bytes.empty()).test(FakeNodes.node(1)));
      for (int number = 0; number < 50; number++) {
        Bytes key = Bytes.utf8("key " + number);
        network.asked.clear();

        client.namespace(new Namespace(ALICE, 0)).get(key);

        assertTrue(
            keyspace.replicas(ShardId.of(key)).slots().stream()
                .map(operators::get)
                .flatMap(holder -> Stream.of(address(holder, 1), address(holder, 2)))
                .anyMatch(network.asked::containsKey));
      }
    }
  }

  @Test
  void allBootstrapNodesAreAskedAtOnce() {
    network.show(view(ALICE, BOB));
    WcnClientBuilder builder = builder().connectTimeout(Duration.ofMinutes(1));
    for (int i = 2; i <= 7; i++) {
      builder.bootstrap(FakeNodes.node(i));
      network.silent.add(FakeNodes.node(i).address());
    }
    // The one node that works answers only while the client waits for all others.
    network.awaitedSilent = new CountDownLatch(6);

    try (WcnClient client = builder.connect()) {
      assertEquals(4, client.openLinkCount());
    }
  }

  @Tag("preferred-operators")
  @Test
  void theViewIsFollowedAtATrustedOperator() {
    network.show(view(ALICE, BOB));
    Set<InetSocketAddress> ofBob = Set.of(address(BOB, 1), address(BOB, 2));
    try (WcnClient client = builder().trust(BOB).connect()) {
      await().until(() -> network.viewSource.filter(ofBob::contains).isPresent());
      assertEquals(4, client.openLinkCount());
    }
  }

  private static void assertRefused(WcnClientBuilder builder, String cause) {
    OperationException failed = assertThrows(OperationException.class, builder::connect);
    assertEquals(OperationException.Kind.NO_NODE, failed.kind());
    assertTrue(failed.toString().contains(cause), failed::toString);
  }

  @Test
  void trustingNobodyOfTheNetworkOrIgnoringEverybodyIsRefused() {
    network.show(view(ALICE, BOB));

    assertRefused(builder().trust(CAROL), "none of the trusted operators");
    assertRefused(builder().ignore(ALICE, BOB), "ignored operator");
  }

  /** Returns a builder without a cluster key, whose bootstrap nodes are of Alice and Bob. */
  private WcnClientBuilder builderOfEncryptedView() {
    return builderOfEncryptedView(/* maxDataBytes= */ 0);
  }

  /** The operators' data has check values if they fit. */
  private WcnClientBuilder builderOfEncryptedView(int maxDataBytes) {
    List<Optional<OperatorEntry>> slots = new ArrayList<>();
    WcnClientBuilder builder = WcnClient.builder().secretKey(SecretKey.random()).transport(network);
    for (OperatorId id : List.of(ALICE, BOB)) {
      NodeOperator operator = new TwoNodesEach().operator(new OperatorEntry(id, Bytes.empty()));
      slots.add(
          Optional.of(
              new OperatorEntry(
                  id, new OperatorDataCodec(KEY).encodeWithKeyCheck(operator, maxDataBytes))));
      builder.bootstrap(
          new ClientNode(Optional.empty(), operator.nodes().getFirst().peerId(), address(id, 1)));
    }
    network.show(view(slots));
    return builder;
  }

  @Test
  void aWrongClusterKeyIsNamedAndNoAddressMadeFromItIsDialled() {
    ClusterKey wrong = ClusterKey.parse("11".repeat(32));

    assertRefused(
        builderOfEncryptedView(4096).clusterKey(wrong).directCalls(true), "cluster key is wrong");

    assertTrue(Set.of(address(ALICE, 1), address(BOB, 1)).containsAll(network.dialled));
    try (WcnClient client = builderOfEncryptedView().clusterKey(KEY).connect()) {
      assertEquals(4, client.openLinkCount());
    }
  }

  /** The right key and a wrong one look alike there, so both get the bootstrap node only. */
  @ParameterizedTest
  @ValueSource(strings = {"22", "11"})
  void aClientThatBootstrapsThroughAnInnerAddressConnectsAndDialsNothingElse(String keyByte) {
    List<Optional<OperatorEntry>> slots = new ArrayList<>();
    for (OperatorId id : List.of(ALICE, BOB)) {
      List<NodeEndpoint> nodes = new ArrayList<>();
      for (int number : List.of(lastByte(id) + 1, lastByte(id) + 2)) {
        Ipv4Address scattered = Ipv4Address.parse("20." + number + ".2.3");
        nodes.add(new NodeEndpoint(peer(number), scattered, Optional.empty(), 3010, 3011));
      }
      NodeOperator operator = new NodeOperator(id, "operator", nodes, List.of());
      slots.add(Optional.of(new OperatorEntry(id, new OperatorDataCodec(KEY).encode(operator))));
    }
    network.show(view(slots));
    InetSocketAddress inner = address(ALICE, 1);

    try (WcnClient client =
        WcnClient.builder()
            .secretKey(SecretKey.random())
            .transport(network)
            .clusterKey(ClusterKey.parse(keyByte.repeat(32)))
            .directCalls(true)
            .bootstrap(new ClientNode(Optional.empty(), peer(lastByte(ALICE) + 1), inner))
            .connect()) {
      assertEquals(Optional.empty(), client.namespace(new Namespace(ALICE, 0)).get("key"));
    }

    assertEquals(Set.of(inner), Set.copyOf(network.dialled));
  }

  @Test
  void aClientThatBootstrapsThroughAPrivateAddressUsesThoseOfThatOperatorAlone() {
    network.show(view(ALICE, BOB));
    InetSocketAddress first = PeerAddresses.parse("10.2.161.1", 3010);
    InetSocketAddress second = PeerAddresses.parse("10.2.161.2", 3010);

    try (WcnClient client =
        builder()
            .bootstrap(new ClientNode(Optional.empty(), peer(lastByte(ALICE) + 1), first))
            .connect()) {
      assertThat(client.dispatcher().openNodes())
          .map(ClientNode::address)
          .containsExactlyInAnyOrder(first, second, address(BOB, 1), address(BOB, 2));
    }
  }

  @Test
  void anOperatorIsIgnoredWithoutAClusterKeyToo() {
    try (WcnClient client = builderOfEncryptedView().ignore(ALICE).connect()) {
      assertEquals(
          List.of(address(BOB, 1)),
          client.dispatcher().openNodes().stream().map(ClientNode::address).toList());
    }
  }

  private static InetSocketAddress address(OperatorId operator, int node) {
    return PeerAddresses.parse("10.1." + lastByte(operator) + "." + node, 3010);
  }

  private static int lastByte(OperatorId operator) {
    return operator.address().at(19) & 0xff;
  }

  private static PeerId peer(int number) {
    byte[] publicKey = new byte[32];
    publicKey[0] = (byte) number;
    return PeerId.ofEd25519(Bytes.of(publicKey));
  }

  private static ContractView view(OperatorId... operators) {
    List<Optional<OperatorEntry>> slots = new ArrayList<>();
    for (OperatorId operator : operators) {
      slots.add(Optional.of(new OperatorEntry(operator, Bytes.empty())));
    }
    return view(slots);
  }

  private static ContractView view(List<Optional<OperatorEntry>> slots) {
    return view(slots, SlotMask.EMPTY);
  }

  private static ContractView view(List<Optional<OperatorEntry>> slots, SlotMask members) {
    KeyspaceSpec keyspace = new KeyspaceSpec(members, 0);
    return new ContractView(
        ALICE,
        SettingsCodec.encode(NetworkSettings.DEFAULTS),
        slots,
        List.of(keyspace, keyspace),
        0,
        new ContractMigration(0, 0, 0, SlotMask.EMPTY),
        Optional.empty(),
        BigInteger.valueOf(slots.size()));
  }

  /** Reads two nodes out of any operator's ID. */
  private static final class TwoNodesEach implements ContractDataReader {
    @Override
    public NodeOperator operator(OperatorEntry entry) {
      int letter = lastByte(entry.id());
      List<NodeEndpoint> nodes = new ArrayList<>();
      for (int i = 1; i <= 2; i++) {
        Ipv4Address ip = Ipv4Address.parse("10.1." + letter + "." + i);
        nodes.add(
            new NodeEndpoint(
                peer(letter + i),
                ip,
                Optional.of(Ipv4Address.parse("10.2." + letter + "." + i)),
                3010,
                3011));
      }
      return new NodeOperator(entry.id(), "operator", nodes, List.of());
    }

    @Override
    public NetworkSettings settings(ContractSettings settings) {
      throw new UnsupportedOperationException("clients do not read settings");
    }
  }
}
