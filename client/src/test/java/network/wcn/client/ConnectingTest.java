package network.wcn.client;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.client.NodeFailure.Reason;
import network.wcn.client.OperationException.Kind;
import network.wcn.client.internal.NodeFailures;
import network.wcn.client.internal.Nodes;
import network.wcn.client.wiring.QuicTransports;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks over real QUIC how a client finds a node, and what it says when it cannot connect. */
@Timeout(120)
class ConnectingTest {
  private static final PeerId OTHER = SecretKey.random().peerId();

  /** A label this long cannot be put into a DNS query, so no name server is asked. */
  private static final String UNKNOWN = OTHER + "@" + "x".repeat(64) + ".invalid:3010";

  private final TestNode node = new TestNode(Api.COORDINATOR);

  @AfterEach
  void closeNode() {
    node.close();
  }

  private static void assertFails(WcnClientBuilder builder, Reason reason, String words) {
    OperationException failed = assertThrows(OperationException.class, builder::connect);
    assertEquals(Kind.NO_NODE, failed.kind());
    assertEquals(List.of(reason), failed.nodeFailures().stream().map(NodeFailure::reason).toList());
    assertTrue(failed.toString().contains(words), failed::toString);
  }

  @Test
  void anUnlistedClientIsToldWhichPeerIdToGetListed() {
    SecretKey unlisted = SecretKey.random();
    assertFails(
        node.builder().secretKey(unlisted).bootstrap(node.address()),
        Reason.CLIENT_NOT_LISTED,
        "an operator must authorize its peer ID " + unlisted.peerId());
  }

  @Test
  void aWrongPeerIdIsToldWithTheRightOne() {
    String[] parts = node.address().split("@", 2);
    String words = "wrong peer ID: the server is another peer, " + parts[0];
    WcnClientBuilder builder = node.builder().bootstrap(OTHER + "@" + parts[1]);

    assertFails(builder, Reason.WRONG_PEER_ID, words);
    assertFails(
        builder.clusterKey(new ClusterKey(Bytes.fromHex("01".repeat(32)))),
        Reason.WRONG_PEER_ID,
        words);
  }

  @Test
  void aPortWithAnotherServiceIsTold() {
    try (TestNode replica = new TestNode(Api.REPLICA)) {
      assertFails(
          replica.builder().bootstrap(replica.address()),
          Reason.WRONG_SERVICE,
          "not the primary port");
    }
  }

  @Test
  void aSilentPortIsUnreachable() throws IOException {
    try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      String address = OTHER + "@127.0.0.1:" + silent.getLocalPort();
      assertFails(
          node.builder().bootstrap(address).connectTimeout(Duration.ofMillis(200)),
          Reason.UNREACHABLE,
          address + ": no answer");
    }
  }

  @Test
  void aClosedPortIsUnreachable() {
    ClientNode dead = ClientNode.of(OTHER, "127.0.0.1", TestPorts.reserve());
    LinkSettings settings =
        new LinkSettings(
            Duration.ofMinutes(1), Duration.ofMillis(100), 1, Duration.ofMinutes(1), Priority.HIGH);
    try (RpcTransport transport = QuicTransports.open(SecretKey.random());
        RpcLink link = transport.dial(Nodes.coordinator(dead), settings)) {
      await().until(() -> link.lastFailure().isPresent());
      assertEquals(
          new NodeFailure(dead, Reason.UNREACHABLE, "nothing listens at that UDP port"),
          NodeFailures.of(dead, link.lastFailure(), Optional.empty()));
    }
  }

  @Test
  void hostNamesAreFollowedAndAnUnknownOneIsNotWaitedFor() {
    String named = node.address().replace("127.0.0.1", "localhost");
    try (WcnClient client = node.builder().bootstrap(UNKNOWN, named).connect()) {
      assertEquals(1, client.openLinkCount());
      assertTrue(client.dispatcher().openNodes().getFirst().address().isUnresolved());
      assertEquals(
          List.of(NodeFailures.unknownHost(ClientNode.parseUnresolved(UNKNOWN))),
          client.dispatcher().nodeFailures());
    }
    assertEquals(ClientNode.parse(node.address()), ClientNode.parse(named));
  }

  @Test
  void aRefusalEndsTheWaitBesideAnUnknownHost() {
    String named = node.address().replace("127.0.0.1", "localhost");
    WcnClientBuilder builder =
        node.builder().secretKey(SecretKey.random()).connectTimeout(Duration.ofDays(1));
    OperationException failed =
        assertThrows(OperationException.class, builder.bootstrap(named, UNKNOWN)::connect);
    assertEquals(
        List.of(Reason.CLIENT_NOT_LISTED, Reason.UNKNOWN_HOST),
        failed.nodeFailures().stream().map(NodeFailure::reason).toList());
  }

  @Test
  void anInterruptIsNotBlamedOnTheNodes() {
    FakeNodes nodes = new FakeNodes();
    nodes.dead.add(FakeNodes.node(1).address());
    WcnClientBuilder builder = node.builder().transport(nodes).bootstrap(FakeNodes.node(1));
    Thread.currentThread().interrupt();
    OperationException failed = assertThrows(OperationException.class, builder::connect);
    assertTrue(Thread.interrupted());
    assertEquals("interrupted while connecting", failed.getMessage());
  }

  @Test
  void anUnknownHostIsNamed() {
    assertFails(node.builder().bootstrap(UNKNOWN), Reason.UNKNOWN_HOST, UNKNOWN);
    assertThrows(IllegalArgumentException.class, () -> ClientNode.parse(UNKNOWN));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.1:3010",
        "10.0.0.256:3010",
        "[::1]:3010",
        ":3010",
        "a b:3010",
        "host",
        "host:",
        "host:0",
        "host:65536"
      })
  void aMalformedAddressIsRefusedBeforeAnyLookup(String address) {
    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class,
            () -> WcnClient.builder().bootstrap(OTHER + "@" + address));
    assertTrue(refused.toString().contains(address));
  }
}
