package network.wcn.adapter.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicReference;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.tck.rpc.RpcCallSuite;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;

class MemoryCallTest extends RpcCallSuite {
  private final MemoryNetwork network = new MemoryNetwork();

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return new MemoryTransport(
        network, new MemorySettings(identity.peerId(), 64 << 20, Metrics.none(), Ticker.system()));
  }

  @Test
  void aCallIsServedOnTheThreadOfItsCaller() {
    AtomicReference<Thread> serving = new AtomicReference<>();
    TestService database =
        TestService.database()
            .serving(call -> {
              serving.set(Thread.currentThread());
              call.answer(call.request());
            });

    assertTrue(call(openLink(serve(database).port()), StorageMethod.GET, pattern(1)).hasEnded());
    assertEquals(Thread.currentThread(), serving.get());
  }

  @Test
  void requestsBeyondTheMemoryLimitHaveNoAnswerUntilOthersEnd() {
    TestService database = TestService.database().keepingCalls();
    RpcLink link = openLink(serve(database).port());
    // Nodes have half of the memory, and one of them half of that.
    Bytes large = pattern(5 << 20);
    for (int i = 0; i < 4; i++) {
      assertFalse(call(link, StorageMethod.SET, large).hasEnded());
    }

    assertEquals(
        LinkException.Kind.STREAM_FINISHED, call(link, StorageMethod.SET, large).fault().kind());
    database.nextKept().answer(Bytes.empty());
    assertFalse(call(link, StorageMethod.SET, large).hasEnded());
  }
}
