package network.wcn.adapter.evm.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.port.cluster.ChainException;
import org.junit.jupiter.api.Test;

class HttpRpcTest {
  private final AtomicInteger requests = new AtomicInteger();

  @Test
  void aCallWhoseConnectionClosesIsRepeated() throws IOException {
    assertEquals("0x01", call("eth_signTransaction", 1));
  }

  @Test
  void aCallIsRepeatedOnlyOnce() {
    assertThrows(ChainException.class, () -> call("eth_call", 2));
    assertEquals(2, requests.get());
  }

  @Test
  void theSenderOfATransactionLearnsThatItsReplyWasLost() {
    assertThrows(ChainException.class, () -> call("eth_sendRawTransaction", 1));
  }

  private String call(String method, int lostReplies) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    HttpServer server = HttpServer.create(address, 0, "/", call -> answer(call, lostReplies));
    server.start();
    URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    try (HttpRpc rpc = new HttpRpc(url, Duration.ofMinutes(1))) {
      return rpc.call(method).asText();
    } finally {
      server.stop(0);
    }
  }

  private void answer(HttpExchange call, int lostReplies) throws IOException {
    try (call) {
      var _ = call.getRequestBody().readAllBytes();
      if (requests.incrementAndGet() > lostReplies) {
        call.sendResponseHeaders(200, 0);
        call.getResponseBody().write("{\"result\":\"0x01\"}".getBytes(UTF_8));
      }
    }
  }
}
