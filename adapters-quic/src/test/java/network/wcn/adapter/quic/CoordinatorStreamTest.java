package network.wcn.adapter.quic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.wcn.adapter.quic.netty.RawConnection;
import network.wcn.adapter.quic.netty.RawConnection.RawStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RecordedOutcome;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.handshake.Preamble;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;

/** Checks which calls of a client share a stream to its coordinator, and how answers leave. */
class CoordinatorStreamTest extends RpcFixture {
  private static final Bytes MEBIBYTE = pattern(1 << 20);

  private final TestService service =
      new TestService(Api.COORDINATOR)
          .admitting(new Admission.Accepted(PeerClass.CLIENT))
          .keepingCalls();

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return StackPair.NETTY_TO_NETTY_SHARED.open(identity, SERVER_KEY);
  }

  private RpcLink connect(int port) {
    LinkTarget target = new LinkTarget(SERVER_KEY.peerId(), address(port), Api.COORDINATOR);
    RpcLink link = clientTransport().dial(target, patientLink());
    assertTrue(link.awaitOpen(in(LONG)));
    return link;
  }

  private boolean hasOwnStream(RpcLink link, RpcMethod method, Bytes request) {
    call(link, method, request);
    return service.nextKept() instanceof StreamCall;
  }

  @Test
  void onlyPagesAndLargeRequestsHaveStreamsOfTheirOwn() {
    RpcLink link = connect(serve(service).port());

    assertFalse(hasOwnStream(link, StorageMethod.SET, pattern(1024)));
    assertTrue(hasOwnStream(link, StorageMethod.SET, MEBIBYTE));
    assertTrue(hasOwnStream(link, StorageMethod.HSCAN, Bytes.empty()));
  }

  @Test
  void theOfferOfAnEarlierClientIsNotTaken() throws Exception {
    try (RawConnection client = new RawConnection(CLIENT_KEY, address(serve(service).port()))) {
      RawStream first = client.open();
      first.send(Preamble.encode(Api.COORDINATOR.wireName()).concat(Bytes.utf8("+m1\0")));

      assertEquals(Bytes.fromHex("00000000"), first.await(4));
    }
  }

  @Test
  void anAnswerThatWaitsForThePathIsNotReportedAsSent() throws Exception {
    RpcServer server = serve(service);
    Semaphore sent = new Semaphore(0);
    try (BadNetwork network = new BadNetwork(server.port(), 0)) {
      call(connect(network.port()), StorageMethod.GET, Bytes.empty());
      InboundCall call = service.nextKept();
      network.silence(true);

      call.answer(MEBIBYTE, sent::release);

      assertFalse(sent.tryAcquire(SHORT.toMillis(), TimeUnit.MILLISECONDS));
      server.close();
      assertTrue(sent.tryAcquire(LONG.toMillis(), TimeUnit.MILLISECONDS));
    }
  }

  @Test
  void aLargeAnswerIsSentWholeBeforeTheNextBegins() {
    RpcLink link = connect(serve(service).port());
    RecordedOutcome larger = call(link, StorageMethod.GET, Bytes.empty());
    InboundCall first = service.nextKept();
    RecordedOutcome smaller = call(link, StorageMethod.GET, Bytes.empty());
    InboundCall second = service.nextKept();
    Semaphore firstSent = new Semaphore(0);

    first.answer(pattern(4 << 20), firstSent::release);
    second.answer(MEBIBYTE);

    assertEquals(MEBIBYTE, smaller.answer());
    assertEquals(1, firstSent.availablePermits());
    assertEquals(4 << 20, larger.answer().size());
  }
}
