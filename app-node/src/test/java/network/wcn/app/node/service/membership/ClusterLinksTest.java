package network.wcn.app.node.service.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.app.base.input.Host;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.service.FakeLink;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.peers.PeerConnectionPolicy;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Test;

class ClusterLinksTest {
  private static final int OWN = 2;
  private static final Bytes REQUEST = Bytes.utf8("request");
  private static final LinkSettings SETTINGS =
      new LinkSettings(
          Duration.ofSeconds(1), Duration.ofSeconds(1), 10, Duration.ofSeconds(1), Priority.HIGH);

  /** Time stands still while it is the turn of each operator's first node. */
  private static final Ticker FIRST_TURN = () -> 0;

  private final TestNetwork network = new TestNetwork();
  private final FakeTransport transport = new FakeTransport();
  private final FakeLink database =
      new FakeLink(
          new LinkTarget(
              TestNetwork.peer(50, 0), InetSocketAddress.createUnresolved("db", 1), Api.DATABASE));
  private final ClusterLinks links = linksWith(new NodeAddresses(Optional.empty()));

  private ClusterLinks linksWith(NodeAddresses addresses) {
    return new ClusterLinks(
        new PeerConnectionPolicy(20),
        view -> view.ownSlot(TestNetwork.peer(OWN, 1), Optional.empty()),
        ClusterView::nodes,
        new OperatorLink(List.of(database), Duration.ofSeconds(1), FIRST_TURN),
        node -> addresses.primary(node, Api.REPLICA),
        transport,
        SETTINGS,
        FIRST_TURN);
  }

  private void follow() {
    links.onView(network.view(), Optional.empty());
  }

  private static LinkTarget target(int slot, int node) {
    NodeEndpoint endpoint = TestNetwork.node(slot, node);
    return new LinkTarget(
        endpoint.peerId(),
        new InetSocketAddress(endpoint.address().toString(), endpoint.primaryPort()),
        Api.REPLICA);
  }

  private List<String> ask(int slot) {
    List<String> replies = new ArrayList<>();
    links
        .operator(slot)
        .call(
            StorageMethod.DEL,
            REQUEST,
            TestNetwork.soon(),
            new OperatorLink.Listener() {
              @Override
              public void answered(Payload response) {
                replies.add(response.encoded().toUtf8());
              }

              @Override
              public void failed(ReplicaReply.Reason reason) {
                replies.add(reason.name());
              }
            });
    return replies;
  }

  @Test
  void everyNodeOfTheOtherOperatorsIsDialledAtItsPrimaryPort() {
    follow();

    assertEquals(8, transport.dialled().size());
    assertTrue(transport.linkTo(target(0, 0)).isPresent());
    assertTrue(transport.linkTo(target(4, 1)).isPresent());
    assertFalse(transport.linkTo(target(OWN, 0)).isPresent());
    assertEquals(OptionalInt.of(OWN), links.ownSlot());
  }

  @Test
  void ourOwnOperatorIsReachedThroughItsDatabaseAtOnce() {
    follow();
    List<String> replies = ask(OWN);

    FakeLink.Call call = database.calls().getFirst();
    assertEquals(REQUEST, call.request());
    call.answer(Bytes.utf8("done"));

    assertEquals(List.of("done"), replies);
  }

  @Test
  void anUnknownSlotIsUnreachable() {
    follow();

    assertFalse(links.operator(77).isReachable());
    assertEquals(List.of("UNREACHABLE"), ask(77));
  }

  @Test
  void anOperatorIsReachableThroughEitherNode() {
    follow();
    transport.linkTo(target(0, 0)).orElseThrow().setOpen(false);
    assertTrue(links.operator(0).isReachable());

    transport.linkTo(target(0, 1)).orElseThrow().setOpen(false);
    assertFalse(links.operator(0).isReachable());
    assertTrue(links.operator(1).isReachable());

    database.setOpen(false);
    assertFalse(links.operator(OWN).isReachable());
  }

  @Test
  void aNewViewKeepsGoodLinksAndClosesOldOnes() {
    follow();
    FakeLink kept = transport.linkTo(target(0, 0)).orElseThrow();
    FakeLink gone = transport.linkTo(target(4, 0)).orElseThrow();
    network.update(4, Bytes.utf8("unreadable"));

    follow();

    assertEquals(8, transport.dialled().size());
    assertFalse(kept.isClosed());
    assertTrue(gone.isClosed());
    assertFalse(links.operator(4).isReachable());
  }

  @Test
  void nodesListedAtOurPublicAddressAreDialledOnThisMachine() {
    Ipv4Address here = TestNetwork.node(0, 0).address();

    linksWith(new NodeAddresses(Optional.of(Host.parse(here.toString()))))
        .onView(network.view(), Optional.empty());

    assertEquals(
        2,
        transport.dialled().stream()
            .filter(link -> link.target().address().getAddress().isLoopbackAddress())
            .count());
  }

  @Test
  void closingClosesEveryLink() {
    follow();

    links.close();

    assertTrue(transport.dialled().stream().allMatch(FakeLink::isClosed));
  }
}
