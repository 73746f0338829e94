package network.wcn.app.node.service.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.app.node.rpc.FakeRpcNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.release.Release;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.cluster.FakeClusterContract;
import network.wcn.tck.rpc.RecordedCall;
import network.wcn.tck.rpc.RecordedOutcome;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.json.ClusterStreamItem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClusterServiceTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final PeerId SERVER = TestNetwork.peer(0, 0);
  private static final PeerId ANYONE = TestNetwork.peer(77, 7);

  private final TestNetwork network = new TestNetwork();
  private final FakeClusterContract contract = network.cluster().connect(Optional.empty());
  private final ClusterTracker tracker =
      new ClusterTracker(
          contract,
          network.reader(),
          _ -> List.of(),
          Duration.ofDays(1),
          Ticker.system(),
          Metrics.none());
  private final ClusterService service =
      new ClusterService(
          tracker,
          TestNetwork.access()::isClient,
          new NodeFeatures(new Release(0, 7, 0), OperatorLink.NOBODY));
  private final FakeRpcNetwork rpc = new FakeRpcNetwork();
  private RpcLink link;

  @BeforeEach
  void connect() {
    tracker.start();
    RpcServer server =
        rpc.transport(SERVER)
            .serve(
                new ServerSettings("primary", 0, TIMEOUT, 10, 10, 10, 10, TIMEOUT, Priority.HIGH),
                List.of(service));
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    link =
        rpc.transport(ANYONE)
            .dial(
                new LinkTarget(SERVER, address, Api.CLUSTER),
                new LinkSettings(TIMEOUT, TIMEOUT, 10, TIMEOUT, Priority.HIGH));
  }

  @AfterEach
  void close() {
    service.close();
    tracker.close();
  }

  private Deadline soon() {
    return Deadline.after(Ticker.system(), TIMEOUT);
  }

  private FrameStream subscribe() {
    FrameStream frames = link.open(ClusterMethod.GET_EVENT_STREAM, soon());
    frames.finish();
    assertEquals(ClusterStreamItem.Ack.OK, next(frames));
    return frames;
  }

  private static ApiResult<ContractEvent> nextEvent(FrameStream frames) {
    return assertInstanceOf(ClusterStreamItem.Event.class, next(frames)).result();
  }

  private static ClusterStreamItem next(FrameStream frames) {
    return ClusterJson.STREAM_ITEM.decode(frames.receive().orElseThrow());
  }

  private Bytes viewFor(PeerId peer) {
    RecordedCall call =
        new RecordedCall(
            peer, ClusterMethod.GET_CLUSTER_VIEW, ClusterJson.VIEW_REQUEST.encode(""), soon());
    service.serve(call);
    return call.outcome().answer();
  }

  @Test
  void aViewIsEncodedOnceForAllWhoAsk() {
    assertSame(viewFor(ANYONE), viewFor(TestNetwork.peer(78, 0)));
  }

  @Test
  void aNodeTellsThatItKnowsPlacement() {
    RecordedOutcome heard = new RecordedOutcome();

    link.call(ClusterMethod.GET_FEATURES, Bytes.utf8("null"), soon(), heard);

    // Without the status of its database, it cannot tell that the copies are settled.
    assertEquals("[\"placement\",\"unsettled\"]", heard.answer().toUtf8());
  }

  @Tag("cluster-api")
  @Test
  void anyoneMayAskForTheView() {
    RecordedOutcome heard = new RecordedOutcome();
    link.call(ClusterMethod.GET_CLUSTER_VIEW, ClusterJson.VIEW_REQUEST.encode(""), soon(), heard);

    ContractView view =
        switch (ClusterJson.VIEW.decode(heard.answer())) {
          case ApiResult.Ok<ContractView>(ContractView told) -> told;
          case ApiResult.Err<ContractView>(var error) -> throw new AssertionError(error);
        };
    assertEquals(tracker.view().contract().operatorSlots(), view.operatorSlots());
  }

  @Test
  void aRequestThatIsNoneHasNoAnswer() {
    RecordedOutcome heard = new RecordedOutcome();
    link.call(ClusterMethod.GET_CLUSTER_VIEW, Bytes.utf8("{}"), soon(), heard);

    heard.fault();
  }

  /** Reading one of 8 MiB would hold up all calls for 50 ms. */
  @Test
  void aLongRequestIsNotRead() {
    RecordedOutcome heard = new RecordedOutcome();
    Bytes request = Bytes.utf8(" ".repeat(100_000) + "null");
    link.call(ClusterMethod.GET_CLUSTER_VIEW, request, soon(), heard);

    heard.fault();
  }

  @Tag("cluster-api")
  @Test
  void changesAreToldAsTheyHappen() {
    try (FrameStream frames = subscribe()) {
      network.rename("new name");

      ApiResult.Ok<?> change = assertInstanceOf(ApiResult.Ok.class, nextEvent(frames));
      assertInstanceOf(ContractEvent.NodeOperatorUpdated.class, change.value());
    }
  }

  @Test
  void aListenerIsToldWhenAChangeWasMissed() {
    try (FrameStream frames = subscribe()) {
      contract.loseNextEvents(1);
      network.rename("never heard of");
      network.rename("new name");

      assertInstanceOf(ApiResult.Err.class, nextEvent(frames));
      assertEquals(Optional.empty(), frames.receive());
    }
  }

  @Test
  void closingEndsEveryStream() {
    try (FrameStream frames = subscribe()) {
      service.close();

      assertEquals(Optional.empty(), frames.receive());
    }
  }
}
