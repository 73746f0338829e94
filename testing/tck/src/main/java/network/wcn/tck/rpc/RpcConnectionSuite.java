package network.wcn.tck.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.CallHandler;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that every RPC transport must pass: who may connect, and how connections end. */
public abstract class RpcConnectionSuite extends RpcFixture {
  @Test
  void bindingAPortInUseFails() {
    RpcServer server = serve(TestService.database());
    RpcTransport second = serverTransport();
    assertNotEquals(0, server.port());

    LinkException fault =
        assertThrows(
            LinkException.class,
            () -> second.serve(roomyServer(server.port()), List.of(TestService.database())));

    assertEquals(LinkException.Kind.BIND, fault.kind());
  }

  @Tag("certificates")
  @Tag("mutual-tls")
  @Test
  void theServerAuthenticatesTheClient() {
    TestService database = TestService.database();

    openLink(serve(database).port());

    assertEquals(Set.of(CLIENT_KEY.peerId()), database.askedBy());
  }

  @Tag("certificates")
  @Tag("own-database")
  @Test
  void theClientRejectsAServerWithTheWrongPeerId() {
    TestService database = TestService.database();
    RpcServer server = serve(database);
    LinkTarget wrong = new LinkTarget(key(9).peerId(), address(server.port()), Api.DATABASE);

    RpcLink link = clientTransport().dial(wrong, patientLink());

    assertFalse(link.awaitOpen(in(SHORT)));
    assertEquals(Set.of(), database.askedBy());
    assertEquals(
        LinkException.Kind.NOT_CONNECTED,
        call(link, StorageMethod.GET, Bytes.empty()).fault().kind());
  }

  @Test
  void reconnectingSucceedsAtTheFirstAttempt() {
    TestService database = TestService.database();
    RpcServer server = serve(database);
    RpcTransport client = clientTransport();
    LinkSettings withoutSecondAttempt =
        new LinkSettings(
            Duration.ofSeconds(5), Duration.ofDays(1), 10, Duration.ofSeconds(5), Priority.HIGH);
    for (int i = 1; i <= 3; i++) {
      try (RpcLink link = client.dial(target(server.port()), withoutSecondAttempt)) {
        assertTrue(link.awaitOpen(in(LONG)), "connection " + i);
        assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
      }
    }
  }

  @Test
  void aRejectedPeerStaysOutUntilItIsAdmitted() {
    TestService database = TestService.database().admitting(new Admission.Rejected(1));
    RpcServer server = serve(database);
    RpcLink link = clientTransport().dial(target(server.port()), patientLink());
    assertFalse(link.awaitOpen(in(SHORT)));

    database.admitting(new Admission.Accepted(PeerClass.NODE));

    assertTrue(link.awaitOpen(in(LONG)));
    assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
  }

  @Test
  void aConnectionMayHaveAHandlerOfItsOwn() {
    CallHandler own = call -> call.answer(Bytes.utf8("for this connection"));
    RpcServer server =
        serve(
            TestService.database()
                .admitting(new Admission.Accepted(PeerClass.CLIENT, Optional.of(own))));

    assertEquals(
        Bytes.utf8("for this connection"), answerTo(openLink(server.port()), Bytes.utf8("x")));
  }

  @Test
  void anApiThatIsNotOfferedCannotBeReached() {
    RpcServer server = serve(TestService.database());
    LinkTarget replica = new LinkTarget(SERVER_KEY.peerId(), address(server.port()), Api.REPLICA);

    RpcLink link = clientTransport().dial(replica, patientLink());

    assertFalse(link.awaitOpen(in(SHORT)));
  }

  @Test
  void callsFailAtOnceUntilTheServerStarts() {
    int port = TestPorts.reserve();
    RpcLink link = clientTransport().dial(target(port), patientLink());

    RecordedOutcome outcome = call(link, StorageMethod.GET, Bytes.empty());

    assertTrue(outcome.hasEnded());
    assertEquals(LinkException.Kind.NOT_CONNECTED, outcome.fault().kind());
    assertFalse(link.awaitOpen(in(SHORT)));

    serverTransport().serve(roomyServer(port), List.of(TestService.database()));

    assertTrue(link.awaitOpen(in(LONG)));
    assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
  }

  @Test
  void aLinkReconnectsAfterAServerRestart() {
    TestService database = TestService.database().keepingCalls();
    int port = TestPorts.reserve();
    RpcServer first = serverTransport().serve(roomyServer(port), List.of(database));
    RpcLink link = openLink(port);
    RecordedOutcome pending = call(link, StorageMethod.GET, Bytes.empty());
    database.nextKept();

    first.close();

    assertNotEquals(LinkException.Kind.TIMEOUT, pending.fault().kind());
    serverTransport().serve(roomyServer(port), List.of(TestService.database()));
    assertTrue(link.awaitOpen(in(LONG)));
    assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
  }

  @Test
  void totalAndPerAddressConnectionLimitsAreEnforced() {
    for (ServerSettings limited : List.of(connections(1, 10, 100), connections(10, 1, 100))) {
      RpcServer server = serverTransport().serve(limited, List.of(TestService.database()));
      RpcLink first = openLink(server.port());
      RpcLink second = clientTransport().dial(target(server.port()), patientLink());
      assertFalse(second.awaitOpen(in(SHORT)));
      first.close();
      assertTrue(second.awaitOpen(in(LONG)));
    }
  }

  @Test
  void aDrainingServerFinishesRunningCallsAndRejectsNewOnes() {
    TestService database = TestService.database().keepingCalls();
    RpcServer server = serve(database);
    RpcLink link = openLink(server.port());
    RecordedOutcome running = call(link, StorageMethod.GET, Bytes.utf8("running"));
    InboundCall kept = database.nextKept();
    assertFalse(server.drain(in(Duration.ZERO)));

    RecordedOutcome late = call(link, StorageMethod.GET, Bytes.utf8("late"));
    assertEquals(LinkException.Kind.STREAM_FINISHED, late.fault().kind());
    CompletableFuture<Boolean> drained = new CompletableFuture<>();
    Thread.ofVirtual().start(() -> drained.complete(server.drain(in(LONG))));
    kept.answer(Bytes.utf8("done"));

    assertEquals(Bytes.utf8("done"), running.answer());
    assertTrue(drained.join());
    RpcLink newcomer = clientTransport().dial(target(server.port()), patientLink());
    assertFalse(newcomer.awaitOpen(in(SHORT)));
  }

  @Test
  void closingATransportClosesItsServersAndLinks() {
    RpcTransport serving = serverTransport();
    RpcServer server =
        serving.serve(roomyServer(TestPorts.reserve()), List.of(TestService.database()));
    RpcTransport calling = clientTransport();
    RpcLink link = calling.dial(target(server.port()), patientLink());
    assertTrue(link.awaitOpen(in(LONG)));

    calling.close();
    calling.close();

    assertFalse(link.isOpen());
    assertThrows(LinkException.class, () -> calling.dial(target(server.port()), patientLink()));
    serving.close();
    serverTransport().serve(roomyServer(server.port()), List.of(TestService.database()));
  }

  private static ServerSettings connections(int total, int perIp, int ratePerIp) {
    return new ServerSettings(
        "primary", 0, LONG, total, perIp, ratePerIp, 100, Duration.ofSeconds(30), Priority.HIGH);
  }
}
