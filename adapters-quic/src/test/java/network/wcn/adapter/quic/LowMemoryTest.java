package network.wcn.adapter.quic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.memory.MemoryBreaker;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what callers get while the memory breaker of the server or of the client is open. */
class LowMemoryTest extends RpcFixture {
  private static final Bytes LARGE = pattern(300_000);
  private static final Bytes SMALL = pattern(100);

  private final Set<SecretKey> lowOnMemory = ConcurrentHashMap.newKeySet();

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    MemoryBreaker breaker = bytes -> bytes < 100_000 || !lowOnMemory.contains(identity);
    return QuicLibrary.chosen().open(QuicSettings.of(identity).withMemory(64 << 20, breaker));
  }

  private RpcLink linkToEcho(Api api) {
    int port = serve(new TestService(api).serving(call -> call.answer(call.request()))).port();
    RpcLink link =
        clientTransport()
            .dial(new LinkTarget(SERVER_KEY.peerId(), address(port), api), patientLink());
    assertTrue(link.awaitOpen(in(LONG)));
    return link;
  }

  @Test
  void aClientIsToldWhyItsLargeRequestIsRejected() {
    RpcLink link = linkToEcho(Api.COORDINATOR);
    lowOnMemory.add(SERVER_KEY);

    assertEquals(
        StorageCodec.encodeResponse(StorageResponse.of(Refusal.lowMemory())),
        answerTo(link, LARGE));
    assertEquals(SMALL, answerTo(link, SMALL));
    lowOnMemory.clear();
    assertEquals(LARGE, answerTo(link, LARGE));
  }

  @Test
  void aLargeRequestOnASharedStreamFailsAlone() {
    RpcLink link = linkToEcho(Api.DATABASE);
    lowOnMemory.add(SERVER_KEY);

    assertEquals(
        LinkException.Kind.STREAM_FINISHED, call(link, StorageMethod.SET, LARGE).fault().kind());
    assertEquals(SMALL, answerTo(link, SMALL));
  }

  @ParameterizedTest
  @EnumSource(names = {"COORDINATOR", "DATABASE"})
  void aCallerDropsALargeAnswer(Api api) {
    RpcLink link = linkToEcho(api);
    lowOnMemory.add(CLIENT_KEY);

    assertEquals(
        LinkException.Kind.TOO_MANY_CALLS, call(link, StorageMethod.GET, LARGE).fault().kind());
    assertEquals(SMALL, answerTo(link, SMALL));
  }
}
