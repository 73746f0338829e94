package network.wcn.app.base.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpServerTest {
  private HttpServer server;

  @BeforeEach
  void open() throws IOException {
    server =
        new HttpServer(
            "test",
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            request ->
                HttpReply.text(
                        200,
                        "%s|%s|%s|%s"
                            .formatted(
                                request,
                                request.query(),
                                request.header("X-Word").orElse(""),
                                request.isTooLarge() ? "too large" : request.body().toUtf8()))
                    .withHeader("Allow", "POST"));
  }

  @AfterEach
  void close() {
    server.close();
  }

  /** Asks as netcat does, which closes its side before it reads. */
  private String ask(String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket.getOutputStream().write(request.getBytes(UTF_8));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void aRequestArrivesDecodedWithItsHeadersAndBody() throws IOException {
    String reply = ask("POST /a%20b?c=d+e%21 HTTP/1.1\r\nx-WORD: w\r\nContent-Length: 2\r\n\r\n{}");

    assertTrue(reply.startsWith("HTTP/1.1 200 OK\r\n") && reply.contains("Allow: POST"), reply);
    assertTrue(reply.endsWith("\r\n\r\nPOST /a b|c=d+e!|w|{}"), reply);
  }

  @Test
  void aRequestTypedByHandIsAnswered() throws IOException {
    assertTrue(ask("GET / HTTP/1.0\n\n").endsWith("GET /|||"));
  }

  @Test
  void aBodyIsKeptUpToItsLimit() throws IOException {
    String head = "POST / HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s";
    String full = "x".repeat(HttpRequest.MAX_BODY_BYTES);

    assertTrue(ask(head.formatted(full.length(), full)).endsWith("|" + full));
    assertTrue(ask(head.formatted(100_000, "x".repeat(100_000))).endsWith("|too large"));
  }

  @Test
  void aWrongEscapeIsABadRequest() throws IOException {
    assertTrue(ask("GET /%zz HTTP/1.1\r\n\r\n").startsWith("HTTP/1.1 400"));
  }

  @Test
  void halfARequestIsNotCarriedOut() throws IOException {
    assertEquals("", ask("POST / HTTP/1.1\r\nContent-Length: 9\r\n\r\n{"));
  }

  @Test
  void aClosedServerFreesItsPortAtOnce() throws IOException {
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve());
    new HttpServer("first", address, _ -> HttpReply.text(200, "")).close();

    try (HttpServer again = new HttpServer("second", address, _ -> HttpReply.text(200, ""))) {
      assertEquals(address.getPort(), again.port());
    }
  }

  @Test
  void oversizedHeadersAndUrlsGetAStatus() throws IOException {
    String large = "x".repeat(17_000);

    assertTrue(ask("GET / HTTP/1.1\r\nA: " + large + "\r\n\r\n").startsWith("HTTP/1.1 431"));
    assertTrue(ask("GET /" + large + " HTTP/1.1\r\n\r\n").startsWith("HTTP/1.1 414"));
  }
}
